using Fundamentals.Faults;
using Fundamentals.Networking;
using Fundamentals.Simulator;
using Fundamentals.Tests.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Tests.Faults;

/// <summary>
/// What each fault does to messages under way, timers and clocks. Ann, a client, speaks to Bob, a node who writes down what
/// he hears. A message takes 10 ms from one to the other.
/// </summary>
public sealed class FaultTests
{
    private static readonly TimeSpan Way = 10.Milliseconds;
    private static readonly TimeSpan HalfWay = 5.Milliseconds;

    private readonly Simulation _world = new(seed: 1, new SimulationOptions { Link = new() { Latency = Way } });
    private readonly FaultInjector _faults;
    private readonly Listener _bob = new();

    public FaultTests()
    {
        _faults = _world.Faults;
        _world.AddNode("bob", _bob);
    }

    /// <summary>Gets the messages that were lost so far, the first first, and why.</summary>
    private IEnumerable<(string What, DropReason Why)> Lost =>
        _world.Trace.Only(TraceKind.Drop).Events.Select(drop => ($"{drop.Message!.Body}", ((Dropped)drop.Detail!).Reason));

    [Fact]
    public void Partition_CallAcrossIt_TimesOutUntilItHeals()
    {
        _world.AddNode("server", new Echo());
        _world.AddClient("ann", async ann =>
        {
            _faults.Partition("ann", "server");
            await Assert.ThrowsAsync<TimeoutException>(() => ann.Call("server", "ping"));

            _faults.Heal();
            Assert.Equal("ping", await ann.Call("server", "ping"));
        });

        _world.Run();
    }

    [Fact]
    public void Partition_CutWhenSentOrWhenDue_LosesTheMessage()
    {
        _world.AddClient("ann", async ann =>
        {
            ann.Send("bob", "sent before the cut, due in it");
            await ann.Delay(HalfWay);
            _faults.Partition("ann", "bob");
            ann.Send("bob", "sent in the cut, due in it");
            await ann.Delay(Way);
            ann.Send("bob", "sent in the cut, due after it");
            await ann.Delay(HalfWay);
            _faults.Heal();
            ann.Send("bob", "sent after the cut");
        });

        _world.RunUntilIdle();

        Assert.Equal(["sent after the cut"], _bob.Heard);
        Assert.Equal(
            [("sent in the cut, due in it", DropReason.Cut), ("sent before the cut, due in it", DropReason.Cut), ("sent in the cut, due after it", DropReason.Cut)],
            Lost);
    }

    [Fact]
    public void Partition_MessageUnderWay_IsLostWhenItWouldArriveAndANewOneAtOnce()
    {
        _world.AddClient("ann", async ann =>
        {
            ann.Send("bob", "under way");
            await ann.Delay(HalfWay);
            _faults.Partition("ann", "bob");
            Assert.Empty(Lost);

            ann.Send("bob", "new");
            Assert.Equal([("new", DropReason.Cut)], Lost);

            await ann.Delay(HalfWay);
            Assert.Equal([("new", DropReason.Cut), ("under way", DropReason.Cut)], Lost);
        });

        _world.Run();
    }

    [Fact]
    public void Partition_BeginsAndEndsWhileAMessageIsUnderWay_DoesNotStopIt()
    {
        _world.AddClient("ann", async ann =>
        {
            ann.Send("bob", "hello");
            await ann.Delay(1.Milliseconds);
            _faults.Partition("ann", "bob");
            await ann.Delay(1.Milliseconds);
            _faults.Heal();
        });

        _world.RunUntilIdle();

        Assert.Equal(["hello"], _bob.Heard);
    }

    [Fact]
    public void Partition_OfGroups_LeavesAloneWhoIsInNeitherOrOnTheSameSide()
    {
        var eve = _world.AddClient("eve", Script.None);
        var dan = _world.AddClient("dan", Script.None);
        _world.AddClient("ann", ann =>
        {
            _faults.Partition(["bob", "ann"], ["eve"]);
            ann.Send("bob", "from his side");
            eve.Send("bob", "from the other side");
            dan.Send("bob", "from neither");
            return Task.CompletedTask;
        });

        _world.RunUntilIdle();

        Assert.Equal(["from his side", "from neither"], _bob.Heard);
    }

