using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>The exercises of chapter 08, failure modes.</summary>
public static class Chapter08
{
    /// <summary>
    /// Gets exercise 8.1. <c>FindOutliers(servers)</c> returns, in input order, the names of the servers with at least
    /// 10 requests and an error rate of at least 50%. If more than half of all servers qualify, it returns none.
    /// </summary>
    public static Exercise<Func<IReadOnlyList<ServerReport>, IEnumerable<string>>> OutlierEjection { get; } =
        Exercises.OutlierEjection.Make();

    /// <summary>
    /// Gets exercise 8.3. <c>ComputeDrainSeconds(outage, load, capacity)</c> returns how long the backlog takes to
    /// drain after an outage of <c>outage</c> seconds, or infinity if it never does. <c>load</c> and <c>capacity</c>
    /// are in requests/s.
    /// </summary>
    public static Exercise<Func<double, double, double, double>> BacklogDrainTime { get; } =
        Exercises.BacklogDrainTime.Make();

    /// <summary>
    /// Gets exercise 8.4. The answer returns the startup of a web server, which answers each
    /// <see cref="SearchRequest"/> from a database. It must keep serving under overload, and recover within 5 s.
    /// </summary>
    public static Exercise<Func<Action<Service>>> RepairSearchPage { get; } = SearchPage.Repair();

    /// <summary>Gets all exercises, in order.</summary>
    public static IReadOnlyList<Exercise> All { get; } =
        [OutlierEjection, BacklogDrainTime, RepairSearchPage];

    /// <summary>Gets which of them are solved, according to the progress file in the current folder.</summary>
    public static ChapterProgress Progress =>
        ChapterProgress.Of("Chapter 08, failure modes", All, ProgressFile.Here)
            .WithCorePath(RepairSearchPage);
}
