namespace Fundamentals.Replication;

/// <summary>
/// A replica that answers only with a majority behind it: consistent rather than available (CP). Each key is an atomic
/// register, and whichever replica a client asks coordinates its request.
/// </summary>
/// <remarks>
/// <para>Promises: every history is linearizable, whatever is lost, duplicated, delayed or cut off, however wrong clocks are,
/// and whoever crashes, pauses or is slow. A request at a live replica that reaches a majority of live ones, itself among
/// them, is answered; any other is refused.</para>
/// <para>Does not promise: an answer on the minority's side of a partition. Safety if a replica forgets: its copy has counted
/// for a majority, so it has to be on disk; the simulator's crash keeps it, unless told to lose memory. That every copy is
/// up to date: one may stay behind until the next request for its key.</para>
/// <para>From: Attiya, Bar-Noy and Dolev, "Sharing Memory Robustly in Message-Passing Systems" (JACM 42(1), 1995), for one
/// writer; for several, who first ask for the stamps, Lynch and Shvartsman, "Robust Emulation of Shared Memory Using Dynamic
/// Quorum-Acknowledged Broadcasts" (FTCS 1997).</para>
/// </remarks>
public sealed partial class MajorityReplica : Protocol, IReplica
{
    private readonly MajorityOptions _options;
    private readonly int _replicas;
    private readonly int _needed;
    private readonly Copies _copies = new();

    /// <summary>Makes a replica that holds nothing.</summary>
    /// <param name="peers">Its name, and those of the other replicas.</param>
    /// <param name="options">The knobs; by default as <see cref="MajorityOptions"/> says.</param>
    /// <exception cref="ArgumentOutOfRangeException">The quorum is not from 1 to the number of replicas.</exception>
    public MajorityReplica(Peers peers, MajorityOptions? options = null)
        : base(peers)
    {
        _options = options ?? new MajorityOptions();
        _replicas = Peers.Count + 1;
        _needed = _options.Quorum ?? _replicas / 2 + 1;
        if (_needed < 1 || _needed > _replicas)
            throw new ArgumentOutOfRangeException(nameof(options), _needed, $"MajorityOptions.Quorum must be from 1 to {_replicas}, the number of replicas.");
    }

