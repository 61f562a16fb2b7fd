using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Benchmarks.Live;

/// <summary>Times chapters' core paths in the browser, alternating with the same chapters of a release.</summary>
internal static class CorePathCosts
{
    /// <summary>Measures and prints. Both checkouts need a published engine.</summary>
    /// <param name="chromium">The browser's program.</param>
    /// <param name="release">The root of the release's checkout.</param>
    /// <param name="notebooks">The chapters, relative to the root.</param>
    public static async Task PrintAsync(string chromium, string release, string[] notebooks)
    {
        await using var before = await LiveCosts.LaunchAsync(chromium, release);
        await using var now = await LiveCosts.LaunchAsync(chromium);
        Console.WriteLine("| Chapter | Release, s | Current, s | Ratio | Ratio of processor time | Slowest cells, s |");
        Console.WriteLine("|---|--:|--:|--:|--:|---|");
        List<CellTime> allOld = [], allCurrent = [];
        foreach (var notebook in notebooks)
        {
            var old = await TimeAsync(before, Path.Combine(release, notebook));
            var current = await TimeAsync(now, notebook);
            Print(Path.GetFileNameWithoutExtension(notebook), old, current);
            allOld.AddRange(old);
            allCurrent.AddRange(current);
        }

        Print("Together", allOld, allCurrent);
    }

    private static async Task<List<CellTime>> TimeAsync(LiveCosts costs, string notebook)
    {
        var cells = NotebookDocument.Load(notebook).Cells
            .TakeWhile(cell => !cell.Source.StartsWith("## Going deeper", StringComparison.Ordinal))
            .Where(NotebookRunner.IsRunnable).ToList();
        var times = await costs.TimeEachAsync(cells.Select(cell => cell.Source));
        return [.. cells.Zip(times, (cell, time) => new CellTime(cell.Id, time.Clock, time.Processor))];
    }

    private static void Print(string name, List<CellTime> old, List<CellTime> current)
    {
        var (before, now) = (old.Sum(cell => cell.Clock), current.Sum(cell => cell.Clock));
        var processor = current.Sum(cell => cell.Processor) / old.Sum(cell => cell.Processor);
        var slowest = current.OrderByDescending(cell => cell.Clock).Take(6).Select(cell => $"{cell.Id} {cell.Clock:F1}");
        Console.WriteLine(
            $"| {name} | {before:F1} | {now:F1} | {now / before:F2} | {processor:F2} | {string.Join(", ", slowest)} |");
    }

    private sealed record CellTime(string? Id, double Clock, double Processor);
}
