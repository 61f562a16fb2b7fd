using Fundamentals.Controls;
using Fundamentals.Exercises.Attacks;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Attacks;

/// <summary>Green needs the menu and the fault search, each within the round's own faults.</summary>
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
    public void Verdict_WhereOnlyTheSearchWins_SaysSo() => Assert.Contains("Show me", Judge(MoveKey).Text);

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
    [InlineData(FaultKind.Loss, "Breakable", "fault search")]
    [InlineData(FaultKind.Crash, "Unbroken", "started on time")]
    public void Verdict_OnARace_MovesUsersUnlessTheRoundHasOnlyCrashes(FaultKind kind, string verdict, string text)
    {
        var actual = Judge(MoveKey, new() { Faults = [kind] });

        Assert.Equal(verdict, $"{actual.Kind}");
        Assert.Contains(text, actual.Text);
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

        // Only the fault search's wins have a text.
        Assert.Equal(new Verdict(VerdictKind.Breakable), verdict);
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

        Assert.Equal(new Verdict(VerdictKind.Breakable), verdict);
    }

    [Theory]
    [InlineData(Outages.Permanent, "Unbroken")]
    [InlineData(Outages.Both, "Breakable")]
    public void Search_InARoundWhoseCrashesNeverEnd_RestartsNoNode(Outages outages, string kind)
    {
        var verdict = Judge(sim =>
        {
            var starts = 0;
            sim.AddService("web", web =>
            {
                starts++;
                web.Map("page", () => "OK");
            });
            sim.AddUser("Ann", ann => ann.Call("web", "page"));
            sim.Never("web restarts", () => starts > 1);
            sim.RunFor(10.Seconds);
        }, new() { Faults = [FaultKind.Crash], Outages = outages });

        Assert.Equal(kind, $"{verdict.Kind}");
    }

    [Theory]
    [InlineData(FaultKind.Partition)]
    [InlineData(FaultKind.Loss)]
    public void Search_LeavesTheLinksOfASparedNodeAlone(FaultKind kind)
    {
        static void Report(Simulation sim)
        {
            var reports = 0;
            sim.AddService("audit", audit => audit.Map("report", () => { reports++; }));
            sim.AddService("db", db => db.Map("report", () => { }));
            sim.AddService("web", web => web.Every(1.Seconds, () =>
            {
                web.Send("audit", "report");
                web.Send("db", "report");
            }));
            sim.Never("a report is missing", () => reports < (int)sim.Now.TotalSeconds - 1);
            sim.RunFor(10.Seconds);
        }

        Assert.Equal(VerdictKind.Breakable, Judge(Report, new() { Faults = [kind] }).Kind);
        Assert.Equal(VerdictKind.Unbroken, Judge(Report, new() { Faults = [kind], Spared = ["audit"] }).Kind);
    }

    [Fact]
    public void Confirm_OfADesignThatNoSettingBreaks_NamesTheFaultThatDoes()
    {
        var verdict = JudgePanel(ui => NetworkAttack.Confirm(ui, Refund, new() { Faults = [FaultKind.Delay] }));

        Assert.Equal(VerdictKind.Breakable, verdict.Kind);
        Assert.Matches("refunded twice.*“refund”.*late", verdict.Text);
    }

    [Fact]
    public void Confirm_OfASoundDesign_LeavesItGreen() => Assert.Equal(
        VerdictKind.Unbroken, JudgePanel(ui => NetworkAttack.Confirm(ui, Job(Fault.Crash("primary"), "finish"))).Kind);

    [Fact]
    public void Confirm_OfADesignThatASettingBreaks_RunsNothing()
    {
        var verdict = JudgePanel(ui => NetworkAttack.Confirm(ui, _ => Assert.Fail("It ran.")), isMet: true);

        Assert.Equal(new Verdict(VerdictKind.Breakable), verdict);
    }

    [Fact]
    public void Confirm_WithoutAGoal_SaysWhatToCall() => Assert.Contains(
        "AttackGoal", Assert.Throws<InvalidOperationException>(() => NetworkAttack.Confirm(NewPanel(), Refund)).Message);

    private static ControlPanel NewPanel() => new(new Dictionary<string, string>());

    private static Verdict Judge(Action<Simulation> scenario, AttackOptions? options = null) =>
        new Game(scenario, "Scenario", options ?? new()).Judge();

    private static Verdict JudgePanel(Action<ControlPanel> addCheck, bool isMet = false)
    {
        var panel = new ControlPanel(new Dictionary<string, string> { [ControlPanel.VerdictKey] = "" });
        panel.Call(ui =>
        {
            ui.AttackGoal("Break it.", isMet);
            addCheck(ui);
            return null;
        });
        return panel.Verdict!;
    }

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
