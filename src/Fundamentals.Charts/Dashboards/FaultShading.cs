using Fundamentals.Faults;

namespace Fundamentals.Charts;

/// <summary>Shades one run's faults in every panel. Each name has its own row above the first panel.</summary>
internal sealed class FaultShading
{
    private const int Padding = 3;

    // More than a letter's width, so that a name stays well within its column.
    private const int PixelsPerLetter = 10;

    private readonly (Caption Name, FaultPeriod[] Periods)[] _rows;
    private readonly Scale _time;
    private readonly double _phoneWidth;

    public FaultShading(DashboardRun run, Scale time, double phoneWidth)
    {
        (_time, _phoneWidth) = (time, phoneWidth);
        var lineLength = (int)(phoneWidth / PixelsPerLetter);
        _rows =
        [
            .. run.Faults.Where(fault => fault.From <= time.To && fault.To >= time.From)
                .GroupBy(fault => fault.Name, StringComparer.Ordinal)
                .Select(group => (Caption.Of(group.Key, phoneWidth, lineLength), group.ToArray())),
        ];
    }

    /// <summary>Gets the height in pixels that the names need.</summary>
    public int Height => HeightFrom(0);

    public IEnumerable<DynamicObj.DynamicObj> Labels(RunGrid grid, int column) => _rows.Select((row, i) =>
    {
        var (fraction, anchor) = PlaceOf(row.Name, row.Periods[0]);
        var top = grid.TopOf(0) - HeightFrom(i);
        return grid.Label(row.Name.Text, grid.X(column, fraction), top, Palette.FaultText, anchor);
    });

    public IEnumerable<DynamicObj.DynamicObj> Bands(RunGrid grid, int column, int panels) =>
        from row in _rows.Index()
        from fault in row.Item.Periods
        from panel in Enumerable.Range(0, panels)
        select Attributes.Of(
            ("type", "rect"),
            ("layer", "below"),
            ("xref", RunGrid.AxisName("x", column)),
            ("x0", Math.Max(fault.From, _time.From)),
            ("x1", Math.Min(fault.To, _time.To)),
            ("yref", "paper"),
            ("y0", grid.Y(grid.BottomOf(panel))),
            ("y1", grid.Y(grid.TopOf(panel) - (panel == 0 ? HeightFrom(row.Index + 1) : 0))),
            ("fillcolor", FaultSpan.FillOf(FaultKind.Partition)),

            // The outline keeps a brief fault visible.
            ("line", Attributes.Of(("color", Palette.Harm), ("width", 0.5))));

    private int HeightFrom(int first) => _rows.Skip(first).Sum(row => row.Name.Height + Padding);

    /// <summary>Puts a name above its band, centered unless it would leave the column.</summary>
    private (double Fraction, string Anchor) PlaceOf(Caption name, FaultPeriod fault)
    {
        var (from, to, width) = (_time.FractionOf(fault.From), _time.FractionOf(fault.To), name.Width / _phoneWidth);
        var middle = (from + to) / 2;
        if (middle < width / 2)
            return (Math.Min(from, 1 - width), "left");
        return middle > 1 - (width / 2) ? (Math.Max(to, width), "right") : (middle, "center");
    }
}
