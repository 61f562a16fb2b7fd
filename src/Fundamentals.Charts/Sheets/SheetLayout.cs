using Fundamentals.Charts.Diagrams;
using Plotly.NET.LayoutObjects;
using Item = DynamicObj.DynamicObj;

namespace Fundamentals.Charts;

/// <summary>
/// Lays out a sheet for <see cref="HouseStyle.Width"/>. Heights are pixels from the top of the plot. The names of the
/// annotations and shapes tell the book's phone layout what to move.
/// </summary>
internal sealed class SheetLayout
{
    private const int MinHeight = 300;
    private const int Gap = 24;
    private const int MaxGap = 140;
    private const int TwoLines = 40;
    private const int LabelWidth = 124;
    private const int TickWidth = 44;
    private const int BandLine = 15;
    private const double ColumnGap = 0.06;

    // Like the notes, these are measured larger than they are drawn.
    private static readonly Font BandFont = new(14, IsBold: true);
    private static readonly Font NameFont = new(16, IsBold: true);

    private readonly Sheet _sheet;
    private readonly List<Item> _annotations;
    private readonly List<Item> _shapes;
    private readonly int _left;
    private readonly double _share;
    private readonly double _width;
    private readonly (int Above, List<(int Column, PlacedNote Note)> Notes)[] _rows;
    private readonly List<Band>[] _bands;
    private readonly int[] _tops;
    private readonly int _height;

    public SheetLayout(Sheet sheet)
    {
        (_sheet, _annotations, _shapes) = (sheet, [.. sheet.Annotations], [.. sheet.Shapes]);
        _left = HouseStyle.TitlePadding + (int)sheet.Rows.Max(GutterOf);
        _share = (1 - ((sheet.Columns.Count - 1) * ColumnGap)) / sheet.Columns.Count;
        _width = (HouseStyle.Width - _left - HouseStyle.RightMargin) * _share;
        var notes = sheet.LocateNotes();
        _rows = [.. sheet.Rows.Select((row, i) => PlaceNotes(row, notes.FindAll(note => note.Row == i)))];
        _bands = [.. sheet.Columns.Select(PlaceBands)];
        _height = sheet.Columns.Max(column => HeadingOf(column).Count * 19)
            + _bands.Max(bands => bands.Select(band => band.Rise + 4).DefaultIfEmpty().Max());
        _tops = new int[_rows.Length];
        for (var row = 0; row < _rows.Length; row++)
            _height = (_tops[row] = _height + _rows[row].Above) + sheet.Rows[row].Height;
    }

    private bool HasFixedRanges => !_sheet.PrefersAutoRange || _rows[0].Notes.Count + _bands[0].Count > 0;

    public Plotly.NET.Layout Draw()
    {
        var legend = _sheet.HasLegend ? Legend.HeightOf(_sheet.Traces, _width / _share) : 0;
        var (top, bottom) = (HouseStyle.TopMargin + legend, _sheet.X.IsNamedByTicks ? 34 : 56);
        bottom = Math.Max(bottom, MinHeight - top - _height);
        var height = top + _height + bottom;

        // Plotly.NET's default height counts as unset, and would be replaced by a smaller one.
        var layout = new Plotly.NET.Layout().With(
            ("height", height == FigureJson.DefaultSize ? height + 1 : height),
            ("margin", Attributes.Of(("t", top), ("b", bottom), ("l", _left))),
            ("hovermode", "closest"),
            ("barmode", _sheet.BarMode),
            ("showlegend", _sheet.HasLegend),
            ("legend", Attributes.Of(
                ("orientation", "h"), ("x", 0), ("y", 1), ("yanchor", "bottom"), ("traceorder", "normal"))));
        for (var column = 0; column < _bands.Length; column++)
            layout.With((Sheet.AxisName("xaxis", column), DrawColumn(column)));
        for (var row = 0; row < _rows.Length; row++)
            layout.With((Sheet.AxisName("yaxis", row), DrawRow(row)));
        return layout.With(("shapes", _shapes.ToArray()), ("annotations", _annotations.ToArray()));
    }

    private static List<string> Wrap(Font font, string text, double width) => font.Wrap(Font.Clean(text, 80), width);

