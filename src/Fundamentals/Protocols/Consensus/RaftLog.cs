namespace Fundamentals.Consensus;

/// <summary>An entry in the replicated log.</summary>
/// <param name="Index">The log index, starting at 1.</param>
/// <param name="Term">The term in which a leader created the entry.</param>
/// <param name="Client">The client that sent the command, or an empty string for the leader's no-op.</param>
/// <param name="Request">The command for the state machine.</param>
public sealed record RaftEntry(long Index, long Term, string Client, object Request) : ILabeled
{
    /// <summary>Gets the index, command and term for display, such as <c>1: no-op (term 1)</c>.</summary>
    public string Label => $"{Index}: {Message.LabelOf(Request)} (term {Term})";

    /// <summary>Returns the index, command and term in compact form.</summary>
    public override string ToString() => $"{Index}: {Request} ({Term})";
}

/// <summary>
/// The index and term of a log entry. Positions compare by term and then by index, so the log with the greater last
/// position is more up-to-date.
/// </summary>
/// <param name="Index">The log index, or 0 before the first entry.</param>
/// <param name="Term">The term in which a leader created the entry.</param>
public readonly record struct LogPosition(long Index, long Term) : IComparable<LogPosition>
{
    /// <summary>Returns whether the first log is at least as up-to-date as the second.</summary>
    public static bool operator >=(LogPosition one, LogPosition other) => one.CompareTo(other) >= 0;

    /// <summary>Returns whether the first log is no more up-to-date than the second.</summary>
    public static bool operator <=(LogPosition one, LogPosition other) => one.CompareTo(other) <= 0;

    /// <summary>Returns whether the first log is more up-to-date than the second.</summary>
    public static bool operator >(LogPosition one, LogPosition other) => one.CompareTo(other) > 0;

    /// <summary>Returns whether the first log is less up-to-date than the second.</summary>
    public static bool operator <(LogPosition one, LogPosition other) => one.CompareTo(other) < 0;

    /// <inheritdoc/>
    public int CompareTo(LogPosition other) => (Term, Index).CompareTo((other.Term, other.Index));

    /// <summary>Returns the index followed by the term, such as <c>7 (2)</c>.</summary>
    public override string ToString() => $"{Index} ({Term})";
}

/// <summary>A snapshot, which replaces a committed prefix of the log (section 7 of the Raft paper).</summary>
/// <param name="Last">The last entry that it covers: lastIncludedIndex and lastIncludedTerm.</param>
/// <param name="Members">The cluster's members as of that entry.</param>
/// <param name="State">The state machine's state after applying that entry.</param>
public sealed record Snapshot(LogPosition Last, IReadOnlyList<string> Members, object State);

/// <summary>A node's log: a snapshot, followed by the entries that it doesn't cover.</summary>
public sealed class RaftLog
{
    private readonly List<RaftEntry> _entries = [];

    internal RaftLog(Snapshot snapshot) => (Snapshot, Members) = (snapshot, snapshot.Members);

    /// <summary>Gets the latest snapshot. Before the first compaction, it holds the initial state at index 0.</summary>
    public Snapshot Snapshot { get; private set; }

    /// <summary>Gets the entries after the snapshot, in index order.</summary>
    public IReadOnlyList<RaftEntry> Entries => _entries;

    /// <summary>Gets lastLogIndex and lastLogTerm, which come from the snapshot if no entry follows it.</summary>
    public LogPosition Last => _entries.Count == 0 ? Snapshot.Last : new(_entries[^1].Index, _entries[^1].Term);

    /// <summary>
    /// Gets the members in the log's latest configuration, whether or not it is committed (dissertation, section 4.1).
    /// </summary>
    public IReadOnlyList<string> Members { get; private set; }

    /// <summary>Gets the index of the entry or snapshot that holds the latest configuration.</summary>
    internal long ConfigurationIndex { get; private set; }

    /// <summary>Gets a counter that increases whenever the log changes.</summary>
    internal long Changes { get; private set; }

    internal RaftEntry this[long index] => _entries[OffsetOf(index)];

    internal void Append(RaftEntry entry)
    {
        Changes++;
        _entries.Add(entry);
        if (entry.Request is ChangeMembers change)
            (Members, ConfigurationIndex) = (change.Members, entry.Index);
    }

    /// <summary>Returns the position of an entry in the log, or of the snapshot's last entry.</summary>
    internal LogPosition PositionAt(long index) =>
        index == Snapshot.Last.Index ? Snapshot.Last : new(index, this[index].Term);

    /// <summary>Finds the last entry of this term or an earlier one, going back no further than the snapshot.</summary>
    internal LogPosition LastUpToTerm(long term) =>
        _entries.FindLast(entry => entry.Term <= term) is { } last ? new(last.Index, last.Term) : Snapshot.Last;

    /// <summary>
    /// Returns whether the log contains an entry with this index and term, and so, by Log Matching, all entries before
    /// it. An index that the snapshot covers always matches, because it is committed.
    /// </summary>
    internal bool Has(LogPosition position) =>
        position.Index <= Snapshot.Last.Index || (position.Index <= Last.Index && this[position.Index].Term == position.Term);

    /// <summary>
    /// Deletes a conflicting entry and all that follow it, and appends the entries that are new (AppendEntries steps 3
    /// and 4 in Figure 2).
    /// </summary>
    internal void Merge(IReadOnlyList<RaftEntry> entries)
    {
        foreach (var entry in entries)
        {
            if (Has(new LogPosition(entry.Index, entry.Term)))
                continue;
            if (entry.Index <= Last.Index)
                TruncateFrom(entry.Index);
            Append(entry);
        }
    }

    /// <summary>Returns up to <paramref name="count"/> entries, starting at an index.</summary>
    internal IReadOnlyList<RaftEntry> EntriesFrom(long index, int count) =>
        index > Last.Index ? [] : _entries.GetRange(OffsetOf(index), (int)Math.Min(count, Last.Index - index + 1));

    /// <summary>
    /// Installs a snapshot. Later entries are kept only if the log contains the snapshot's last entry.
    /// </summary>
    internal void ApplySnapshot(Snapshot snapshot)
    {
        Changes++;
        var keepsSuffix = snapshot.Last.Index <= Last.Index && Has(snapshot.Last);
        _entries.RemoveRange(0, keepsSuffix ? OffsetOf(snapshot.Last.Index) + 1 : _entries.Count);
        Snapshot = snapshot;
        (Members, ConfigurationIndex) = MembersAt(Last.Index);
    }

    /// <summary>Returns the configuration in effect at an index, and the index at which it was set.</summary>
    internal (IReadOnlyList<string> Members, long Since) MembersAt(long index) =>
        _entries.FindLast(entry => entry.Index <= index && entry.Request is ChangeMembers) is { Request: ChangeMembers change } last
            ? (change.Members, last.Index)
            : (Snapshot.Members, Snapshot.Last.Index);

    /// <summary>Deletes the entry at an index and all that follow it.</summary>
    internal void TruncateFrom(long index)
    {
        Changes++;
        _entries.RemoveRange(OffsetOf(index), _entries.Count - OffsetOf(index));
        if (ConfigurationIndex >= index)
            (Members, ConfigurationIndex) = MembersAt(Last.Index);
    }

    private int OffsetOf(long index) => (int)(index - Snapshot.Last.Index - 1);
}
