using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Charts.Diagrams;

/// <summary>The reads and writes that clients sent to a key-value store, which show which responses were stale.</summary>
/// <remarks>
/// A coordinator may answer from other nodes' copies, so its own says nothing. A read is stale only if the value had been
/// overwritten by a write that was acknowledged before the read began. Times here are the IDs of events.
/// </remarks>
internal sealed class StoreCalls
{
    private readonly Dictionary<Entry, List<Write>> _writes = [];
    private readonly Dictionary<long, Write> _writesByRequest = [];
    private readonly Dictionary<long, Read> _reads = [];
    private readonly Dictionary<string, Write> _latestAcknowledged = new(StringComparer.Ordinal);

    public StoreCalls(Trace trace)
    {
        var nodes = trace.Nodes.ToHashSet(StringComparer.Ordinal);
        foreach (var happened in trace.Whole.Events)
        {
            if (happened is { Kind: TraceKind.Send, Message: { } request } && !nodes.Contains(request.From))
                Begin(happened, request);
            else if (happened is { Kind: TraceKind.Deliver, Message: { Body: WriteAnswer } ack } && !nodes.Contains(ack.To))
                Acknowledge(happened.Id, ack.Request);
        }
    }

    public bool IsWrittenTwice(string? key, string value) => WritesOf(key, value).Count > 1;

    /// <summary>Says whether one value's write was acknowledged before another's began.</summary>
    public bool Precedes(string? key, string earlier, string later) =>
        WritesOf(key, earlier) is [var one] && WritesOf(key, later) is [var other] && one.Acknowledged < other.Start;

    public TimeSpan FirstDelete(string? key) => WritesOf(key, null) is [var first, ..] ? first.At : TimeSpan.MaxValue;

    /// <summary>Says whether a response to a client is stale, or returns null if it doesn't answer a store's read.</summary>
    public bool? IsStale(Message response)
    {
        if (!_reads.TryGetValue(response.Request, out var read))
            return null;
        var values = response.Body switch
        {
            ReadAnswer answer => [answer.Value],
            QuorumAnswer answer => answer.Values.DefaultIfEmpty().ToList(),
            _ => [],
        };
        if (values is not [var value] || read.OverwrittenBefore == 0)
            return false;
        var writes = WritesOf(read.Key, value);
        return (value is null || writes.Count > 0) && writes.TrueForAll(write => write.Acknowledged < read.OverwrittenBefore);
    }

    private List<Write> WritesOf(string? key, string? value) =>
        key is not null && _writes.TryGetValue(new(key, value), out var writes) ? writes : [];

    private void Begin(TraceEvent sent, Message request)
    {
        var (key, value, isWrite) = request.Body switch
        {
            WriteRequest write => (write.Key, write.Value, true),
            QuorumWrite write => (write.Key, write.Value, true),
            _ => ((request.Body as ReadRequest)?.Key ?? (request.Body as QuorumRead)?.Key, null, false),
        };
        if (key is null)
            return;
        if (!isWrite)
        {
            _reads[request.Request] = new Read(key, _latestAcknowledged.GetValueOrDefault(key)?.Start ?? 0);
            return;
        }

        _writes.TryAdd(new(key, value), []);
        _writes[new(key, value)].Add(_writesByRequest[request.Request] = new Write(key, sent.At, sent.Id));
    }

    private void Acknowledge(long now, long request)
    {
        if (!_writesByRequest.TryGetValue(request, out var write))
            return;
        write.Acknowledged = now;
        if (write.Start > (_latestAcknowledged.GetValueOrDefault(write.Key)?.Start ?? 0))
            _latestAcknowledged[write.Key] = write;
    }

    private sealed record Entry(string Key, string? Value);

    private sealed record Read(string Key, long OverwrittenBefore);

    private sealed record Write(string Key, TimeSpan At, long Start)
    {
        public long Acknowledged { get; set; } = long.MaxValue;
    }
}
