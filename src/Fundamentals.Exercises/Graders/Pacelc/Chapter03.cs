using Fundamentals.Replication;

namespace Fundamentals.Exercises;

/// <summary>The exercises of chapter 03, PACELC.</summary>
public static class Chapter03
{
    /// <summary>
    /// Gets exercise 3.1. <c>ComputeQuorumLatency(roundTrips, quorum)</c> returns the time until <c>quorum</c> replicas
    /// have responded to parallel requests. The list is unsorted and must not be modified. The quorum ranges from 1 to
    /// the number of replicas.
    /// </summary>
    public static Exercise<Func<IReadOnlyList<TimeSpan>, int, TimeSpan>> QuorumLatency { get; } = Exercises.QuorumLatency.Make();

    /// <summary>
    /// Gets exercise 3.2. <c>ComputeStaleProbability(n, r, w)</c> returns the probability that <c>r</c> distinct
    /// replicas, chosen at random from <c>n</c>, include none of the <c>w</c> that have the latest write. Both quorums
    /// range from 1 to <c>n</c>.
    /// </summary>
    public static Exercise<Func<int, int, int, double>> StaleReadProbability { get; } = Exercises.StaleReadProbability.Make();

    /// <summary>
    /// Gets exercise 3.3. <c>Choose(requirement, measure)</c> returns the setting with the lowest mean latency that
    /// meets the requirement, or null if none does. <c>measure(reads, writes)</c> simulates one setting, with each
    /// quorum from 1 to <see cref="Requirement.Replicas"/>.
    /// </summary>
    public static Exercise<Func<Requirement, Func<int, int, PbsResult>, (int Reads, int Writes)?>> ChooseQuorums { get; } = Exercises.ChooseQuorums.Make();

    /// <summary>
    /// Gets exercise 3.5. <c>ConfigureQuorums(quorums)</c> sets W and R, each from 1 to 3, for "card", "price",
    /// "consent" and "reviews". Any choice passes that meets the chapter's rules for stale reads, latency and
    /// partitions. A missing or unknown name, or a quorum out of range, fails the check.
    /// </summary>
    public static Exercise<Func<Action<Dictionary<string, (int W, int R)>>>> ChooseWhoWaits { get; } =
        WhoWaits.Repair();

    /// <summary>Gets all exercises, in order.</summary>
    public static IReadOnlyList<Exercise> All { get; } =
        [QuorumLatency, StaleReadProbability, ChooseQuorums, ChooseWhoWaits];

    /// <summary>Gets which of them are solved, according to the progress file in the current folder.</summary>
    public static ChapterProgress Progress =>
        ChapterProgress.Of("Chapter 03, PACELC", All, ProgressFile.Here)
            .WithCorePath(ChooseWhoWaits);
}
