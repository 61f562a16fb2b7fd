namespace Fundamentals.Replication;

/// <summary>
/// A replica that answers at once, from its own copy: available rather than consistent (AP). It tells the others in the
/// background, and where two writes meet the last one wins, by the clocks of the replicas that took them.
/// </summary>
/// <remarks>
/// <para>Promises: a live replica answers every request that reaches it, whatever is cut off. Once faults are over and
/// nobody writes, all replicas come to hold the same, and then fall silent. A client that stays at one replica has all four
/// session guarantees, in the order of stamps; while clocks are right that is causal convergence.</para>
/// <para>Does not promise: fresh reads. That an acknowledged write survives: a concurrent one may beat it (siblings or CRDTs
/// would keep both), and so may an older one whose replica's clock is ahead (a logical or hybrid clock would not let it).
/// Anything for a replica that loses its memory: what others have told it, they do not tell again.</para>
/// <para>From: Demers et al., "Epidemic Algorithms for Replicated Database Maintenance" (PODC 1987, sections 1.2 and 1.3
/// for mail and anti-entropy, and 2 for deletions); last writer wins: Johnson and Thomas, "The Maintenance of Duplicate
/// Databases" (RFC 677, 1975).</para>
/// </remarks>
public sealed partial class AvailableReplica : Protocol, IReplica
{
    private readonly AvailableOptions _options;
    private readonly Copies _copies = new();
    private readonly Dictionary<string, SortedSet<string>> _unacknowledged;
    private long _lastTime;

    /// <summary>Makes a replica that holds nothing.</summary>
    /// <param name="peers">Its name, and those of the other replicas.</param>
    /// <param name="options">The knobs; by default as <see cref="AvailableOptions"/> says.</param>
    public AvailableReplica(Peers peers, AvailableOptions? options = null)
        : base(peers)
    {
        _options = options ?? new AvailableOptions();
        _unacknowledged = Peers.ToDictionary(peer => peer, _ => new SortedSet<string>(StringComparer.Ordinal), StringComparer.Ordinal);
        Every(_options.GossipPeriod, "gossip", () => _unacknowledged.Values.Any(keys => keys.Count > 0), TellOthers);
    }

    /// <inheritdoc/>
    public IReadOnlyDictionary<string, string> Contents => _copies.Contents;

    /// <inheritdoc/>
    protected override void Receive(Message message)
    {
        switch (message.Body)
        {
            case ReadRequest read:
                Reply(message, new ReadAnswer(_copies[read.Key].Value));
                break;
            case WriteRequest write when IsNew(message):
                Merge(write.Key, new StampedValue(NewStamp(), write.Value), from: Me);
                Reply(message, new WriteAnswer());
                break;
            case Gossip gossip:
                foreach (var (key, copy) in gossip.Copies)
                    Merge(key, copy, message.From);
                Reply(message, new GossipAck([.. gossip.Copies.Select(copy => KeyValuePair.Create(copy.Key, copy.Value.Stamp))]));
                break;
            case GossipAck received:
                foreach (var (key, _) in received.Stamps.Where(stamp => stamp.Value == _copies[stamp.Key].Stamp))
                    _unacknowledged[message.From].Remove(key);
                break;
        }
    }

    /// <summary>Tells each of the others all that it has not acknowledged.</summary>
    private void TellOthers()
    {
        foreach (var (other, keys) in _unacknowledged.Where(pending => pending.Value.Count > 0))
            Send(other, new Gossip([.. keys.Select(key => KeyValuePair.Create(key, _copies[key]))]));
    }

    /// <summary>The time on the node's own clock, and later than the last one: a clock can be set back, or stand still between two writes.</summary>
    private LamportTimestamp NewStamp() => new(_lastTime = Math.Max(Node.Now.Ticks, _lastTime + 1), Me);

    /// <summary>Keeps a copy if it wins, and remembers whom to tell: all but the one that it is from.</summary>
    private void Merge(string key, StampedValue copy, string from)
    {
        if (!_options.Wins(copy, _copies[key]))
            return;
        if (copy.Value is null && !_options.Tombstones)
            _copies.Remove(key);
        else
            _copies[key] = copy;
        foreach (var (_, keys) in _unacknowledged.Where(other => other.Key != from && (from == Me || _options.PassOn)))
            keys.Add(key);
    }

    /// <summary>Tells another replica what it may not have yet: all of it, since a part alone could show an effect without its cause.</summary>
    internal sealed partial record Gossip(IReadOnlyList<KeyValuePair<string, StampedValue>> Copies)
    {
        public override string ToString() => "gossip " + string.Join(", ", Copies.Select(copy => $"{copy.Key} = {copy.Value.Value ?? "nothing"}"));
    }

    /// <summary>Says which copies have arrived.</summary>
    internal sealed partial record GossipAck(IReadOnlyList<KeyValuePair<string, LamportTimestamp>> Stamps)
    {
        public override string ToString() => $"ack {string.Join(", ", Stamps.Select(stamp => stamp.Key))}";
    }
}

/// <summary>The knobs of <see cref="AvailableReplica"/>. Without the last three it keeps its promise; they are there to be changed and missed.</summary>
public sealed record AvailableOptions
{
    /// <summary>
    /// Gets how long after a change a replica tells the others, and how long it waits for their acknowledgement before it
    /// tells them again; positive. If less than a round trip, it sends more than it needs to. Default: 100 ms.
    /// </summary>
    public TimeSpan GossipPeriod { get; init => field = Require.Positive(value, nameof(GossipPeriod)); } = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Gets a value indicating whether a replica passes on what it has learned from another. Without, a write spreads in fewer
    /// messages, but a comment may come before its post, and a write whose replica is gone may never reach all. Default: true.
    /// </summary>
    public bool PassOn { get; init; } = true;

    /// <summary>
    /// Gets a value indicating whether a deletion is kept, as a copy without a value: a tombstone. Without, there is nothing
    /// to tell the others, and nothing that would beat their old copies. Default: true.
    /// </summary>
    public bool Tombstones { get; init; } = true;

    /// <summary>
    /// Gets what decides whether a copy replaces the one that is held, given the copy and then the one held. Replicas come to
    /// agree only if it is a strict total order. Default: the newer stamp wins, which is the time on the clock of the replica that took the write, in ticks of 100 ns.
    /// </summary>
    public Func<StampedValue, StampedValue, bool> Wins { get; init => field = value ?? throw new ArgumentNullException(nameof(value)); } = (copy, held) => copy.Stamp > held.Stamp;
}
