using Plotly.NET;

namespace Fundamentals.Charts;

/// <summary>
/// A dashboard of metrics stacked on a shared time axis, which shows how they move together. Samples are expected at
/// regular intervals, and a missing one leaves a gap in the line.
/// </summary>
public static class DashboardChart
{
    private const int RowHeight = 92;
    private const int Gap = 34;
    private const int BottomMargin = 56;
    private const int MinHeight = 300;

    private static readonly string[] Dashes = ["solid", "dash", "dot", "dashdot", "longdash"];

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

        // A panel with a single line needs no legend entry.
        string[] names = [.. panels.Where(panel => panel.Lines.Count > 1).SelectMany(panel => panel.Lines).Select(line => line.Name).Distinct(StringComparer.Ordinal)];
        var inLegend = new HashSet<string>(StringComparer.Ordinal);
        Trace[] traces = [.. panels.SelectMany((panel, row) => panel.Lines.Select(line => Line(panel.Metric, line, row, Array.IndexOf(names, line.Name), time, inLegend)))];
        var legend = names.Length == 0 ? 0 : Legend.HeightOf(traces);
        var text = string.Join(" ", panels.SelectMany(panel => panel.Lines.Select(line => Describe(panel.Metric, line, time))));
        return Picture.Of(traces, LayoutOf(panels, time, legend), title, $"{title}. {Numbers.Of(panels.Count, "metric")} over {time.Title}. {text}");
    }

    /// <summary>
    /// Draws one run, or up to three side by side on the same scales, with their faults shaded. Instead of a legend,
    /// the last run's lines are labeled with their names and last values. If a panel's highest line starts and ends
    /// far below its peak, each run's peak is labeled where it occurs. Lines with usual names, such as "offered load",
    /// "goodput", "waiting" and "errors", always get the same colors. Only lines that are sampled at regular times get
    /// gaps. Behind a slider, give the steps the same <see cref="Axis.Covers"/>, so that their labels stay apart.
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
        var styles = new LineStyles(runs[^1]);
        var traces = runs.SelectMany((run, column) => LinesOf(run, column, time, styles));
        var altText = $"{title}. {Numbers.Of(runs[0].Panels.Count, "metric")} over {time.Title}. "
            + string.Join(" ", runs.SelectMany(run => Describe(run, time)));
        return Picture.Of(traces, new RunLayout(time, runs).Draw(styles), title, altText);
    }

    internal static DynamicObj.DynamicObj UnitTitle(Axis metric) =>
        Attributes.Of(("text", PlotlyText.Literal(metric.Unit ?? (metric.IsPercent ? "%" : "count"))));

    private static IEnumerable<Trace> LinesOf(DashboardRun run, int column, Axis time, LineStyles styles)
    {
        foreach (var (row, (metric, lines)) in run.Panels.Index())
        {
            foreach (var line in lines)
            {
                var points = IsRegular(line)
                    ? WithGaps(line.Points)
                    : [.. line.Points.Select(point => (point.X, (double?)point.Y))];
                var isOnlyMeasurement = !line.IsTheory && lines.Count(other => !other.IsTheory) == 1;
                var isArea = isOnlyMeasurement && !metric.IsLogarithmic && points.Count == line.Points.Count;
                yield return Line(metric, line, points, row, time, inLegend: false, styles.Of(line)).With(
                    ("xaxis", RunGrid.AxisName("x", column)),
                    ("mode", points.Count == 1 ? "markers" : "lines"),
                    ("fill", isArea ? "tozeroy" : "none"));
            }
        }
    }

    /// <summary>Whether most samples are the same time apart, so that a longer step means missing data.</summary>
    private static bool IsRegular(Series line)
    {
        const double tolerance = 1.01;
        double[] steps = [.. line.Points.Zip(line.Points.Skip(1), (one, next) => next.X - one.X)];
        var shortest = steps.DefaultIfEmpty().Min();
        return steps.Count(step => step <= shortest * tolerance) > steps.Length / 2;
    }

    private static Trace Line(Axis metric, Series line, int row, int index, Axis time, HashSet<string> inLegend)
    {
        var style = Math.Max(0, index);
        var look = Attributes.Of(
            ("color", Palette.ColorOf(style)), ("width", 2), ("dash", Dashes[style % Dashes.Length]));
        return Line(metric, line, WithGaps(line.Points), row, time, index >= 0 && inLegend.Add(line.Name), look);
    }

    private static Trace Line(
        Axis metric, Series line, List<(double X, double? Y)> points, int row, Axis time, bool inLegend, object look)
    {
        var name = PlotlyText.Literal(line.Name);
        return new Trace("scatter").With(
            ("name", name),
            ("legendgroup", name),
            ("showlegend", inLegend),
            ("mode", "lines"),
            ("x", points.Select(point => point.X).ToArray()),
            ("y", points.Select(point => point.Y).ToArray()),
            ("yaxis", row == 0 ? "y" : $"y{row + 1}"),
            ("line", look),
            ("hoverinfo", "text"),
            ("hovertext", points.Select(point => point.Y is { } y ? $"{name}<br>{PlotlyText.Literal(time.Label)}: {PlotlyText.Literal(time.Format(point.X))}<br>{PlotlyText.Literal(metric.Label)}: {PlotlyText.Literal(metric.Format(y))}" : string.Empty).ToArray()));
    }

    /// <summary>Inserts a null point wherever a sample is missing, which breaks the line there.</summary>
    private static List<(double X, double? Y)> WithGaps(IReadOnlyList<(double X, double Y)> points)
    {
        const double almostTwo = 1.9;
        var step = points.Zip(points.Skip(1), (one, next) => next.X - one.X).Where(step => step > 0).DefaultIfEmpty(double.PositiveInfinity).Min();
        var all = new List<(double X, double? Y)>();
        foreach (var (x, y) in points)
        {
            if (all.Count > 0 && x - all[^1].X > step * almostTwo)
                all.Add((all[^1].X + step, null));
            all.Add((x, y));
        }

        return all;
    }

    private static Layout LayoutOf(IReadOnlyList<(Axis Metric, IReadOnlyList<Series> Lines)> panels, Axis time, int legend)
    {
        var top = HouseStyle.TopMargin + legend + Gap - 10;
        double height = (panels.Count * (RowHeight + Gap)) - Gap;
        double Bottom(int row) => (panels.Count - 1 - row) * (RowHeight + Gap) / height;
        var layout = new Layout().With(
            ("height", Math.Max(MinHeight, top + height + BottomMargin)),
            ("margin", Attributes.Of(("t", top), ("b", BottomMargin))),
            ("hovermode", "closest"),
            ("xaxis", Attributes.Axis(time.Title, ("anchor", panels.Count == 1 ? "y" : $"y{panels.Count}"), ("rangemode", "tozero"))),
            ("showlegend", legend > 0),
            ("legend", Attributes.Of(("orientation", "h"), ("x", 0), ("y", 1 + ((Gap - 8) / height)), ("yanchor", "bottom"), ("traceorder", "normal"))),
            ("annotations", panels.Select((panel, row) => Attributes.Of(
                ("text", $"<b>{PlotlyText.Literal(panel.Metric.Label)}</b>"),
                ("xref", "paper"),
                ("x", 0),
                ("xanchor", "left"),
                ("yref", "paper"),
                ("y", Bottom(row) + (RowHeight / height)),
                ("yanchor", "bottom"),
                ("showarrow", false))).ToArray()));
        for (var row = 0; row < panels.Count; row++)
        {
            var axis = LineChart.Draw(panels[row].Metric, panels[row].Lines.SelectMany(line => line.Points.Select(point => point.Y)));
            layout.With((row == 0 ? "yaxis" : $"yaxis{row + 1}", axis.With(
                ("title", UnitTitle(panels[row].Metric)),
                ("nticks", 4),
                ("domain", new[] { Bottom(row), Bottom(row) + (RowHeight / height) }))));
        }

        return layout;
    }

    private static IEnumerable<string> Describe(DashboardRun run, Axis time)
    {
        var heading = string.Join(": ", new[] { run.Name, run.Outcome }.Where(text => text.Length > 0));
        if (heading.Length > 0)
            yield return $"{heading}.";
        foreach (var fault in run.Faults)
        {
            var end = double.IsFinite(fault.To) ? $"to {time.Format(fault.To)}" : "on";
            yield return $"Fault: {fault.Name}, from {time.Format(fault.From)} {end}.";
        }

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
