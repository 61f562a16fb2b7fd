namespace Fundamentals.Replication;

/// <summary>
/// A causally consistent replica that serves reads and writes locally. It sends each write to its peers with a
/// version vector of the write's dependencies, and a peer buffers the write until it has applied all of them.
/// </summary>
/// <remarks>
/// <para>Guarantees: a live replica responds to every request, even during a partition. If each client stays on one
/// replica, the history is causally convergent despite lost, duplicated or delayed messages, crashes, pauses and clock
/// errors. Once faults and writes stop, all replicas converge.</para>
/// <para>Limits: reads may be stale, and last write wins picks arbitrarily among concurrent writes. A client that
/// switches replicas may find its dependencies missing. If a replica fails permanently, peers that missed one of its
/// writes never apply anything that depends on it. Replicas must not lose their memory.</para>
/// <para>Waiting for dependencies comes from Ahamad, Neiger, Burns, Kohli and Hutto, "Causal Memory" (Distributed
/// Computing 9(1), 1995). Ordering concurrent writes by Lamport timestamp comes from Lloyd, Freedman, Kaminsky and
/// Andersen, "Don't Settle for Eventual" (SOSP 2011), section 3.</para>
/// </remarks>
public sealed class CausalReplica : Protocol, IDurable, ITrackedReplica
{
    private readonly CausalOptions _options;
    private readonly Copies _copies = new();
    private readonly Dictionary<string, Queue<CausalWrite>> _unacknowledged;
    private readonly Dictionary<Dot, CausalWrite> _buffered = [];
    private VersionVector _applied = VersionVector.Zero;
    private long _lastStamp;

    /// <summary>Creates an empty replica.</summary>
    /// <param name="peers">This replica's name and the names of the others.</param>
    /// <param name="options">The settings, or null for the defaults.</param>
    public CausalReplica(Peers peers, CausalOptions? options = null)
        : base(peers)
    {
        _options = options ?? new CausalOptions();
        _unacknowledged = Peers.ToDictionary(peer => peer, _ => new Queue<CausalWrite>(), StringComparer.Ordinal);
        Every(_options.ResendInterval, "send again",
            () => _unacknowledged.Values.Any(writes => writes.Count > 0), ResendUnacknowledged);
    }

    /// <inheritdoc/>
    public IReadOnlyDictionary<string, string> Contents => _copies.Contents.TakeSnapshot().Entries;

    StoreSnapshot ITrackedReplica.TakeSnapshot() => _copies.Contents.TakeSnapshot();

    /// <inheritdoc/>
    protected override void Receive(Message message)
    {
        switch (message.Body)
        {
            case ReadRequest read:
                Reply(message, new ReadAnswer(_copies[read.Key].Value));
                break;
            case WriteRequest write when IsNew(message):
                Write(write);
                Reply(message, new WriteAnswer());
                break;
            case CausalWrites writes:
                foreach (var write in writes.Writes.Where(write => !_applied.Covers(write.Dot)))
                    _buffered.TryAdd(write.Dot, write);
                ApplyReadyWrites();
                Reply(message, new CausalReceived(_applied[message.From]));
                break;
            case CausalReceived ack:
                var sent = _unacknowledged[message.From];
                while (sent.TryPeek(out var oldest) && oldest.Dot.Counter <= ack.Count)
                    sent.Dequeue();
                break;
        }
    }

    /// <summary>Sends each peer all writes that it hasn't acknowledged.</summary>
    private void ResendUnacknowledged()
    {
        foreach (var (peer, writes) in _unacknowledged.Where(pending => pending.Value.Count > 0))
            Send(peer, new CausalWrites([.. writes]));
    }

    /// <summary>Applies and broadcasts a client's write, which depends on every write applied here so far.</summary>
    private void Write(WriteRequest request)
    {
        var counter = _options.StampAboveSeen ? _lastStamp + 1 : Math.Max(Node.Now.Ticks, 1);
        var version = new StampedValue(new LamportTimestamp(counter, Me), request.Value);
        var write = new CausalWrite(_applied.Next(Me), _applied, request.Key, version);
        Apply(write);
        foreach (var (peer, writes) in _unacknowledged)
        {
            writes.Enqueue(write);
            Send(peer, new CausalWrites([write]));
        }
    }

    /// <summary>Applies every buffered write whose dependencies are met. Each one may unblock others.</summary>
    private void ApplyReadyWrites()
    {
        while (Peers.Select(NextWriteFrom).FirstOrDefault(CanApply) is { } next)
        {
            Apply(next);
            _buffered.Remove(next.Dot);
        }
    }

    /// <summary>One replica's writes always apply in order, because the version vector only counts them.</summary>
    private CausalWrite? NextWriteFrom(string peer) => _buffered.GetValueOrDefault(_applied.Next(peer));

    private bool CanApply(CausalWrite? write) =>
        write is not null && (!_options.WaitForDependencies || _applied.Covers(write.After));

    private void Apply(CausalWrite write)
    {
        _applied = _applied.Increment(write.Dot.Node);
        _lastStamp = Math.Max(_lastStamp, write.Copy.Stamp.Counter);
        _copies.StoreIfNewer(write.Key, write.Copy);
    }

    /// <summary>A write and its causal dependencies.</summary>
    /// <param name="Dot">The write's ID: its origin replica and its sequence number there.</param>
    /// <param name="After">Its dependencies: the writes that the origin had applied before it.</param>
    /// <param name="Key">The key.</param>
    /// <param name="Copy">The value and its last-write-wins timestamp.</param>
    internal sealed record CausalWrite(Dot Dot, VersionVector After, string Key, StampedValue Copy)
    {
        /// <summary>Returns the label shown in diagrams.</summary>
        public override string ToString() => $"{Key} = {Copy.Value ?? "nothing"}, after {After}";
    }

    /// <summary>Replicates writes from their origin to a peer, which acknowledges those that it has applied.</summary>
    /// <param name="Writes">The writes, oldest first.</param>
    internal sealed record CausalWrites(IReadOnlyList<CausalWrite> Writes)
    {
        /// <summary>Returns the label shown in diagrams.</summary>
        public override string ToString() => string.Join("; ", Writes);
    }

    /// <summary>A cumulative acknowledgment: how many of the origin's writes have been applied.</summary>
    internal sealed record CausalReceived(long Count)
    {
        public override string ToString() => $"ack {Count}";
    }
}

/// <summary>Options for <see cref="CausalReplica"/>. Turning off either flag breaks causal consistency.</summary>
public sealed record CausalOptions
{
    /// <summary>Gets how often unacknowledged writes are resent. Must be positive. Default: 100 ms.</summary>
    public TimeSpan ResendInterval { get; init => field = Require.Positive(value, nameof(ResendInterval)); } = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Gets a value indicating whether a replicated write is buffered until its causal dependencies have been applied.
    /// If false, only writes from the same replica stay in order, so a comment can appear before its post. Default:
    /// true.
    /// </summary>
    public bool WaitForDependencies { get; init; } = true;

    /// <summary>
    /// Gets a value indicating whether writes get Lamport timestamps, which exceed all that the replica has seen. If
    /// false, they use the wall clock, so a slow clock can make a write lose to its own dependency. Default: true.
    /// </summary>
    public bool StampAboveSeen { get; init; } = true;
}
