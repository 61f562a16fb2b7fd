using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults;

public sealed class InMemoryFaultInjectorTests
{
    private readonly InMemoryFaultInjector _faults = new(() => TimeSpan.Zero);

    [Fact]
    public void Blocks_OverlappingPartitions_LastsUntilBothEnd()
    {
        var isolation = _faults.Isolate("a");
        var oneWay = _faults.PartitionOneWay("a", "b");

        isolation.Dispose();
        Assert.True(_faults.Blocks("a", "b"));
        Assert.False(_faults.Blocks("b", "a"));
        oneWay.Dispose();
        Assert.False(_faults.Blocks("a", "b"));
    }

    [Fact]
    public void Strike_SecondMessage_DropsOnlyThatOne()
    {
        _faults.Begin(Fault.LoseMessage("a", "b", "ping", number: 2));

        var fates = Enumerable.Range(1, 3).Select(id => _faults.Strike(new Message(id, "a", "b", "ping"))?.IsLost);

        Assert.Equal([null, true, null], fates);
    }

    [Fact]
    public void Strike_SpentFault_IsNoLongerAskedButCanStillEnd()
    {
        var loss = _faults.Begin(Fault.LoseMessage("a", "b"));
        Assert.True(_faults.IsAiming);

        _faults.Strike(new Message(1, "a", "b", "ping"));

        Assert.False(_faults.IsAiming);
        loss.Dispose();
        Assert.Equal(TimeSpan.Zero, Assert.Single(_faults.Schedule.Faults).For);
    }

    [Fact]
    public async Task EveryMember_FromTwoThreads_LosesNoFault()
    {
        const int Rounds = 5_000;
        using var start = new Barrier(2);

        var strikes = await Task.WhenAll(OnThread(() => Run("a")), OnThread(() => Run("b")));

        Assert.Equal([Rounds, Rounds], strikes);
        Assert.Equal(2 * 3 * Rounds, _faults.Schedule.Faults.Count);
        Assert.Empty(_faults.Active);

        int Run(string node)
        {
            start.SignalAndWait();
            return Enumerable.Range(0, Rounds).Count(id =>
            {
                using var isolation = _faults.Isolate(node);
                using var crash = _faults.Crash(node);
                _faults.Begin(Fault.LoseMessage(node, "c"));
                Assert.True(_faults.Blocks(node, "c") && _faults.IsDown(node) && _faults.Active.Count >= 2);
                Assert.False(_faults.Holds(node, "c") || _faults.DuplicateDelays(node, "c").Any());
                return _faults.Strike(new Message(id, node, "c", "ping")) is { IsLost: true };
            });
        }
    }

    [Fact]
    public void Changed_ThatWaitsForTheServersThread_DoesNotDeadlock()
    {
        InMemoryFaultInjector? faults = null;
        List<bool> wasAnswered = [];
        faults = new(
            () => TimeSpan.Zero, _ => wasAnswered.Add(OnThread(() => faults!.IsDown("a")).Wait(Patience.Limit)));

        faults.Crash("a");
        faults.Restart("a");

        Assert.Equal([true, true], wasAnswered);
    }

    [Fact]
    public void Restart_CrashedNode_ReportsBothChanges()
    {
        List<string> changes = [];
        var faults = new InMemoryFaultInjector(() => TimeSpan.Zero, change => changes.Add($"{change}"));

        faults.Crash("a");
        faults.Restart("a", loseMemory: true);

        Assert.False(faults.IsDown("a"));
        Assert.Equal(["begin #1 Crash a", "end #1 Crash a, losing memory"], changes);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void End_OverlappingCrashes_RestartLosesTheMemory(bool wipeEndsFirst)
    {
        FaultChange? last = null;
        var faults = new InMemoryFaultInjector(() => TimeSpan.Zero, change => last = change);
        List<IDisposable> crashes = [faults.Crash("a"), faults.Crash("a")];
        crashes.Insert(wipeEndsFirst ? 0 : 2, faults.Begin(Fault.Crash("a", loseMemory: true)));

        crashes.ForEach(crash => crash.Dispose());

        Assert.True(last is { Begins: false, Fault.LoseMemory: true });
        faults.Restart("a");
        Assert.False(last.Fault.LoseMemory);
    }

    [Fact]
    public void NodeFaults_Overlapping_CombineUntilEachEnds()
    {
        var slow = _faults.Slow("a", 2);
        _faults.Slow("a", 3);
        _faults.Skew("a", 5.Seconds);
        _faults.Skew("a", -2.Seconds);
        _faults.Pause("a");

        Assert.Equal((6, 3.Seconds, true), (_faults.SlownessOf("a"), _faults.SkewOf("a"), _faults.IsPaused("a")));
        Assert.Equal((1, TimeSpan.Zero, false), (_faults.SlownessOf("b"), _faults.SkewOf("b"), _faults.IsPaused("b")));
        slow.Dispose();
        Assert.Equal(3, _faults.SlownessOf("a"));
    }

    [Fact]
    public void Heal_PartitionAndHold_EndsOnlyThePartition()
    {
        _faults.Partition("a", "b");
        _faults.Hold("a", "b");

        _faults.Heal();

        Assert.Equal((false, true), (_faults.Blocks("b", "a"), _faults.Holds("b", "a")));
    }

    [Fact]
    public void Begin_FaultThatNeedsASimulation_Throws() =>
        Assert.Throws<ArgumentException>(() => _faults.Refuse("a"));

    private static Task<T> OnThread<T>(Func<T> work) =>
        Task.Factory.StartNew(work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}
