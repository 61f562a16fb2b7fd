using Fundamentals.Charts;
using Fundamentals.Controls;
using Fundamentals.Exercises.Attacks;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Attacks;

/// <summary>Green needs the round's rules to hold under every fault that it doesn't assume away.</summary>
public sealed class GreenVerdictTests
{
    private static readonly Dictionary<string, Fault> FaultsOfPrimary = new()
    {
        ["crash"] = Fault.Crash("primary"),
        ["pause"] = Fault.Pause("primary"),
        ["isolation"] = Fault.Isolate("primary"),
        ["one-way cut"] = Fault.PartitionOneWay(["primary"], ["db"]),
        ["groups"] = Fault.Partition(["primary"], ["db", "standby"]),
    };

    public static TheoryData<string> PermanentFaults => [.. FaultsOfPrimary.Keys];

    [Theory]
    [MemberData(nameof(PermanentFaults))]
    public void Verdict_WithAFaultToSurvive_IsGreenOnlyIfTheStandbyWorks(string fault)
    {
        var options = new AttackOptions { Faults = [FaultKind.Loss], OneFaultAtATime = true };

        var idle = Judge(Job(FaultsOfPrimary[fault], standbyRequest: "look"), options);
        var working = Judge(Job(FaultsOfPrimary[fault], standbyRequest: "finish"), options);

        Assert.Equal([VerdictKind.Breakable, VerdictKind.Unbroken], [idle.Kind, working.Kind]);
    }

    [Fact]
    public void Verdict_OnABusyDesignWhoseStandbyExpires_IsBreakable()
    {
        var verdict = Judge(sim =>
        {
            var lastBeat = TimeSpan.Zero;
            var isStandbyActive = false;
            sim.AddService("primary", app => app.Every(10.Milliseconds, () => app.Send("standby", app.Now.Ticks)));
            sim.AddService("standby", app =>
            {
                app.Map((long _) => { lastBeat = sim.Now; });
                app.Every(1.Seconds, () => { isStandbyActive |= IsSilent() && sim.Now < 6.Seconds; });
            });
            sim.Eventually("a node is active", () => isStandbyActive || !IsSilent());
            sim.MustSurvive(Fault.Isolate("primary"));
            sim.RunFor(20.Seconds);

            bool IsSilent() => sim.Now - lastBeat > 1.Seconds;
        }, new() { Faults = [FaultKind.Duplicate] });

        Assert.Equal(VerdictKind.Breakable, verdict.Kind);
    }

    [Fact]
    public void Scenario_WithAMisspelledFaultToSurvive_IsRefused() => Assert.Contains(
        "Primary", Assert.ThrowsAny<Exception>(() => Judge(Job(Fault.Crash("Primary"), "finish"))).Message);

    [Fact]
    public void Verdict_WhereOnlyTheSearchWins_NamesTheHarmAndItsCause() =>
        Assert.Matches("write is lost.*Wes starts", Judge(MoveKey).Text);

    [Fact]
    public void ShowMe_WhereOnlyTheSearchWins_DrawsItsRunWithoutClicks()
    {
        var panel = NewPanel();

        var picture = new Game(MoveKey, "MoveKey", new()).Show(panel, new AttackInput([], WantsAnswer: true));

        var board = panel.Attack!.Board!;
        Assert.Equal("broken", $"{board["status"]}");
        Assert.Contains("Wes starts", $"{board["finding"]}");
        Assert.Contains("Fault.StartLate(\"Wes\"", $"{board["code"]}");
        Assert.StartsWith("A write is lost", picture.AltText);
        Assert.Empty(board["spots"]!.AsArray());
    }

    [Theory]
    [InlineData(FaultKind.Error)]
    [InlineData(FaultKind.Duplicate)]
    [InlineData(FaultKind.Crash)]
    [InlineData(FaultKind.Pause)]
    [InlineData(FaultKind.Skew)]
    [InlineData(FaultKind.Isolate)]
    [InlineData(FaultKind.LateStart)]
    public void Verdict_TriesEveryKindOfFault_UnlessTheRoundAssumesItAway(FaultKind kind)
    {
        var smallMenu = new AttackOptions { Faults = [FaultKind.Loss], OneFaultAtATime = true, Spared = ["web"] };

        var usual = Judge(HarmedBy(kind), smallMenu);
        var optedOut = Judge(HarmedBy(kind), smallMenu with { Without = [kind] });

        Assert.Equal([VerdictKind.Breakable, VerdictKind.Unbroken], [usual.Kind, optedOut.Kind]);
        Assert.Contains("assume", optedOut.Text);
    }

    [Fact]
    public void Verdict_RepeatsWhatTheScenarioAssumes()
    {
        var verdict = Judge(sim =>
        {
            sim.AssumeFaultsLastUpTo(3.Seconds);
            sim.AssumeClocksWithin(200.Milliseconds);
            Job(Fault.Crash("primary"), "finish")(sim);
        });

        Assert.Matches("assume.*3 s.*200 ms", verdict.Text);
        Assert.DoesNotContain("assume", Judge(Job(Fault.Crash("primary"), "finish")).Text);
    }

