using Fundamentals.Consensus;
using Fundamentals.Messaging;
using Fundamentals.Networking;
using Fundamentals.Replication;
using Fundamentals.Serving;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Simulator;

public sealed class NodeStateTests
{
    [Fact]
    public void RecordState_DoesNotChangeTheRun()
    {
        for (var seed = 1UL; seed <= 5; seed++)
        {
            var (plain, recorded) = (RunRaft(seed, recordsState: false), RunRaft(seed, recordsState: true));

            Assert.Equal(plain.Fingerprint(), recorded.Fingerprint());
            Assert.Empty(plain.States);
            Assert.Contains(recorded.States, change => change.State is { Role: "leader", Log: [_, { IsCommitted: true }] });
            Assert.Equal(recorded.States, RunRaft(seed, recordsState: true).States);
        }
    }

    [Fact]
    public void RecordState_KeepsEachChangeWithItsCause_AlsoAfterAPauseAndARestart()
    {
        var sim = new Simulation(seed: 1);
        sim.RecordState();
        sim.AddNode("node", () => new LastMessage());
        sim.AddClient("ann", async ann =>
        {
            using (sim.Faults.Pause("node"))
            {
                foreach (var body in (string[])["a", "a", "b"])
                    ann.Send("node", body);
                await ann.Delay(5.Milliseconds);
            }

            await ann.Delay(5.Milliseconds);
            sim.Faults.Crash("node");
            sim.Faults.Restart("node", loseMemory: true);
        });

        sim.RunUntilIdle();

        var changes = sim.Trace.States.Select(change => (
            change.At.TotalMilliseconds,
            change.State.Value,
            change.Cause == 0 ? null : sim.Trace.Events[(int)change.Cause - 1].Message!.Body));
        Assert.Equal([(0, null, null), (5, "a", "a"), (5, "b", "b"), (10, null, null)], changes);
    }

    [Fact]
    public void RecordState_TooLateOrWithoutATrace_Throws()
    {
        var sim = new Simulation(seed: 1);
        sim.AddNode("node", new LastMessage());
        sim.RunUntilIdle();

        Assert.Throws<InvalidOperationException>(sim.RecordState);
        Assert.Throws<InvalidOperationException>(new Simulation(seed: 1, new() { Trace = false }).RecordState);
    }

    [Fact]
    public void RecordState_OfAQueueAndAServer_ShowsWhatIsWaiting()
    {
        var sim = new Simulation(seed: 1);
        sim.RecordState();
        sim.AddNode("queue", new MessageQueue("consumer"));
        sim.AddNode("consumer", new Server(10.Milliseconds));
        sim.AddClient("ann", async ann =>
        {
            foreach (var order in (string[])["a", "b", "c", "d"])
                await ann.Call("queue", new Publish(order));
            await ann.Delay(10.Milliseconds);
            ann.Send("queue", new Acknowledge(1));
        });

        sim.RunFor(25.Milliseconds);

        var states = sim.Trace.States.ToLookup(change => change.Node, change => change.State.Value);
        Assert.Equal([null, "a", "a, b", "a, b, c", "a, b, c and 1 more", "b, c, d"], states["queue"]);
        Assert.Equal([null, "1 request", null, "1 request"], states["consumer"]);
    }

    private static Trace RunRaft(ulong seed, bool recordsState)
    {
        var sim = new Simulation(seed, new() { Link = new() { Latency = Latency.Exponential(5.Milliseconds) } });
        if (recordsState)
            sim.RecordState();
        var store = new ReplicatedStore(sim, ["a", "b", "c"], peers => new RaftReplica(peers));
        sim.RunFor(1.Seconds);
        store.AddClient("ann", at: "a", ann => ann.Write("k", "v"));
        sim.RunFor(1.Seconds);
        return sim.Trace;
    }

    private sealed class LastMessage : IStateMachine, IHasState
    {
        private string? _last;

        public NodeState DescribeState() => new(_last);

        public void Receive(INode node, Message message) => _last = (string)message.Body;
    }
}
