namespace Fundamentals.Replication;

/// <summary>
/// An eventually consistent (AP) replica, which serves every request from its own copy. It gossips writes to its peers
/// in the background, and resolves conflicts by last write wins on the replicas' wall clocks.
/// </summary>
/// <remarks>
/// <para>Guarantees: a live replica responds to every request, even during a partition. Once faults and writes stop,
/// all replicas converge and the gossip ends. A client that stays on one replica gets all four session guarantees in
/// timestamp order, which amounts to causal convergence while clocks are accurate.</para>
/// <para>Limits: reads may be stale. An acknowledged write can be lost to a concurrent one, which siblings or CRDTs
/// would prevent, or to an older one from a replica whose clock is ahead, which a logical clock would prevent. A
/// replica that loses its memory doesn't recover, because peers never resend what it has acknowledged.</para>
/// <para>See Demers et al., "Epidemic Algorithms for Replicated Database Maintenance" (PODC 1987), sections 1.2 and 1.3
/// for direct mail and anti-entropy and section 2 for deletes. Last write wins comes from Johnson and Thomas, "The
/// Maintenance of Duplicate Databases" (RFC 677, 1975).</para>
/// </remarks>
public sealed class AvailableReplica : Protocol, IDurable, ITrackedReplica
{
    private readonly AvailableOptions _options;
    private readonly Copies _copies = new();
    private readonly Dictionary<string, SortedSet<string>> _unacknowledged;
    private long _lastTime;

    /// <summary>Creates an empty replica.</summary>
    /// <param name="peers">This replica's name and the names of the others.</param>
    /// <param name="options">The settings, or null for the defaults.</param>
    public AvailableReplica(Peers peers, AvailableOptions? options = null)
        : base(peers)
    {
        _options = options ?? new AvailableOptions();
        _unacknowledged = Peers.ToDictionary(peer => peer, _ => new SortedSet<string>(StringComparer.Ordinal), StringComparer.Ordinal);
        Every(_options.GossipPeriod, "gossip", () => _unacknowledged.Values.Any(keys => keys.Count > 0), SendGossip);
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
                Merge(write.Key, new StampedValue(NextTimestamp(), write.Value), from: Me);
                Reply(message, new WriteAnswer());
                break;
            case Gossip gossip:
                foreach (var (key, copy) in gossip.Copies)
                    Merge(key, copy, message.From);
                Reply(message, new GossipAck([.. gossip.Copies.Select(copy => KeyValuePair.Create(copy.Key, copy.Value.Stamp))]));
                break;
            case GossipAck ack:
                foreach (var (key, _) in ack.Stamps.Where(stamp => stamp.Value == _copies[stamp.Key].Stamp))
                    _unacknowledged[message.From].Remove(key);
                break;
        }
    }

    /// <summary>Sends each peer all updates that it hasn't acknowledged.</summary>
    private void SendGossip()
    {
        foreach (var (peer, keys) in _unacknowledged.Where(pending => pending.Value.Count > 0))
            Send(peer, new Gossip([.. keys.Select(key => KeyValuePair.Create(key, _copies[key]))]));
    }

    /// <summary>Returns the wall-clock time, forced to increase even if the clock stalls or is set back.</summary>
    private LamportTimestamp NextTimestamp() => new(_lastTime = Math.Max(Node.Now.Ticks, _lastTime + 1), Me);

    /// <summary>Stores a version if it wins, and queues it for every peer except its sender.</summary>
    private void Merge(string key, StampedValue copy, string from)
    {
        if (!_options.Wins(copy, _copies[key]))
            return;
        if (copy.Value is null && !_options.Tombstones)
            _copies.Remove(key);
        else
            _copies[key] = copy;
        foreach (var (_, keys) in _unacknowledged.Where(peer => peer.Key != from && (from == Me || _options.PassOn)))
            keys.Add(key);
    }

    /// <summary>All updates that a peer may lack, in one message so that no effect arrives before its cause.</summary>
    internal sealed record Gossip(IReadOnlyList<KeyValuePair<string, StampedValue>> Copies)
    {
        public override string ToString() => "gossip " + string.Join(", ", Copies.Select(copy => $"{copy.Key} = {copy.Value.Value ?? "nothing"}"));
    }

    /// <summary>Acknowledges the versions in a <see cref="Gossip"/>.</summary>
    internal sealed record GossipAck(IReadOnlyList<KeyValuePair<string, LamportTimestamp>> Stamps)
    {
        public override string ToString() => $"ack {string.Join(", ", Stamps.Select(stamp => stamp.Key))}";
    }
}

/// <summary>Settings for <see cref="AvailableReplica"/>. The last three let experiments break its guarantees.</summary>
public sealed record AvailableOptions
{
    /// <summary>
    /// Gets the delay before a replica gossips a change, and between resends until it is acknowledged. Must be
    /// positive. A period shorter than the round trip causes redundant messages. Default: 100 ms.
    /// </summary>
    public TimeSpan GossipPeriod { get; init => field = Require.Positive(value, nameof(GossipPeriod)); } = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Gets a value indicating whether a replica relays updates that it receives from peers. If false, there are fewer
    /// messages, but a comment can appear before its post, and a write may never reach every replica if its origin
    /// fails. Default: true.
    /// </summary>
    public bool PassOn { get; init; } = true;

    /// <summary>
    /// Gets a value indicating whether a delete is stored as a tombstone. If false, the delete isn't replicated, and a
    /// peer's old version can bring the key back. Default: true.
    /// </summary>
    public bool Tombstones { get; init; } = true;

    /// <summary>
    /// Gets the function that decides whether an incoming version (the first argument) replaces the stored one.
    /// Replicas converge only if it is a strict total order. Default: the later timestamp wins. A timestamp is the
    /// wall-clock time of the replica that accepted the write, in ticks of 100 ns.
    /// </summary>
    public Func<StampedValue, StampedValue, bool> Wins { get; init => field = value ?? throw new ArgumentNullException(nameof(value)); } = (copy, held) => copy.Stamp > held.Stamp;
}
