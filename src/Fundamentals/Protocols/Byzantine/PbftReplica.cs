namespace Fundamentals.Byzantine;

/// <summary>
/// A replica that runs the normal case of Practical Byzantine Fault Tolerance. The primary assigns a sequence
/// number to each request (<see cref="PrePrepare"/>), and the backups broadcast what they received
/// (<see cref="Prepare"/>). A replica with a quorum of matching votes broadcasts <see cref="Commit"/>, and it
/// executes the request once it has a quorum of commits.
/// </summary>
/// <remarks>
/// <para>Safety: with 3f + 1 replicas, of which at most f are faulty, no two honest replicas execute different requests
/// at the same sequence number, even if messages are lost, delayed or duplicated.</para>
/// <para>Limits: progress isn't guaranteed, because there are no retransmissions and no view changes to replace a
/// faulty primary. Messages must be authenticated, and a replica's votes must survive a crash.</para>
/// <para>A client accepts a result once f + 1 replicas return it, because at least one of them is honest.</para>
/// <para>See Castro and Liskov, "Practical Byzantine Fault Tolerance" (OSDI 1999), section 4.2.</para>
/// </remarks>
public sealed class PbftReplica : Protocol, IDurable
{
    private readonly string _primary;
    private readonly int _quorum;
    private readonly Dictionary<(Type Kind, int Number, string From), string> _votes = [];
    private readonly Dictionary<int, string> _prePrepares = [];
    private readonly List<Message> _pendingRequests = [];
    private readonly List<string> _executed = [];

    /// <summary>Creates a replica.</summary>
    /// <param name="peers">This replica's name and the names of the others.</param>
    /// <param name="primary">The name of the primary, which assigns the sequence numbers.</param>
    /// <param name="quorum">
    /// The number of matching votes required, from 1 to the number of replicas. The default is the smallest size at
    /// which any two quorums share an honest replica: 2f + 1 out of 3f + 1.
    /// </param>
    /// <exception cref="ArgumentException">The primary is not one of the replicas.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The quorum is out of range.</exception>
    public PbftReplica(Peers peers, string primary, int? quorum = null)
        : base(peers)
    {
        var replicas = Peers.Count + 1;
        if (primary != Me && !Peers.Contains(primary))
            throw new ArgumentException($"The primary, '{primary}', is not one of the replicas: {Me}, {string.Join(", ", Peers)}.", nameof(primary));
        if (quorum is < 1 || quorum > replicas)
            throw new ArgumentOutOfRangeException(nameof(quorum), quorum, $"The quorum must be from 1 to {replicas}, the number of replicas.");
        _primary = primary;
        _quorum = quorum ?? ((replicas + ((replicas - 1) / 3)) / 2) + 1;
    }

    /// <summary>Gets this replica's name.</summary>
    public string Name => Me;

    /// <summary>Gets the operations that this replica has executed, in sequence order.</summary>
    public IReadOnlyList<string> Done => _executed;

    /// <summary>
    /// Returns the operation in each PREPARE received for a sequence number, by sender. An accepted PRE-PREPARE counts
    /// as the primary's PREPARE.
    /// </summary>
    /// <param name="number">The sequence number, starting at 1.</param>
    public IReadOnlyDictionary<string, string> VotesFor(int number) =>
        _votes.Where(vote => vote.Key.Kind == typeof(Prepare) && vote.Key.Number == number)
            .ToDictionary(vote => vote.Key.From, vote => vote.Value);

    /// <inheritdoc/>
    protected override void Receive(Message message)
    {
        switch (message.Body)
        {
            case Request request when IsNew(message):
                OnRequest(message, request);
                break;
            case PrePrepare prePrepare when message.From == _primary:
                OnPrePrepare(prePrepare.Number, prePrepare.Action);
                break;
            case Vote vote and not PrePrepare:
                // A faulty replica may vote twice, so only its first vote counts.
                _votes.TryAdd((vote.GetType(), vote.Number, message.From), vote.Action);
                break;
        }
    }

