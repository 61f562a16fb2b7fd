namespace Fundamentals.Exercises.Challenges;

/// <summary>Names the likely reason why a connected majority hasn't applied a command, from how far it got.</summary>
internal static class StallAdvice
{
    // A server that rejoins with a higher term causes a few elections, even in a correct design.
    private const int TooManyElections = 10;

    /// <summary>Returns the advice.</summary>
    /// <param name="group">The connected servers.</param>
    /// <param name="leader">Their leader.</param>
    /// <param name="index">The command's index in the leader's log, or 0 if it isn't there.</param>
    /// <param name="elections">How many terms have passed while the tester waited.</param>
    public static string For(ObservedServer[] group, ObservedServer leader, int index, int elections)
    {
        if (elections >= TooManyElections)
        {
            return "Elections keep interrupting the leader. Repairing a log can take longer than an election timeout, "
                + "so a follower must reset its timer even when it rejects the current leader's entries. With "
                + "CheckQuorum, a rejection also shows that the follower is reachable.";
        }

        if (index == 0)
            return "The leader didn't append the command. It must add each request to its log, with its current term.";
        if (!Array.TrueForAll(group, server => server.Stores(index, leader.Log[index - 1])))
        {
            return "The command didn't reach every log. No further request will prompt the leader, so its heartbeats "
                + "must lead to resending whatever a follower lacks. Lower nextIndex after a rejection, and reset "
                + "nextIndex and matchIndex after every election.";
        }

        return leader.LastApplied < index
            ? "The followers store the command, but the leader didn't apply it. Update matchIndex and commitIndex "
                + "after every successful reply, even one to a heartbeat, because an earlier reply may have been lost."
            : "The leader applied the command, but a follower that stores it didn't. After the last command, only "
                + "heartbeats carry leaderCommit, so a follower must use it even if the request has no new entries.";
    }
}
