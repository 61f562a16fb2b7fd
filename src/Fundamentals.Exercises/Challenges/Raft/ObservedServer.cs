using System.Runtime.InteropServices;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.RaftServer;

namespace Fundamentals.Exercises.Challenges;

/// <summary>What the tester knows about a server, as of the end of its latest handler.</summary>
internal sealed class ObservedServer(string name)
{
    private LogSlot[] _slots = [];

    public string Name => name;

    /// <summary>Gets or sets the node object, which changes with every restart.</summary>
    public RaftServer? Instance { get; set; }

    /// <summary>Gets or sets a value indicating whether reading the status failed, which ends the run.</summary>
    public bool IsUnreadable { get; set; }

    public int Term { get; set; }

    public bool IsLeader { get; set; }

    public List<Entry> Log { get; } = [];

    public int LastApplied { get; set; }

    /// <summary>Gets or sets the highest sequence number among the requests applied since the server started.</summary>
    public int LastAppliedSequenceNum { get; set; }

    /// <summary>Gets or sets a value indicating whether the server has sent a message to another server.</summary>
    public bool HasSent { get; set; }

    /// <summary>Gets or sets the term in which the server last sent a message to another server.</summary>
    public int LastSentTerm { get; set; }

    /// <summary>Gets the senders of the messages that arrived here, each with the term that it was in.</summary>
    public HashSet<(string Sender, int Term)> Heard { get; } = [];

    /// <summary>Gets the end of the log, in a form that compares as the election restriction does.</summary>
    public (int Term, int Index) LastLog => (Log.Count == 0 ? 0 : Log[^1].Term, Log.Count);

    public bool Stores(int index, Entry entry) => index <= Log.Count && Log[index - 1] == entry;

    /// <summary>Copies the server's log, and returns how many entries at its start are unchanged.</summary>
    public int CopyLog(IReadOnlyList<Entry> log)
    {
        var (kept, count) = (log is List<Entry> list ? CountIdentical(list) : 0, log.Count);
        var common = Math.Min(count, Log.Count);
        while (kept < common && Log[kept] == log[kept])
            kept++;
        Log.RemoveRange(kept, Log.Count - kept);
        while (Log.Count < count)
            Log.Add(log[Log.Count]);
        return kept;
    }

    /// <summary>Describes the server for the debugger.</summary>
    /// <param name="kept">How many entries are unchanged since the last call. Their text is reused.</param>
    public NodeState Describe(int kept)
    {
        var slots = new LogSlot[Log.Count];
        for (var i = 0; i < slots.Length; i++)
        {
            var isApplied = i < LastApplied;
            slots[i] = i < kept && _slots[i].IsCommitted == isApplied
                ? _slots[i]
                : new LogSlot(i + 1, Log[i].Term, Log[i].Command?.ToString() ?? "no-op", isApplied);
        }

        return new NodeState(Value: null) { Role = IsLeader ? "leader" : null, Term = Term, Log = _slots = slots };
    }

    // Logs are compared after every handler, and this shortcut keeps long ones affordable in the browser.
    private int CountIdentical(List<Entry> log)
    {
        var mine = CollectionsMarshal.AsSpan(Log);
        var theirs = CollectionsMarshal.AsSpan(log);
        var (count, common) = (0, Math.Min(mine.Length, theirs.Length));
        while (count < common && ReferenceEquals(mine[count], theirs[count]))
            count++;
        return count;
    }
}
