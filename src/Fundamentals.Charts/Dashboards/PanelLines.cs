using Plotly.NET;

namespace Fundamentals.Charts;

/// <summary>The lines, areas and dots of one panel of a dashboard.</summary>
internal sealed class PanelLines(Axis time, Axis metric, IReadOnlyList<Series> lines, LineStyles styles)
{
    /// <summary>With more lines than this, a legend names them instead of labels.</summary>
    private const int MaxLabels = 4;

    private readonly Series[] _stack = [.. lines.Where(line => line.IsArea)];

    public bool NeedsLegend => lines.Count > MaxLabels;

    public Mark[] Marks => [.. lines.Select(MarkOf)];

    public IEnumerable<double> Values =>
        lines.SelectMany(line => line.Points.Select(point => point.Y + BaseOf(line, point.X)));

    /// <summary>Draws the areas first, so that they hide no line.</summary>
    public IEnumerable<Trace> Draw(int row, int column, HashSet<string> inLegend)
    {
        foreach (var line in lines.OrderBy(line => !line.IsArea))
        {
            var (points, name, color) = (PointsOf(line), PlotlyText.Literal(line.Name), styles.ColorOf(line));
            var hover = LineChart.Hover(name, time, metric);
            Trace Start() => new Trace("scatter").With(
                ("legendgroup", name), ("xaxis", Sheet.AxisName("x", column)), ("yaxis", Sheet.AxisName("y", row)),
                ("mode", line.IsDots || points.Count == 1 ? "markers" : "lines"),
                ("x", points.Select(point => point.X).ToArray()), ("y", points.Select(point => point.Y).ToArray()));

            // A halo keeps a line visible on solid red.
            var halo = Attributes.Of(("color", Palette.Paper), ("width", 3.5));
            if (!line.IsArea && !line.IsDots && _stack.Any(area => styles.ColorOf(area) == Palette.Harm))
                yield return Start().With(("showlegend", false), ("hoverinfo", "skip"), ("line", halo));
            var trace = Start().With(
                ("name", name), ("showlegend", NeedsLegend && inLegend.Add(name)), ("line", styles.Of(line)),
                ("marker", Attributes.Of(("color", color), ("size", 5))), ("cliponaxis", false), ("hoverinfo", "text"),
                ("hovertext", points.Select(point => point.Y is { } y ? hover(point.X, y) : "").ToArray()));
            if (FillOf(line) is { } fill)
            {
                // An outline would show red, or the color of an upper area, even where that is empty.
                var hasOutline = color != Palette.Harm && Array.IndexOf(_stack, line) <= 0;
                trace.With(
                    line.IsArea ? ("stackgroup", "areas") : ("fill", "tozeroy"),
                    ("fillcolor", color == Palette.Harm ? fill : Palette.Translucent(fill, 0.75)),
                    ("line", Attributes.Of(("color", color), ("width", hasOutline ? 1.5 : 0))));
            }

            yield return line.IsArea ? trace.With(("stackgaps", "interpolate")) : trace;
        }
    }

    private string? FillOf(Series line)
    {
        var isAlone = !line.IsTheory && !line.IsDots && lines.Count(other => !other.IsTheory) == 1
            && !metric.IsLogarithmic && PointsOf(line).Count == line.Points.Count;
        var color = styles.ColorOf(line);
        return line.IsArea || isAlone ? Palette.FillOf(color == Palette.Demand ? Palette.Neutral : color) : null;
    }

    private Mark MarkOf(Series line)
    {
        var (fill, first) = (FillOf(line), line.Points[0].Y);
        var outline = line.IsDots
            ? line.Points.SelectMany(point => Mark.Box(point.X, point.X, point.Y, point.Y))
            : line.Points.Select(point => BaseOf(line, point.X) is var low && fill is null
                ? (point.X, point.Y, point.Y) : (point.X, low, low + point.Y));
        var isLimit = line.IsTheory && line.Points.All(point => point.Y == first);
        var isNamed = !NeedsLegend && (line.IsTheory || lines.Count(other => !other.IsTheory) > 1);
        var label = isLimit ? $"{line.Name}: {(metric with { Unit = null }).Format(first)}" : line.Name;
        return new(line.Name, styles.ColorOf(line), outline)
            { Fill = fill, Label = isNamed && label.Length > 0 ? label : null };
    }

    /// <summary>Adds up the areas that one is stacked on.</summary>
    private double BaseOf(Series line, double x) =>
        line.IsArea ? _stack.TakeWhile(other => !ReferenceEquals(other, line)).Sum(other => ValueOf(other.Points, x)) : 0;

    private static double ValueOf(IReadOnlyList<(double X, double Y)> points, double x)
    {
        var next = 0;
        for (var last = points.Count - 1; next < last;)
            (next, last) = (next + last) / 2 is var middle && points[middle].X < x ? (middle + 1, last) : (next, middle);
        var (from, to) = (points[Math.Max(0, next - 1)], points[next]);
        return to.X <= x || from.X == to.X ? to.Y : double.Lerp(from.Y, to.Y, (x - from.X) / (to.X - from.X));
    }

    /// <summary>If most samples are evenly spaced, inserts a null for each missing one, to break the line.</summary>
    private static List<(double X, double? Y)> PointsOf(Series line)
    {
        const double tolerance = 1.01, almostTwo = 1.9;
        double[] steps = [.. line.Points.Zip(line.Points.Skip(1), (one, next) => next.X - one.X)];
        var step = steps.DefaultIfEmpty().Min();
        var isRegular = !line.IsArea && step > 0 && steps.Count(other => other <= step * tolerance) > steps.Length / 2;
        var all = new List<(double X, double? Y)>();
        foreach (var (x, y) in line.Points)
        {
            if (isRegular && all.Count > 0 && x - all[^1].X > step * almostTwo)
                all.Add((all[^1].X + step, null));
            all.Add((x, y));
        }

        return all;
    }
}