    [Fact]
    public void PartitionOneWay_TheWayBack_StaysOpen()
    {
        _world.AddNode("server", new Echo());
        _world.AddClient("ann", async ann =>
        {
            _faults.PartitionOneWay("server", "ann");
            await Assert.ThrowsAsync<TimeoutException>(() => ann.Call("server", "ping"));
        });

        _world.Run();

        // The request has arrived; only the answer is lost.
        var lost = Assert.Single(_world.Trace.Only(TraceKind.Drop).Events);
        Assert.Equal(("server", "ann"), (lost.Message!.From, lost.Message.To));
    }

    [Fact]
    public void Isolate_Node_CutsItOffFromNodesAndNotFromClients()
    {
        var carl = new Listener(start: node => node.Send("dora", "from carl"));
        var dora = new Listener(start: node => node.Send("carl", "from dora"));
        _world.AddNode("carl", carl);
        _world.AddNode("dora", dora);
        _world.AddClient("ann", ann =>
        {
            ann.Send("carl", "from ann");
            return Task.CompletedTask;
        });
        _faults.Isolate("carl");

        _world.RunUntilIdle();

        Assert.Equal(["from ann"], carl.Heard);
        Assert.Empty(dora.Heard);
    }

    [Fact]
    public void Dispose_OfOneOfTwoCuts_LeavesTheOther()
    {
        _world.AddClient("ann", ann =>
        {
            var first = _faults.Partition("ann", "bob");
            _faults.Partition("ann", "bob");
            first.Dispose();
            first.Dispose();
            ann.Send("bob", "hello");
            return Task.CompletedTask;
        });

        _world.RunUntilIdle();

        Assert.Single(_faults.Active);
        Assert.Empty(_bob.Heard);
    }

    [Fact]
    public void Hold_MessagesUnderWayAndLaterOnes_ArriveInOrderOnRelease()
    {
        _world.AddClient("ann", async ann =>
        {
            ann.Send("bob", "sent before");
            await ann.Delay(HalfWay);
            _faults.Hold("ann", "bob");
            ann.Send("bob", "sent meanwhile");
            await ann.Delay(1.Seconds);
            Assert.Empty(_bob.Heard);

            _faults.Release();
            await ann.Delay(TimeSpan.Zero);
            Assert.Equal(["sent before", "sent meanwhile"], _bob.Heard);

            ann.Send("bob", "sent afterwards");
            await ann.Delay(HalfWay);
            Assert.Equal(["sent before", "sent meanwhile"], _bob.Heard);
            await ann.Delay(HalfWay);
            Assert.Equal(["sent before", "sent meanwhile", "sent afterwards"], _bob.Heard);
        });

        _world.Run();

        Assert.Empty(Lost);
    }

    [Fact]
    public void Hold_OfOneLink_LeavesOthersAlone()
    {
        var eve = _world.AddClient("eve", Script.None);
        _world.AddClient("ann", ann =>
        {
            _faults.Hold("ann", "bob");
            ann.Send("bob", "from ann");
            eve.Send("bob", "from eve");
            return Task.CompletedTask;
        });

        _world.RunUntilIdle();

        Assert.Equal(["from eve"], _bob.Heard);
    }

    [Fact]
    public void Release_AsLaterOnesAreDue_IsInOrder()
    {
        _world.AddClient("ann", async ann =>
        {
            _faults.Hold("ann", "bob");
            ann.Send("bob", "kept for long");
            await ann.Delay(1.Seconds);

            var untilDue = ann.Delay(Way);
            ann.Send("bob", "due when the hold ends");
            await untilDue;
            _faults.Release();
            _world.Network.Link("ann", "bob").Options = new() { Latency = TimeSpan.Zero };
            ann.Send("bob", "sent and due when the hold ends");
        });

        _world.RunUntilIdle();

        Assert.Equal(["kept for long", "due when the hold ends", "sent and due when the hold ends"], _bob.Heard);
    }

