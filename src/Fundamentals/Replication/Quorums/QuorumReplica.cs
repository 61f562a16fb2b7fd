namespace Fundamentals.Replication;

/// <summary>
/// A node of a Dynamo-style store: N nodes own each key, a read asks R of them and a write W. Any node coordinates for a
/// client. DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store" (SOSP 2007), section 4; Cassandra and Riak
/// do it much the same way.
/// </summary>
/// <remarks>
/// <para>Promised, whatever is lost, duplicated, late or cut off, and whoever crashes and keeps its memory: with R + W &gt; N,
/// no sloppy quorum and right clocks, a read returns no version that was replaced for certain before it began. With
/// <see cref="QuorumOptions.Linearizable"/> the store is linearizable, whatever the clocks say. With siblings, no write is
/// lost that no context covered.</para>
/// <para>Not promised: that R + W &gt; N is linearizable by itself; that a write which was refused has not been done; and
/// anything but convergence to nodes that lose their memory, for what W nodes have stored fewer may then know.</para>
/// </remarks>
public sealed partial class QuorumReplica : Protocol, IReplica
{
    private readonly Placement _placement;
    private readonly CopyStore _copies;
    private readonly VersionMaker _maker;
    private readonly HintedHandoff _handoff;
    private readonly AntiEntropy _antiEntropy;
    private readonly ReadCoordinator _reads;
    private readonly WriteCoordinator _writes;

    /// <summary>Makes a replica.</summary>
    /// <param name="peers">Its name, and those of the others.</param>
    /// <param name="options">The knobs, the same for all; by default N = 3, R = W = 2.</param>
    /// <exception cref="ArgumentException">The options do not go together, or there are fewer nodes than N.</exception>
    public QuorumReplica(Peers peers, QuorumOptions? options = null)
        : base(peers)
    {
        options = QuorumOptions.Checked(options ?? new QuorumOptions(), Peers.Count + 1);
        _placement = new Placement(Peers.IncludingMe(), options);
        _copies = new CopyStore(this, options);
        _maker = VersionMaker.Of(options.ConflictResolution);
        _handoff = new HintedHandoff(this, options);
        _antiEntropy = new AntiEntropy(this, options, _placement, _copies);
        _reads = new ReadCoordinator(this, options, _placement);
        _writes = new WriteCoordinator(this, options, _placement, _reads, _maker, _copies);
    }

    /// <inheritdoc/>
    public IReadOnlyDictionary<string, string> Contents => _copies.Copies
        .Where(copy => !copy.Value.IsTombstone).ToDictionary(copy => copy.Key, copy => copy.Value.Text!, StringComparer.Ordinal);

    /// <summary>Gets what it keeps of the keys it owns, deleted ones among them, by name.</summary>
    public IReadOnlyDictionary<string, Versioned> Versions => _copies.Copies;

    /// <summary>Gets what it keeps for others, and has still to hand over; oldest first.</summary>
    public IReadOnlyList<Hint> Hints => _handoff.Hints;

    /// <inheritdoc/>
    public bool Owns(string key) => _placement.IsOwner(Me, key);

    /// <inheritdoc/>
    protected override void Start() => _copies.Start();

    /// <inheritdoc/>
    protected override void Receive(Message message)
    {
        switch (message.Body)
        {
            case ReadRequest read:
                _reads.Read(message, new QuorumRead(read.Key));
                break;
            case QuorumRead read:
                _reads.Read(message, read);
                break;
            case WriteRequest write when IsNew(message):
                _writes.Write(message, new QuorumWrite(write.Key, write.Value));
                break;
            case QuorumWrite write when IsNew(message):
                _writes.Write(message, write);
                break;
            case FetchCopy fetch:
                Reply(message, new CopyAnswer(Owns(fetch.Key) ? _copies.Find(fetch.Key) : _handoff.Find(fetch.Key)));
                break;
            case StoreCopy store:
                Store(store);
                Reply(message, new StoredAnswer());
                break;
            case MakeVersion { Write: var write } when IsNew(message):
                var version = _maker.Make(Node, _copies.Find(write.Key), write);
                Store(new StoreCopy(write.Key, version));
                Reply(message, new CopyAnswer(version));
                break;
            case CopyAnswer late:
                Witness(late.Version);
                break;
            case StoredAnswer:
                _handoff.Stored(message.Request);
                break;
            case CompareRanges compare:
                _antiEntropy.Compare(message.From, compare);
                break;
            case ExchangeRanges exchange:
                foreach (var (key, copy) in exchange.Copies)
                    Store(new StoreCopy(key, copy));
                _antiEntropy.Exchange(message.From, exchange);
                break;
        }
    }

    /// <summary>The node has seen a version: logical clocks move past it.</summary>
    internal void Witness(Versioned? version)
    {
        if (version is not null)
            _maker.Witness(Node, version);
    }

    /// <summary>Keeps a version, as an owner or in the place of one.</summary>
    private void Store(StoreCopy store)
    {
        Witness(store.Version);
        if (store.StandInFor is { } owner)
            _handoff.Keep(owner, store.Key, store.Version);
        else
            _copies.Merge(store.Key, store.Version);
    }

    /// <summary>What a node keeps for the owner of a key, which was not there when it was written.</summary>
    /// <param name="Owner">The owner.</param>
    /// <param name="Key">The key.</param>
    /// <param name="Version">The version.</param>
    public sealed partial record Hint(string Owner, string Key, Versioned Version)
    {
        /// <summary>Writes it as a picture shows it.</summary>
        public override string ToString() => $"{Key} = {Version.Text ?? "nothing"}, hint for {Owner}";
    }

    /// <summary>
    /// Somebody has a node store a version, which it merges into what it has: a coordinator, with a write or a repair, or a
    /// stand-in that hands over. Answered with <see cref="StoredAnswer"/>.
    /// </summary>
    /// <param name="Key">The key.</param>
    /// <param name="Version">The version.</param>
    /// <param name="StandInFor">The owner that the receiver stands in for, and hands it over to; null if it is an owner itself.</param>
    public sealed partial record StoreCopy(string Key, Versioned Version, string? StandInFor = null)
    {
        /// <summary>Writes it as a picture shows it.</summary>
        public override string ToString() => $"{Key} = {Version.Text ?? "nothing"}" + (StandInFor is null ? "" : $", hint for {StandInFor}");
    }
}