    /// <inheritdoc/>
    public IReadOnlyDictionary<string, string> Contents => _copies.Contents;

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
                _copies.Keep(store.Key, store.Copy);
                Reply(message, new StoreAck());
                break;
        }
    }

    /// <summary>Asks a majority, stores the newest copy at a majority, answers.</summary>
    private void Read(Message request, string key) => AskMajority(request, key, held =>
    {
        var newest = held.MaxBy(copy => copy.Stamp)!;

        // If a majority holds it already, storing it there would change nothing: every later majority meets that one. Else
        // it must be stored, since a later read could ask a majority that does not have it, and answer with an older value.
        if (!_options.WriteBack || held.All(copy => copy.Stamp == newest.Stamp))
            Reply(request, new ReadAnswer(newest.Value));
        else
            StoreAtMajority(request, key, newest, () => Reply(request, new ReadAnswer(newest.Value)));
    });

    /// <summary>Asks a majority for its stamps, stores the value under a higher one at a majority, answers.</summary>
    private void Write(Message request, string key, string? value)
    {
        if (_options.AskBeforeWrite)
            AskMajority(request, key, StoreAbove);
        else
            StoreAbove([_copies[key]]);

        void StoreAbove(IReadOnlyList<StampedValue> held)
        {
            var stamp = new LamportTimestamp(held.Max(copy => copy.Stamp).Counter + 1, Me);
            StoreAtMajority(request, key, new StampedValue(stamp, value), () => Reply(request, new WriteAnswer()));
        }
    }

    /// <summary>
    /// Hands over the copies of a majority. Its own is read last, when the others have answered: what this replica has
    /// stamped meanwhile for another client is in it, so that no two writes get the same stamp.
    /// </summary>
    private void AskMajority(Message request, string key, Action<IReadOnlyList<StampedValue>> then) => Collect<QueryResponse>(
        Peers,
        new Query(key),
        enough: _needed - 1,
        _options.Resend,
        _options.Timeout,
        then: answers => then([_copies[key], .. answers.Select(answer => answer.Copy)]),
        otherwise: answers => Refuse(request, answers, hadNoEffect: true));

    /// <summary>Stores a copy here at once, and at a majority. If that fails, a write is in doubt: it may be found, and stored, by a later read.</summary>
    private void StoreAtMajority(Message request, string key, StampedValue copy, Action then)
    {
        _copies.Keep(key, copy);
        Collect<StoreAck>(
            Peers,
            new Store(key, copy),
            enough: _needed - 1,
            _options.Resend,
            _options.Timeout,
            then: _ => then(),
            otherwise: answers => Refuse(request, answers, hadNoEffect: request.Body is ReadRequest));
    }

    private void Refuse(Message request, int answers, bool hadNoEffect)
    {
        var needed = _options.Quorum is null ? "a majority" : "the quorum";
        Reply(request, new Refusal($"{Me} reached {answers + 1} of {_replicas} replicas within {_options.Timeout.TotalMilliseconds} ms, and {needed} is {_needed}", hadNoEffect));
    }

    private static string Show(StampedValue copy) => $"{copy.Value ?? "nothing"} ({(copy.Stamp == default ? "never written" : $"v{copy.Stamp.Counter} {copy.Stamp.Node}")})";

    /// <summary>Asks another replica for its copy of a key. It answers <see cref="QueryResponse"/>.</summary>
    internal sealed partial record Query(string Key)
    {
        public override string ToString() => $"query {Key}";
    }

    internal sealed partial record QueryResponse(StampedValue Copy)
    {
        public override string ToString() => Show(Copy);
    }

    /// <summary>Tells another replica to store a copy, unless it has a newer one. It answers <see cref="StoreAck"/>.</summary>
    internal sealed partial record Store(string Key, StampedValue Copy) : ILabeled
    {
        public string Label => $"store {Key} = {Copy.Value ?? "nothing"} (v{Copy.Stamp.Counter})";

        public override string ToString() => $"store {Key} = {Show(Copy)}";
    }

    /// <summary>The replica holds this copy, or a newer one.</summary>
    internal sealed partial record StoreAck
    {
        public override string ToString() => "ack";
    }
}

/// <summary>The knobs of <see cref="MajorityReplica"/>. Without the last three it keeps its promise; they are there to be taken out and missed.</summary>
public sealed partial record MajorityOptions
{
    /// <summary>
    /// Gets how long a replica waits for a majority, in each of the two rounds of a request; positive. Default: 300 ms, so
    /// that its refusal comes well before a client's deadline of 1 s.
    /// </summary>
    public TimeSpan Timeout { get; init => field = Require.Positive(value, nameof(Timeout)); } = TimeSpan.FromMilliseconds(300);

    /// <summary>
    /// Gets how long it waits before it sends again to those who have not answered; positive. If less than a round trip,
    /// it sends more than it needs to. Default: 100 ms.
    /// </summary>
    public TimeSpan Resend { get; init => field = Require.Positive(value, nameof(Resend)); } = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Gets a value indicating whether a read stores what it found at a majority before it answers. Without, a later read may
    /// find an older value: the register is regular and no longer atomic (Lamport, "On Interprocess Communication,
    /// Part II", Distributed Computing 1(2), 1986). Default: true.
    /// </summary>
    public bool WriteBack { get; init; } = true;

    /// <summary>
    /// Gets a value indicating whether a write asks a majority which stamps there are before it chooses its own. Without, it
    /// goes by its own copy, which may be behind: it then loses to an older write, though it was acknowledged. Default: true.
    /// </summary>
    public bool AskBeforeWrite { get; init; } = true;

    /// <summary>
    /// Gets how many replicas must answer a round, the coordinator among them; from 1 to all. Fewer than a majority need not
    /// meet those who stored the last write. Default: null, a majority.
    /// </summary>
    public int? Quorum { get; init; }
}