    [Fact]
    public void Release_OfSeveralLinks_LetsOneGoAfterTheOther()
    {
        var eve = _world.AddClient("eve", Script.None);
        _world.AddClient("ann", async ann =>
        {
            _faults.Hold(["ann", "eve"], ["bob"]);
            eve.Send("bob", "eve's first");
            ann.Send("bob", "ann's first");
            eve.Send("bob", "eve's second");
            ann.Send("bob", "ann's second");
            await ann.Delay(1.Seconds);
            _faults.Release();
        });

        _world.RunUntilIdle();

        Assert.Equal(["eve's first", "eve's second", "ann's first", "ann's second"], _bob.Heard);
    }

    [Fact]
    public void Release_HeldAgainAtOnce_LetsNothingGoAndIsInOrderStill()
    {
        _world.AddClient("ann", async ann =>
        {
            _faults.Hold("ann", "bob");
            ann.Send("bob", "first");
            await ann.Delay(1.Seconds);

            var untilDue = ann.Delay(Way);
            ann.Send("bob", "due when the hold ends and begins again");
            await untilDue;
            _faults.Release();
            _faults.Hold("ann", "bob");
            ann.Send("bob", "last");
            await ann.Delay(1.Seconds);
            Assert.Empty(_bob.Heard);

            _faults.Release();
        });

        _world.RunUntilIdle();

        Assert.Equal(["first", "due when the hold ends and begins again", "last"], _bob.Heard);
    }

    [Fact]
    public void Release_IntoAPartitionAsLaterOnesAreDue_LosesThemAllAndKeepsNothing()
    {
        _world.AddClient("ann", async ann =>
        {
            _faults.Hold("ann", "bob");
            ann.Send("bob", "kept");
            await ann.Delay(1.Seconds);

            var untilDue = ann.Delay(Way);
            ann.Send("bob", "due when the hold ends");
            await untilDue;
            _faults.Release();
            _faults.Partition("ann", "bob");
            await ann.Delay(1.Seconds);
            _faults.Heal();
            ann.Send("bob", "sent after the cut");
        });

        _world.RunUntilIdle();

        Assert.Equal(["sent after the cut"], _bob.Heard);
        Assert.Equal([("due when the hold ends", DropReason.Cut), ("kept", DropReason.Cut)], Lost);
    }

    [Fact]
    public void Hold_WithinAPartition_LosesTheMessageWhenItWouldArrive()
    {
        _world.AddClient("ann", async ann =>
        {
            _faults.Hold("ann", "bob");
            ann.Send("bob", "hello");
            await ann.Delay(HalfWay);
            _faults.Partition("ann", "bob");
            Assert.Empty(Lost);

            await ann.Delay(HalfWay);
            Assert.Equal([("hello", DropReason.Cut)], Lost);
        });

        _world.Run();
    }

    [Fact]
    public void Hold_ReleasedIntoAPartition_LosesWhatWasKept()
    {
        _world.AddClient("ann", async ann =>
        {
            _faults.Hold("ann", "bob");
            ann.Send("bob", "hello");
            await ann.Delay(Way);
            _faults.Partition("ann", "bob");
            await ann.Delay(1.Seconds);
            Assert.Empty(Lost);

            _faults.Release();
        });

        _world.RunUntilIdle();

        Assert.Empty(_bob.Heard);
        Assert.Equal([("hello", DropReason.Cut)], Lost);
    }

    [Fact]
    public void Crash_WhatTheNodeHasSent_StillArrives()
    {
        _world.AddNode("carl", new Listener(start: node => node.Send("bob", "last words")));
        _world.AddClient("ann", async ann =>
        {
            await ann.Delay(HalfWay);
            _faults.Crash("carl");
        });

        _world.RunUntilIdle();

        Assert.Equal(["last words"], _bob.Heard);
    }

