using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using Fundamentals.Charts;
using Fundamentals.Controls;
using Fundamentals.Exercises.Attacks;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Attacks;

public sealed class NetworkAttackTests
{
    private const string Request = "“pay” from Shop";
    private const string Response = "from Bank to Shop";

    public enum Memory
    {
        None,
        InTheService,
        InTheLedger,
    }

    [Theory]
    [InlineData(Request, "Lose", "holds")]
    [InlineData(Response, "Lose", "broken")]
    [InlineData(Request, "Delay", "broken")]
    [InlineData(Request, "Repeat", "broken")]
    [InlineData(Response, "Crash Bank just before", "broken")]
    [InlineData("Bank, after it gets", "Crash and restart", "holds")]
    public void Click_RerunsTheScenarioWithThatFault(string spot, string action, string status) =>
        Assert.Equal(status, Attack(Payment()).Click(spot, action).Status);

    [Fact]
    public void Click_Twice_GivesTheSamePicture() => Assert.Equal(
        Attack(Payment()).Click(Request, "Delay").Picture.Svg,
        Attack(Payment()).Click(Request, "Delay").Picture.Svg);

    [Fact]
    public void Picks_AfterAFixThatChangesTheResponse_StillStrike()
    {
        var win = Attack(Payment()).Click(Response, "Lose");

        var replay = Attack(Payment(Memory.InTheLedger, response: "receipt")).With(win.Picks);

        Assert.Equal("holds", replay.Status);
        Assert.Contains("receipt (lost)", replay.Picture.AltText);
    }

    [Theory]
    [InlineData(8_000)]
    [InlineData(100_000)]
    [InlineData(86_400_000)]
    public void Delay_AfterTheTimeoutIsRaised_StillWins(int timeoutMs)
    {
        var win = Attack(Payment()).Click(Request, "Delay");

        Assert.Equal("broken", Attack(Payment(timeoutMs: timeoutMs)).With(win.Picks).Status);
    }

    [Fact]
    public void Delay_AgainstAServicesLongTimeout_StillWins()
    {
        var turn = Attack(sim =>
        {
            var charges = 0;
            sim.AddService("Bank", bank => bank.Map("pay", () => ++charges));
            sim.AddService("Shop", shop => shop.OnStart(() => PayAsync(shop, "pay", 1.Hours, attempts: 2)));
            sim.Never("Ann pays twice", () => charges > 1);
            sim.RunFor(1.Minutes);
        }).Click(Request, "Delay");

        Assert.Equal("broken", turn.Status);
    }

    [Fact]
    public void Loss_AgainstACallWithoutATimeout_LeavesItsUserWaiting()
    {
        var turn = Attack(Payment(timeoutMs: Timeout.Infinite)).Click(Response, "Lose");

        Assert.Equal("broken", turn.Status);
        Assert.Contains("Shop is still waiting", turn.Finding);
    }

    [Theory]
    [InlineData(Request)]
    [InlineData(Response)]
    public void ShortDelay_OfACallWithLittleTimeToSpare_DoesNotTimeItOut(string message)
    {
        var turn = Attack(sim =>
        {
            sim.Network.Options = new() { Latency = 45.Milliseconds };
            Payment()(sim);
        }).Click(message, "within the timeout");

        Assert.Equal("holds", turn.Status);
        Assert.Contains("TimeSpan.FromMilliseconds(5)", turn.Code);
    }

    [Fact]
    public void ShowMe_WhereOnlyAShortDelayWins_FindsIt()
    {
        var answer = Attack(sim =>
        {
            var isSaved = false;
            sim.AddDurableService("Database", db =>
            {
                db.Map("save", () => isSaved = true);
                db.Map("read", () => isSaved);
            });
            var ann = sim.AddUser("Ann", async ann =>
            {
                var saving = ann.Call("Database", "save");
                var isFound = await ann.Call<bool>("Database", "read");
                await saving;
                return isFound ? "sees it" : "misses it";
            });
            sim.Never("Ann misses her own write", () => ann.Result == "misses it");
            sim.RunFor(10.Seconds);
        }, new() { Faults = [FaultKind.Delay] }).ShowMe();

        Assert.Equal("broken", answer.Status);
        Assert.Equal(PickLength.Short, Assert.Single(Pick.Parse(answer.Picks)).Length);
    }

