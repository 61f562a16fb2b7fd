namespace Fundamentals.Replication;

/// <summary>
/// A linearizable (CP) replica that runs the ABD algorithm, with one atomic register per key. The replica that receives
/// a request coordinates it in two phases: it queries a majority, and then stores a version on a majority.
/// </summary>
/// <remarks>
/// <para>Guarantees: every history is linearizable, despite lost, duplicated or delayed messages, partitions, crashes,
/// pauses and clock errors. A request succeeds if its coordinator can reach a majority, counting itself, and is refused
/// otherwise.</para>
/// <para>Limits: the minority side of a partition is unavailable. Safety depends on each replica's data surviving a
/// crash, which it does unless the fault loses its memory. A replica may stay stale until the next request for that
/// key.</para>
/// <para>See Attiya, Bar-Noy and Dolev, "Sharing Memory Robustly in Message-Passing Systems" (JACM 42(1), 1995), for
/// one writer. The query phase for multiple writers is from Lynch and Shvartsman, "Robust Emulation of Shared Memory
/// Using Dynamic Quorum-Acknowledged Broadcasts" (FTCS 1997).</para>
/// </remarks>
public sealed class MajorityReplica : Protocol, IDurable, ITrackedReplica
{
    private readonly MajorityOptions _options;
    private readonly int _replicaCount;
    private readonly int _quorum;
    private readonly Copies _copies = new();

    /// <summary>Creates an empty replica.</summary>
    /// <param name="peers">This replica's name and the names of the others.</param>
    /// <param name="options">The settings, or null for the defaults.</param>
    /// <exception cref="ArgumentOutOfRangeException">The quorum is not from 1 to the number of replicas.</exception>
    public MajorityReplica(Peers peers, MajorityOptions? options = null)
        : base(peers)
    {
        _options = options ?? new MajorityOptions();
        _replicaCount = Peers.Count + 1;
        _quorum = _options.Quorum ?? _replicaCount / 2 + 1;
        if (_quorum < 1 || _quorum > _replicaCount)
            throw new ArgumentOutOfRangeException(nameof(options), _quorum, $"MajorityOptions.Quorum must be from 1 to {_replicaCount}, the number of replicas.");
    }

    /// <inheritdoc/>
    public IReadOnlyDictionary<string, string> Contents => _copies.Contents.TakeSnapshot().Entries;

    StoreSnapshot ITrackedReplica.TakeSnapshot() => _copies.Contents.TakeSnapshot();

    /// <inheritdoc/>
    protected override void Receive(Message message)
    {
        switch (message.Body)
        {
            case ReadRequest read when IsNew(message):
                Read(message, read.Key);
                break;
            case WriteRequest write when IsNew(message):
                Write(message, write.Key, write.Value);
                break;
            case Query query:
                Reply(message, new QueryResponse(_copies[query.Key]));
                break;
            case Store store:
                _copies.StoreIfNewer(store.Key, store.Copy);
                Reply(message, new StoreAck());
                break;
        }
    }

    /// <summary>Queries a majority, writes the newest version back to a majority, and then responds.</summary>
    private void Read(Message request, string key) => QueryMajority(request, key, versions =>
    {
        var newest = versions.MaxBy(copy => copy.Stamp)!;

        // If the whole majority already has this version, every later majority will see it. Otherwise it must be
        // written back, or a later read could miss it and return an older value.
        if (!_options.WriteBack || versions.All(copy => copy.Stamp == newest.Stamp))
            Reply(request, new ReadAnswer(newest.Value));
        else
            StoreAtMajority(request, key, newest, () => Reply(request, new ReadAnswer(newest.Value)));
    });

    /// <summary>Queries a majority's timestamps, stores the value with a higher one, and then responds.</summary>
    private void Write(Message request, string key, string? value)
    {
        if (_options.AskBeforeWrite)
            QueryMajority(request, key, StoreWithNextTimestamp);
        else
            StoreWithNextTimestamp([_copies[key]]);

        void StoreWithNextTimestamp(IReadOnlyList<StampedValue> versions)
        {
            var stamp = new LamportTimestamp(versions.Max(copy => copy.Stamp).Counter + 1, Me);
            StoreAtMajority(request, key, new StampedValue(stamp, value), () => Reply(request, new WriteAnswer()));
        }
    }

