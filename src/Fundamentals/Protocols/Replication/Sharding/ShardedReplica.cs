namespace Fundamentals.Replication;

/// <summary>
/// A node of a sharded store with live migration. Each shard has one owner, and can move to another node while it is
/// being read and written. A client can contact any node, which forwards the request to the owner.
/// </summary>
/// <remarks>
/// <para>In a migration, the source copies the shard in parts while it keeps serving, and then resends changed keys for
/// a bounded number of catch-up rounds. The last part carries the remaining keys and the ownership token. The source
/// stops serving when it sends the token, and the destination starts a new epoch when it receives it. Requests that
/// arrive during this cutover wait.</para>
/// <para>Guarantees: no key ever has two owners, and every history is linearizable, despite lost, duplicated or delayed
/// messages, partitions, crashes, pauses and clock errors. A request succeeds if it reaches the owner in time, and
/// otherwise is refused or times out. Once faults end, every migration finishes, whatever the write load.</para>
/// <para>Limits: shards aren't replicated, so a shard is unavailable while its owner is unreachable, or its destination
/// during a cutover. Data, epochs and tokens must survive a crash. There is no automatic rebalancing.</para>
/// <para>Iterative pre-copy with a short final stop comes from Clark et al., "Live Migration of Virtual Machines" (NSDI
/// 2005), section 3. For single ownership and routing to the owner, see Adya et al., "Centrifuge: Integrated Lease
/// Management and Partitioning for Cloud Services" (NSDI 2010), which uses leases instead of a token.</para>
/// </remarks>
public sealed class ShardedReplica : Protocol, IDurable, ITrackedReplica
{
    private readonly ShardedOptions _options;
    private readonly Dictionary<string, ShardView> _views = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, SortedDictionary<string, string>> _shards = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, OutgoingMigration> _outgoing = new(StringComparer.Ordinal);
    private readonly Dictionary<string, IncomingMigration> _incoming = new(StringComparer.Ordinal);
    private readonly StoreContents _contents = new();

    /// <summary>Creates an empty node.</summary>
    /// <param name="peers">This node's name and the names of the others.</param>
    /// <param name="options">The settings, which must be the same on all nodes.</param>
    public ShardedReplica(Peers peers, ShardedOptions options)
        : base(peers)
    {
        ArgumentNullException.ThrowIfNull(options);
        _options = options;
    }

    /// <inheritdoc/>
    public IReadOnlyDictionary<string, string> Contents => _contents.TakeSnapshot().Entries;

    StoreSnapshot ITrackedReplica.TakeSnapshot() => _contents.TakeSnapshot();

    /// <summary>
    /// Decides how a node handles a request. The owner serves it. Any other node waits for the ownership token if the
    /// request's epoch is newer than its own, and otherwise forwards the request.
    /// </summary>
    /// <param name="shard">The node's view of the shard.</param>
    /// <param name="epoch">The epoch in which the node is the owner, as far as the sender knows; 0 from a client.</param>
    public static RoutingDecision DecideRouting(ShardView shard, long epoch)
    {
        if (shard.Owner == shard.Me)
            return RoutingDecision.Serve;
        return epoch > shard.Epoch ? RoutingDecision.Wait : RoutingDecision.Forward;
    }

    /// <summary>Returns whether this node owns the shard that contains a key.</summary>
    /// <param name="key">Any key.</param>
    public bool Owns(string key) => ViewOf(_options.ShardOf(key)).Owner == Me;

    /// <summary>Returns this node's view of who owns a shard, which may be stale.</summary>
    /// <param name="shard">The name of a shard.</param>
    internal ShardView ViewOf(string shard) =>
        _views.TryGetValue(shard, out var view) ? view : new ShardView(Me, _options.Placement.NodeFor(shard), 1);

    /// <summary>Resumes any migrations that a crash interrupted.</summary>
    protected override void Start()
    {
        foreach (var migration in _outgoing.Values)
            SendPart(migration);
    }

    /// <inheritdoc/>
    protected override void Receive(Message message)
    {
        switch (message.Body)
        {
            case ReadRequest or WriteRequest or MoveShard when IsNew(message):
                OnClientRequest(message);
                break;
            case ForwardedRequest request when IsNew(message):
                Route(message.Request, request);
                break;
            case ForwardedResponse answer:
                UpdateView(answer.Shard, answer.Owner, answer.Epoch); // Too late for the client, but it names the owner.
                break;
            case ShardPart part:
                OnShardPart(message, part);
                break;
        }
    }

    /// <summary>
    /// Routes a client's request as if it had been forwarded here, and relays the owner's response. A write that times
    /// out may have been applied, or may still be waiting for the token.
    /// </summary>
    private void OnClientRequest(Message request) => CollectReplies<ForwardedResponse>(
        [Me],
        new ForwardedRequest(Me, request.Body, Epoch: 0),
        quorum: 1,
        retryInterval: null,
        _options.Timeout,
        then: answers =>
        {
            var answer = answers[0];
            UpdateView(answer.Shard, answer.Owner, answer.Epoch);
            Reply(request, answer.Answer);
        },
        otherwise: _ => Reply(request, new Refusal(
            $"{Me} got no response from the owner within {_options.Timeout.TotalMilliseconds} ms",
            HadNoEffect: request.Body is ReadRequest)));