    [Fact]
    public void Crash_ArrivalsAndTimers_AreLost()
    {
        var carl = new Listener(start: node => node.SetTimer(1.Seconds, "alarm"));
        _world.AddNode("carl", carl);
        _world.AddClient("ann", async ann =>
        {
            ann.Send("carl", "are you there?");
            await ann.Delay(HalfWay);
            _faults.Crash("carl");
            await ann.Delay(HalfWay);
            Assert.Equal([("are you there?", DropReason.Down)], Lost);

            _faults.Restart("carl");
            ann.Send("carl", "welcome back");
        });

        _world.RunUntilIdle();

        // He has set his alarm twice, and the first was called off.
        Assert.Equal(2, carl.Starts);
        Assert.Equal(["welcome back", "alarm"], carl.Heard);
    }

    [Theory]
    [InlineData(false, "one two")]
    [InlineData(true, "two")]
    public void Restart_WithOrWithoutLossOfMemory_HasANewMachineOrTheOld(bool loseMemory, string remembered)
    {
        _world.AddNode("store", () => new Memory());
        _world.AddClient("ann", async ann =>
        {
            Assert.Equal("one", await ann.Call("store", "one"));
            _faults.Restart("store", loseMemory);
            Assert.Equal(remembered, await ann.Call("store", "two"));
        });

        _world.Run();

        Assert.Equal([Fault.Crash("store", loseMemory)], _faults.Schedule.Faults.Select(fault => fault.Fault));
    }

    [Fact]
    public void Restart_MachineThatCannotBeMadeAnew_SaysHow()
    {
        var error = Assert.Throws<ArgumentException>(() => _faults.Restart("bob", loseMemory: true));

        Assert.Contains("AddNode(\"bob\", () => new …())", error.Message);
        Assert.Empty(_faults.Active);
    }

    [Fact]
    public void Crash_Twice_IsUpWhenBothHaveEnded()
    {
        var first = _faults.Crash("bob");
        var second = _faults.Crash("bob");
        _world.AddClient("ann", async ann =>
        {
            first.Dispose();
            ann.Send("bob", "one crash has ended");
            await ann.Delay(Way);
            Assert.Equal(0, _bob.Starts);

            second.Dispose();
            ann.Send("bob", "both have ended");
        });

        _world.RunUntilIdle();

        Assert.Equal(1, _bob.Starts);
        Assert.Equal(["both have ended"], _bob.Heard);
    }

    [Fact]
    public void Pause_ArrivalsAndTimers_AreHandledInOrderOnResume()
    {
        var carl = new Listener(start: node => node.SetTimer(1.Seconds, "alarm"));
        _world.AddNode("carl", carl);
        _world.AddClient("ann", async ann =>
        {
            _faults.Pause("carl");
            ann.Send("carl", "before the alarm");
            await ann.Delay(1.Seconds);
            ann.Send("carl", "after the alarm");
            await ann.Delay(1.Seconds);
            Assert.Empty(carl.Heard);

            _faults.Resume("carl");
            await ann.Delay(TimeSpan.Zero);
            Assert.Equal(["before the alarm", "alarm", "after the alarm"], carl.Heard);
        });

        _world.Run();

        Assert.Equal(1, carl.Starts);
        Assert.Empty(Lost);
    }

    [Fact]
    public void Pause_TimerCalledOffByAnEarlierMessage_DoesNotFire()
    {
        IDisposable? alarm = null;
        var carl = new Listener(start: node => alarm = node.SetTimer(1.Seconds, "alarm"), receive: (_, _) => alarm!.Dispose());
        _world.AddNode("carl", carl);
        _world.AddClient("ann", async ann =>
        {
            _faults.Pause("carl");
            ann.Send("carl", "turn your alarm off");
            await ann.Delay(2.Seconds);
            _faults.Resume("carl");
        });

        _world.RunUntilIdle();

        Assert.Equal(["turn your alarm off"], carl.Heard);
    }

