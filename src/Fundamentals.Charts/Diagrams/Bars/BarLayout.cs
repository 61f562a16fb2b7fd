using System.Globalization;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Where duration bars, their labels and the axis's ticks go from left to right, in pixels.</summary>
internal sealed class BarLayout
{
    public const double Right = Canvas.UsualWidth - Canvas.Margin;
    public const double Padding = 7;

    public static readonly Font LabelFont = new(13);

    private const double Indent = 14;
    private const int MaxIndents = 8;
    private const double MaxNameWidth = 170;
    private const double MaxLabelWidth = 330;
    private const double UsualLabelWidth = 200;
    private const double TickGap = 50;

    private readonly TimeSpan _start;
    private readonly TimeSpan _length;

    // The axis continues this far beyond the end of the scale, which leaves room for labels.
    private readonly double _spare;

    public BarLayout(List<DurationBar> bars, TimeSpan? until)
    {
        Rows = bars.FindAll(bar => !bar.IsDeadline);
        Deadlines = [.. bars.Where(bar => bar.IsDeadline).OrderBy(bar => bar.To)];
        Left = 12 + Rows.Max(bar => NameLeftOf(bar) + Font.Body.WidthOf(NameOfRow(bar)));

        List<TimeSpan> times = [.. Rows.Select(bar => bar.From), .. Deadlines.Select(deadline => deadline.To)];
        if (until is null || Deadlines is [])
            times.AddRange(Rows.Select(bar => bar.To));
        if (until is { } last)
            times.AddRange(TimeSpan.Zero, last);

        // An axis that would only just miss zero is easier to read with it.
        if (times.Min() < times.Max() / 4)
            times.Add(TimeSpan.Zero);
        _start = times.Min();
        _length = times.Max() > _start ? times.Max() - _start : TimeSpan.FromMilliseconds(1);
        _spare = until is null ? 20 : UsualLabelWidth;
        while (_spare < MaxLabelWidth && Rows.Exists(bar => FindLabelLeft(bar) is null && !IsCutOff(bar)))
            _spare += 20;
    }

    public List<DurationBar> Rows { get; }

    /// <summary>Gets the deadlines, earliest first.</summary>
    public List<DurationBar> Deadlines { get; }

    /// <summary>Gets where the axis begins.</summary>
    public double Left { get; }

    private double PixelsPerMs => (Right - _spare - Left) / _length.TotalMilliseconds;

    public static bool Crosses(DurationBar deadline, DurationBar row) =>
        deadline.Group is "" || deadline.Group == row.Group;

    public static string NameOf(DurationBar bar) => Font.Body.Fit(bar.Name, MaxNameWidth);

    public string NameOfRow(DurationBar row) => Font.Body.FitName(row.Name, MaxNameWidth, Rows.Select(bar => bar.Name));

    public static double NameLeftOf(DurationBar bar) => Canvas.Margin + (Indent * Math.Min(bar.Depth, MaxIndents));

    public static string LabelOf(DurationBar bar)
    {
        var time = bar.IsDeadline ? $"{NameOf(bar)} at {Words.Time(bar.To)}" : Words.Time(bar.To - bar.From);
        return Font.Body.Fit(bar.Note is "" ? time : $"{time}: {bar.Note}", MaxLabelWidth);
    }

    public double X(TimeSpan time) => Math.Min(Right, X(time.TotalMilliseconds));

    public bool IsCutOff(DurationBar bar) => X(bar.To.TotalMilliseconds) > Right;

    /// <summary>Finds room for a row's label inside its bar, or else after or before it.</summary>
    public double? FindLabelLeft(DurationBar row)
    {
        var (from, to, width) = (X(row.From), X(row.To), LabelFont.WidthOf(LabelOf(row)));
        return (row.Segments.Count == 0 ? FindRoom(row, from, to, width) : null)
            ?? FindRoom(row, to, Right, width)
            ?? FindRoom(row, Math.Max(Left, from - width - (2 * Padding) - 1), from, width);
    }

    /// <summary>Finds the first place in a part of a row where no deadline would cross a text.</summary>
    public double? FindRoom(DurationBar row, double from, double to, double width)
    {
        foreach (var x in Deadlines.Where(deadline => Crosses(deadline, row)).Select(deadline => X(deadline.To)))
        {
            if (x > from && x < from + width + (2 * Padding))
                from = x;
        }

        return from + width + (2 * Padding) <= to ? from + Padding : null;
    }

    /// <summary>Lists round times along the axis, all in one unit.</summary>
    public IEnumerable<(double X, string Text)> Ticks()
    {
        var (unit, unitMs) = _length.TotalSeconds switch
        {
            < 2 => ("ms", 1),
            < 600 => ("s", 1000),
            < 36_000 => ("min", 60_000),
            _ => ("h", 3_600_000),
        };
        var start = _start.TotalMilliseconds / unitMs;
        var least = (TickGap + Font.Small.WidthOf(TextOf(Math.Round(start)))) / PixelsPerMs / unitMs;
        var power = Math.Pow(10, Math.Floor(Math.Log10(least)));
        var step = power * (least / power) switch { <= 1 => 1, <= 2 => 2, <= 5 => 5, _ => 10 };
        return Enumerable.Range(0, (int)(Right / TickGap) + 1)
            .Select(i => (Math.Ceiling(start / step) + i) * step)
            .Select(time => (X: X(time * unitMs), Text: TextOf(time)))
            .Where(tick => tick.X <= Right && tick.X + (Font.Small.WidthOf(tick.Text) / 2) < Canvas.UsualWidth - 4);

        string TextOf(double time) => string.Create(CultureInfo.InvariantCulture, $"{time:#,0.#####} {unit}");
    }

    private double X(double ms) => Left + ((ms - _start.TotalMilliseconds) * PixelsPerMs);
}
