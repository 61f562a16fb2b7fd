using Plotly.NET;

namespace Fundamentals.Charts;

/// <summary>
/// Several metrics of the same time, one below the other, as they stand on a dashboard: what moves together is seen at once.
/// Metrics are collected at regular times; where one had no value, its line has a gap.
/// </summary>
public static class DashboardChart
{
    private const int RowHeight = 92;
    private const int Gap = 34;
    private const int BottomMargin = 56;
    private const int MinHeight = 300;

    private static readonly string[] Dashes = ["solid", "dash", "dot", "dashdot", "longdash"];

    /// <summary>Draws the metrics.</summary>
    /// <param name="title">States what the picture shows.</param>
    /// <param name="time">The horizontal axis, which all have in common.</param>
    /// <param name="panels">The metrics from top to bottom, each with its axis and its lines. Lines of one name have one colour everywhere.</param>
    /// <exception cref="ArgumentException">There is no metric, or one without a line.</exception>
    public static Picture Of(string title, Axis time, params IReadOnlyList<(Axis Metric, IReadOnlyList<Series> Lines)> panels)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(title);
        ArgumentNullException.ThrowIfNull(time);
        ArgumentNullException.ThrowIfNull(panels);
        if (panels.Count == 0)
            throw new ArgumentException("There is no metric to draw; give at least one.", nameof(panels));
        if (panels.FirstOrDefault(panel => panel.Lines.Count == 0 || panel.Lines.Any(line => line.Points.Count == 0)) is { Metric: { } empty })
            throw new ArgumentException($"The metric '{empty.Label}' has no series, or has an empty one.", nameof(panels));

        // A metric with a single line needs no colour to tell it from others.
        string[] names = [.. panels.Where(panel => panel.Lines.Count > 1).SelectMany(panel => panel.Lines).Select(line => line.Name).Distinct(StringComparer.Ordinal)];
        var inLegend = new HashSet<string>(StringComparer.Ordinal);
        Trace[] traces = [.. panels.SelectMany((panel, row) => panel.Lines.Select(line => Line(panel.Metric, line, row, Array.IndexOf(names, line.Name), time, inLegend)))];
        var legend = names.Length == 0 ? 0 : Legend.HeightOf(traces);
        var text = string.Join(" ", panels.SelectMany(panel => panel.Lines.Select(line => Describe(panel.Metric, line, time))));
        return Picture.Of(traces, LayoutOf(panels, time, legend), title, $"{title}. {Numbers.Of(panels.Count, "metric")} over {time.Title}. {text}");
    }

    private static Trace Line(Axis metric, Series line, int row, int index, Axis time, HashSet<string> inLegend)
    {
        var name = PlotlyText.Literal(line.Name);
        var color = index < 0 ? Palette.ColorOf(0) : Palette.ColorOf(index);
        var points = WithGaps(line.Points);
        return new Trace("scatter").With(
            ("name", name),
            ("legendgroup", name),
            ("showlegend", index >= 0 && inLegend.Add(line.Name)),
            ("mode", "lines"),
            ("x", points.Select(point => point.X).ToArray()),
            ("y", points.Select(point => point.Y).ToArray()),
            ("yaxis", row == 0 ? "y" : $"y{row + 1}"),
            ("line", Attributes.Of(("color", color), ("width", 2), ("dash", Dashes[Math.Max(0, index) % Dashes.Length]))),
            ("hoverinfo", "text"),
            ("hovertext", points.Select(point => point.Y is { } y ? $"{name}<br>{PlotlyText.Literal(time.Label)}: {PlotlyText.Literal(time.Format(point.X))}<br>{PlotlyText.Literal(metric.Label)}: {PlotlyText.Literal(metric.Format(y))}" : string.Empty).ToArray()));
    }

    /// <summary>Puts a point without a value wherever the next one is more than one collection away, so that no line is drawn there.</summary>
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
                ("title", Attributes.Of(("text", PlotlyText.Literal(panels[row].Metric.Unit ?? (panels[row].Metric.IsPercent ? "%" : "count"))))),
                ("nticks", 4),
                ("domain", new[] { Bottom(row), Bottom(row) + (RowHeight / height) }))));
        }

        return layout;
    }

    private static string Describe(Axis metric, Series line, Axis time)
    {
        var (first, last) = (line.Points[0], line.Points[^1]);
        var (lowest, highest) = (line.Points.MinBy(point => point.Y), line.Points.MaxBy(point => point.Y));
        return $"{metric.Label}, {line.Name}: {metric.Format(first.Y)} at the start, {metric.Format(last.Y)} at the end; lowest {metric.Format(lowest.Y)} at {time.Format(lowest.X)}, highest {metric.Format(highest.Y)} at {time.Format(highest.X)}.";
    }
}
