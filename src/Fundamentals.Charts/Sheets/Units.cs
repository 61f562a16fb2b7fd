using Plotly.NET;

namespace Fundamentals.Charts;

/// <summary>Stacks one square per request or person. Squares are bars, so they shrink with the page.</summary>
internal sealed class Units
{
    private const int PlotWidth = 600;
    private const int MaxSlots = 60;
    private const int MaxLevels = 14;
    private const int RowHeight = 84;

    private readonly IReadOnlyList<(string Name, string Color)> _outcomes;
    private readonly Axis? _time;
    private readonly double _slot;
    private readonly int _perSquare;
    private readonly int _across = 1;
    private readonly int _levels;
    private readonly Scale _scale;
    private readonly Row[] _rows;

    public Units(
        Axis? time, IReadOnlyList<(string Name, string Color)> outcomes,
        IEnumerable<(string Name, IEnumerable<(double At, string Outcome)> Units)> rows)
    {
        ArgumentNullException.ThrowIfNull(outcomes);
        ArgumentNullException.ThrowIfNull(rows);
        (_time, _outcomes) = (time, outcomes);
        _rows = [.. rows.Select(row => new Row(row.Name, [.. row.Units.Select(unit => (unit.At, KindOf(row.Name, unit)))]))];
        if (_rows.Length == 0 || time is { IsLogarithmic: true })
            throw new ArgumentException("Pass at least one row, and a time axis that isn't logarithmic.", nameof(rows));
        var times = _rows.SelectMany(row => row.Units).Select(unit => unit.At).ToList();
        var span = new Scale(time ?? new(""), times.DefaultIfEmpty(), 0);
        _slot = time is null ? Math.Ceiling((span.To + 1) / 40) : Numbers.RoundUp((span.To - span.From) / MaxSlots);
        var (first, last) = (Math.Floor(span.From / _slot), Math.Ceiling(span.To / _slot));
        last = Math.Max(last, times.Select(at => SlotOf(at) + 1).DefaultIfEmpty().Max());
        _scale = Scale.Between(first * _slot, Math.Max(last, time is null ? 20 : 0) * _slot);
        _scale = time is null ? _scale : new Scale(time, [_scale.From, _scale.To], 0);
        var fullest = _rows.SelectMany(row => row.Units.CountBy(unit => SlotOf(unit.At)))
            .Select(slot => slot.Value).DefaultIfEmpty(1).Max();
        while (time is not null && Math.Ceiling((double)fullest / _across) * Pitch > RowHeight
            && Pitch * _across / (_across + 1) >= 5)
            _across++;
        _perSquare = (int)Math.Ceiling((double)fullest / (_across * MaxLevels));
        _levels = _rows.SelectMany(SquaresOf).Select(square => square.Level + 1).DefaultIfEmpty(1).Max();
    }

    private double Pitch => PlotWidth * _slot / (_scale.To - _scale.From) / _across;

    public Picture Draw(string title)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(title);
        var (traces, rows, listed) = (new List<Trace>(), new List<SheetRow>(), new HashSet<int>());
        foreach (var (index, row) in _rows.Index())
        {
            var squares = SquaresOf(row).ToList();
            traces.AddRange(squares.GroupBy(one => one.Kind).Select(kind => Bars([.. kind], index, listed.Add(kind.Key))));
            var half = _slot / _across / 2;
            var outline = squares.SelectMany(square => Mark.Box(square.X - half, square.X + half, 0, square.Level + 1));
            var (name, harm) = (row.Name.Split('\n', 2), Count(row, Palette.Harm));
            var height = (int)Math.Round(_levels * Math.Min(Pitch, 30));
            var mark = new Mark(name[0], Palette.Ink, outline);
            rows.Add(new(name[0], name is [_, var detail] ? detail : harm, height, Scale.Between(0, _levels), [mark])
            {
                HasAxis = false,
                IsDetailHarm = harm.Length > 0,
            });
        }

