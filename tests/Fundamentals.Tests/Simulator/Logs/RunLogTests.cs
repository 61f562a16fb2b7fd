using Fundamentals.Clocks;
using Fundamentals.Faults;
using Fundamentals.Networking;
using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Simulator.Logs;

/// <summary>The log outside a notebook, where it has events but no source lines.</summary>
public sealed class RunLogTests
{
    [Fact]
    public void Of_AFailingSearch_ListsItsEventsUpToTheHarm()
    {
        var log = $"{RunLog.Of(FaultSearch.Run(ChargeWithRetry))}";

        Assert.Matches("(?s)Bank request 1.*receipt 1.*is lost.*times out.*prints “retry”.*Bank request 2.*✘", log);
        Assert.DoesNotContain("finishes", log);
    }

    [Theory]
    [InlineData(false, "injected UnavailableException, and has no effect")]
    [InlineData(true, "receipt 1.*is replaced.*injected UnavailableException, although the handler ran")]
    public void Record_AnInjectedError_SaysWhatTheCallGotAndWhetherItWasHandled(bool isAfterEffect, string expected)
    {
        var sim = new Simulation(seed: 1);
        var log = RunLog.Record(sim);
        var fault = isAfterEffect ? Fault.FailResponse("Bank", "Shop") : Fault.RefuseRequest("Shop", "Bank");
        sim.At(TimeSpan.Zero, () => sim.Faults.Begin(fault));

        ChargeWithRetry(sim);

        Assert.Matches($"(?s){expected}", $"{log}");
        Assert.DoesNotMatch("lost|responds to Shop with an error", $"{log}");
    }

    [Fact]
    public void Of_TheSameSearchTwice_ReplaysOnceAndChangesNoVerdict()
    {
        var runs = 0;
        var search = FaultSearch.Run(sim =>
        {
            runs++;
            ChargeWithRetry(sim);
        });
        var (searchedRuns, verdict) = (runs, $"{search}");

        Assert.Same(RunLog.Of(search), RunLog.Of(search));
        Assert.Equal(searchedRuns + 1, runs);
        Assert.Equal(verdict, $"{search}");
    }

    [Fact]
    public void Of_AScenarioThatHasChanged_ShowsNoOtherRun()
    {
        var hasBob = false;
        var search = FaultSearch.Run(sim =>
        {
            if (hasBob)
                sim.AddUser("Bob", bob => bob.Call("Shop", "buy"));
            ChargeWithRetry(sim);
        });
        hasBob = true;

        Assert.Contains("went differently", $"{RunLog.Of(search)}");
        Assert.DoesNotContain("Bob", $"{RunLog.Of(search)}");
    }

    [Fact]
    public void Record_UnderRandomFaults_ChangesNoRunAndRepeatsItself()
    {
        for (var seed = 1UL; seed <= (ulong)Sweep.Of(100); seed++)
        {
            var recorded = RunStore(seed, records: true);

            Assert.Equal(RunStore(seed, records: false).Fingerprint, recorded.Fingerprint);
            Assert.Equal(RunStore(seed, records: true).Log, recorded.Log);
        }
    }

    [Fact]
    public void Record_AMessageWithCodeOfItsOwn_RunsNoneOfIt()
    {
        var calls = 0;
        var log = LogOf(sim =>
        {
            sim.AddService("db", db => db.Map((Trap _) => { }));
            sim.AddUser("Ann", ann => ann.Call("db", new Trap(7, () => calls++, "ab".Select(_ => calls++))));
        });

        Assert.Contains("Trap(Id: 7", log);
        Assert.Equal(0, calls);
    }

    [Fact]
    public void Record_AVectorClockInAMessage_ShowsItsCounters()
    {
        var log = LogOf(sim =>
        {
            sim.AddService("db", db => db.Map((VectorClock _) => { }));
            sim.AddUser("Ann", ann => ann.Call("db", VectorClock.Zero.Increment("Oslo")));
        });

        Assert.Contains("[Oslo:1]", log);
    }

    [Theory]
    [InlineData(2, 2)]
    [InlineData(50, 1)]
    public void Record_IdlePolling_CollapsesFromThreeTurnsOn(int polls, int shown)
    {
        var log = LogOf(
            sim =>
            {
                sim.AddService("db", db => db.Map("poll", () => "nothing"));
                sim.AddService("relay", relay => relay.Every(1.Seconds, () => relay.Call("db", "poll")));
            },
            seconds: polls + 0.5);

        Assert.Equal(shown, log.AsSpan().Count("sends \"poll\""));
        Assert.Equal(shown == 1, log.Contains($"{polls} runs"));
    }