    [Fact]
    public void Options_ThatOfferAFaultWhichTheyAssumeAway_AreRefused()
    {
        var options = new AttackOptions { Faults = [FaultKind.Loss], Without = [FaultKind.Loss] };

        Assert.Contains("Loss", Assert.Throws<ArgumentException>(() => NetworkAttack.Run(Refund, options)).Message);
    }

    [Theory]
    [InlineData(false, "Unbroken")]
    [InlineData(true, "Breakable")]
    public void Vary_FailsOnlyAHardCodedAnswer(bool isHardCoded, string kind) =>
        Assert.Equal(kind, $"{Judge(ShowAddress(isHardCoded)).Kind}");

    [Fact]
    public void Variant_ThatFails_IsReplayedByItsCopiedCode()
    {
        var panel = NewPanel();
        new Game(ShowAddress(isHardCoded: true), "Show", new()).Show(panel, new AttackInput([]));
        var (first, second) = (new Simulation(seed: 0), new Simulation(seed: 0));

        ShowAddress(isHardCoded: true)(first);
        NetworkAttack.Variant(1, ShowAddress(isHardCoded: true))(second);

        Assert.Contains("NetworkAttack.Variant(1, Show)", $"{panel.Attack!.Board!["code"]}");
        Assert.Equal([null, "the address is wrong"], [first.Violation, second.Violation]);
    }

    [Fact]
    public void Verdict_OnARaceBesideHeartbeats_IsBreakable()
    {
        var verdict = Judge(sim =>
        {
            AddHeartbeats(sim, number => new Beat(number));
            MoveKey(sim);
        });

        Assert.Equal(VerdictKind.Breakable, verdict.Kind);
    }

    [Theory]
    [InlineData(FaultKind.Loss, false)]
    [InlineData(FaultKind.Delay, true)]
    [InlineData(FaultKind.Duplicate, true)]
    public void Menu_ThatIsMostlyHeartbeats_StillStrikesTheRefund(FaultKind kind, bool beatsAreText)
    {
        var verdict = Judge(sim =>
        {
            AddHeartbeats(sim, number => beatsAreText ? $"beat {number}" : new Beat(number));
            Refund(sim);
        }, new() { Faults = [kind] });

        Assert.Contains("refunded twice", verdict.Text);
    }

    [Fact]
    public void Menu_ThatCannotAffordEveryKindOfMessage_StrikesEachAnyway()
    {
        var verdict = Judge(sim =>
        {
            sim.AddService("clock", clock => clock.Every(0.3.Milliseconds, () => { }));
            sim.AddService("cache", cache => cache.Map((string key) => "OK"));
            sim.AddUser("Bob", bob => Task.WhenAll(bob.Call("cache", "a"), bob.Call("cache", "b")));
            Refund(sim);
        }, new() { Faults = [FaultKind.Loss] });

        Assert.Contains("refunded twice", verdict.Text);
    }

    [Fact]
    public void Confirm_OfADesignThatNoSettingBreaks_NamesTheFaultThatDoes()
    {
        var verdict = JudgePanel(ui => NetworkAttack.Confirm(ui, Refund));

        Assert.Equal(VerdictKind.Breakable, verdict.Kind);
        Assert.Matches("refunded twice.*refund", verdict.Text);
        Assert.StartsWith("Ann is refunded twice", Assert.IsType<Diagram>(verdict.Draw!()).AltText);
    }

    [Fact]
    public void Confirm_OfASoundDesign_LeavesItGreen() => Assert.Equal(
        VerdictKind.Unbroken, JudgePanel(ui => NetworkAttack.Confirm(ui, Job(Fault.Crash("primary"), "finish"))).Kind);

    [Fact]
    public void Panel_WithoutRules_IsNeverGreen() => Assert.Equal(VerdictKind.Unclear, JudgePanel(_ => { }).Kind);

    [Fact]
    public void Panel_WithASettingThatDoesOtherHarm_NamesThatSettingAndHarm()
    {
        var verdict = JudgePanel(ui =>
        {
            var isFull = ui.Slider("Load", 1, 3, start: 1) == 2;
            ui.Outcome(isFull ? "overload" : "copes", isFull ? OutcomeKind.Harm : OutcomeKind.Safe);
            NetworkAttack.Confirm(ui, Job(Fault.Crash("primary"), "finish"));
        });

        Assert.Matches("Load.*2.*overload", verdict.Text);
        Assert.Equal("2", verdict.Setting!["Load"]);
    }

    [Theory]
    [InlineData(0, "Unclear")]
    [InlineData(2, "Unbroken")]
    [InlineData(3, "Breakable")]
    public void Confirm_WithCases_IsGreenOnlyIfThereAreSomeAndNoneDoesHarm(int count, string kind)
    {
        var cases = Enumerable.Range(1, count)
            .Select(users => new DesignCase($"With {users} users", users > 2 ? "it's full" : null, () => users));

        var verdict = JudgePanel(ui => NetworkAttack.Confirm(ui, cases, "crowds"));

        Assert.Equal(kind, $"{verdict.Kind}");
        Assert.Equal(count > 2 ? 3 : null, verdict.Draw?.Invoke());
    }