    [Theory]
    [InlineData(Memory.None, "Breakable")]
    [InlineData(Memory.InTheService, "Breakable")]
    [InlineData(Memory.InTheLedger, "Unbroken")]
    public void Verdict_IsUnbrokenOnlyForAWholeFix(Memory memory, string kind) =>
        Assert.Equal(kind, $"{Attack(Payment(memory)).Judge().Kind}");

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Verdict_OnKeysThatExpireAfterADay_IsBreakable(bool oneAtATime)
    {
        var start = Attack(sim =>
        {
            List<TimeSpan> charges = [];
            sim.AddDurableService("Bank", bank => bank.Map("pay", () =>
            {
                if (!charges.Exists(at => sim.Now - at < 24.Hours))
                    charges.Add(sim.Now);
            }));
            sim.AddUser("Shop", shop => shop.Call("Bank", "pay"));
            sim.Never("Ann pays twice", () => charges.Count > 1);
            sim.RunFor(1.Minutes);
        }, new() { Faults = [FaultKind.Duplicate], OneFaultAtATime = oneAtATime });

        Assert.Equal(VerdictKind.Breakable, start.Judge().Kind);
    }

    [Fact]
    public void Verdict_OnAUserWhoNeverFinishes_IsUnclear()
    {
        var start = Attack(sim =>
        {
            sim.AddUser("Bob", bob => bob.Delay(Timeout.InfiniteTimeSpan));
            Payment(Memory.InTheLedger)(sim);
        });

        Assert.Equal(VerdictKind.Unclear, start.Judge().Kind);
        Assert.Contains("Bob", start.ShowMe().Finding);
        Assert.Equal("unclear", start.ShowMe().Status);
    }

    [Theory]
    [InlineData(FaultKind.Crash, Outages.Temporary, "unbroken")]
    [InlineData(FaultKind.Crash, Outages.Permanent, "broken")]
    [InlineData(FaultKind.Partition, Outages.Temporary, "unbroken")]
    [InlineData(FaultKind.Partition, Outages.Both, "broken")]
    public void ShowMe_AgainstRetries_NeedsAnOutageThatLasts(FaultKind kind, Outages outages, string status)
    {
        var options = new AttackOptions { Faults = [kind], Outages = outages, OneFaultAtATime = true };

        Assert.Equal(status, Attack(Backup("First"), options).ShowMe().Status);
    }

    [Theory]
    [InlineData(Outages.Temporary, true)]
    [InlineData(Outages.Permanent, false)]
    public void Lesson_AfterACrash_SaysWhatSurvivesOnlyIfTheNodeRestarts(Outages outages, bool saysSo)
    {
        var start = Attack(Backup("First"), new() { Faults = [FaultKind.Crash], Outages = outages });

        var crashed = start.Click("First, after", "Crash");

        Assert.Equal(saysSo, crashed.Lesson?.Contains("First is durable") is true);
    }

    [Fact]
    public void ShowMe_ACrashThatMustBeSurvived_LeavesTheNodeDown()
    {
        var attack = Attack(sim =>
        {
            sim.MustSurvive(Fault.Crash("First"));
            Backup("First")(sim);
        });

        Assert.Equal("broken", attack.ShowMe().Status);
    }

