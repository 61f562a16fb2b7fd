namespace Fundamentals.Charts;

/// <summary>
/// A dashboard of metrics stacked on a shared time axis, which shows how they move together. Samples are expected at
/// regular intervals, and a missing one leaves a gap in the line.
/// </summary>
public static class DashboardChart
{
    /// <summary>Draws the metrics.</summary>
    /// <param name="title">The title.</param>
    /// <param name="time">The horizontal axis of every panel.</param>
    /// <param name="panels">
    /// The metrics from top to bottom, each with its axis and lines. In panels with several lines, the same name gets
    /// the same color.
    /// </param>
    /// <exception cref="ArgumentException">
    /// There are no panels, a panel has no lines, or a line has no points.
    /// </exception>
    public static Picture Of(string title, Axis time, params IReadOnlyList<(Axis Metric, IReadOnlyList<Series> Lines)> panels)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(title);
        ArgumentNullException.ThrowIfNull(time);
        ArgumentNullException.ThrowIfNull(panels);
        if (panels.Count == 0)
            throw new ArgumentException("There is no metric to draw; give at least one.", nameof(panels));
        if (panels.FirstOrDefault(panel => panel.Lines.Count == 0 || panel.Lines.Any(line => line.Points.Count == 0)) is { Metric: { } empty })
            throw new ArgumentException($"The metric '{empty.Label}' has no series, or has an empty one.", nameof(panels));
        return Draw(title, time, [new("", panels)]);
    }

    /// <summary>
    /// Draws one run, or up to three side by side on the same scales, with their faults shaded and their notes. In a
    /// panel with several lines, each is named where it stands out most. Lines with usual names, such as "offered
    /// load", "goodput", "waiting" and "errors", always get the same colors. Only lines that are sampled at regular
    /// times get gaps. Behind a slider, give the steps the same <see cref="Axis.Covers"/>, so that their labels fit.
    /// </summary>
    /// <param name="title">The title.</param>
    /// <param name="time">The horizontal axis of every panel. It can't be logarithmic.</param>
    /// <param name="runs">The runs from left to right, all with the same metrics and line names.</param>
    /// <exception cref="ArgumentException">
    /// There are no runs or more than three, their metrics or lines differ, or a line or fault can't be drawn.
    /// </exception>
    public static Picture OfRuns(string title, Axis time, params IReadOnlyList<DashboardRun> runs)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(title);
        ArgumentNullException.ThrowIfNull(time);
        ArgumentNullException.ThrowIfNull(runs);
        RunChecks.Check(time, runs);
        return Draw(title, time, runs);
    }

    internal static string Describe(FaultPeriod fault, Func<double, string> format) =>
        $"Fault: {fault.Name}, from {format(fault.From)} {(double.IsFinite(fault.To) ? $"to {format(fault.To)}" : "on")}.";

    private static Picture Draw(string title, Axis time, IReadOnlyList<DashboardRun> runs)
    {
        var styles = new LineStyles(runs[^1]);
        PanelLines[][] panels = [.. runs.Select(run =>
            run.Panels.Select(panel => new PanelLines(time, panel.Metric, panel.Lines, styles)).ToArray())];
        var rows = runs[^1].Panels.Select((panel, row) => SheetRow.Of(
            panel.Metric,
            panels[0].Length == 1 ? 220 : panel.Lines.Count > 1 ? 140 : panels[0].Length == 2 ? 110 : 80,
            new Scale(panel.Metric, panels.SelectMany(run => run[row].Values), padding: 0.02),
            [.. panels.Select(run => run[row].Marks)]));
        var inLegend = new HashSet<string>(StringComparer.Ordinal);
        var traces = panels.SelectMany((run, column) => run.SelectMany((panel, row) => panel.Draw(row, column, inLegend)));
        var times = runs.SelectMany(run => run.Panels).SelectMany(panel => panel.Lines).SelectMany(line => line.Points);
        var description = $"{Numbers.Of(panels[0].Length, "metric")} over {time.Title}. "
            + string.Join(" ", runs.SelectMany(run => Describe(run, time)));
        var scale = new Scale(time, times.Select(point => point.X), 0);
        return Picture.From(new Sheet(title, description, [.. traces], scale, [.. rows])
        {
            Columns = runs,
            HasLegend = inLegend.Count > 0,
            XAxis = [("tickangle", 0)],
        });
    }

    private static IEnumerable<string> Describe(DashboardRun run, Axis time)
    {
        var heading = string.Join(": ", new[] { run.Name, run.Outcome }.Where(text => text.Length > 0));
        if (heading.Length > 0)
            yield return $"{heading}.";
        foreach (var fault in run.Faults)
            yield return Describe(fault, time.Format);
        foreach (var (metric, lines) in run.Panels)
        {
            foreach (var line in lines)
                yield return Describe(metric, line, time);
        }
    }

    private static string Describe(Axis metric, Series line, Axis time)
    {
        var (first, last) = (line.Points[0], line.Points[^1]);
        var (lowest, highest) = (line.Points.MinBy(point => point.Y), line.Points.MaxBy(point => point.Y));
        return $"{metric.Label}, {line.Name}: {metric.Format(first.Y)} at the start, {metric.Format(last.Y)} at the end; lowest {metric.Format(lowest.Y)} at {time.Format(lowest.X)}, highest {metric.Format(highest.Y)} at {time.Format(highest.X)}.";
    }
}