    private string ShardOf(object request) => request switch
    {
        ReadRequest read => _options.ShardOf(read.Key),
        WriteRequest write => _options.ShardOf(write.Key),
        MoveShard move => move.Shard,
        _ => throw new ArgumentException($"{request} is no request for a shard.", nameof(request)),
    };

    /// <summary>
    /// Serves, forwards or holds a request. A response carries the epoch from before the request was served, because a
    /// <see cref="MoveShard"/> may end that epoch.
    /// </summary>
    private void Route(long requestId, ForwardedRequest request)
    {
        var shard = ShardOf(request.Request);
        var view = ViewOf(shard);
        switch (_options.RoutingPolicy(view, request.Epoch))
        {
            case RoutingDecision.Serve:
                Send(request.Entry, new ForwardedResponse(Serve(shard, request.Request), shard, Me, view.Epoch), requestId);
                break;
            case RoutingDecision.Forward:
                Send(view.Owner, request with { Epoch = view.Epoch }, requestId);
                break;
            default:
                Until(
                    () => _options.RoutingPolicy(ViewOf(shard), request.Epoch) != RoutingDecision.Wait,
                    () => Route(requestId, request));
                break;
        }
    }

    /// <summary>Executes a request on the shard's owner.</summary>
    private object Serve(string shard, object request)
    {
        switch (request)
        {
            case ReadRequest read:
                return new ReadAnswer(DataOf(shard).GetValueOrDefault(read.Key));
            case WriteRequest write:
                DataOf(shard).Put(write.Key, write.Value);
                _contents.Put(write.Key, write.Value);
                if (_options.SendChanges && _outgoing.TryGetValue(shard, out var migration))
                    migration.MarkDirty(write.Key);
                return new WriteAnswer();
            default:
                return StartMigration((MoveShard)request);
        }
    }

    /// <summary>Starts a migration, unless it has already started or finished.</summary>
    private object StartMigration(MoveShard move)
    {
        if (move.To == Me)
            return new MoveAnswer(IsDone: true);
        if (_outgoing.TryGetValue(move.Shard, out var existing))
        {
            return existing.To == move.To
                ? new MoveAnswer(IsDone: false)
                : new Refusal($"{move.Shard} is on its way to {existing.To}", HadNoEffect: true);
        }

        var nextEpoch = ViewOf(move.Shard).Epoch + 1;
        _outgoing.Add(move.Shard, new OutgoingMigration(move.Shard, move.To, nextEpoch, DataOf(move.Shard), _options));
        SendNextPart(_outgoing[move.Shard]);
        return new MoveAnswer(IsDone: false);
    }

    /// <summary>Sends the next part, and gives up ownership if it carries the token.</summary>
    private void SendNextPart(OutgoingMigration migration)
    {
        migration.PrepareNextPart();
        if (migration.IsCuttingOver && _options.StopBeforeCutover)
            UpdateView(migration.Shard, migration.To, migration.Epoch);
        SendPart(migration);
    }

    /// <summary>Resends a part until it is acknowledged, and then continues or completes the migration.</summary>
    private void SendPart(OutgoingMigration migration) => migration.PendingCall = CollectReplies<PartAck>(
        [migration.To], migration.Part, quorum: 1, _options.ResendInterval, timeout: null,
        then: _ => OnPartAck(migration));

    private void OnPartAck(OutgoingMigration migration)
    {
        if (!migration.IsCuttingOver)
        {
            SendNextPart(migration);
            return;
        }

        _outgoing.Remove(migration.Shard);
        ReplaceData(migration.Shard, new(StringComparer.Ordinal));
        UpdateView(migration.Shard, migration.To, migration.Epoch);
    }

    /// <summary>Applies a part of an incoming shard. The token makes this node the owner.</summary>
    private void OnShardPart(Message message, ShardPart part)
    {
        if (part.Epoch > ViewOf(part.Shard).Epoch || !_options.Deduplicate)
        {
            var migration = _incoming.GetValueOrDefault(part.Shard) ?? new IncomingMigration();
            _incoming[part.Shard] = migration;
            if (!migration.TryApply(part, _options.Deduplicate))
                return;
            if (part.IsLast)
                BecomeOwner(part, migration);
        }

        Reply(message, new PartAck(part.Number));
    }

    private void BecomeOwner(ShardPart last, IncomingMigration migration)
    {
        _incoming.Remove(last.Shard);
        if (_outgoing.Remove(last.Shard, out var outgoing))
            outgoing.PendingCall?.Dispose(); // The shard came back before its outgoing token was acknowledged.
        ReplaceData(last.Shard, migration.Contents);
        UpdateView(last.Shard, Me, last.Epoch);
        Node.Note($"owns {last.Shard}");
        CheckWaits();
    }