    [Fact]
    public void Restart_WhilePaused_LosesWhatWasKept_AndEndsThePause()
    {
        _world.AddClient("ann", async ann =>
        {
            _faults.Pause("bob");
            ann.Send("bob", "hello");
            await ann.Delay(Way);
            Assert.Empty(Lost);

            _faults.Restart("bob");
            Assert.Equal([("hello", DropReason.Down)], Lost);
        });

        _world.RunUntilIdle();

        Assert.Empty(_bob.Heard);
        Assert.Equal(2, _bob.Starts);
    }

    [Fact]
    public void Pause_NodeCrashesAndRestartsMeanwhile_KeepsWhatArrivesFromThenOn()
    {
        _world.AddClient("ann", async ann =>
        {
            _faults.Pause("bob");
            var crash = _faults.Crash("bob");
            ann.Send("bob", "due while he is down");
            await ann.Delay(Way);
            crash.Dispose();
            ann.Send("bob", "due when he is up, and still paused");
            await ann.Delay(Way);
            Assert.Empty(_bob.Heard);

            _faults.Resume("bob");
        });

        _world.RunUntilIdle();

        Assert.Equal(["due when he is up, and still paused"], _bob.Heard);
        Assert.Equal([("due while he is down", DropReason.Down)], Lost);
        Assert.Equal(2, _bob.Starts);
    }

    [Fact]
    public void Pause_BeforeTheNodeStarts_KeepsWhatArrives()
    {
        var story = new List<string>();
        _world.AddNode("carl", new Listener(_ => story.Add("carl starts"), (_, _) => story.Add("carl hears")));
        _faults.Pause("carl");
        _world.AddClient("ann", async ann =>
        {
            ann.Send("carl", "hello");
            await ann.Delay(Way);
            story.Add("the pause ends");
            _faults.Resume("carl");
        });

        _world.RunUntilIdle();

        Assert.Equal(["the pause ends", "carl starts", "carl hears"], story);
    }

    [Fact]
    public void Resume_TimerAfterAMessage_DoesNotHaveItForACause()
    {
        var carl = new Listener(start: node => node.SetTimer(1.Seconds, "alarm"));
        _world.AddNode("carl", carl);
        _world.AddClient("ann", async ann =>
        {
            _faults.Pause("carl");
            ann.Send("carl", "hello");
            await ann.Delay(1.Seconds);
            _faults.Resume("carl");
        });

        _world.RunUntilIdle();

        Assert.Equal(["hello", "alarm"], carl.Heard);
        var alarm = Assert.Single(_world.Trace.Only(TraceKind.Timer).Events);
        Assert.Equal([alarm], _world.Trace.CausesOf(alarm));
    }

    [Fact]
    public void Slow_Node_MultipliesTheLatencyBothWaysUntilItEnds()
    {
        _world.AddNode("server", new Echo());
        _world.AddClient("ann", async ann =>
        {
            Assert.Equal(20.Milliseconds, await TimePing(ann));
            using (_faults.Slow("server", factor: 3))
                Assert.Equal(60.Milliseconds, await TimePing(ann));
            Assert.Equal(20.Milliseconds, await TimePing(ann));
        });

        _world.Run();

        static async Task<TimeSpan> TimePing(Client ann)
        {
            var sent = ann.Now;
            await ann.Call("server", "ping");
            return ann.Now - sent;
        }
    }

    [Fact]
    public void Slow_MessagesUnderWayAndTimers_KeepTheirTime()
    {
        var carl = new Listener(start: node => node.SetTimer(Way, "alarm"));
        _world.AddNode("carl", carl);
        _world.AddClient("ann", async ann =>
        {
            ann.Send("carl", "hello");
            _faults.Slow("carl", factor: 3);
            await ann.Delay(Way);
            Assert.Equal(["alarm", "hello"], carl.Heard);
        });

        _world.Run();
    }

