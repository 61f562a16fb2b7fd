using Fundamentals.Networking;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.Challenge3;
using static Fundamentals.Exercises.Challenges.ClientScripts;

namespace Fundamentals.Exercises.Challenges;

/// <summary>An add in a scenario's workload.</summary>
/// <param name="AtMs">When the client first sends it.</param>
/// <param name="Node">The node that gets every attempt.</param>
/// <param name="Amount">The amount, as <see cref="CounterHistory"/> requires it.</param>
/// <param name="LostAcks">How many of its acknowledgments the network drops.</param>
internal sealed record PlannedAdd(int AtMs, string Node, long Amount, int LostAcks = 0);

/// <summary>Sends a workload's adds with retries, reads all the while, and finally checks for convergence.</summary>
internal sealed class CounterClient(TestRun run, Client ann)
{
    public const int TimeoutMs = 200;
    public const int MaxAttempts = 3;

    private const int ReadEveryMs = 250;
    private const int ConvergeMs = 3_000;

    private readonly CounterHistory _history = new();
    private readonly Dictionary<string, int> _acksToDrop = new(StringComparer.Ordinal);
    private readonly Dictionary<string, TimeSpan> _lastDropAt = new(StringComparer.Ordinal);

    // A duplicate can still arrive after its fault has ended.
    private readonly TimeSpan _faultsEnd = run.Attempt.Schedule.Faults
        .Select(fault => fault.At + fault.For!.Value + fault.Fault.Delay).DefaultIfEmpty().Max();

    private double _peerLoss;
    private bool _mayLoseUpdates;

    /// <summary>Runs the workload, during which messages between nodes are lost with the given probability.</summary>
    public async Task Run(IEnumerable<PlannedAdd> workload, double peerLoss)
    {
        _peerLoss = peerLoss;
        _mayLoseUpdates = peerLoss > 0 || run.CanDropMessages;
        using var rule = run.Simulation.Network.Install(Decide);
        var adds = Task.WhenAll(workload.Select(AddThenRead));
        await KeepReading(() => !adds.IsCompleted || run.Now < _faultsEnd);
        await adds;

        _peerLoss = 0;
        var deadline = run.Now + ConvergeMs.Milliseconds;
        await KeepReading(() => run.Now < deadline);

        // Each node must know the total by itself, without asking its peers during the read.
        _peerLoss = 1;
        await CheckConvergence();
    }

    private DeliveryDecision? Decide(Message message)
    {
        if (message.From != Ann && message.To != Ann)
            return run.Simulation.Random("loss").Chance(_peerLoss) ? DeliveryDecision.Drop("message loss") : null;
        if (message.Body is not Added { Key: { } key } || _acksToDrop.GetValueOrDefault(key) == 0)
            return null;
        _acksToDrop[key]--;
        _lastDropAt[key] = run.Now;
        return DeliveryDecision.Drop("lost acknowledgment");
    }

    private async Task AddThenRead(PlannedAdd planned)
    {
        await ann.Delay(planned.AtMs.Milliseconds);
        var add = _history.Record(planned.Node, planned.Amount, run.Now);
        _acksToDrop[add.Request.Key] = planned.LostAcks;
        for (var attempt = 0; attempt < MaxAttempts && !add.IsAcknowledged; attempt++)
        {
            if (await Call<Added>(add.Node, add.Request) is not { } reply)
                continue;
            if (reply.Key != add.Request.Key)
                run.Fail(CounterViolations.WrongKey(add, reply));
            add.IsAcknowledged = true;
        }

        await ReadAndCheck(add.Node, isFinal: false);
    }

    private async Task KeepReading(Func<bool> condition)
    {
        while (condition())
        {
            await ann.Delay(ReadEveryMs.Milliseconds);
            await Task.WhenAll(run.Nodes.Select(node => ReadAndCheck(node, isFinal: false)));
        }
    }

    private async Task CheckConvergence()
    {
        CompletedRead? previous = null;
        foreach (var node in run.Nodes)
        {
            var read = (await ReadAndCheck(node, isFinal: true))!;
            if (previous is not null && previous.Reply != read.Reply)
                run.Fail(CounterViolations.Disagreement(previous, read));
            previous = read;
        }
    }

    private async Task<CompletedRead?> ReadAndCheck(string node, bool isFinal)
    {
        var (request, sentAt) = (new Read(), run.Now);
        var required = _history.Adds.Where(add => add.IsAcknowledged && (isFinal || add.Node == node)).ToHashSet();
        if (run.IsDown(node) || await Call<Total>(node, request) is not { } reply)
            return null;

        var read = new CompletedRead(node, sentAt, request, reply);
        if (_history.Check(reply.Value, required) is not { } miscount)
            return read;
        run.Fail(miscount switch
        {
            { Add: null } => CounterViolations.Unexplained(read, _history.DescribeValid(required), isFinal),
            { Count: > 1 } => CounterViolations.Repeated(read, miscount.Add, miscount.Count),
            _ when miscount.Add.Node == node => CounterViolations.Forgotten(read, miscount.Add),
            _ => CounterViolations.NotReplicated(read, miscount.Add, run.Nodes, _faultsEnd, _mayLoseUpdates),
        });
        return null;
    }

    private async Task<T?> Call<T>(string node, object request)
        where T : class
    {
        var sentAt = run.Now;
        if (await run.Call<T>(ann, node, request, TimeoutMs.Milliseconds) is { } reply)
            return reply;
        var wasDropped = request is Add add && _lastDropAt.TryGetValue(add.Key, out var at) && at >= sentAt;
        if (!wasDropped && !run.WasDown(node, sentAt))
            run.Fail(CounterViolations.Unanswered(node, request, sentAt));
        return null;
    }
}
