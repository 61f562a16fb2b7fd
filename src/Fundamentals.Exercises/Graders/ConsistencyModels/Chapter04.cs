using Fundamentals.Histories;
using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>The exercises of chapter 04, consistency models.</summary>
public static class Chapter04
{
    /// <summary>
    /// Gets exercise 4.1: build a history of at most two operations that is sequentially consistent but not
    /// linearizable.
    /// </summary>
    public static Exercise<Func<History>> SequentialOnly { get; } = Separation.Sequential();

    /// <summary>
    /// Gets exercise 4.2: build a history of at most six operations that satisfies causal convergence but not
    /// sequential consistency. No client may both read and write.
    /// </summary>
    public static Exercise<Func<History>> CausalOnly { get; } = Separation.Causal();

    /// <summary>
    /// Gets exercise 4.3. <c>FindNonMonotonicReads(history)</c> returns, in history order, every read that saw an older
    /// version than an earlier read of the same key by the same client. Versions start at 1; null is the oldest.
    /// </summary>
    public static Exercise<Func<History, IEnumerable<Operation>>> MonotonicReads { get; } = Exercises.BackInTime.Make();

    /// <summary>
    /// Gets exercise 4.4. <c>ReadProfile(client, key, writtenVersion)</c> returns a version no older than
    /// <c>writtenVersion</c>. It tries the local replica, falls back to <c>primary</c>, and restores
    /// <c>client.Replica</c>.
    /// </summary>
    public static Exercise<Func<StoreClient, string, long, Task<string?>>> ReadYourWrites { get; } = Exercises.ReadOwn.Make();

    /// <summary>
    /// Gets exercise 4.5. <c>AddFaults(sim)</c> injects faults that make Ann read her old address, although
    /// her save waits for the replica that she is pinned to.
    /// </summary>
    public static Exercise<Action<Simulation>> BreakStickySession { get; } = StickySession.Break();

    /// <summary>
    /// Gets exercise 4.6. The answer returns the functions that save and load an address, which share the user's
    /// cookies, and the startup of the three databases. Every reload must show the address that was saved last.
    /// </summary>
    public static Exercise<Func<(
        Func<Client, string, Dictionary<string, int>, Task> Save,
        Func<Client, Dictionary<string, int>, Task<string>> Load,
        Action<Service> Database)>> RepairStickySession { get; } = StickySession.Repair();

    /// <summary>Gets all exercises, in order.</summary>
    public static IReadOnlyList<Exercise> All { get; } =
        [SequentialOnly, CausalOnly, MonotonicReads, ReadYourWrites, BreakStickySession, RepairStickySession];

    /// <summary>Gets which of them are solved, according to the progress file in the current folder.</summary>
    public static ChapterProgress Progress =>
        ChapterProgress.Of("Chapter 04, consistency models", All, ProgressFile.Here)
            .WithCorePath(RepairStickySession);
}
