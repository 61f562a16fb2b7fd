using Plotly.NET;
using Plotly.NET.LayoutObjects;

namespace Fundamentals.Charts;

/// <summary>Lays out runs as columns, in which each row of panels shares one scale.</summary>
internal sealed class RunLayout
{
    private const int BottomMargin = 56;
    private const double VerticalPadding = 0.04;

    private readonly IReadOnlyList<DashboardRun> _runs;
    private readonly Scale _time;
    private readonly Row[] _rows;
    private readonly (Caption Name, Caption Outcome, FaultShading Faults)[] _columns;
    private readonly int _nameHeight;
    private readonly int _headerHeight;
    private readonly RunGrid _grid;

    public RunLayout(Axis time, IReadOnlyList<DashboardRun> runs)
    {
        _runs = runs;
        var lines = runs.SelectMany(run => run.Panels).SelectMany(panel => panel.Lines);
        _time = new Scale(time, lines.SelectMany(line => line.Points).Select(point => point.X), padding: 0);
        _rows = [.. runs[^1].Panels.Select((panel, row) => RowOf(panel.Metric, row))];
        var width = RunGrid.PhoneColumnWidth(runs.Count);
        _columns =
        [
            .. runs.Select(run =>
                (Caption.Of(run.Name, width), Caption.Of(run.Outcome, width), new FaultShading(run, _time, width))),
        ];
        _nameHeight = _columns.Max(column => column.Name.Height);
        _headerHeight = _nameHeight + _columns.Max(column => column.Outcome.Height);
        var firstTop = _headerHeight + RunGrid.HeadingHeight + _columns.Max(column => column.Faults.Height);
        _grid = new RunGrid(runs.Count, firstTop, _rows.Select(row => row.Labels.Height));
    }

    public Layout Draw(LineStyles styles)
    {
        var labels = _rows.SelectMany((_, row) => RowLabels(row, styles))
            .Concat(_columns.SelectMany((_, column) => ColumnLabels(column)));
        var height = HouseStyle.TopMargin + _grid.Height + BottomMargin;

        // Plotly.NET's default height counts as unset, and would be replaced by a smaller one.
        var layout = new Layout().With(
            ("height", height == FigureJson.DefaultSize ? height + 1 : height),
            ("margin", Attributes.Of(("t", HouseStyle.TopMargin), ("b", BottomMargin), ("r", EndLabels.Margin))),
            ("hovermode", "closest"),
            ("showlegend", false),
            ("shapes", _columns.SelectMany((column, i) => column.Faults.Bands(_grid, i, _rows.Length)).ToArray()),
            ("annotations", labels.ToArray()));
        for (var column = 0; column < _columns.Length; column++)
            layout.With((RunGrid.AxisName("xaxis", column), TimeAxis(column)));
        for (var row = 0; row < _rows.Length; row++)
            layout.With((RunGrid.AxisName("yaxis", row), MetricAxis(row)));
        return layout;
    }

    private Row RowOf(Axis metric, int row)
    {
        var points = _runs.SelectMany(run => run.Panels[row].Lines).SelectMany(line => line.Points);
        var peaks = new PeakLabels(metric, _runs.Select(run => run.Panels[row].Lines));
        var scale = new Scale(metric, points.Select(point => point.Y), VerticalPadding, peaks.Headroom);
        var inner = new InnerLabels(_runs, row, _time, scale);
        var lines = peaks.IsEmpty ? inner.Place() : _runs[^1].Panels[row].Lines;
        return new Row(metric, scale, new EndLabels(metric, lines, peaks), peaks, inner);
    }

    private LinearAxis TimeAxis(int column) => _time.Draw().With(
        ("domain", new[] { _grid.X(column, 0), _grid.X(column, 1) }),
        ("anchor", RunGrid.AxisName("y", _rows.Length - 1)),
        ("tickangle", 0),
        ("ticks", "outside"),
        ("showgrid", false),
        ("zeroline", false));

    private LinearAxis MetricAxis(int row) => _rows[row].Scale.Draw().With(
        ("title", DashboardChart.UnitTitle(_rows[row].Metric)),
        ("domain", new[] { _grid.Y(_grid.BottomOf(row)), _grid.Y(_grid.TopOf(row)) }),
        ("anchor", "x"),
        ("nticks", 5));

    private IEnumerable<DynamicObj.DynamicObj> RowLabels(int row, LineStyles styles)
    {
        const int spaceAbove = 10;
        var (metric, scale, labels, peaks, inner) = _rows[row];
        var top = (row == 0 ? _headerHeight : _grid.BottomOf(row - 1)) + spaceAbove;
        return labels.Draw(scale, RunGrid.AxisName("y", row), _grid.HeightOf(row), styles)
            .Concat(peaks.Draw(_time, scale, RunGrid.AxisName("y", row), styles))
            .Concat(inner.Draw(styles))
            .Append(_grid.Label(Caption.OneLine(metric.Heading), 0, top, Palette.Reference));
    }

    private IEnumerable<DynamicObj.DynamicObj> ColumnLabels(int column)
    {
        var (name, outcome, faults) = _columns[column];
        var (x, color) = (_grid.X(column, 0), _runs[column].IsFailure ? Palette.FaultText : Palette.Ink);
        if (name.Height > 0)
            yield return _grid.Label($"<b>{name.Text}</b>", x, 0, Palette.Ink);
        if (outcome.Height > 0)
            yield return _grid.Label(outcome.Text, x, _nameHeight, color);
        foreach (var label in faults.Labels(_grid, column))
            yield return label;
    }

    private sealed record Row(Axis Metric, Scale Scale, EndLabels Labels, PeakLabels Peaks, InnerLabels Inner);
}
