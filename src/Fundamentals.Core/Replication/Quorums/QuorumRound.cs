namespace Fundamentals.Replication;

/// <summary>
/// One round of requests to a key's replicas, which waits for a quorum or times out. The next fallback node may
/// substitute for a replica that doesn't respond. A response from either counts, but the two count only once.
/// </summary>
internal sealed class QuorumRound(
    QuorumReplica replica, QuorumOptions options, PreferenceList preferenceList, string key)
{
    private readonly Dictionary<string, Versioned?> _responses = new(StringComparer.Ordinal);
    private readonly HashSet<string> _counted = new(StringComparer.Ordinal);
    private readonly List<IDisposable> _pending = [];
    private RoundState _state = RoundState.Pending;
    private int _fallbacksTried;

    private enum RoundState
    {
        /// <summary>Too few nodes have responded so far.</summary>
        Pending,

        /// <summary>The quorum has responded, but the round still has a use for the other nodes.</summary>
        Collecting,

        /// <summary>It ended with a quorum.</summary>
        Won,

        /// <summary>It ended without one.</summary>
        Lost,
    }

    public string Key => key;

    /// <summary>Gets the nodes to contact first. Default: the key's N replicas.</summary>
    public IReadOnlyList<string> Nodes { get; init; } = preferenceList.ReplicasOf(key);

    /// <summary>
    /// Gets the substitutes for unresponsive nodes. Default: the rest of the preference list in a sloppy quorum, and
    /// otherwise none.
    /// </summary>
    public IEnumerable<string> Fallbacks { get; init; } = preferenceList.FallbacksFor(key);

    /// <summary>Gets how many of the <see cref="Nodes"/> must respond, directly or through a fallback.</summary>
    public required int Quorum { get; init; }

    /// <summary>Gets the <see cref="Nodes"/> that count toward the quorum without being contacted.</summary>
    public IReadOnlyList<string> AlreadyCounted { get; init; } = [];

    /// <summary>
    /// Gets the request factory. Its argument is the replica that a fallback substitutes for, or null.
    /// </summary>
    public required Func<string?, object> CreateRequest { get; init; }

    /// <summary>Gets the callback that runs once, when the quorum is reached.</summary>
    public required Action<QuorumRound> OnQuorum { get; init; }

    /// <summary>Gets the callback that runs if the round times out without a quorum.</summary>
    public required Action<QuorumRound> OnTimeout { get; init; }

    /// <summary>
    /// Gets the callback that runs when all nodes have responded or the round times out. If it is set, the round keeps
    /// collecting responses after the quorum.
    /// </summary>
    public Action<QuorumRound>? OnFinished { get; init; }

    /// <summary>Gets a value indicating whether fallbacks replace unresponsive nodes even after the quorum.</summary>
    public bool FallsBackAfterQuorum { get; init; }

    /// <summary>Gets how many of the <see cref="Nodes"/> have responded, directly or through a fallback.</summary>
    public int Count => _counted.Count;

    /// <summary>Gets the version that each node returned, in order of arrival.</summary>
    public IReadOnlyDictionary<string, Versioned?> Responses => _responses;

    /// <summary>Gets the merge of all versions returned so far.</summary>
    public Versioned? Merged => _responses.Values.Aggregate((Versioned?)null, Versioned.Merge);

    private bool HasQuorum => Count >= Quorum;

    private bool IsOver => _state is RoundState.Won or RoundState.Lost;

    /// <summary>Gets whether responses still matter after the quorum, for read repair or hinted handoff.</summary>
    private bool WantsStragglers => OnFinished is not null || (FallsBackAfterQuorum && NextFallback is not null);

    private string? NextFallback => Fallbacks.ElementAtOrDefault(_fallbacksTried);

    private IReadOnlyList<string> Unresponsive => [.. Nodes.Where(node => !_counted.Contains(node))];

    public void Begin()
    {
        _pending.Add(replica.After(options.Timeout, "timeout", () => MoveTo(Tally(isLastChance: true))));
        StartFallbackTimer();
        _counted.UnionWith(AlreadyCounted);

        // The coordinator goes last, because its own response is immediate and may complete the quorum.
        foreach (var target in Unresponsive.OrderBy(target => target == replica.Me))
            SendRequest(target, target);
    }

    /// <summary>Sends the request to a replica, or to a fallback node on that replica's behalf.</summary>
    private void SendRequest(string node, string target) => _pending.Add(replica.CollectReplies<OwnerAnswer>(
        [node], CreateRequest(node == target ? null : target), quorum: 1, retryInterval: null, timeout: null,
        then: answers => OnResponse(node, target, answers[0].Version)));

    private void OnResponse(string node, string target, Versioned? version)
    {
        replica.Observe(version);
        var hadQuorum = HasQuorum;
        _responses[node] = version;
        _counted.Add(target);
        if (HasQuorum && !hadQuorum)
            Decide("so it goes ahead", OnQuorum);
        MoveTo(Tally(isLastChance: Count == Nodes.Count));
    }

    private RoundState Tally(bool isLastChance) => (HasQuorum, isLastChance) switch
    {
        (false, false) => RoundState.Pending,
        (false, true) => RoundState.Lost,
        (true, false) when WantsStragglers => RoundState.Collecting,
        (true, _) => RoundState.Won,
    };

    private void StartFallbackTimer()
    {
        if (NextFallback is not null)
            _pending.Add(replica.After(options.StandInAfter, "no answer yet", SendToFallbacks));
    }

    private void SendToFallbacks()
    {
        if (HasQuorum && !FallsBackAfterQuorum)
            return;
        foreach (var target in Unresponsive)
        {
            if (NextFallback is not { } fallback)
                break;
            _fallbacksTried++;
            SendRequest(fallback, target);
        }

        if (!IsOver)
            StartFallbackTimer();
    }

    private void MoveTo(RoundState state)
    {
        if (IsOver)
            return;
        _state = state;
        if (!IsOver)
            return;
        foreach (var part in _pending)
            part.Dispose();
        if (state is RoundState.Lost)
            Decide("so it gives up", OnTimeout);
        OnFinished?.Invoke(this);
    }

    private void Decide(string decision, Action<QuorumRound> act)
    {
        replica.Node.Note($"{Count} of {Nodes.Count} responses, needs {Quorum}, {decision}");
        act(this);
    }
}
