namespace Fundamentals.Replication;

/// <summary>
/// A node of a Dynamo-style store. Each key is replicated on the first N nodes of its preference list, and any node can
/// coordinate a request. A read waits for R of those replicas, and a write for W. See DeCandia et al., "Dynamo:
/// Amazon's Highly Available Key-value Store" (SOSP 2007), section 4. Cassandra and Riak work similarly.
/// </summary>
/// <remarks>
/// <para>Guarantees, despite lost, duplicated or delayed messages, partitions and crashes that keep the disk: with R +
/// W &gt; N, a strict quorum and accurate clocks, a read never returns a version that an acknowledged write had
/// replaced before the read began. With <see cref="QuorumOptions.Linearizable"/>, the store is linearizable regardless
/// of clocks. With siblings, a write is overwritten only by a client that has read it.</para>
/// <para>Limits: R + W &gt; N alone doesn't make the store linearizable, and a failed write may still take effect. If
/// nodes lose their data, only convergence holds, because an acknowledged write may be left on fewer than W.</para>
/// </remarks>
public sealed class QuorumReplica : Protocol, IDurable, ITrackedReplica
{
    // One part per mechanism, with its section in the paper. The R and W logic is in the two coordinators.
    private readonly PreferenceList _preferenceList; // 4.3
    private readonly Versioning _versioning; // 4.4
    private readonly ReadCoordinator _reads; // 4.5
    private readonly WriteCoordinator _writes; // 4.5
    private readonly HintedHandoff _handoff; // 4.6
    private readonly AntiEntropy _antiEntropy; // 4.7
    private readonly LocalStore _store;

    /// <summary>Creates a replica.</summary>
    /// <param name="peers">This node's name and the names of the others.</param>
    /// <param name="options">The settings, which must be the same on all nodes. Default: N = 3, R = W = 2.</param>
    /// <exception cref="ArgumentException">The options are inconsistent, or there are fewer than N nodes.</exception>
    public QuorumReplica(Peers peers, QuorumOptions? options = null)
        : base(peers)
    {
        options = QuorumOptions.Checked(options ?? new QuorumOptions(), Peers.Count + 1);
        _preferenceList = new PreferenceList(Peers, options);
        _versioning = Versioning.Of(options.ConflictResolution);
        _store = new LocalStore(this, options, _versioning);
        _handoff = new HintedHandoff(this, options);
        _antiEntropy = new AntiEntropy(this, options, _preferenceList, _store);
        _reads = new ReadCoordinator(this, options, _preferenceList);
        _writes = new WriteCoordinator(this, options, _preferenceList, _reads, _versioning, _store);
    }

    /// <inheritdoc/>
    public IReadOnlyDictionary<string, string> Contents => _store.Contents.TakeSnapshot().Entries;

    StoreSnapshot ITrackedReplica.TakeSnapshot() => _store.Contents.TakeSnapshot();

    /// <summary>Describes the replica by its contents, and by any hints, which it keeps apart from them.</summary>
    NodeState IHasState.DescribeState()
    {
        var state = NodeState.Replica(value: null) with { Store = this, Snapshot = _store.Contents.TakeSnapshot() };
        return _handoff.Describe() is { } hints ? state with { Role = "stand-in", Variable = hints } : state;
    }

    /// <summary>Gets the stored version of each key that this node replicates, including tombstones.</summary>
    public IReadOnlyDictionary<string, Versioned> Versions => _store.Versions;

    /// <summary>Gets the hints that this node has yet to hand off, oldest first.</summary>
    public IReadOnlyList<Hint> Hints => _handoff.Hints;

    /// <inheritdoc/>
    public bool Owns(string key) => _preferenceList.IsReplica(Me, key);

    /// <inheritdoc/>
    protected override void Start() => _store.Start();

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
                Reply(message, new CopyAnswer(Owns(fetch.Key) ? _store.Find(fetch.Key) : _handoff.Find(fetch.Key)));
                break;
            case StoreCopy store:
                Store(store);
                Reply(message, new StoredAnswer());
                break;
            case MakeVersion { Write: var write } when IsNew(message):
                var version = _versioning.NewVersion(Node, _store.Find(write.Key), write);
                if (Owns(write.Key))
                    Store(new StoreCopy(write.Key, version));
                else
                    _versioning.Forget(write.Key);
                Reply(message, new CopyAnswer(version));
                break;
            case CopyAnswer late:
                Observe(late.Version);
                break;
            case StoredAnswer:
                _handoff.OnStored(message.From, message.Request);
                break;
            case CompareRanges compare:
                _antiEntropy.OnCompareRanges(message.From, compare);
                break;
            case ExchangeRanges exchange:
                foreach (var (key, copy) in exchange.Copies)
                    Store(new StoreCopy(key, copy));
                _antiEntropy.OnExchangeRanges(message.From, exchange);
                break;
        }
    }

    /// <summary>Advances this node's logical clock, if it has one, past a version that it has seen.</summary>
    internal void Observe(Versioned? version)
    {
        if (version is not null)
            _versioning.Observe(Node, version);
    }

    /// <summary>Merges a version into the local store, or keeps it as a hint if it is meant for another node.</summary>
    private void Store(StoreCopy store)
    {
        Observe(store.Version);
        if (store.StandInFor is { } intendedReplica)
            _handoff.AddHint(intendedReplica, store.Key, store.Version);
        else
            _store.Merge(store.Key, store.Version);
    }

    /// <summary>A write held for a replica that didn't respond, until it can be handed off.</summary>
    /// <param name="Owner">The replica that the write is meant for.</param>
    /// <param name="Key">The key.</param>
    /// <param name="Version">The version.</param>
    public sealed record Hint(string Owner, string Key, Versioned Version)
    {
        /// <summary>Returns the label shown in diagrams.</summary>
        public override string ToString() => $"{Key} = {Version.Text ?? "nothing"}, hint for {Owner}";
    }

    /// <summary>
    /// Asks a node to merge a version into its own, for a write, a read repair or a hinted handoff. The response is
    /// <see cref="StoredAnswer"/>.
    /// </summary>
    /// <param name="Key">The key.</param>
    /// <param name="Version">The version.</param>
    /// <param name="StandInFor">
    /// The hint: the replica that the receiver substitutes for, or null if the receiver is itself a replica of the key.
    /// </param>
    internal sealed record StoreCopy(string Key, Versioned Version, string? StandInFor = null)
    {
        /// <summary>Returns the label shown in diagrams.</summary>
        public override string ToString() =>
            $"{Key} = {Version.Text ?? "nothing"}" + (StandInFor is null ? "" : $", hint for {StandInFor}");
    }
}