    [Theory]
    [InlineData(false, "broken", 2)]
    [InlineData(true, "unbroken", 0)]
    public void ShowMe_AgainstASecondCopy_NeedsTwoFaults(bool oneAtATime, string status, int pickCount)
    {
        var answer = Attack(Backup("First", "Second"), new()
        {
            Faults = [FaultKind.Partition],
            Outages = Outages.Permanent,
            OneFaultAtATime = oneAtATime,
        }).ShowMe();

        Assert.Equal((status, pickCount), (answer.Status, answer.Picks.Length));
    }

    [Fact]
    public void Click_WithOneFaultAtATime_ReplacesTheEarlierFault()
    {
        var first = Attack(Payment(), new() { OneFaultAtATime = true }).Click(Request, "Lose");

        var second = first.Click(Request, "Repeat");

        Assert.Equal(("broken", 1), (second.Status, second.Picks.Length));
        Assert.DoesNotContain(first.Offers, offer => offer.Pick.Contains("no. 2"));
    }

    [Fact]
    public void Search_OfADesignThatPolls_StopsAtItsBudgetAndSaysSo()
    {
        var polls = new StrongBox<long>();
        var start = Attack(sim =>
        {
            sim.AddService("Clock", clock => clock.Every(5.Milliseconds, () => { polls.Value++; }));
            Payment(Memory.InTheLedger)(sim);
        });
        var pollsForPicture = Interlocked.Exchange(ref polls.Value, 0);

        var finding = start.ShowMe().Finding;

        Assert.Contains("a sample of", finding);
        Assert.InRange(pollsForPicture, 1, 3 * 12_000);
        Assert.InRange(polls.Value, 1, 20 * 12_000);
    }

    [Fact]
    public void Picks_FromAMenuOfVersion1_StillStrike()
    {
        const string LongCrash = """["Crash","Shop's “pay” to Bank","Bank",true]""";

        var turn = Attack(Payment()).With([LongCrash]);

        Assert.Contains("For: TimeSpan.FromMilliseconds(30000)", turn.Code);
    }

    [Fact]
    public void Picks_WhoseMessageIsNoLongerSent_ProveNothing()
    {
        var win = Attack(Payment()).Click(Response, "Lose");

        var replay = Attack(Payment(request: "charge")).With(win.Picks);

        Assert.Equal("unclear", replay.Status);
        Assert.True((bool)replay.Board["chips"]![0]!["isIdle"]!);
    }

    [Fact]
    public void Picks_ThatLeaveAUserWithoutAnAnswer_ProveNothing()
    {
        var replay = Attack(Payment(attempts: 1)).Click(Response, "Lose");

        Assert.Equal("unclear", replay.Status);
        Assert.Contains("Shop's call fails", replay.Finding);
    }

    [Fact]
    public void Design_ThatServesNobody_IsFaultyAndTakesNoClicks()
    {
        var turn = Attack(Payment(timeoutMs: 1)).ShowMe();

        Assert.Equal("faulty", turn.Status);
        Assert.Empty(turn.Offers);
    }

    [Fact]
    public void Message_CanBeLateAndRepeated_ButNotAlsoLost()
    {
        var both = Attack(Payment(Memory.InTheLedger)).Click(Request, "Delay").Click(Request, "Repeat");

        Assert.Equal("holds", both.Status);
        Assert.Contains("DelayMessage", both.Code);
        Assert.Contains("DuplicateMessage", both.Code);
        Assert.Single(both.Click(Request, "Lose").Picks);
    }

    [Fact]
    public void Crash_SaysWhatItWipedAndWhatSurvived()
    {
        var turn = Attack(Payment(Memory.InTheService)).Click(Response, "Crash Bank just before");

        Assert.Equal("broken", turn.Status);
        Assert.Matches("wipes [^.]*“seen”\\. [^.]*survives[^.]*“ledger”", turn.Lesson);
    }