    private static List<string> NameOf(SheetRow row) =>
        Wrap(NameFont, new Axis(row.Name).Heading, row.Lanes.Count > 0 ? HouseStyle.Width : LabelWidth);

    private static List<string> DetailOf(SheetRow row) =>
        Wrap(NotePlaces.Text, row.Detail, LabelWidth + (row.HasAxis ? 0 : 20));

    private static int LabelHeightOf(SheetRow row) => (NameOf(row).Count + DetailOf(row).Count) * 18;

    private static double GutterOf(SheetRow row) => row.Lanes.Count > 0
        ? Math.Min(HouseStyle.Width / 2, row.Lanes.Max(NotePlaces.Text.WidthOf) + 12)
        : NameOf(row).Select(NameFont.WidthOf).Concat(DetailOf(row).Select(NotePlaces.Text.WidthOf)).DefaultIfEmpty().Max()
            + (row.HasAxis ? Math.Max(TickWidth, NotePlaces.Text.WidthOf($"{row.Scale.Highest:N0}") + 12) : 14);

    private static string Join(IEnumerable<string> lines, bool isBold = false) => string.Join("<br>",
        lines.Select(PlotlyText.Literal).Select(line => isBold ? $"<b>{line}</b>" : line));

    private List<string> HeadingOf(DashboardRun run) =>
    [
        .. Wrap(NameFont, run.Name, _width).Select(line => Join([line], isBold: true)),
        .. Wrap(NameFont with { IsBold = false }, run.Outcome, _width).Select(PlotlyText.Literal),
    ];

    /// <summary>Places a row's notes and then its lines' names, and makes more room above it until they fit.</summary>
    private (int, List<(int, PlacedNote)>) PlaceNotes(
        SheetRow row, List<(ChartNote Note, int Number, int Row, int Column)> notes)
    {
        var named = row.Marks[0].Index().Where(mark => mark.Item.Label is not null
            && !notes.Exists(one => one.Note is { IsLabel: true } note && note.On == mark.Item.Name
                && note.Text.Contains(note.On, StringComparison.OrdinalIgnoreCase))).ToList();

        // Sentences get their room in advance, so that a chart seldom changes its height under a control.
        var reserved = notes.Exists(note => note.Number > 0) ? TwoLines + 10 : Gap;
        var least = Math.Max(reserved + row.Headroom, LabelHeightOf(row) - row.Height + 6);
        if (notes.Count + named.Count == 0)
            return (least, []);
        for (var above = least; ; above += TwoLines)
        {
            NotePlaces[] panels = [.. row.Marks.Select((_, column) => new NotePlaces(_sheet, row, column, _width, above))];
            IEnumerable<ChartNote> Others(ChartNote note, int column) =>
                notes.Where(one => one.Column == column && one.Note != note).Select(one => one.Note);
            var placed = notes.ConvertAll(one =>
                (one.Column, Note: panels[one.Column].Place(one.Note, one.Number, Others(one.Note, one.Column))));
            foreach (var (index, mark) in named)
            {
                // An area's size comes from its data, because on a slope even an empty one takes up room.
                double SizeIn(int column) => row.Marks[column][index].Outline.Sum(slice => slice.High - slice.Low);
                var (column, (at, _)) = panels.Select(panel => panel.FindClearest(index)).Index()
                    .MaxBy(one => mark.Fill is null ? one.Item.Room : SizeIn(one.Index));
                var label = new ChartNote(row.Marks[column][index].Label!, at, mark.Name) { IsLabel = true };
                if (mark.Fill is null || SizeIn(column) > 0)
                    placed.Add((column, panels[column].Place(label, 0, others: [])));
            }

            if (above >= MaxGap || placed.TrueForAll(one => one.Note.IsClear))
                return (above, placed);
        }
    }

