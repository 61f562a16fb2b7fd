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

    [Fact]
    public void Delay_AfterTheTimeoutIsRaised_StillWins()
    {
        var win = Attack(Payment()).Click(Request, "Delay");

        Assert.Equal("broken", Attack(Payment(timeoutMs: 8_000)).With(win.Picks).Status);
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
        Assert.Contains("Shop", replay.Finding);
    }

    [Fact]
    public void Design_ThatServesNobody_IsFaultyAndTakesNoClicks()
    {
        var turn = Attack(Payment(timeoutMs: 1)).With(["?"]);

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
    [InlineData(Memory.InTheService, FaultKind.Loss, "unbroken")]
    [InlineData(Memory.InTheService, FaultKind.Crash, "broken")]
    [InlineData(Memory.InTheLedger, FaultKind.Crash, "unbroken")]
    public void ShowMe_UsesOnlyTheMenu(Memory memory, FaultKind kind, string status)
    {
        var start = Attack(Payment(memory), new() { Faults = [kind] });

        var answer = start.With(["?"]);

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
        var (picture, advice) = Attack(Payment()).Panel.Still!.Value;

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
        sim.Never("Ann pays twice", () => ledger.Count > 1 && timeoutMs > 1);
        sim.RunFor(1.Minutes);
    };

    private static async Task PayAsync(Client shop, string request, TimeSpan timeout, int attempts)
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

        public Turn(Game game, string[] picks)
        {
            _game = game;
            Panel = new ControlPanel(new Dictionary<string, string> { ["Faults"] = string.Join('\n', picks) });
            Picture = game.Show(Panel, Panel.Picks("Faults"));
        }

        public ControlPanel Panel { get; }

        public Diagram Picture { get; }

        public JsonObject Board => Panel.Inputs[0].Board!;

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

        public Turn Click(string spot, string action) =>
            With([.. Picks, Offers.First(offer => offer.Text.Contains(spot) && offer.Text.Contains(action)).Pick]);
    }
}
