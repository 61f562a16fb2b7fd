namespace Fundamentals.Charts;

/// <summary>
/// Labels the peak of every run in a row of panels, if one of them has a spike, so that the runs can be compared.
/// Only a panel's highest line is labeled, because no other measurement can cross the space above it.
/// </summary>
internal sealed class PeakLabels
{
    private readonly Axis _metric;
    private readonly Series?[] _highest;

    /// <param name="metric">The row's axis.</param>
    /// <param name="panels">Each run's lines in this row.</param>
    public PeakLabels(Axis metric, IEnumerable<IReadOnlyList<Series>> panels)
    {
        Series?[] highest = [.. panels.Select(lines => lines.Where(line => !line.IsTheory).MaxBy(PeakOf))];
        (_metric, _highest) = (metric, highest.OfType<Series>().Any(IsSpike) ? highest : []);
    }

    /// <summary>Gets the room that a label needs above the highest value, as a fraction of the values' range.</summary>
    // A fixed scale always has it, so that it doesn't jump when a control makes a spike appear.
    public double Headroom => IsEmpty && _metric.Covers.Count == 0 ? 0 : 0.15;

    public bool IsEmpty => _highest is [];

    /// <summary>Whether a line's peak is labeled, and says more than its last value.</summary>
    public bool Summarizes(Series line) => _highest.Contains(line) && IsSpike(line);

    public IEnumerable<DynamicObj.DynamicObj> Draw(Scale time, Scale scale, string axis, LineStyles styles)
    {
        foreach (var (column, line) in _highest.Index())
        {
            if (line is null || line.Points.All(point => point.Y == line.Points[0].Y))
                continue;
            var (x, y) = line.Points.MaxBy(point => point.Y);
            yield return Attributes.Of(
                ("text", $"peak: <b>{EndLabels.NumberOf(_metric, y)}</b>"),
                ("font", Attributes.Of(("color", styles.TextColorOf(line)))),
                ("xref", RunGrid.AxisName("x", column)),
                ("x", x),
                ("xanchor", time.FractionOf(x) switch { < 0.2 => "left", > 0.8 => "right", _ => "center" }),
                ("yref", axis),
                ("y", scale.PlaceOf(y)),
                ("yanchor", "bottom"),
                ("yshift", 2),
                ("bgcolor", Palette.Paper),
                ("borderpad", 0),
                ("showarrow", false));
        }
    }

    private static double PeakOf(Series line) => line.Points.Max(point => point.Y);

    private static bool IsSpike(Series line) =>
        PeakOf(line) is > 0 and var peak && Math.Max(line.Points[0].Y, line.Points[^1].Y) <= peak / 4;
}
