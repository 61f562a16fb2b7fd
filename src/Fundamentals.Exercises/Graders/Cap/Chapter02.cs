using Fundamentals.Histories;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>The exercises of chapter 02, CAP.</summary>
public static class Chapter02
{
    /// <summary>
    /// Gets exercise 2.1. <c>ComputeSuccessRate(sides, partitionedFraction)</c> returns the fraction of requests, from
    /// 0 to 1, that succeed in a majority-quorum store. For <c>partitionedFraction</c> of the time, the replicas are
    /// split into groups whose sizes are in <c>sides</c>. Every replica receives requests at the same rate.
    /// </summary>
    public static Exercise<Func<IReadOnlyList<int>, double, double>> MajorityAvailability { get; } = Exercises.MajorityAvailability.Make();

    /// <summary>
    /// Gets exercise 2.2. <c>FindStaleReads(history)</c> returns, in start order, the successful reads that missed a
    /// write acknowledged before they started. The register starts as null. One client writes unique values
    /// sequentially, and every write succeeds.
    /// </summary>
    public static Exercise<Func<History, IEnumerable<Operation>>> StaleReads { get; } = Exercises.StaleReads.Make();

    /// <summary>
    /// Gets exercise 2.3. <c>Merge(mine, theirs)</c> merges two dictionaries of per-replica view counts without losing
    /// or double-counting views. It must not modify either input.
    /// </summary>
    public static Exercise<Func<IReadOnlyDictionary<string, int>, IReadOnlyDictionary<string, int>, IReadOnlyDictionary<string, int>>> MergeCounters { get; } = Exercises.MergeCounters.Make();

    /// <summary>
    /// Gets exercise 2.4. <c>AddFaults(sim)</c> injects faults that make a store sell one seat twice, although
    /// its replicas sell only while they hear heartbeats.
    /// </summary>
    public static Exercise<Action<Simulation>> BreakHeartbeatStore { get; } = HeartbeatStore.Break();

    /// <summary>
    /// Gets exercise 2.5. The answer returns a buyer's request, which says whether that buyer has the seat, and the
    /// startup of the three replicas. Exactly one buyer must get the seat.
    /// </summary>
    public static Exercise<Func<(Func<Client, Task<bool>> BuySeat, Action<Service> Server)>>
        RepairHeartbeatStore { get; } = HeartbeatStore.Repair();

    /// <summary>Gets all exercises, in order.</summary>
    public static IReadOnlyList<Exercise> All { get; } =
        [MajorityAvailability, StaleReads, MergeCounters, BreakHeartbeatStore, RepairHeartbeatStore];

    /// <summary>Gets which of them are solved, according to the progress file in the current folder.</summary>
    public static ChapterProgress Progress =>
        ChapterProgress.Of("Chapter 02, CAP", All, ProgressFile.Here)
            .WithCorePath(BreakHeartbeatStore);
}
