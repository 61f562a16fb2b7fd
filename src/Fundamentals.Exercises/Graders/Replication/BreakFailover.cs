using Fundamentals.Charts;
using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Synchronous replication that gives up on its followers, with a lease and a careful monitor.</summary>
internal static class BreakFailover
{
    private const string Lamp = "Ann's lamp";
    private const string IsConfirmed = "sees “Confirmed”";
    private const string ConfirmsAlone = "no follower has responded in 1 s, so it confirms alone";

    private static readonly string[] Replicas = ["East 1", "East 2", "West"];

    public static Exercise<Action<Simulation>> Make() => new BreakIt
    {
        Harm = "a confirmed order is lost",
        Build = Build,
        Duration = TimeSpan.FromSeconds(8),
        WhenSolved = "A primary that gives up on its followers is asynchronous just when the second copy matters.",
        WhyNot = WhyNot,
        Draw = simulation => Storyboard.Of(simulation.Trace, simulation.Outcome),
    }.Make(
        "6.4",
        "Break the failover",
        "Hearing from two replicas is enough only if the order is on two. When is it confirmed with one copy?",
        "East 1 has to lose its followers but keep its lease. After it has confirmed, it has to be replaced.",
        "Partition East 1 from East 2 and West, but not from Monitor. Then use sim.At to crash East 1 at 3 s.");

    private static (Simulation, Func<bool>) Build()
    {
        var simulation = new Simulation(seed: 1, TimeSpan.FromMilliseconds(2), timeout: TimeSpan.FromSeconds(2));
        var replicas = Replicas.ToDictionary(name => name, name => new Replica(isPrimary: name == Replicas[0]));
        simulation.AddNodes(Replicas, peers => replicas[peers.Me]);
        simulation.AddNode("Monitor", new CarefulMonitor());
        var ann = simulation.AddClient("Ann", at: Replicas[0], TimeSpan.FromSeconds(1), async app =>
            await app.Call<string>(app.Home, Lamp) == "Confirmed" ? IsConfirmed : "is turned away");
        return (simulation, () =>
            ann.Result == IsConfirmed && !replicas.Values.MaxBy(replica => replica.PrimaryEpoch)!.HasOrder);
    }

    private static string WhyNot(Simulation simulation)
    {
        if (simulation.Clients[0].Result != IsConfirmed)
            return "Ann never saw “Confirmed”, so no promise was broken. East 1 needs a follower or a valid lease.";
        if (!simulation.Trace.Events.Any(happened => happened.Detail is ConfirmsAlone))
            return "A follower stored the order before it was confirmed, so any two replicas include a copy.";
        return simulation.Trace.States.Any(change => change.Node != Replicas[0] && change.State.Value == Lamp)
            ? "East 1 confirmed the only copy, but a follower caught up afterward."
            : "East 1 confirmed the only copy, but no other replica has taken over.";
    }

    private sealed record Replicate(int Epoch, bool HasOrder);

    private sealed record Stored;

    private sealed record Heartbeat(DateTimeOffset SentAt);

    private sealed record NewEpoch(int Epoch);

    private sealed record Report(int Epoch, bool HasOrder);

    private sealed record Promote(int Epoch);

    private sealed class Replica(bool isPrimary) : IStateMachine, IHasState
    {
        private int _epoch = 1;
        private int _logEpoch = 1;
        private DateTimeOffset _leaseExpiry;
        private Message? _waiting;

        /// <summary>Gets the last epoch in which it was the primary, or 0.</summary>
        public int PrimaryEpoch { get; private set; } = isPrimary ? 1 : 0;

        public bool HasOrder { get; private set; }

        private bool IsPrimary => PrimaryEpoch == _epoch;

        public NodeState DescribeState() => new(HasOrder ? Lamp : null) { Role = IsPrimary ? "primary" : "follower" };

        public void Start(INode node) => TimerFired(node, "heartbeat");

        public void TimerFired(INode node, object timer)
        {
            if (timer is "heartbeat")
            {
                node.SetTimer(TimeSpan.FromMilliseconds(250), timer);
                if (!IsPrimary)
                    return;
                node.Send("Monitor", new Heartbeat(node.Now));
                SendLog(node);
            }
            else if (_waiting is not null && IsPrimary && node.Now < _leaseExpiry)
            {
                node.Note(ConfirmsAlone);
                Confirm(node);
            }
            else if (_waiting is not null)
            {
                node.Note("no follower has responded in 1 s, and its lease has expired");
            }
        }

        public void Receive(INode node, Message message)
        {
            switch (message.Body)
            {
                case Lamp when IsPrimary:
                    (HasOrder, _waiting) = (true, message);
                    SendLog(node);
                    node.SetTimer(TimeSpan.FromSeconds(1), "stop waiting");
                    break;
                case Lamp:
                    node.Reply(message, "Try again later");
                    break;
                case Replicate log when log.Epoch >= _epoch:
                    // Within an epoch the log only grows, even if its copies arrive out of order.
                    HasOrder = log.HasOrder || (HasOrder && log.Epoch == _logEpoch);
                    _epoch = _logEpoch = log.Epoch;
                    if (HasOrder)
                        node.Send(message.From, new Stored());
                    break;
                case Stored when _waiting is not null && IsPrimary:
                    Confirm(node);
                    break;
                case Heartbeat renewed:
                    _leaseExpiry = renewed.SentAt.AddSeconds(1);
                    break;
                case NewEpoch poll when poll.Epoch > _epoch:
                    _epoch = poll.Epoch;
                    node.Send(message.From, new Report(_epoch, HasOrder));
                    break;
                case Promote promote when promote.Epoch == _epoch:
                    PrimaryEpoch = _epoch;
                    break;
            }
        }

        private void SendLog(INode node)
        {
            foreach (var follower in Replicas.Except([node.Name]))
                node.Send(follower, new Replicate(_epoch, HasOrder));
        }

        private void Confirm(INode node)
        {
            node.Reply(_waiting!, "Confirmed");
            _waiting = null;
        }
    }

    private sealed class CarefulMonitor : IStateMachine
    {
        private readonly SortedDictionary<string, bool> _hasOrder = new(StringComparer.Ordinal);
        private string? _primary = Replicas[0];
        private int _epoch = 1;
        private IDisposable? _timer;

        public void Start(INode node) => WaitForHeartbeat(node);

        public void TimerFired(INode node, object timer)
        {
            if (_primary is null && _hasOrder.Count >= 2)
            {
                _primary = _hasOrder.MaxBy(report => report.Value).Key;
                node.Note($"{_hasOrder.Count} replicas respond, {_hasOrder.Count(report => report.Value)} with the "
                    + $"order, so it promotes {_primary}");
                node.Send(_primary, new Promote(_epoch));
                WaitForHeartbeat(node);
                return;
            }

            (_primary, _epoch) = (null, _epoch + 1);
            _hasOrder.Clear();
            foreach (var replica in Replicas)
                node.Send(replica, new NewEpoch(_epoch));
            node.SetTimer(TimeSpan.FromMilliseconds(100), "poll");
        }

        public void Receive(INode node, Message message)
        {
            if (message.Body is Report report && report.Epoch == _epoch)
                _hasOrder[message.From] = report.HasOrder;
            if (message.Body is not Heartbeat || message.From != _primary)
                return;
            node.Send(message.From, message.Body);
            WaitForHeartbeat(node);
        }

        private void WaitForHeartbeat(INode node)
        {
            _timer?.Dispose();
            _timer = node.SetTimer(TimeSpan.FromMilliseconds(1200), "silence");
        }
    }
}