    [Fact]
    public void Record_ALongRun_KeepsTheFaultAndTheEndAndCountsTheRest()
    {
        const int Ticks = 30_000;
        var log = LogOf(
            sim =>
            {
                var tick = 0;
                sim.AddService("other", _ => { });
                sim.AddService("app", app => app.Every(1.Seconds, () => app.Note($"tick {++tick}")));
                sim.At(5_000.Seconds, () => sim.Faults.Pause("other"));
            },
            seconds: Ticks);

        var lines = log.Split('\n')[1..].ToLookup(line => line.Contains('⋯'));
        var leftOut = lines[true].Sum(gap => int.Parse(string.Concat(gap.Where(char.IsDigit))));
        Assert.Matches($"(?s)pauses.*tick {Ticks}", log);
        Assert.Equal(200, lines[false].Count());
        Assert.Equal(Ticks + 1, lines[false].Count() + leftOut);
    }

    [Fact]
    public void Record_HarmBeyondTheLimit_BlamesNoRow()
    {
        var log = LogOf(
            sim =>
            {
                sim.AddService("app", app => app.Every(1.Seconds, () => { }));
                sim.Never("it gets late", () => sim.Now > 205_000.Seconds);
            },
            seconds: 210_000);

        Assert.EndsWith("too long to log", log);
    }

    [Fact]
    public void Record_AfterTheRunOrWithoutATrace_SaysWhatToDo()
    {
        var finished = new Simulation(seed: 1);
        ChargeWithRetry(finished);
        var untraced = new Simulation(seed: 1, new() { Trace = false });

        Assert.Contains("before", Assert.Throws<InvalidOperationException>(() => RunLog.Record(finished)).Message);
        Assert.Contains("Trace", Assert.Throws<InvalidOperationException>(() => RunLog.Record(untraced)).Message);
    }

    private static string LogOf(Action<Simulation> arrange, double seconds = 1)
    {
        var sim = new Simulation(seed: 1);
        var log = RunLog.Record(sim);
        arrange(sim);
        sim.RunFor(seconds.Seconds);
        return $"{log}";
    }

    private static (string Fingerprint, string Log) RunStore(ulong seed, bool records)
    {
        var sim = new Simulation(seed, Latency.Uniform(1.Milliseconds, 50.Milliseconds), timeout: 300.Milliseconds);
        var log = records ? RunLog.Record(sim) : null;
        sim.AddNodes(["a", "b", "c"], peers => new QuorumReplica(peers, QuorumOptions.Linearizable));
        sim.AddService("api", api => api.Map(async (int value) =>
        {
            using (await api.Lock("x"))
                await api.Call("a", new WriteRequest("x", $"{value}"));
        }));
        foreach (var number in Enumerable.Range(0, 20))
            sim.AddUser($"user {number}", after: (100 * number).Milliseconds, user => user.Call("api", number));
        var random = new RandomStream(seed, "faults");
        Func<string, Fault>[] kinds = [node => Fault.Crash(node), Fault.Pause, Fault.Isolate];
        var faults = kinds.Select(kind =>
            new ScheduledFault(kind(random.Pick(sim.Trace.Nodes)), random.NextDouble().Seconds, random.NextDouble().Seconds));
        new FaultSchedule(faults).Install(sim);
        sim.RunFor(3.Seconds);
        return (sim.Trace.Fingerprint(), $"{log}");
    }

    private static void ChargeWithRetry(Simulation sim)
    {
        var charges = 0;
        sim.AddUser("Ann", ann => ann.Call("Shop", "buy"));
        sim.AddService("Shop", shop => shop.Map("buy", async () =>
        {
            try
            {
                await shop.Call("Bank", "charge", timeout: 200.Milliseconds);
            }
            catch (TimeoutException)
            {
                Console.WriteLine("retry");
                await shop.Call("Bank", "charge");
            }
        }));
        sim.AddDurableService("Bank", bank => bank.Map("charge", () => $"receipt {++charges}"));
        sim.Never("Ann is charged twice", () => charges > 1);
        sim.RunFor(10.Seconds);
    }

    private sealed record Trap(int Id, Func<int> Count, IEnumerable<int> Lazy)
    {
        public int Counted => Count();

        public override string ToString() => $"{Counted}";
    }
}