        var sentences = _rows.Select(row =>
            $"{row.Name.Replace("\n", ", ")}: {(row.Units.Length > 0 ? Count(row) : "none")}{When(row)}.");
        var description = $"A row of squares for each group. {string.Join(' ', sentences)}";
        return Picture.From(new Sheet(title, description, traces, _scale, rows)
        {
            HasLegend = true,
            BarMode = "overlay",
            XAxis = [("visible", _time is not null)],
            Key = _perSquare > 1 ? $"Each square stands for up to {Numbers.Count(_perSquare)}." : "",
        });
    }

    private int KindOf(string row, (double At, string Outcome) unit)
    {
        for (var kind = 0; kind < _outcomes.Count && double.IsFinite(unit.At); kind++)
        {
            if (_outcomes[kind].Name == unit.Outcome)
                return kind;
        }

        var known = Numbers.List([.. _outcomes.Select(outcome => outcome.Name)]);
        throw new ArgumentException(
            $"'{row}' has '{unit.Outcome}' at {unit.At}, but needs a finite time and one of the listed outcomes: {known}.",
            nameof(row));
    }

    // Without the tolerance, 0.6 / 0.2 would round down to 2.
    private double SlotOf(double at) => Math.Floor((at / _slot) + 1e-9);

    /// <summary>Puts the last outcome at the bottom of each slot. Rounding up keeps a rare outcome visible.</summary>
    private IEnumerable<(double X, int Level, int Kind)> SquaresOf(Row row) =>
        from slot in row.Units.GroupBy(unit => SlotOf(unit.At))
        from square in slot.CountBy(unit => unit.Kind).OrderByDescending(kind => kind.Key)
            .SelectMany(kind => Enumerable.Repeat(kind.Key, (kind.Value + _perSquare - 1) / _perSquare)).Index()
        select ((slot.Key + (((square.Index % _across) + 0.5) / _across)) * _slot, square.Index / _across, square.Item);

    private Trace Bars((double X, int Level, int Kind)[] squares, int row, bool isInLegend)
    {
        var (kind, name) = (squares[0].Kind, PlotlyText.Literal(_outcomes[squares[0].Kind].Name));
        return new Trace("bar").With(
            ("name", name), ("legendgroup", name), ("legendrank", kind + 1), ("showlegend", isInLegend),
            ("x", Array.ConvertAll(squares, square => Math.Round(square.X * 1e6) / 1e6)),
            ("base", Array.ConvertAll(squares, square => square.Level)),
            ("y", Array.ConvertAll(squares, _ => 0.86)),
            ("width", 0.86 * _slot / _across),
            ("yaxis", Sheet.AxisName("y", row)),
            ("marker", MarkerOf(kind)),
            ("hoverinfo", "text"),
            ("hovertext", _time is null ? name : Array.ConvertAll(squares, square =>
                $"{name}, from {PlotlyText.Literal(_time.Format(SlotOf(square.X) * _slot))}")));
    }

    // All harm is red, so where there are several kinds, the first is hollow.
    private DynamicObj.DynamicObj MarkerOf(int kind)
    {
        var harms = _rows.SelectMany(row => row.Units).Select(unit => unit.Kind).Distinct()
            .Where(other => _outcomes[other].Color == Palette.Harm).Order().ToList();
        return harms is [var first, _, ..] && kind == first
            ? Attributes.Of(("color", Palette.FaintRed), ("line", Attributes.Of(("width", 1.5), ("color", Palette.Harm))))
            : Attributes.Of(("color", Palette.FillOf(_outcomes[kind].Color)), ("line", Attributes.Of(("width", 0))));
    }

    private string Count(Row row, string? color = null) => string.Join(", ",
        from kind in row.Units.CountBy(unit => unit.Kind)
        where color is null || _outcomes[kind.Key].Color == color
        orderby kind.Key
        select $"{_outcomes[kind.Key].Name}: {Numbers.Count(kind.Value)} of {Numbers.Count(row.Units.Length)}");

    private string When(Row row) =>
        _time is not null && row.Units.Where(unit => _outcomes[unit.Kind].Color == Palette.Harm)
            .Select(unit => unit.At).ToList() is [_, ..] times
            ? $"; the first harm is at {_time.Format(times.Min())} and the last at {_time.Format(times.Max())}"
            : "";

    private sealed record Row(string Name, (double At, int Kind)[] Units);
}
