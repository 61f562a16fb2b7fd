namespace Fundamentals.Charts;

/// <summary>Labels a panel's lines in the right margin with their names and last values.</summary>
internal sealed class EndLabels
{
    // The book keeps room for labels on a phone only if this is over 100.
    public const int Margin = 124;

    private const int TextWidth = 92;
    private const int LeaderLength = 6;
    private const int Spacing = 4;
    private const int MaxUnitLength = 3;

    // The book wraps labels in the margin again on a phone, at this many characters.
    private const int PhoneLineLength = 8;
    private const int PhoneLineHeight = 15;

    private readonly Label[] _labels;

    public EndLabels(Axis metric, IEnumerable<Series> lines, PeakLabels peaks) => _labels =
        [.. lines.Select(line => LabelOf(metric, line, peaks.Summarizes(line))).OrderByDescending(end => end.Value)];

    /// <summary>Gets the height in pixels that the panel needs to fit all labels.</summary>
    public int Height => _labels.Sum(label => label.Height);

    /// <summary>Formats a value for plotly.js, with its unit if that's short.</summary>
    public static string NumberOf(Axis metric, double value) =>
        PlotlyText.Literal((metric.Unit?.Length > MaxUnitLength ? metric with { Unit = null } : metric).Format(value));

    public IEnumerable<DynamicObj.DynamicObj> Draw(Scale scale, string axis, int panelHeight, LineStyles styles)
    {
        double[] ends = [.. _labels.Select(label => (1 - scale.FractionOf(label.Value)) * panelHeight)];
        var centers = Spread(ends, panelHeight);
        return _labels.Select((label, i) => Attributes.Of(
            ("text", label.Text),
            ("font", Attributes.Of(("color", styles.TextColorOf(label.Line)))),
            ("align", "left"),
            ("xref", "paper"),
            ("x", 1),
            ("xanchor", "left"),
            ("yref", axis),
            ("y", scale.PlaceOf(label.Value)),
            ("yanchor", "middle"),
            ("ax", LeaderLength),
            ("ay", Math.Round(centers[i] - ends[i])),
            ("arrowhead", 0),
            ("arrowwidth", 1),
            ("arrowcolor", Palette.Quiet)));
    }

    /// <summary>Pushes labels down until none overlap, then back up where they left the panel.</summary>
    private double[] Spread(double[] ends, int panelHeight)
    {
        var centers = new double[ends.Length];

        // The margin beside the panel's heading is free, so the first label may start there.
        double edge = -RunGrid.HeadingHeight;
        for (var i = 0; i < ends.Length; i++)
        {
            centers[i] = Math.Max(ends[i], edge + (_labels[i].Height / 2.0));
            edge = centers[i] + (_labels[i].Height / 2.0);
        }

        edge = panelHeight;
        for (var i = ends.Length - 1; i >= 0; i--)
        {
            centers[i] = Math.Min(centers[i], edge - (_labels[i].Height / 2.0));
            edge = centers[i] - (_labels[i].Height / 2.0);
        }

        return centers;
    }

    private static Label LabelOf(Axis metric, Series line, bool isMarked)
    {
        var value = line.Points[^1].Y;

        // A bare number would read as the line's average.
        var prefix = line.Points.All(point => point.Y == value) ? "" : "last: ";
        var number = NumberOf(metric, value);
        var name = Caption.Of(line.Name, TextWidth).Lines;
        string[] lines = [.. name, $"{prefix}{number}"];
        var phoneLines = lines.Sum(text => PlotlyText.Lines(text, PhoneLineLength).Count);
        var height = Math.Max(lines.Length * Caption.LineHeight, phoneLines * PhoneLineHeight);

        // A queue that fills and drains has nothing to say at its end.
        var text = isMarked ? name : [.. name, $"{prefix}<b>{number}</b>"];
        return new Label(line, value, string.Join("<br>", text), height + Spacing);
    }

    private sealed record Label(Series Line, double Value, string Text, int Height);
}
