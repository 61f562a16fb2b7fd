using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Judges a web server by the customers that it serves in each trial, and by how soon it recovers.</summary>
internal static class SearchJudge
{
    public const int MaxRecoverySeconds = 5;

    // With this many queries in the database, a new one takes about a second.
    private const int LongBacklog = 5 * SearchDatabase.Cores;

    public static Measurement Measure(Action<Service> original, Action<Service> repaired, Action<Simulation> watch)
    {
        List<(SearchRun Before, SearchRun After)> runs = [];
        foreach (var trial in SearchTrial.All)
        {
            var before = SearchRun.Of(trial, original, watch);
            var after = SearchRun.Of(trial, repaired, watch);
            if (FindProblem(after) is { } problem)
            {
                var expected = $"serves {trial.RequiredPercent}% or more and recovers within {MaxRecoverySeconds} s";
                return new()
                {
                    Shortfall = new(problem, Tried: $"{trial}", expected, Got: after.Outcome),
                    Chart = SearchChart.Of(before, after, isFailure: run => FindProblem(run) is not null),
                };
            }

            runs.Add((before, after));
        }

        return new()
        {
            CalmError = runs.Last(run => run.After.Trial is { Faults: [], IsStall: false }).After.Error,
            Costs = runs.ConvertAll<string[]>(run => [$"{run.After.Trial}", run.After.Outcome, run.Before.Outcome]),
            Chart = SearchChart.Of(runs[0].Before, runs[0].After, isFailure: run => FindProblem(run) is not null),
        };
    }

    private static string? FindProblem(SearchRun run)
    {
        if (run.HasSkippedWork)
            return "A customer got OK without the database's results for their query. If you have none, send a 503.";
        if (run.RecoverySeconds > MaxRecoverySeconds)
            return $"The shop keeps losing customers after the trigger has ended. {Explain(run, run.Trial.End)}";
        if (run.ServedPercent < run.Trial.RequiredPercent)
            return $"The shop serves too few customers. {Explain(run, since: TimeSpan.Zero)}";
        return null;
    }

    private static string Explain(SearchRun run, TimeSpan since) => run.Error is { } error
        ? $"{error}"
        : run.Losses.Where(loss => loss.ArrivedAt >= since).CountBy(CauseOf).MaxBy(cause => cause.Value).Key;

    private static string CauseOf(SearchRun.Loss loss) => loss switch
    {
        { DatabaseBacklog: >= LongBacklog } =>
            "Queries wait too long in the database's own queue, and a timeout doesn't take them out of it.",
        { IsRejected: true } => "The web server sends them errors, although the database's queue is short.",
        { DatabaseBacklog: 0 } =>
            "They get no response while the database is idle. Look for a call that waits too long for a lost query, "
                + "or a worker that never becomes idle again, as after an error that it doesn't catch.",
        { DatabaseBacklog: < SearchDatabase.Cores - 1 } => "They time out while the database has capacity to spare.",
        _ => "The database's queue is short, but requests wait in the web server until it's too late to serve them.",
    };
}