    /// <summary>Records a shard's owner, unless this epoch or a newer one is already known.</summary>
    private void UpdateView(string shard, string owner, long epoch)
    {
        if (epoch <= ViewOf(shard).Epoch)
            return;
        _views[shard] = new ShardView(Me, owner, epoch);
        _contents.OnOwnershipChanged();
    }

    private void ReplaceData(string shard, SortedDictionary<string, string> data)
    {
        foreach (var key in DataOf(shard).Keys)
            _contents.Put(key, value: null);
        foreach (var (key, value) in data)
            _contents.Put(key, value);
        _shards[shard] = data;
    }

    private SortedDictionary<string, string> DataOf(string shard) =>
        _shards.TryGetValue(shard, out var copy) ? copy : _shards[shard] = new(StringComparer.Ordinal);

    /// <summary>
    /// A request on its way to the shard's owner, which sends a <see cref="ForwardedResponse"/> to the entry node.
    /// </summary>
    /// <param name="Entry">The node that the client contacted.</param>
    /// <param name="Request">A <see cref="ReadRequest"/>, <see cref="WriteRequest"/> or <see cref="MoveShard"/>.</param>
    /// <param name="Epoch">
    /// The epoch in which the sender believes the receiver owns the shard. It starts at 0 and grows with each hop.
    /// </param>
    internal sealed partial record ForwardedRequest(string Entry, object Request, long Epoch) : ILabeled
    {
        public string Label => $"forward (epoch {Epoch})";

        public override string ToString() => $"{Request}, epoch {Epoch}";
    }

    /// <summary>The response to a <see cref="ForwardedRequest"/>, which also identifies the owner.</summary>
    /// <param name="Answer">The response for the client.</param>
    /// <param name="Shard">The name of the shard.</param>
    /// <param name="Owner">The shard's owner.</param>
    /// <param name="Epoch">The epoch in which it owns the shard.</param>
    internal sealed record ForwardedResponse(object Answer, string Shard, string Owner, long Epoch)
    {
        public override string ToString() => $"{Answer}";
    }

    /// <summary>
    /// A part of a shard, sent from a migration's source to its destination. The last part carries the ownership token.
    /// </summary>
    /// <param name="Shard">The name of the shard.</param>
    /// <param name="Epoch">The epoch that begins with the last part.</param>
    /// <param name="Number">The sequence number, starting at 1.</param>
    /// <param name="Entries">The keys and their values. A null value means that the key was deleted.</param>
    /// <param name="IsLast">Whether this part carries the token.</param>
    public sealed record ShardPart(string Shard, long Epoch, int Number, IReadOnlyList<KeyValuePair<string, string?>> Entries, bool IsLast)
        : ILabeled
    {
        string ILabeled.Label => IsLast ? $"part {Number} + token" : $"part {Number}";

        /// <summary>Lists the entries, followed by the token if this is the last part.</summary>
        public override string ToString()
        {
            IEnumerable<string> contents = [.. Entries.Select(entry => $"{entry.Key} = {entry.Value ?? "nothing"}"), .. IsLast ? [$"token (epoch {Epoch})"] : Array.Empty<string>()];
            return string.Join(", ", contents);
        }
    }

    /// <summary>Acknowledges a <see cref="ShardPart"/>.</summary>
    internal sealed record PartAck(int Number)
    {
        public override string ToString() => $"ack part {Number}";
    }
}

/// <summary>What a node does with a request for a shard.</summary>
public enum RoutingDecision
{
    /// <summary>Execute the request locally, because this node owns the shard.</summary>
    Serve,

    /// <summary>Forward the request to the last known owner.</summary>
    Forward,

    /// <summary>Hold the request until the ownership token arrives.</summary>
    Wait,
}

/// <summary>A node's view of who owns a shard. Each migration starts a new epoch, which has one owner.</summary>
/// <param name="Me">This node's name.</param>
/// <param name="Owner">The node that owns the shard in that epoch.</param>
/// <param name="Epoch">The newest epoch that the node knows about. The first epoch is 1.</param>
public readonly record struct ShardView(string Me, string Owner, long Epoch)
{
    /// <summary>Describes the view in a sentence.</summary>
    public override string ToString() => $"{Me} sees {Owner} as the owner in epoch {Epoch}";
}

/// <summary>
/// An operator's request to migrate a shard. Any node accepts it, and responds with <see cref="MoveAnswer"/> or
/// <see cref="Refusal"/>. It is idempotent, so repeat it to poll for completion.
/// </summary>
/// <param name="Shard">The name of the shard.</param>
/// <param name="To">The destination node.</param>
public sealed record MoveShard(string Shard, string To)
{
    /// <summary>Returns the label shown in diagrams.</summary>
    public override string ToString() => $"move {Shard} to {To}";
}

/// <summary>The response to <see cref="MoveShard"/>.</summary>
/// <param name="IsDone">True if the destination owns the shard, or false if the migration is in progress.</param>
public sealed record MoveAnswer(bool IsDone)
{
    /// <summary>Returns the label shown in diagrams.</summary>
    public override string ToString() => IsDone ? "moved" : "moving";
}
