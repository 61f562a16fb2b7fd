namespace Fundamentals.Consensus;

/// <summary>
/// Monitors a cluster for violations of the five properties in Figure 3 of Ongaro and Ousterhout, "In Search of an
/// Understandable Consensus Algorithm" (USENIX ATC 2014).
/// </summary>
/// <remarks>Call <see cref="Holds"/> after every event, or it may miss a state such as a short-lived leader.</remarks>
internal sealed class RaftSafety
{
    private readonly List<Watched> _nodes = [];
    private readonly Dictionary<long, string> _leaders = [];
    private readonly Dictionary<(long Index, long Term), (RaftEntry Entry, long TermBefore)> _entries = [];
    private readonly List<(RaftEntry Entry, long Term)> _committed = [];

    /// <summary>Gets the first violation, as a sentence that starts with the property's name, or null.</summary>
    public string? Violation { get; private set; }

    /// <summary>Starts monitoring a node, replacing any earlier node with the same name.</summary>
    /// <typeparam name="T">The node's type.</typeparam>
    /// <param name="node">The node, before it has started.</param>
    /// <returns>The same node.</returns>
    public T Watch<T>(T node)
        where T : RaftNode
    {
        ArgumentNullException.ThrowIfNull(node);
        _nodes.RemoveAll(watched => watched.Node.Name == node.Name);
        _nodes.Add(new Watched(node));
        node.OnApplying = (watched, entry) => Violation ??= StateMachineSafety(watched, entry);
        return node;
    }

    /// <summary>Checks the nodes whose state has changed since the previous call.</summary>
    /// <returns>Whether all five properties have held so far.</returns>
    public bool Holds()
    {
        foreach (var watched in _nodes)
        {
            if (Violation is null && watched.HasChanged)
                Violation = FindViolation(watched);
        }

        return Violation is null;
    }

    private string? FindViolation(Watched watched)
    {
        var violation = ElectionSafety(watched.Node)
            ?? AppendOnlyAndLogMatching(watched)
            ?? _nodes.Select(LeaderCompleteness).FirstOrDefault(missing => missing is not null);
        watched.RecordState();
        return violation;
    }

    /// <summary>At most one leader can be elected in a given term.</summary>
    private string? ElectionSafety(RaftNode node) =>
        node.IsLeader && !_leaders.TryAdd(node.CurrentTerm, node.Name) && _leaders[node.CurrentTerm] != node.Name
            ? $"Election Safety: {_leaders[node.CurrentTerm]} and {node.Name} were both elected in term {node.CurrentTerm}."
            : null;

    /// <summary>
    /// Checks Leader Append-Only (a leader never overwrites or deletes its entries) and Log Matching (logs that share
    /// an index and term are identical up to that entry).
    /// </summary>
    private string? AppendOnlyAndLogMatching(Watched watched)
    {
        var (node, log) = (watched.Node, watched.Log);
        if (watched.Changes == node.Log.Changes)
            return null;

        // Entries in a snapshot are committed, and were checked when they were applied.
        var first = (int)node.Log.Snapshot.Last.Index;
        if (first > watched.Snapshot)
        {
            log.RemoveRange(0, Math.Min(first, log.Count));
            log.InsertRange(0, _committed.Take(first).Select(committed => committed.Entry));
        }

        var same = first;
        while (same < log.Count && same < node.Log.Last.Index && log[same] == node.Log[same + 1])
            same++;
        if (watched.LedTerm == node.CurrentTerm && node.IsLeader && same < log.Count)
            return $"Leader Append-Only: {node.Name} leads term {node.CurrentTerm} but removed entry '{log[same].Label}' from its log.";
        log.RemoveRange(same, log.Count - same);
        foreach (var entry in node.Log.Entries.Skip(same - first))
        {
            var known = (entry, log.Count == 0 ? 0 : log[^1].Term);
            if (!_entries.TryAdd((entry.Index, entry.Term), known) && _entries[(entry.Index, entry.Term)] != known)
                return $"Log Matching: '{entry.Label}' on {node.Name} has the same index and term as '{_entries[(entry.Index, entry.Term)].Entry.Label}', but the entries or their predecessors differ.";
            log.Add(entry);
        }

        return null;
    }

    /// <summary>If a server has applied an entry at an index, no other will ever apply a different entry there.</summary>
    private string? StateMachineSafety(RaftNode node, RaftEntry entry)
    {
        if (entry.Index > _committed.Count)
            _committed.Add((entry, node.CurrentTerm));
        var first = _committed[(int)entry.Index - 1].Entry;
        return first == entry ? null : $"State Machine Safety: {node.Name} applied '{entry.Label}', but another node applied '{first.Label}'.";
    }

    /// <summary>An entry that is committed in a term is in the logs of the leaders of all later terms.</summary>
    private string? LeaderCompleteness(Watched watched)
    {
        var node = watched.Node;
        if (!node.IsLeader)
            return null;
        for (var i = (int)node.Log.Snapshot.Last.Index; i < _committed.Count; i++)
        {
            var (entry, term) = _committed[i];
            if (term < node.CurrentTerm && (entry.Index > node.Log.Last.Index || node.Log[entry.Index] != entry))
                return $"Leader Completeness: '{entry.Label}' was committed in term {term}, but is missing from {node.Name}, the leader of term {node.CurrentTerm}.";
        }

        return null;
    }

    /// <summary>A monitored node and its state at the previous check.</summary>
    private sealed class Watched(RaftNode node)
    {
        public RaftNode Node => node;

        public List<RaftEntry> Log { get; } = [];

        public long Changes { get; private set; } = -1;

        public long Snapshot { get; private set; }

        public long CommitIndex { get; private set; }

        public long LedTerm { get; private set; }

        private long LeadsTerm => node.IsLeader ? node.CurrentTerm : 0;

        public bool HasChanged => Changes != node.Log.Changes || CommitIndex != node.CommitIndex || LedTerm != LeadsTerm;

        public void RecordState() => (Changes, Snapshot, CommitIndex, LedTerm) =
            (node.Log.Changes, node.Log.Snapshot.Last.Index, node.CommitIndex, LeadsTerm);
    }
}
