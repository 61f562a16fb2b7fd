using Fundamentals.Charts.Diagrams;
using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Challenges;

/// <summary>Sends requests on schedule, without waiting for earlier replies, and checks every reply.</summary>
internal sealed class BroadcastClient : IStateMachine
{
    public const string Name = "ann";

    private static readonly Property Integrity = new("Integrity", "a read returns only broadcast values, each once");
    private static readonly Property EventualDelivery = new("Eventual delivery", "every node gets every value");
    private static readonly LinkOptions Instant = new() { Latency = TimeSpan.Zero };

    private readonly TestRun _run;
    private readonly TimeSpan _timeout;
    private readonly Dictionary<long, (BroadcastOperation Operation, IDisposable Timer)> _pending = [];
    private readonly List<BroadcastOperation> _broadcasts = [];
    private readonly bool[] _isBroadcast = new bool[BroadcastOperation.ValueLimit];
    private readonly long[] _lastReturnedBy = new long[BroadcastOperation.ValueLimit];
    private INode _node = null!;
    private TimeSpan _finalReadsAt;
    private bool _mayLoseValues;

    /// <summary>Adds the client to a run. It needs each reply within the timeout.</summary>
    public BroadcastClient(TestRun run, TimeSpan timeout)
    {
        (_run, _timeout) = (run, timeout);
        run.Simulation.AddNode(Name, this);
        foreach (var node in run.Nodes)
            run.Simulation.Network.Connect(Name, node, Instant);
    }

    public static LinkOptions HealthyLink { get; } = new() { Latency = 100.Milliseconds };

    /// <summary>Runs the operations and faults, waits on a healthy network, then reads from every node.</summary>
    public void Run(IReadOnlyList<BroadcastOperation> operations, TimeSpan quietPeriod)
    {
        var simulation = _run.Simulation;
        var isLossy = simulation.Network.Options.Loss > 0;
        _mayLoseValues = isLossy || _run.CanDropMessages;
        var healedAt = new[] { operations[^1].At + (isLossy ? 2 : 0).Seconds, _run.Attempt.Schedule.End }.Max();
        _finalReadsAt = healedAt + quietPeriod;
        var finalReads = _run.Nodes.Select(node => new BroadcastOperation(_finalReadsAt, node));
        foreach (var operation in operations.Concat(finalReads))
            simulation.At(operation.At, () => Send(operation));
        if (isLossy)
            simulation.At(healedAt, StopLoss);
        simulation.RunUntil(_finalReadsAt);
        simulation.RunWhile(() => _pending.Count > 0);
    }

    public void Start(INode node) => _node = node;

    public void Receive(INode node, Message message)
    {
        if (!_pending.Remove(message.Request, out var pending))
            return;
        var operation = pending.Operation;
        pending.Timer.Dispose();
        operation.RepliedAt = _run.Now;
        if (operation.Value is null && message.Body is Challenge2.ReadOk { Values: { } values })
            CheckRead(operation, values);
        else if (operation.Value is null || message.Body is not Challenge2.BroadcastOk)
            FailReply(operation, message.Body);
    }

    public void TimerFired(INode node, object timer)
    {
        var operation = _pending[(long)timer].Operation;
        Fail(
            operation,
            new Property("Availability", $"every request gets a reply within {TestRun.Format(_timeout)}"),
            $"{operation.Node} didn't reply to the {Describe(operation)}",
            "Answer with Reply(message, ...) from the node's own state. Don't wait for a batch or for other nodes, "
            + "which may be slow or unreachable.");
    }

    private static string Describe(BroadcastOperation operation) =>
        $"{(operation.Value is null ? "Read" : "Broadcast")} at {TestRun.Format(operation.At)}";

    private void StopLoss()
    {
        _run.Simulation.Network.Options = HealthyLink;
        _node.Note("loss stops");
    }

    private void Send(BroadcastOperation operation)
    {
        operation.Request = _node.NewRequest();
        _pending[operation.Request] = (operation, _node.SetTimer(_timeout, operation.Request));
        if (operation.Value is not { } value)
        {
            _node.Send(operation.Node, new Challenge2.Read(), operation.Request);
            return;
        }

        _broadcasts.Add(operation);
        _isBroadcast[value] = true;
        _node.Send(operation.Node, new Challenge2.Broadcast(value), operation.Request);
    }

    private void CheckRead(BroadcastOperation read, IReadOnlyCollection<int> values)
    {
        foreach (var value in values)
        {
            if (value is < 0 or >= BroadcastOperation.ValueLimit || !_isBroadcast[value])
            {
                const string Advice = "Check that your own IDs or sequence numbers don't end up among the values, and "
                    + "that the values aren't in a static field or a notebook variable, which outlives a run.";
                Fail(read, Integrity, $"{read.Node} returned {value}, which no client has broadcast", Advice);
            }

            if (_lastReturnedBy[value] == read.Request)
                FailDuplicate(read, value);
            _lastReturnedBy[value] = read.Request;
        }

        foreach (var broadcast in _broadcasts)
        {
            if (_lastReturnedBy[broadcast.Value.GetValueOrDefault()] == read.Request
                || broadcast.LastMiss?.At > read.At)
                continue;
            broadcast.LastMiss = read;
            if (read.At == _finalReadsAt)
                FailDelivery(broadcast, read);
        }
    }

    private void FailReply(BroadcastOperation operation, object body) => Fail(
        operation,
        Property.ValidReplies,
        $"{operation.Node} replied to the {Describe(operation)} with "
        + (body is Challenge2.ReadOk { Values: null } ? "null values" : $"the type {TypeNames.Of(body.GetType())}"),
        "Reply to Broadcast with Challenge2.BroadcastOk, and to Read with Challenge2.ReadOk and the node's values.");

    private void FailDuplicate(BroadcastOperation read, int value)
    {
        const string Advice = "A value can arrive more than once, by another route or as a retry. Ignore the repeats.";
        var evidence = $"{read.Node} returned {value} twice";
        var broadcast = _broadcasts.Find(candidate => candidate.Value == value)!;
        _run.Fail(new Violation(Integrity, evidence, Advice)
        {
            Narrow = BroadcastSpread.Follow(broadcast, read),
        });
    }

    private void FailDelivery(BroadcastOperation broadcast, BroadcastOperation read)
    {
        var summary = $"{read.Node} is missing {broadcast.Value}";
        var evidence = $"{summary} in the final read at {TestRun.Format(read.At)}, "
            + $"although {broadcast.Node} acknowledged it at {TestRun.Format(broadcast.RepliedAt)}";
        var advice = "The events follow the missing value. If it was never sent to that node, check whom "
            + "each node forwards to, and that an acknowledgment clears only the values that it's for.";
        if (_mayLoseValues)
        {
            advice += " If it was dropped, resend it until it's known to have arrived, and keep the wait between "
                + "attempts under 10 s.";
        }

        _run.Fail(new Violation(EventualDelivery, evidence, advice)
        {
            Title = $"Eventual delivery: {summary}",
            Narrow = BroadcastSpread.Follow(broadcast, read),
        });
    }

    private void Fail(BroadcastOperation operation, Property property, string evidence, string advice) =>
        _run.Fail(new Violation(property, evidence, advice)
        {
            Involved = _run.Nodes.Count <= BroadcastSpread.MaxNodes ? [Name, .. _run.Nodes] : [Name, operation.Node],
            From = operation.At,
        });
}