    /// <summary>
    /// The query phase. The coordinator reads its own version last, so that it sees any write that it has timestamped
    /// in the meantime and never uses a timestamp twice.
    /// </summary>
    private void QueryMajority(Message request, string key, Action<IReadOnlyList<StampedValue>> then) =>
        CollectReplies<QueryResponse>(
            Peers,
            new Query(key),
            quorum: _quorum - 1,
            _options.Resend,
            _options.Timeout,
            then: replies =>
            {
                NoteDecision(replies.Count, "so it goes ahead");
                then([_copies[key], .. replies.Select(reply => reply.Copy)]);
            },
            otherwise: replies => Refuse(request, replies, hadNoEffect: true));

    /// <summary>
    /// The propagation phase, which stores a version locally and then on a majority. If it times out, a write's outcome
    /// is unknown, because a later read may find the version and write it back.
    /// </summary>
    private void StoreAtMajority(Message request, string key, StampedValue copy, Action then)
    {
        _copies.StoreIfNewer(key, copy);
        CollectReplies<StoreAck>(
            Peers,
            new Store(key, copy),
            quorum: _quorum - 1,
            _options.Resend,
            _options.Timeout,
            then: _ => then(),
            otherwise: replies => Refuse(request, replies, hadNoEffect: request.Body is ReadRequest));
    }

    private void Refuse(Message request, int replies, bool hadNoEffect)
    {
        var needed = _options.Quorum is null ? "a majority" : "the quorum";
        var reason = $"{Me} reached {replies + 1} of {_replicaCount} replicas within "
            + $"{_options.Timeout.TotalMilliseconds} ms, and {needed} is {_quorum}";
        NoteDecision(replies, "so it gives up");
        Reply(request, new Refusal(reason, hadNoEffect));
    }

    private void NoteDecision(int replies, string decision) =>
        Node.Note($"{replies + 1} of {_replicaCount} responses, needs {_quorum}, {decision}");

    private static string Describe(StampedValue copy) =>
        $"{copy.Value ?? "nothing"} ({(copy.Stamp == default ? "never written" : $"v{copy.Stamp.Counter} {copy.Stamp.Node}")})";

    /// <summary>Requests a replica's version of a key. The response is <see cref="QueryResponse"/>.</summary>
    internal sealed record Query(string Key)
    {
        public override string ToString() => $"query {Key}";
    }

    internal sealed record QueryResponse(StampedValue Copy)
    {
        public override string ToString() => Describe(Copy);
    }

    /// <summary>
    /// Asks a replica to store a version unless it has a newer one. The response is <see cref="StoreAck"/>.
    /// </summary>
    internal sealed record Store(string Key, StampedValue Copy) : ILabeled
    {
        public string Label => $"store {Key} = {Copy.Value ?? "nothing"} (v{Copy.Stamp.Counter})";

        public override string ToString() => $"store {Key} = {Describe(Copy)}";
    }

    /// <summary>Acknowledges that the replica has this version or a newer one.</summary>
    internal sealed record StoreAck
    {
        public override string ToString() => "ack";
    }
}

/// <summary>Settings for <see cref="MajorityReplica"/>. The last three let experiments break linearizability.</summary>
public sealed record MajorityOptions
{
    /// <summary>
    /// Gets how long a coordinator waits for a majority in each of a request's two phases. Must be positive.
    /// Default: 300 ms, so that a refusal arrives before the client's timeout of 1 s.
    /// </summary>
    public TimeSpan Timeout { get; init => field = Require.Positive(value, nameof(Timeout)); } = TimeSpan.FromMilliseconds(300);

    /// <summary>
    /// Gets the time between resends to replicas that haven't responded. Must be positive. An interval shorter than the
    /// round trip causes redundant messages. Default: 100 ms.
    /// </summary>
    public TimeSpan Resend { get; init => field = Require.Positive(value, nameof(Resend)); } = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Gets a value indicating whether a read writes its result back to a majority before responding. If false, a later
    /// read may return an older value, so the register is regular but not atomic (Lamport, "On Interprocess
    /// Communication, Part II", Distributed Computing 1(2), 1986). Default: true.
    /// </summary>
    public bool WriteBack { get; init; } = true;

    /// <summary>
    /// Gets a value indicating whether a write queries a majority before choosing its timestamp. If false, it uses the
    /// coordinator's own version, which may be stale, so an acknowledged write can lose to an older one. Default: true.
    /// </summary>
    public bool AskBeforeWrite { get; init; } = true;

    /// <summary>
    /// Gets how many replicas must respond in each phase, including the coordinator, from 1 to all. Quorums smaller
    /// than a majority may not overlap. Default: null (a majority).
    /// </summary>
    public int? Quorum { get; init; }
}
