using static Fundamentals.Exercises.RaftServer;

namespace Fundamentals.Exercises.Challenges;

/// <summary>The safety properties that involve more than one server. Each method checks one kind of change.</summary>
/// <param name="servers">All servers.</param>
/// <param name="fail">Ends the run with a violation, given the property, the evidence and any log index.</param>
internal sealed class RaftInvariants(IReadOnlyList<ObservedServer> servers, Action<RaftProperty, string, int?> fail)
{
    private readonly Dictionary<int, string> _leaders = [];
    private readonly Dictionary<(int Index, int Term), (Entry Entry, int PrevTerm, string Server)> _stored = [];

    // Term is that of the first server to apply the entry, so the entry was committed in that term or earlier.
    private readonly List<(Entry Entry, int Term, string Server)> _committed = [];

    private int Majority => (servers.Count / 2) + 1;

    public void OnElected(ObservedServer leader)
    {
        var (name, term) = (leader.Name, leader.Term);
        if (!_leaders.TryAdd(term, name) && _leaders[term] != name)
            fail(RaftProperty.ElectionSafety, $"{_leaders[term]} and {name} both became leader of term {term}", null);

        string[] voters = [name, .. leader.Heard.Where(heard => heard.Term == term).Select(heard => heard.Sender)];
        if (voters.Length < Majority)
        {
            fail(
                RaftProperty.ElectionQuorum,
                $"{name} leads term {term}, but only {ClusterReport.Join(voters)} can have voted for it",
                null);
        }

        for (var index = 1; index <= _committed.Count; index++)
        {
            var (entry, commitTerm, _) = _committed[index - 1];
            if (commitTerm < term && !leader.Stores(index, entry))
            {
                fail(
                    RaftProperty.LeaderCompleteness,
                    $"{name} won term {term} without committed entry {index}\nThat entry is {entry}.",
                    index);
            }
        }
    }

    public void OnStored(ObservedServer server, int index)
    {
        var entry = server.Log[index - 1];
        var prevTerm = index == 1 ? 0 : server.Log[index - 2].Term;
        if (_stored.TryAdd((index, entry.Term), (entry, prevTerm, server.Name)))
            return;
        var first = _stored[(index, entry.Term)];
        if (first.Entry == entry && first.PrevTerm == prevTerm)
            return;
        var difference = first.Entry == entry
            ? $"The entries before it are from terms {prevTerm} and {first.PrevTerm}."
            : $"They are {entry} and {first.Entry}.";
        var summary = first.Server == server.Name
            ? $"{server.Name} stored entry {index} of term {entry.Term} twice, in different logs"
            : $"{server.Name} and {first.Server} stored entry {index} of term {entry.Term} in different logs";
        fail(RaftProperty.LogMatching, $"{summary}\n{difference}", index);
    }

    public void OnApplied(ObservedServer server, int index)
    {
        var entry = server.Log[index - 1];
        if (index > _committed.Count)
        {
            _committed.Add((entry, server.Term, server.Name));
            CheckLastCommit();
        }
        else if (_committed[index - 1] is var first && first.Entry != entry)
        {
            var summary = first.Server == server.Name
                ? $"{server.Name} applied a different entry at index {index} than it did before it restarted"
                : $"{server.Name} and {first.Server} applied different entries at index {index}";
            fail(RaftProperty.StateMachineSafety, $"{summary}\nThey are {entry} and {first.Entry}.", index);
        }
    }

    /// <summary>
    /// Checks that no future leader can lack the last committed entry, which by Log Matching covers the earlier ones.
    /// This reports a premature commit when it happens, without the further faults that it takes to lose the entry.
    /// </summary>
    public void CheckLastCommit()
    {
        var index = _committed.Count;
        if (index == 0)
            return;
        var (entry, _, appliedBy) = _committed[^1];
        var copies = servers.Count(server => server.Stores(index, entry));
        if (copies < Majority)
        {
            fail(
                RaftProperty.Durability,
                $"entry {index} is on {copies} of {servers.Count} servers, although {appliedBy} applied it\n"
                + $"That entry is {entry}.",
                index);
        }

        foreach (var rival in servers.Where(server => !server.Stores(index, entry)))
        {
            if (servers.Count(voter => rival.LastLog.CompareTo(voter.LastLog) >= 0) >= Majority)
            {
                var subject = rival.Name == appliedBy ? "no longer stores it, and" : rival.Name;
                fail(
                    RaftProperty.CommitRule,
                    $"{appliedBy} applied entry {index}, but {subject} could still win and overwrite it\n"
                    + $"That entry is {entry}, and {rival.Name}'s log ends in term {rival.LastLog.Term}.",
                    index);
            }
        }
    }
}
