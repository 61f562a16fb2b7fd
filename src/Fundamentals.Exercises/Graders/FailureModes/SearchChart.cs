using Fundamentals.Charts;

namespace Fundamentals.Exercises;

/// <summary>Draws one trial of the search page, before and after the learner's changes.</summary>
internal static class SearchChart
{
    public static Picture Of(SearchRun before, SearchRun after, Func<SearchRun, bool> isFailure) =>
        DashboardChart.OfRuns(
            $"Your design {after.Outcome}",
            new("time", "s"),
            ColumnOf("Before", before) with { IsFailure = isFailure(before) },
            ColumnOf("Your design", after) with { IsFailure = isFailure(after) })
        .WithSubtitle($"The shop has {after.Trial}.");

    private static DashboardRun ColumnOf(string name, SearchRun run)
    {
        Series[] backlogs =
        [
            Plot("in the database", second => second.InDatabase) with { Color = Palette.Waiting },
            Plot("in the web server", second => second.InServer),
        ];
        Series[] rates =
        [
            Plot("offered load", second => second.Sent),
            Plot("goodput", second => second.InTime) with { IsArea = true },
        ];
        return new(name, (new("unanswered", "requests"), backlogs), (new("searches", "per second"), rates))
        {
            Faults = [new(run.Trial.Name, SearchTrial.Start.TotalSeconds, run.Trial.End.TotalSeconds)],
            Outcome = run.Outcome,
        };

        Series Plot(string line, Func<SearchRun.Second, double> count) =>
            new(line, [.. run.Seconds.Select((second, i) => (i + 1.0, count(second)))]);
    }
}