    [Fact]
    public void Skew_Node_ChangesItsClockAlone()
    {
        INode? carl = null;
        var listener = new Listener(start: node => (carl = node).SetTimer(1.Seconds, "alarm"));
        _world.AddNode("carl", listener);
        _faults.Skew("carl", 1.Hours);
        _world.AddClient("ann", async ann =>
        {
            Assert.Equal(_world.Options.Start + 1.Hours, carl!.Now);
            await ann.Delay(1.Seconds);
            Assert.Equal(["alarm"], listener.Heard);
        });

        _world.Run();
    }

    [Fact]
    public void Drift_Node_MakesClockAndTimersRunAtTheRate()
    {
        // The clock gains as much again as it shows: it runs twice as fast.
        INode? carl = null;
        var listener = new Listener(start: node => (carl = node).SetTimer(2.Seconds, "alarm after two seconds"));
        _world.AddNode("carl", listener);
        var drift = _faults.Drift("carl", rate: 1);
        _world.AddClient("ann", async ann =>
        {
            await ann.Delay(1.Seconds);
            Assert.Equal(["alarm after two seconds"], listener.Heard);
            Assert.Equal(_world.Options.Start + 2.Seconds, carl!.Now);

            // What it has gained stays, and it gains no more.
            drift.Dispose();
            await ann.Delay(1.Hours);
            Assert.Equal(_world.Options.Start + 1.Hours + 2.Seconds, carl.Now);
        });

        _world.Run();
    }

    [Fact]
    public void Begin_Verbs_LeaveTypedTracesOfBeginningAndEnd()
    {
        _world.AddNode("carl", new Echo());
        var cut = _faults.Partition(["bob"], ["carl"]);
        var slow = _faults.Slow("carl", 4);
        slow.Dispose();
        cut.Dispose();

        var changes = _world.Trace.Events.Select(happened => (happened.Kind, happened.Node, (FaultChange)happened.Detail!)).ToList();
        Assert.Equal(
            [
                (TraceKind.Fault, "", new FaultChange(1, true, Fault.Partition(["bob"], ["carl"]))),
                (TraceKind.Fault, "carl", new FaultChange(2, true, Fault.Slow("carl", 4))),
                (TraceKind.Fault, "carl", new FaultChange(2, false, Fault.Slow("carl", 4))),
                (TraceKind.Fault, "", new FaultChange(1, false, Fault.Partition(["bob"], ["carl"]))),
            ],
            changes);
        Assert.Equal("begin #1 Partition bob | carl", changes[0].Item3.ToString());
    }

    [Fact]
    public void Begin_Nonsense_IsRefusedAndLeavesNothingBehind()
    {
        _world.AddNode("carl", new Echo());
        _world.AddClient("ann", Script.None);

        Assert.Contains("no node or client named 'z'. Known: bob, carl, ann", Assert.Throws<ArgumentException>(() => _faults.Partition("bob", "z")).Message);
        Assert.Contains("ann is a client", Assert.Throws<ArgumentException>(() => _faults.Crash("ann")).Message);
        Assert.Contains("'bob' is in both groups", Assert.Throws<ArgumentException>(() => _faults.Partition(["bob"], ["carl", "bob"])).Message);
        Assert.Throws<ArgumentException>(() => _faults.Partition([], ["bob"]));
        Assert.Throws<ArgumentOutOfRangeException>(() => _faults.Slow("bob", 0));
        Assert.Throws<ArgumentOutOfRangeException>(() => _faults.Drift("bob", -1));
        Assert.Empty(_faults.Active);
        Assert.Empty(_world.Trace.Events);
    }

    /// <summary>Answers with all that it remembers.</summary>
    private sealed class Memory : IStateMachine
    {
        private readonly List<string> _seen = [];

        public void Receive(INode node, Message message)
        {
            _seen.Add((string)message.Body);
            node.Reply(message, string.Join(" ", _seen));
        }
    }
}