    /// <summary>Centers each name over its band, and raises it above any name that is there already.</summary>
    private List<Band> PlaceBands(DashboardRun run)
    {
        var (bands, isCrowded) = (new List<Band>(), run.Faults.DistinctBy(fault => fault.Name).Count() > 2);
        var periods = run.Faults.Where(fault => fault.From <= _sheet.X.Highest && fault.To >= _sheet.X.Lowest)
            .Concat(_sheet.Thresholds.Select(threshold => new FaultPeriod(threshold.Name, threshold.At, threshold.At)));
        foreach (var period in periods)
        {
            var (from, to) = (_sheet.X.FractionOf(period.From) * _width, _sheet.X.FractionOf(period.To) * _width);
            var isRepeat = bands.Exists(band => band.Period.Name == period.Name);
            var lines = isRepeat ? [] : Wrap(BandFont, period.Name, Math.Max(to - from, isCrowded ? 74 : 150));
            var half = (lines.Select(BandFont.WidthOf).DefaultIfEmpty().Max() / 2) + 2;
            var center = Math.Max(half, Math.Min((from + to) / 2, _width - half));
            var below = bands.Where(band => Math.Abs(band.Center - center) < band.Half + half).Select(band => band.Rise);
            var height = (Math.Max(lines.Count, isCrowded && !isRepeat ? 2 : 0) * BandLine) + 3;
            bands.Add(new(period, lines, center, half, (isRepeat ? 0 : below.DefaultIfEmpty().Max()) + height));
        }

        return bands;
    }

    private LinearAxis DrawColumn(int column)
    {
        var (run, left, xref) = (_sheet.Columns[column], column * (_share + ColumnGap), Sheet.AxisName("x", column));
        if (HeadingOf(run) is [_, ..] heading)
            Write("heading", string.Join("<br>", heading), 14, run.IsFailure ? Palette.Harm : Palette.Ink, left, 0);
        foreach (var (i, (period, lines, center, _, rise)) in _bands[column].Index())
        {
            var (isFault, top) = (i < _bands[column].Count - _sheet.Thresholds.Count, _tops[0] - _rows[0].Above - rise);
            var (from, to) = (Math.Max(period.From, _sheet.X.Lowest), Math.Min(period.To, _sheet.X.Highest));
            var color = isFault ? Palette.Harm : Palette.Ink;
            var isThin = (_sheet.X.FractionOf(to) - _sheet.X.FractionOf(from)) * _width < 3;
            _shapes.Add(Attributes.Of(
                ("type", isThin ? "line" : "rect"), ("layer", isThin ? "above" : "below"), ("fillcolor", Palette.FaintRed),
                ("xref", xref), ("x0", from), ("x1", isThin ? from : to),
                ("yref", "paper"), ("y0", 0), ("y1", Y(isThin ? top + (lines.Count * BandLine) + 3 : top)),
                ("line", Attributes.Of(("color", isThin ? color : Palette.Paper),
                    ("width", isThin ? 1.5 : 1), ("dash", isThin ? "dash" : "solid")))));
            if (lines.Count > 0)
            {
                var x = _sheet.X.PlaceOf(_sheet.X.ValueAt(center / _width));
                Write("band", Join(lines, isBold: true), 12, color, x, top + 2)
                    .With(("xref", xref), ("xanchor", "center"), ("align", "center"));
            }
        }

        var axis = _sheet.X.Draw(HasFixedRanges).With(
            ("domain", new[] { Round(left), Round(left + _share) }), ("anchor", Sheet.AxisName("y", _rows.Length - 1)),
            ("ticks", "outside"), ("showgrid", false), ("zeroline", false)).With(_sheet.XAxis);
        return column > 0 ? axis.With(("matches", "x")) : axis;
    }

    private LinearAxis DrawRow(int index)
    {
        var (row, top) = (_sheet.Rows[index], _tops[index]);
        var (name, detail, height) = (NameOf(row), DetailOf(row), LabelHeightOf(row));
        var drop = row.Lanes.Count > 0 ? -Gap + 2 : Math.Min((row.Height - height) / 2, row.Height - height);
        var indent = HouseStyle.TitlePadding - _left;
        if (name.Count > 0)
            Write("row", Join(name, isBold: true), 14, Palette.Ink, 0, top).With(("xshift", indent), ("yshift", -drop));
        if (detail.Count > 0)
        {
            Write("detail", Join(detail), 13, row.IsDetailHarm ? Palette.Harm : Palette.Neutral, 0, top)
                .With(("xshift", indent), ("yshift", -drop - (name.Count * 18)));
        }

        foreach (var (column, note) in _rows[index].Notes)
            DrawNote(note, Sheet.AxisName("x", column), top - _rows[index].Above);

        // Notes follow their points only sideways, so zooming changes only the horizontal scale of a row with notes.
        var axis = row.Scale.Draw(HasFixedRanges).With(
            ("title", Attributes.Of(("text", ""))), ("ticksuffix", ""),
            ("domain", new[] { Y(top + row.Height), Y(top) }), ("anchor", "x"),
            ("visible", row.HasAxis), ("fixedrange", _rows[index].Notes.Count > 0 || !row.HasAxis));
        return row.Lanes.Count == 0 ? axis.With(("nticks", Math.Max(3, row.Height / 32))) : axis.With(
            ("type", "category"), ("zeroline", false), ("ticksuffix", " "),
            ("tickfont", Attributes.Of(("size", 13), ("color", Palette.Ink))));
    }

