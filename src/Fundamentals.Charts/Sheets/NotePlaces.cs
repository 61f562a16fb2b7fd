using System.Numerics;
using Fundamentals.Charts.Diagrams;

namespace Fundamentals.Charts;

/// <summary>A note and its place, in pixels from the top left corner of the room above its panel.</summary>
internal sealed record PlacedNote(
    ChartNote Note, int Number, Spot Point, Box Box, List<string> Lines, string Color, string? Fill, bool IsClear);

/// <summary>
/// Places notes in one panel and the room above it. The panel is cut into narrow slices, and each slice's taken
/// heights are the bits of one number, which keeps the search fast in the browser's interpreter.
/// </summary>
internal sealed class NotePlaces
{
    public const int LineHeight = 17;
    public const int BadgeWidth = 25;

    // Notes are drawn at 13 px, but a machine without Arial substitutes a font that is this much wider.
    public static readonly Font Text = new(15);

    private const int Slice = 4;
    private const int OverlapCost = 300;
    private const int LineCost = 11;
    private const int MaxLength = 200;

    private static readonly int[] WrapWidths = [360, 240, 165, 115, 75];

    private readonly Scale _x;
    private readonly double _width;
    private readonly double _height;
    private readonly double _cell;
    private readonly ulong[] _taken;
    private readonly (Mark Mark, double[] Top, double[] Bottom)[] _marks;

    public NotePlaces(Sheet sheet, SheetRow row, int column, double width, int above)
    {
        (_x, _width, _height) = (sheet.X, width, above + row.Height);
        (_cell, _taken) = (_height / 63, new ulong[(int)(width / Slice) + 1]);
        _marks = Array.ConvertAll(row.Marks[column], mark => Trace(mark, y => _height - (row.Scale.FractionOf(y) * row.Height)));
        foreach (var (_, at) in sheet.Thresholds)
            _taken[SliceOf(_x.FractionOf(at) * width)] = ulong.MaxValue;
    }

    /// <summary>Finds where a mark is thickest, or a line is farthest from the others, and by how many pixels.</summary>
    public (double At, double Room) FindClearest(int index)
    {
        const int enough = 45;
        var (mark, top, bottom) = _marks[index];
        var rooms = new double[top.Length];
        for (var i = 0; i < top.Length; i++)
        {
            rooms[i] = top[i] > bottom[i] ? -enough : Math.Min(enough, mark.Fill is null ? enough : bottom[i] - top[i]);
            foreach (var other in _marks)
            {
                if (mark.Fill is null && other.Mark != mark && other.Top[i] <= other.Bottom[i])
                    rooms[i] = Math.Min(rooms[i], Math.Abs(other.Top[i] - top[i]));
            }

            if (top[i] <= bottom[i] && (_taken[i] & Bits(top[i] - 30, top[i] + 30)) != 0)
                rooms[i] /= 4;
        }

        // A label is wide, so its neighborhood counts too. Of equal places, the last wins.
        var (best, most, reach) = (0, double.MinValue, Math.Min(8, (top.Length - 1) / 2));
        for (var i = 0; i < top.Length; i++)
        {
            var sum = 0.0;
            for (var k = Math.Max(0, i - reach); k <= Math.Min(top.Length - 1, i + reach); k++)
                sum += Math.Max(0, rooms[k]);
            if (top[i] <= bottom[i] && sum + rooms[i] >= most)
                (best, most) = (i, sum + rooms[i]);
        }

        return (_x.ValueAt((best + 0.5) * Slice / _width), most / ((2 * reach) + 2));
    }

    public PlacedNote Place(ChartNote note, int number)
    {
        var x = _x.FractionOf(note.At) * _width;
        var own = Array.FindIndex(_marks, one => one.Mark.Name == note.On);
        var isInArea = own >= 0 && note.IsLabel && _marks[own].Mark.Fill is not null;
        var y = own >= 0 ? HeightOf(own, x, isInArea) : _marks.Select((_, i) => HeightOf(i, x, false)).Append(_height).Min();
        var (point, text) = (new Spot(x, y), Font.Clean(note.Text, MaxLength));
        var (blocked, area) = Obstacles(isInArea ? own : -1);
        var longestWord = text.Split(' ').Max(Text.WidthOf);
        var best = WrapWidths.Select(width => Math.Min(Math.Max(width, longestWord + 1), _width - BadgeWidth - Slice))
            .Select(width => WrapEvenly(text, width, longestWord)).DistinctBy(lines => lines.Count)
            .Select(lines => Search(point, lines, number > 0, blocked, area)).MinBy(place => place.Cost);
        for (var i = SliceOf(best.Box.Left - Slice); i <= SliceOf(best.Box.Right + Slice); i++)
            _taken[i] |= Bits(best.Box.Top, best.Box.Bottom);
        var fill = best.IsInside ? _marks[own].Mark.Fill : null;
        var color = fill is not null ? Palette.TextOn(fill)
            : note.IsHarm ? Palette.Harm
            : !note.IsLabel ? Palette.Ink
            : own >= 0 && _marks.Length > 1 ? _marks[own].Mark.Color : Palette.Neutral;
        return new(note, number, point, best.Box, best.Lines, color, fill, best.Cost < OverlapCost);
    }