    [Fact]
    public void Confirm_WithoutAGoal_SaysWhatToCall() => Assert.Contains(
        "AttackGoal", Assert.Throws<InvalidOperationException>(() => NetworkAttack.Confirm(NewPanel(), Refund)).Message);

    private static ControlPanel NewPanel() => new(new Dictionary<string, string>());

    private static Verdict Judge(Action<Simulation> scenario, AttackOptions? options = null) =>
        new Game(scenario, "Scenario", options ?? new()).Judge();

    private static Verdict JudgePanel(Action<ControlPanel> addCheck)
    {
        var panel = new ControlPanel(new Dictionary<string, string> { [ControlPanel.VerdictKey] = "" });
        panel.Call(ui =>
        {
            ui.AttackGoal("Break it.", isMet: false);
            addCheck(ui);
            return null;
        });
        return panel.Verdict!;
    }

    private static Action<Simulation> HarmedBy(FaultKind kind) => sim =>
    {
        sim.AddDurableService("db", db => db.Map((long _) => "OK"));
        sim.AddService("web", web => web.Map("page", () => web.Call("db", web.Now.Ticks)));
        sim.AddUser("Ann", ann => ann.Call("web", "page"));
        sim.AddUser("Bob", after: 1.Seconds, bob => bob.Call("web", "page"));
        sim.Never("the fault strikes", () => sim.Faults.Schedule.Faults.Any(each => each.Fault.Kind == kind));
        sim.RunFor(10.Seconds);
    };

    private static Action<Simulation> ShowAddress(bool isHardCoded) => sim =>
    {
        var address = NetworkAttack.Vary("Oak St", "Mill Rd");
        string? shown = null;
        sim.AddDurableService("db", db => db.Map("address?", () => isHardCoded ? "Oak St" : address));
        sim.AddUser("Ann", async ann => shown = await ann.Call<string>("db", "address?"));
        sim.Never("the address is wrong", () => shown is not null && shown != address);
        sim.RunFor(10.Seconds);
    };

    private static Action<Simulation> Job(Fault toSurvive, string standbyRequest) => sim =>
    {
        var isDone = false;
        sim.AddDurableService("db", db => db.Map((string request) => { isDone |= request == "finish"; }));
        sim.AddService("primary", app => app.Every(1.Seconds, () => app.Send("db", "finish")));
        sim.AddService("standby", app => app.Every(1.Seconds, () => app.Send("db", standbyRequest)));
        sim.Eventually("the job is done", () => isDone);
        sim.MustSurvive(toSurvive);
        sim.RunFor(10.Seconds);
    };

    // A key is copied to its new owner before the route changes, so a write between the two steps is lost.
    private static void MoveKey(Simulation sim)
    {
        var values = new Dictionary<string, int> { ["old"] = 1, ["new"] = 0 };
        var (owner, acknowledged) = ("old", 1);
        foreach (var name in values.Keys)
        {
            sim.AddDurableService(name, store =>
            {
                store.Map("get", () => values[name]);
                store.Map((int value) => { values[name] = Math.Max(values[name], value); });
            });
        }

        sim.AddDurableService("router", router =>
        {
            router.Map((int value) => router.Call(owner, value));
            router.Map("move", async () =>
            {
                await router.Call("new", await router.Call<int>("old", "get"));
                owner = "new";
            });
        });
        sim.AddUser("Wes", async wes =>
        {
            await wes.Call("router", 2);
            acknowledged = 2;
        });
        sim.AddUser("admin", after: 3.Seconds, admin => admin.Call("router", "move"));
        sim.Never("a write is lost", () => values[owner] < acknowledged);
        sim.RunFor(8.Seconds);
    }

    private static void Refund(Simulation sim)
    {
        var refunds = 0;
        sim.AddDurableService("bank", bank => bank.Map("refund", () => ++refunds));
        sim.AddUser("Ann", after: 8.Seconds, async ann =>
        {
            try
            {
                await ann.Call("bank", "refund", 200.Milliseconds);
            }
            catch (TimeoutException)
            {
                await ann.Call("bank", "refund");
            }
        });
        sim.Never("Ann is refunded twice", () => refunds > 1);
        sim.RunFor(10.Seconds);
    }

    private static void AddHeartbeats(Simulation sim, Func<int, object> beat)
    {
        sim.AddService("monitor", monitor =>
        {
            monitor.Map((Beat _) => "OK");
            monitor.Map((string _) => "OK");
        });
        sim.AddService("api", api =>
        {
            var count = 0;
            api.Every(20.Milliseconds, () => api.Call("monitor", beat(++count)));
        });
    }

    private sealed record Beat(int Number);
}