    [Theory]
    [InlineData(Memory.InTheService, FaultKind.Loss, "broken")]
    [InlineData(Memory.InTheService, FaultKind.Crash, "broken")]
    [InlineData(Memory.InTheLedger, FaultKind.Crash, "unbroken")]
    public void ShowMe_TriesEveryFault_ButPicksOnlyFromTheMenu(Memory memory, FaultKind kind, string status)
    {
        var start = Attack(Payment(memory), new() { Faults = [kind] });

        var answer = start.ShowMe();

        Assert.Equal(status, answer.Status);
        Assert.Subset(start.Offers.Select(offer => offer.Pick).ToHashSet(), answer.Picks.ToHashSet());
    }

    [Fact]
    public void Lesson_AppearsOnlyForItsRun()
    {
        var story = new Story("Ann pays twice").Then("Bank → Shop: OK (lost)", "The shop never hears that.");
        var start = Attack(Payment(), new() { Lessons = [(story, "A timeout isn't a failure.")] });

        var intended = start.Click(Response, "Lose");
        var other = start.Click(Request, "Repeat");

        Assert.Equal(["", "A timeout isn't a failure.", ""], [start.Lesson, intended.Lesson, other.Lesson]);
        Assert.Contains("never hears", intended.Picture.AltText);
        Assert.DoesNotContain("data-untold", other.Picture.Svg);
    }

    [Fact]
    public void OtherScenario_ThatAloneFails_IsTheOneShown()
    {
        var turn = Attack(Payment(Memory.InTheLedger), new() { OtherScenario = Payment() }).Click(Response, "Lose");

        Assert.Equal("broken", turn.Status);
    }

    [Fact]
    public void Spared_HaveNothingToClick()
    {
        var offers = Attack(Payment(), new() { Spared = ["Shop"] }).Offers;

        Assert.All(offers, offer => Assert.StartsWith("Bank, after", offer.Text));
        Assert.Contains("Bank", Assert.Throws<InvalidOperationException>(() => Attack(Payment(), new() { Spared = ["Bnak"] })).Message);
    }

    [Fact]
    public void Start_WhereClicksCannotWork_HasAFailureAndItsCode()
    {
        var (picture, advice) = Attack(Payment()).Panel.DrawStill!();

        Assert.StartsWith("Ann pays twice", $"{picture}");
        Assert.Contains("Fault.LoseMessage(\"Bank\", \"Shop\"", advice);
    }

    [Fact]
    public void Run_ThatIsTooLarge_PointsToTheSearch()
    {
        var turn = Attack(sim =>
        {
            sim.AddService("Bank", bank => bank.Map("pay", () => "OK"));
            for (var i = 0; i < 30; i++)
                sim.AddUser($"User {i}", user => user.Call("Bank", "pay"));
            sim.Eventually("every user finishes", () => sim.Clients.All(user => user.IsFinished));
            sim.RunFor(1.Seconds);
        });

        Assert.Contains("FaultSearch", turn.Finding);
        Assert.Empty(turn.Offers);
    }

    [Fact]
    public void Scenario_WithASetOutsideIt_IsToldWhichEveryTime()
    {
        var paid = new HashSet<string>();
        void Scenario(Simulation sim)
        {
            var charges = 0;
            sim.AddService("Bank", bank => bank.Map((string id) => charges += paid.Add(id) ? 1 : 0));
            sim.AddUser("Shop", shop => shop.Call("Bank", "pay"));
            sim.Eventually("Ann has paid", () => charges == 1);
            sim.RunFor(1.Seconds);
        }

        Assert.Contains("“paid”", Assert.Throws<InvalidOperationException>(() => Attack(Scenario)).Message);
        Assert.Contains("“paid”", Assert.Throws<InvalidOperationException>(() => Attack(Scenario)).Message);
    }

    [Fact]
    public void Run_WithAMistake_SaysWhatToChange()
    {
        static void WithoutRule(Simulation sim) => sim.RunFor(1.Seconds);

        Assert.Contains("RunFor", Assert.Throws<ArgumentException>(() => Attack(sim => sim.RunUntilIdle())).Message);
        Assert.Contains("sim.Never", Assert.Throws<ArgumentException>(() => Attack(WithoutRule)).Message);
        Assert.Contains("Pause", Assert.Throws<ArgumentException>(
            () => NetworkAttack.Run(Payment(), new() { Faults = [FaultKind.Pause] })).Message);
    }