    private static List<string> WrapEvenly(string text, double width, double longestWord)
    {
        var lines = Text.Wrap(text, width);
        var even = lines.Count == 2 ? Text.Wrap(text, (Text.WidthOf(text) + longestWord) / 2) : lines;
        return even.Count == lines.Count && even.Max(Text.WidthOf) <= width ? even : lines;
    }

    private (double Cost, Box Box, List<string> Lines, bool IsInside) Search(
        Spot point, List<string> lines, bool hasBadge, ulong[] blocked, ulong[] area)
    {
        var (width, height) = (lines.Max(Text.WidthOf) + (hasBadge ? BadgeWidth : 0), (lines.Count * LineHeight) + 2.0);
        var (least, best, isInside) = (double.MaxValue, new Spot(0, 0), false);

        // A badge should be next to its point, and a label centered on it.
        var handle = hasBadge ? 10 : width / 2;
        for (var left = 2.0; left == 2 || left + width <= _width; left += 2 * Slice)
        {
            var dx = Math.Max(0, Math.Max(left - point.X, point.X - left - width));
            var across = (0.2 * Math.Abs(left + handle - point.X)) + (LineCost * lines.Count);
            if (dx + across >= least)
                continue;
            var (solid, touched, within) = (0UL, 0UL, ulong.MaxValue);
            for (int i = SliceOf(left - 2), last = SliceOf(left + width + 2); i <= last; i++)
                (solid, touched, within) = (solid | blocked[i], touched | area[i], within & area[i]);
            for (var top = 6.0; top + height <= _height; top += Slice)
            {
                var bits = Bits(top, top + height);
                var (inside, dy) = ((within & bits) == bits, Math.Abs(top + (height / 2) - point.Y));
                var overlap = BitOperations.PopCount((inside ? solid : solid | touched) & bits);
                var cost = across + dx + (inside ? dy / 4 : dy) + (overlap * OverlapCost);
                if (cost < least)
                    (least, best, isInside) = (cost, new(left, top), inside);
            }
        }

        return (least, new Box(best.X, best.Y, width, height), lines, isInside);
    }

    private (ulong[] Blocked, ulong[] Area) Obstacles(int own)
    {
        var (blocked, area) = ((ulong[])_taken.Clone(), new ulong[_taken.Length]);
        foreach (var (index, (_, top, bottom)) in _marks.Index())
        {
            for (var i = 0; i < top.Length; i++)
            {
                if (top[i] <= bottom[i] && index == own)
                    area[i] = Bits(top[i], bottom[i]);
                else if (top[i] <= bottom[i])
                    blocked[i] |= Bits(top[i] - 2, bottom[i] + 1);
            }
        }

        return (blocked, area);
    }

    private double HeightOf(int index, double x, bool isMiddle)
    {
        var (_, top, bottom) = _marks[index];
        var nearest = Enumerable.Range(0, top.Length).Where(i => top[i] <= bottom[i])
            .DefaultIfEmpty(-1).MinBy(i => Math.Abs(i - SliceOf(x)));
        return nearest < 0 ? _height : isMiddle ? (top[nearest] + bottom[nearest]) / 2 : top[nearest];
    }

    /// <summary>Finds a mark's top and bottom in each slice. Where it's absent, the top is below the bottom.</summary>
    private (Mark, double[], double[]) Trace(Mark mark, Func<double, double> toPixels)
    {
        var (top, bottom) = (new double[_taken.Length], new double[_taken.Length]);
        Array.Fill(top, double.MaxValue);
        (double X, double Low, double High) from = (double.NaN, 0, 0);
        foreach (var (x, low, high) in mark.Outline)
        {
            (double X, double Low, double High) to = (_x.FractionOf(x) * _width, toPixels(low), toPixels(high));
            from = double.IsNaN(from.X) || from.X > to.X ? to : from;
            for (var i = SliceOf(from.X); !double.IsNaN(x) && i <= SliceOf(to.X); i++)
            {
                var length = to.X - from.X;
                var start = length > 0 ? Math.Max(0, ((i * Slice) - from.X) / length) : 0;
                var end = length > 0 ? Math.Min(1, (((i + 1) * Slice) - from.X) / length) : 1;
                top[i] = Math.Min(top[i], double.Lerp(from.High, to.High, to.High < from.High ? end : start));
                bottom[i] = Math.Max(bottom[i], double.Lerp(from.Low, to.Low, to.Low > from.Low ? end : start));
            }

            from = to;
        }

        return (mark, top, bottom);
    }

    private int SliceOf(double x) => Math.Clamp((int)(x / Slice), 0, _taken.Length - 1);

    private ulong Bits(double top, double bottom) =>
        (ulong.MaxValue << Math.Clamp((int)(top / _cell), 0, 63)) & (ulong.MaxValue >> (63 - Math.Clamp((int)(bottom / _cell), 0, 63)));
}
