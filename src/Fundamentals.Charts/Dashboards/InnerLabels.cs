namespace Fundamentals.Charts;

/// <summary>
/// Labels lines inside a row of panels where the margin would mislead: a limit, which other labels would push away from
/// its level, and a line that ends far from where it does in the last run. A label must clear every line on a phone.
/// </summary>
internal sealed class InnerLabels(IReadOnlyList<DashboardRun> runs, int row, Scale time, Scale scale)
{
    private const double FarApart = 0.25;

    // The book wraps longer labels on a phone.
    private const int MaxLength = 13;

    private readonly double _height = (Caption.LineHeight + 2.0) / RunGrid.MinHeightOf(row);
    private readonly List<(int Column, Series Line, string Text, double Bottom)> _labels = [];

    /// <summary>Places the labels that fit, and returns the last run's lines that still need one.</summary>
    public List<Series> Place()
    {
        List<Series> rest = [];
        foreach (var last in runs[^1].Panels[row].Lines)
        {
            var lines = runs.Select(run => run.Panels[row].Lines.First(line => line.Name == last.Name)).ToList();
            var end = last.Points[^1].Y;
            var isLimit = last.IsTheory && lines.TrueForAll(line => line.Points.All(point => point.Y == end));
            if (isLimit && lines.Index().Any(line => TryPlace(line.Index, line.Item, last.Name)))
                continue;
            rest.Add(last);
            foreach (var (column, line) in lines.SkipLast(1).Index())
            {
                var isFar = Math.Abs(scale.FractionOf(line.Points[^1].Y) - scale.FractionOf(end)) > FarApart;
                if (isFar && !TryPlace(column, line, line.Name))
                    TryPlace(column, line, "last");
            }
        }

        return rest;
    }

    public IEnumerable<DynamicObj.DynamicObj> Draw(LineStyles styles) => _labels.Select(label => Attributes.Of(
        ("text", label.Text),
        ("font", Attributes.Of(("color", styles.TextColorOf(label.Line)))),
        ("xref", RunGrid.AxisName("x", label.Column)),
        ("x", label.Line.Points[^1].X),
        ("xanchor", "right"),
        ("yref", RunGrid.AxisName("y", row)),
        ("y", scale.From + ((label.Bottom + (_height / 2)) * (scale.To - scale.From))),
        ("yanchor", "middle"),
        ("borderpad", 0),
        ("showarrow", false)));

    // Places are fractions of the panel. The label goes above the line's end, or else below it.
    private bool TryPlace(int column, Series line, string name)
    {
        var ((metric, lines), (x, y)) = (runs[column].Panels[row], line.Points[^1]);
        var number = EndLabels.NumberOf(metric, y);
        var caption = Caption.Of($"{name}: {number}", double.MaxValue, MaxLength);
        var left = time.FractionOf(x) - (caption.Width / RunGrid.PhoneColumnWidth(runs.Count));
        if (left < 0 || caption.Lines.Count > 1)
            return false;
        var (low, high) = ExtentOf(line, left);
        var taken = lines.Where(other => other.Name != line.Name).Select(other => ExtentOf(other, left))
            .Concat(_labels.Where(label => label.Column == column)
                .Select(label => (Low: label.Bottom, High: label.Bottom + _height))).ToList();
        foreach (var bottom in new[] { high, low - _height })
        {
            var isNear = Math.Abs(bottom + (_height / 2) - scale.FractionOf(y)) < 1.5 * _height;
            if (!isNear || bottom < 0 || bottom + _height > 1
                || taken.Exists(other => other.High > bottom && other.Low < bottom + _height))
                continue;
            _labels.Add((column, line, $"{PlotlyText.Literal(name)}: <b>{number}</b>", bottom));
            return true;
        }

        return false;
    }

    private (double Low, double High) ExtentOf(Series line, double left)
    {
        var before = line.Points.Count(point => time.FractionOf(point.X) < left);
        double[] values = [.. line.Points.Skip(before - 1).Select(point => point.Y)];
        return (scale.FractionOf(values.Min()), scale.FractionOf(values.Max()));
    }
}
