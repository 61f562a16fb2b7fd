using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>The exercises of chapter 07, Consensus.</summary>
public static class Chapter07
{
    /// <summary>
    /// Gets exercise 7.2. <c>FindCommitIndex(matchIndex, logTerms, currentTerm)</c> returns the highest index that the
    /// leader can commit, or 0. <c>matchIndex</c> holds the highest replicated index of each member, including the
    /// leader. <c>logTerms</c> holds the terms of the leader's entries, starting with log index 1.
    /// </summary>
    public static Exercise<Func<IReadOnlyList<int>, IReadOnlyList<int>, int, int>> CommitIndex { get; } = Exercises.CommitIndex.Make();

    /// <summary>
    /// Gets exercise 7.3. <c>HasDisjointMajorities(before, after)</c> returns whether a majority of the old members and
    /// a majority of the new members can have no node in common.
    /// </summary>
    public static Exercise<Func<IReadOnlyList<string>, IReadOnlyList<string>, bool>> DisjointMajorities { get; } = Exercises.DisjointMajorities.Make();

    /// <summary>
    /// Gets exercise 7.4. The answer returns the startup of both lock servers, which also gets the replicated log. A
    /// server responds to a job's name with a fencing token, or with 0 if the lock is taken. No job releases the lock.
    /// </summary>
    public static Exercise<Func<Action<Service, ReplicatedLog>>> ExpireTheLock { get; } = ExpiringLock.Repair();

    /// <summary>Gets all exercises, in order.</summary>
    public static IReadOnlyList<Exercise> All { get; } = [CommitIndex, DisjointMajorities, ExpireTheLock];

    /// <summary>Gets which of them are solved, according to the progress file in the current folder.</summary>
    public static ChapterProgress Progress =>
        ChapterProgress.Of("Chapter 07, consensus", All, ProgressFile.Here)
            .WithCorePath(ExpireTheLock);
}
