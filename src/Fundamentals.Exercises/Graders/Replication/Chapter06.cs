using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>The exercises of chapter 06, replication and quorums.</summary>
public static class Chapter06
{
    /// <summary>
    /// Gets exercise 6.3. <c>FindDifferingLeaves(localHash, remoteHash, depth)</c> returns the leaves at which two
    /// Merkle trees differ, in ascending order, without fetching unnecessary remote hashes. Level 0 is the root, and
    /// the children of range i are 2i and 2i + 1.
    /// </summary>
    public static Exercise<Func<Func<int, int, ulong>, Func<int, int, ulong>, int, IEnumerable<int>>> MerkleDiff { get; } = Exercises.FindTheDifference.Make();

    /// <summary>
    /// Gets exercise 6.4. <c>AddFaults(sim)</c> schedules faults that lose a confirmed order, in a shop whose primary
    /// confirms alone if no follower responds and it still holds its lease.
    /// </summary>
    public static Exercise<Action<Simulation>> BreakFailover { get; } = Exercises.BreakFailover.Make();

    /// <summary>
    /// Gets exercise 6.5. The answer returns the startups of the lock service, of both workers and of the database,
    /// which also gets the delivery list. A worker responds to an order with true once it's on that list, or with false
    /// to have it sent again. No order may be listed twice or disappear.
    /// </summary>
    public static Exercise<Func<(Action<Service>, Action<Service>, Action<Service, List<string>>)>> RepairDeliveryJob
    { get; } = DeliveryJob.Repair();

    /// <summary>Gets all exercises, in order.</summary>
    public static IReadOnlyList<Exercise> All { get; } = [MerkleDiff, BreakFailover, RepairDeliveryJob];

    /// <summary>Gets which of them are solved, according to the progress file in the current folder.</summary>
    public static ChapterProgress Progress =>
        ChapterProgress.Of("Chapter 06, replication", All, ProgressFile.Here)
            .WithCorePath(BreakFailover, RepairDeliveryJob);
}