    private void OnRequest(Message message, Request request)
    {
        _pendingRequests.Add(message);
        if (Me == _primary && !_prePrepares.ContainsValue(request.Action))
            Broadcast(new PrePrepare(_prePrepares.Count + 1, request.Action));
        ReplyToExecutedRequests();
    }

    /// <summary>Accepts a PRE-PREPARE unless its sequence number or operation is already taken.</summary>
    private void OnPrePrepare(int number, string action)
    {
        if (_prePrepares.ContainsValue(action) || !_prePrepares.TryAdd(number, action))
            return;
        _votes.TryAdd((typeof(Prepare), number, _primary), action); // The PRE-PREPARE is the primary's vote.
        if (Me != _primary)
            Broadcast(new Prepare(number, action));
        Until(() => IsPrepared(number, action), () => OnPrepared(number, action));
    }

    private void OnPrepared(int number, string action)
    {
        Broadcast(new Commit(number, action));

        // Requests can commit out of order, but they execute in sequence order.
        Until(() => IsCommittedLocal(number, action) && _executed.Count == number - 1, () => Execute(action));
    }

    private void Execute(string action)
    {
        _executed.Add(action);
        Node.Note($"executed: {action}");
        ReplyToExecutedRequests();
    }

    /// <summary>The paper's <i>prepared</i>: the PRE-PREPARE and 2f matching PREPAREs from different backups.</summary>
    private bool IsPrepared(int number, string action) => HasQuorum<Prepare>(number, action);

    /// <summary>The paper's <i>committed-local</i>, for a request that is prepared: 2f + 1 matching COMMITs.</summary>
    private bool IsCommittedLocal(int number, string action) => HasQuorum<Commit>(number, action);

    private bool HasQuorum<TVote>(int number, string action) =>
        _votes.Count(vote => vote.Key.Kind == typeof(TVote) && vote.Key.Number == number && vote.Value == action) >= _quorum;

    private void Broadcast(Vote vote)
    {
        foreach (var replica in Peers.Append(Me))
            Send(replica, vote);
    }

    private void ReplyToExecutedRequests()
    {
        foreach (var request in _pendingRequests.FindAll(request => _executed.Contains(((Request)request.Body).Action)))
        {
            _pendingRequests.Remove(request);
            Reply(request, new Answered(_executed.IndexOf(((Request)request.Body).Action) + 1));
        }
    }

    /// <summary>The paper's REQUEST message, which a client sends to every replica.</summary>
    /// <param name="Action">The operation. Requests with the same operation are treated as duplicates.</param>
    public sealed record Request(string Action)
    {
        /// <summary>Returns the label shown in diagrams.</summary>
        public override string ToString() => $"Request ({Action})";
    }

    /// <summary>The paper's REPLY message: the replica has executed the request.</summary>
    /// <param name="Number">The sequence number of the request, starting at 1.</param>
    public sealed record Answered(int Number)
    {
        /// <summary>Returns the label shown in diagrams.</summary>
        public override string ToString() => $"Reply (seq {Number})";
    }

    /// <summary>The base type of the PRE-PREPARE, PREPARE and COMMIT messages.</summary>
    /// <param name="Number">The sequence number, starting at 1.</param>
    /// <param name="Action">The operation proposed for that sequence number.</param>
    public abstract record Vote(int Number, string Action)
    {
        /// <summary>Returns the label shown in diagrams.</summary>
        public sealed override string ToString() => $"{GetType().Name} (seq {Number}, {Action})";
    }

    /// <summary>PRE-PREPARE: the primary assigns a sequence number to a request.</summary>
    /// <inheritdoc cref="Vote"/>
    internal sealed record PrePrepare(int Number, string Action) : Vote(Number, Action);

    /// <summary>PREPARE: a backup has accepted this proposal and no other with that sequence number.</summary>
    /// <inheritdoc cref="Vote"/>
    internal sealed record Prepare(int Number, string Action) : Vote(Number, Action);

    /// <summary>COMMIT: the sender knows that a quorum has accepted this proposal.</summary>
    /// <inheritdoc cref="Vote"/>
    internal sealed record Commit(int Number, string Action) : Vote(Number, Action);
}
