namespace Fundamentals.Charts.Diagrams;

/// <summary>Keeps track of where a picture has room for text.</summary>
/// <remarks>A control redraws in the browser's interpreter, so the search uses plain loops over fields.</remarks>
internal sealed class FreeSpace(double left, double right)
{
    /// <summary>How far text stays from an arrow, horizontally.</summary>
    public const double Clearance = 6;

    private readonly List<Leg> _arrows = [];
    private Shape? _shapes;
    private Shape? _lines;

    /// <summary>Gets what has been written so far.</summary>
    public List<Box> Texts { get; } = [];

    public void Take(Box box) =>
        _shapes = new Shape(box.Top, box.Bottom, box.Left - 4, slope: 0, box.Width + 8, _shapes);

    /// <summary>Takes a box that spans the picture, so that no place at its height is worth trying.</summary>
    public void TakeLine(Box box)
    {
        Take(box);
        _lines = new Shape(box.Top, box.Bottom, box.Left, slope: 0, box.Width, _lines);
    }

    public bool IsOnALine(double top, double bottom)
    {
        var line = _lines;
        while (line is not null && (line.Bottom <= top || line.Top >= bottom))
            line = line.Next;
        return line is not null;
    }

    public void TakeForText(Box box)
    {
        Take(new Box(box.Left - 4, box.Top - 2, box.Width + 8, box.Height + 4));
        Texts.Add(box);
    }

    public void Take(Leg arrow)
    {
        _arrows.Add(arrow);
        var (from, to) = arrow.From.Y < arrow.To.Y ? (arrow.From, arrow.To) : (arrow.To, arrow.From);
        if (to.Y - from.Y < 1)
            Take(new Box(Math.Min(from.X, to.X), from.Y - 1, Math.Abs(to.X - from.X), 2));
        else
            _shapes = new(from.Y, to.Y, from.X - Clearance, (to.X - from.X) / (to.Y - from.Y), 2 * Clearance, _shapes);
    }

    public int CountArrows(Box box)
    {
        var (count, start, end) = (0, box.Left, box.Right);
        foreach (var arrow in _arrows)
        {
            var (from, to) = (arrow.From.X, arrow.To.X);
            if ((from >= start || to >= start) && (from <= end || to <= end) && arrow.Crosses(box))
                count++;
        }

        return count;
    }

    public bool IsFree(Box box) => Slide(box, 1, 0) <= 0;

    /// <summary>
    /// Slides a box sideways until it's clear, and returns how far, or infinity if that's beyond reach.
    /// </summary>
    /// <param name="box">Where it starts.</param>
    /// <param name="direction">1 for right, or -1 for left.</param>
    /// <param name="reach">How far it may go.</param>
    public double Slide(Box box, int direction, double reach)
    {
        var (start, top, bottom, width) = (box.Left, box.Top, box.Bottom, box.Width);
        var x = direction > 0 ? Math.Max(start, left) : Math.Min(start, right - width);
        while ((x - start) * direction <= reach && x >= left && x + width <= right + 0.01)
        {
            var before = x;
            for (var shape = _shapes; shape is not null && x == before; shape = shape.Next)
            {
                if (shape.Bottom > top && shape.Top < bottom)
                    x = shape.Push(x, width, top, bottom, direction);
            }

            if (x == before)
                return (x - start) * direction;
        }

        return double.PositiveInfinity;
    }

    // A parallelogram with a level top and bottom, which covers both boxes and arrows.
    private sealed class Shape(double top, double bottom, double left, double slope, double width, Shape? next)
    {
        public readonly double Top = top;
        public readonly double Bottom = bottom;
        public readonly Shape? Next = next;

        public double Push(double x, double length, double from, double to, int direction)
        {
            var one = left + (slope * ((from > Top ? from : Top) - Top));
            var other = left + (slope * ((to < Bottom ? to : Bottom) - Top));
            var (first, last) = slope < 0 ? (other, one + width) : (one, other + width);
            return x >= last - 0.01 || x + length <= first + 0.01 ? x : direction > 0 ? last : first - length;
        }
    }
}