    private void DrawNote(PlacedNote placed, string xref, int top)
    {
        var (note, number, point, box, lines, color, fill, _) = placed;
        var at = Math.Clamp(note.At, _sheet.X.Lowest, _sheet.X.Highest);
        var (dx, dy) = (Math.Round(box.Left - point.X), Math.Round(point.Y - box.Top));
        Item Text(string name, string text, string ink, double right) =>
            Write(name, text, 13, ink, _sheet.X.PlaceOf(at), top + point.Y)
                .With(("xref", xref), ("xshift", right), ("yshift", dy - 1));

        // These are paths, because plotly.js takes the logarithm of a line's or circle's pixels on a logarithmic axis.
        void Shape(string name, FormattableString path) => _shapes.Add(Attributes.Of(
            ("name", name), ("type", "path"), ("path", FormattableString.Invariant(path)),
            ("fillcolor", color), ("line", Attributes.Of(("color", color), ("width", 1))),
            ("xref", xref), ("xsizemode", "pixel"), ("xanchor", at),
            ("yref", "paper"), ("ysizemode", "pixel"), ("yanchor", Y(top + point.Y))));

        var (nearX, nearY) = (Math.Clamp(0, dx, dx + box.Width), Math.Clamp(0, dy - box.Height, dy));
        if (fill is null && Math.Abs(nearX) + Math.Abs(nearY) > (number > 0 ? 8 : 14))
            Shape(number > 0 ? "leader" : "label leader", $"M0,0L{(int)nearX},{(int)nearY}");
        if (number == 0)
        {
            var label = Text("label", Join(lines), color, dx + Math.Round(box.Width / 2))
                .With(("xanchor", "center"), ("align", "center"));

            // On a narrow page the area shrinks, and text in the paper's color would vanish beside it.
            if (color == Palette.Paper)
                label.With(("bgcolor", fill!));
            return;
        }

        var (x, y) = ((int)dx + 10, (int)dy - 9);
        Shape("badge",
            $"M{x - 9},{y}C{x - 9},{y + 12} {x + 9},{y + 12} {x + 9},{y}C{x + 9},{y - 12} {x - 9},{y - 12} {x - 9},{y}Z");
        Text("number", $"<b>{number}</b>", Palette.Paper, x)
            .With(("xanchor", "center"), ("yanchor", "middle"), ("yshift", y));
        Text("sentence", Join(lines), color, dx + NotePlaces.BadgeWidth - 1).With(("yshift", dy));
    }

    private Item Write(string name, string text, int size, string color, double x, double top)
    {
        _annotations.Add(Attributes.Of(
            ("name", name), ("text", text), ("font", Attributes.Of(("size", size), ("color", color))),
            ("xref", "paper"), ("x", Round(x)), ("xanchor", "left"), ("align", "left"),
            ("yref", "paper"), ("y", Y(top)), ("yanchor", "top"), ("borderpad", 0), ("showarrow", false)));
        return _annotations[^1];
    }

    private double Y(double pixels) => Round(1 - (pixels / _height));

    private static double Round(double place) => Math.Round(place * 10_000) / 10_000;

    /// <summary>A fault or threshold, whose name's top is <paramref name="Rise"/> pixels above the panels.</summary>
    private sealed record Band(FaultPeriod Period, List<string> Lines, double Center, double Half, int Rise);
}