    [Fact]
    public void Picks_ThatCannotBeRead_AreIgnored() =>
        Assert.Equal("calm", Attack(Payment()).With(["{", "[1]", "[\"Nothing\",\"\",\"\",false]"]).Status);

    private static Turn Attack(Action<Simulation> scenario, AttackOptions? options = null) =>
        new(new Game(scenario, "Scenario", options ?? new()), []);

    private static Action<Simulation> Payment(
        Memory memory = Memory.None, string request = "pay", string response = "OK", int timeoutMs = 100,
        int attempts = 5) => sim =>
    {
        var ledger = new List<string>();
        sim.AddService("Bank", bank =>
        {
            var seen = new HashSet<string>();
            bank.Map((string id) =>
            {
                var isKnown = memory is Memory.InTheLedger ? ledger.Contains(id) : seen.Contains(id);
                seen.Add(id);
                if (memory is Memory.None || !isKnown)
                    ledger.Add(id);
                return response;
            });
        });
        sim.AddUser("Shop", shop => PayAsync(shop, request, timeoutMs.Milliseconds, attempts));
        sim.Never("Ann pays twice", () => ledger.Count > 1 && timeoutMs != 1);
        sim.RunFor(1.Minutes);
    };

    // The shop keeps trying its disks in turn, until one has saved the order.
    private static Action<Simulation> Backup(params string[] disks) => sim =>
    {
        var isSaved = false;
        foreach (var name in disks)
            sim.AddDurableService(name, disk => disk.Map("save", () => { isSaved = true; }));
        sim.AddDurableService("Shop", shop =>
        {
            var attempts = 0;
            shop.Every(1.Seconds, () =>
            {
                if (!isSaved)
                    shop.Send(disks[attempts++ % disks.Length], "save");
            });
        });
        sim.Eventually("the order is saved", () => isSaved);
        sim.RunFor(10.Seconds);
    };

    private static async Task PayAsync(Caller shop, string request, TimeSpan timeout, int attempts)
    {
        try
        {
            await shop.Call("Bank", request, timeout);
        }
        catch (TimeoutException) when (attempts > 1)
        {
            await PayAsync(shop, request, timeout, attempts - 1);
        }
    }

    private sealed class Turn
    {
        private readonly Game _game;

        public Turn(Game game, string[] picks, bool wantsAnswer = false)
        {
            _game = game;
            Picture = game.Show(Panel, new AttackInput(picks, wantsAnswer));
        }

        public ControlPanel Panel { get; } = new(new Dictionary<string, string>());

        public Diagram Picture { get; }

        public JsonObject Board => Panel.Attack!.Board!;

        public string Status => $"{Board["status"]}";

        public string Finding => $"{Board["finding"]}";

        public string Lesson => $"{Board["lesson"]}";

        public string Code => $"{Board["code"]}";

        public string[] Picks => [.. Board["chips"]!.AsArray().Select(chip => $"{chip!["pick"]}")];

        public IEnumerable<(string Text, string Pick)> Offers =>
            from spot in Board["spots"]!.AsArray()
            from offer in spot!["offers"]!.AsArray()
            select ($"{spot["text"]}: {offer!["text"]}", $"{offer["pick"]}");

        public Turn With(string[] picks) => new(_game, picks);

        public Turn ShowMe() => new(_game, Picks, wantsAnswer: true);

        public Verdict Judge() => _game.Judge();

        public Turn Click(string spot, string action) =>
            With([.. Picks, Offers.First(offer => offer.Text.Contains(spot) && offer.Text.Contains(action)).Pick]);
    }
}
