using Fundamentals.Clocks;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>The exercises of chapter 05, time, clocks and ordering.</summary>
public static class Chapter05
{
    /// <summary>
    /// Gets exercise 5.2. <c>CompareClocks(first, second)</c> returns how the first vector clock relates to the second.
    /// Each maps node names to counters, and a missing entry counts as 0.
    /// </summary>
    public static Exercise<Func<IReadOnlyDictionary<string, int>, IReadOnlyDictionary<string, int>, CausalRelation>> CompareVectors { get; } = Exercises.CompareVectors.Make();

    /// <summary>
    /// Gets exercise 5.3. <c>FindEndOfCommitWait(readings)</c> returns the index of the first clock reading at which a
    /// commit can be acknowledged, given that it took its timestamp from reading 0. There is always such a reading.
    /// </summary>
    public static Exercise<Func<IReadOnlyList<TimeInterval>, int>> CommitWait { get; } = Exercises.CommitWait.Make();

    /// <summary>
    /// Gets exercise 5.4. The answer returns the functions that load and save a price form, which share its hidden
    /// fields, and the startup of each city's server. No saved price may vanish before an admin has seen it.
    /// </summary>
    public static Exercise<Func<(
        Func<Client, Dictionary<string, object>, Task<int[]>> Load,
        Func<Client, int, Dictionary<string, object>, Task<bool>> Save,
        Action<Service> Server)>> RepairPriceForm { get; } = PriceForm.Repair();

    /// <summary>Gets all exercises, in order.</summary>
    public static IReadOnlyList<Exercise> All { get; } = [CompareVectors, CommitWait, RepairPriceForm];

    /// <summary>Gets which of them are solved, according to the progress file in the current folder.</summary>
    public static ChapterProgress Progress =>
        ChapterProgress.Of("Chapter 05, clocks", All, ProgressFile.Here)
            .WithCorePath(CompareVectors, RepairPriceForm);
}
