using Plotly.NET;

namespace Fundamentals.Charts;

/// <summary>
/// Plots a system's configurations against two competing goals, such as latency and consistency. A line joins the
/// Pareto frontier: the configurations that can't improve on one goal without getting worse on the other.
/// </summary>
/// <remarks>The line is stepped, because there are no configurations between the points.</remarks>
public static class FrontierChart
{
    private const int LegendHeight = 28;

    /// <summary>Draws the configurations and their Pareto frontier.</summary>
    /// <param name="x">The horizontal axis. For a latency, name the percentile in its label.</param>
    /// <param name="y">The vertical axis.</param>
    /// <param name="points">The configurations: at least one, with unique names.</param>
    /// <param name="title">The title. By default, it describes the frontier.</param>
    /// <param name="betterX">The better direction on the horizontal axis. Default: less.</param>
    /// <param name="betterY">The better direction on the vertical axis. Default: more.</param>
    /// <exception cref="ArgumentException">
    /// There are no points, a name appears twice, or a value cannot be drawn.
    /// </exception>
    public static Picture Of(Axis x, Axis y, IEnumerable<FrontierPoint> points, string? title = null, Better betterX = Better.Less, Better betterY = Better.More)
    {
        ArgumentNullException.ThrowIfNull(x);
        ArgumentNullException.ThrowIfNull(y);
        ArgumentNullException.ThrowIfNull(points);
        List<FrontierPoint> all = [.. points];
        Check(all, x, y);
        var frontier = new Frontier(all, betterX, betterY);
        var (across, up) = (new FrontierScale(x, all.Select(point => point.X), FrontierLabels.Width), new FrontierScale(y, all.Select(point => point.Y), FrontierLabels.Height));
        title ??= frontier.Finding();
        var layout = new Layout().With(
            ("height", HouseStyle.TopMargin + LegendHeight + FrontierLabels.Height + FrontierLabels.BottomMargin),
            ("margin", Attributes.Of(("t", HouseStyle.TopMargin + LegendHeight), ("b", FrontierLabels.BottomMargin))),
            ("xaxis", Draw(x, PlotlyText.WideLine, betterX, all.Select(point => point.X), across)),
            ("yaxis", Draw(y, PlotlyText.AxisLine, betterY, all.Select(point => point.Y), up)),
            ("hovermode", "closest"),
            ("showlegend", true),
            ("legend", Attributes.Of(("orientation", "h"), ("x", 0), ("y", 1.02), ("yanchor", "bottom"), ("itemclick", false), ("itemdoubleclick", false))),
            ("annotations", FrontierLabels.Of(frontier, across, up)));
        return Picture.Of(Traces(frontier, x, y), layout, title, $"{title}. {frontier.Describe(x, y)}");
    }

    private static void Check(List<FrontierPoint> points, Axis x, Axis y)
    {
        if (points.Count == 0)
            throw new ArgumentException("There is no setting to draw; give at least one.", nameof(points));
        foreach (var point in points)
        {
            ArgumentNullException.ThrowIfNull(point, nameof(points));
            ArgumentException.ThrowIfNullOrWhiteSpace(point.Setting, nameof(points));
            if (points.Count(other => other.Setting == point.Setting) > 1)
                throw new ArgumentException($"The setting '{point.Setting}' appears twice; give each a name of its own.", nameof(points));
            if (!double.IsFinite(point.X) || !double.IsFinite(point.Y))
                throw new ArgumentException($"The setting '{point.Setting}' is at ({point.X}, {point.Y}), which cannot be drawn; leave it out.", nameof(points));
            if ((x.IsLogarithmic && point.X <= 0) || (y.IsLogarithmic && point.Y <= 0))
                throw new ArgumentException($"The setting '{point.Setting}' is at ({point.X}, {point.Y}), which cannot be shown on a logarithmic axis: its values must be above 0.", nameof(points));
        }
    }

    private static Plotly.NET.LayoutObjects.LinearAxis Draw(Axis axis, int letters, Better better, IEnumerable<double> values, FrontierScale scale)
    {
        var words = $"{axis.Title}, {(better is Better.Less ? "lower" : "higher")} is better";
        var drawn = LineChart.Draw(axis, values);
        if (scale.Ticks is { } ticks)
            drawn.With(("tickmode", "array"), ("tickvals", ticks), ("ticktext", ticks.Select(axis.Tick).ToArray()));
        return drawn.With(
            ("title", Attributes.Of(("text", string.Join("<br>", PlotlyText.Lines(words, letters).Select(PlotlyText.Literal))))),
            ("range", new[] { scale.From, scale.To }),
            ("zeroline", false));
    }

    private static IEnumerable<Trace> Traces(Frontier frontier, Axis x, Axis y)
    {
        Trace Points(string name, IReadOnlyList<FrontierPoint> points) => new Trace("scatter").With(
            ("name", name),
            ("x", points.Select(point => point.X).ToArray()),
            ("y", points.Select(point => point.Y).ToArray()),
            ("hoverinfo", "text"),
            ("hovertext", points.Select(point => frontier.Hover(point, x, y)).ToArray()),
            ("cliponaxis", false));
        yield return Points("Pareto frontier", frontier.Best).With(
            ("mode", "lines+markers"),
            ("line", Attributes.Of(("color", Palette.ColorOf(0)), ("width", 2), ("shape", frontier.Shape))),
            ("marker", Attributes.Of(("color", Palette.ColorOf(0)), ("size", 11))));
        if (frontier.Beaten.Count > 0)
        {
            yield return Points("dominated", frontier.Beaten).With(
                ("mode", "markers"),
                ("marker", Attributes.Of(("color", Palette.Neutral), ("size", 10),
                    ("symbol", "circle-open"), ("line", Attributes.Of(("width", 2))))));
        }
    }
}
