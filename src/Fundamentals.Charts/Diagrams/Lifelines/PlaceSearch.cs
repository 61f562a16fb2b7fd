namespace Fundamentals.Charts.Diagrams;

/// <summary>Tries places for one caption, and keeps the best that is free.</summary>
/// <param name="space">What is taken.</param>
/// <param name="routine">Where the faint arrows are, which text avoids if it can.</param>
/// <param name="rows">The lines. A place above or below them all makes the picture taller, so it costs more.</param>
/// <param name="reach">How far the caption may be from its subject, in pixels.</param>
internal sealed class PlaceSearch(FreeSpace space, FreeSpace routine, Rows rows, double reach)
{
    private readonly double _top = rows.Top;
    private readonly double _bottom = rows.Bottom;
    private double _lowest = double.PositiveInfinity;

    public Caption? Best { get; private set; }

    /// <summary>Tries both sides of an arrow, outward from a fraction of its length.</summary>
    public void Along(Caption caption, Leg arrow, double ideal, double cost)
    {
        var (((fromX, fromY), (toX, toY)), width, height) = (arrow, caption.Width, caption.Height);
        var (top, bottom) = (Math.Min(fromY, toY), Math.Max(fromY, toY));
        var (start, slope) = (fromY + ((toY - fromY) * ideal), (toX - fromX) / (toY - fromY));

        // On a shallow arrow, a number far from the head would suggest an earlier moment.
        var pull = caption.Number > 0 ? 0.15 : 0;
        for (var offset = 0; offset < bottom - top; offset = offset > 0 ? -offset : 4 - offset)
        {
            var (y, price) = (start + offset, cost + (Math.Abs(offset) * (0.2 + (0.05 * Math.Abs(slope)))));
            if (price >= _lowest)
                return;
            if (y < top || y > bottom || space.IsOnALine(y - (height / 2), y + (height / 2)))
                continue;
            var x1 = fromX + (slope * (Math.Max(top, y - (height / 2)) - fromY));
            var x2 = fromX + (slope * (Math.Min(bottom, y + (height / 2)) - fromY));
            var target = new Spot(fromX + (slope * (y - fromY)), y);
            var box = new Box(Math.Max(x1, x2) + FreeSpace.Clearance + 1, y - (height / 2), width, height);
            var before = box with { Left = Math.Min(x1, x2) - FreeSpace.Clearance - 1 - width };
            Try(caption, box, 1, target, price + (pull * Math.Max(0, toX - 30 - box.Left)));
            Try(caption, before, -1, target, price + 1 + (pull * Math.Max(0, toX - 30 - before.Right)));
        }
    }

    /// <summary>Tries the places left and right of a box.</summary>
    public void Beside(Caption caption, Box subject, double cost)
    {
        var y = subject.Middle().Y;
        var box = new Box(subject.Right + 8, y - (caption.Height / 2), caption.Width, caption.Height);
        Try(caption, box, 1, new(subject.Right, y), cost);
        Try(caption, box with { Left = subject.Left - 8 - box.Width }, -1, new(subject.Left, y), cost + 4);
    }

    /// <summary>Tries the places above (-1) or below (1) a point.</summary>
    public void Beyond(Caption caption, Spot point, int side, double cost)
    {
        var (width, height) = (caption.Width, caption.Height);
        for (var away = 0; away <= Math.Min(reach, 20); away += 20)
        {
            var gap = away + (caption.Number > 0 ? 8 : 4);
            var box = new Box(point.X - 10, side > 0 ? point.Y + gap : point.Y - gap - height, width, height);
            if (caption.Number == 0 && away == 0)
                Try(caption, box with { Left = point.X - (width / 2) }, 1, point, cost);
            Try(caption, box, 1, point, cost + 1, away);
            Try(caption, box with { Left = point.X + 10 - width }, -1, point, cost + 3, away);
        }
    }

    /// <summary>Tries the places above and below the start of a box.</summary>
    public void Around(Caption caption, Box subject, double cost)
    {
        var x = subject.Left + Math.Min(10, subject.Width / 2);
        Beyond(caption, new(x, subject.Bottom), 1, cost);
        Beyond(caption, new(x, subject.Top), -1, cost);
    }

    private void Try(Caption caption, Box box, int direction, Spot target, double cost, double away = 0)
    {
        // A sentence that runs to the left is read before its turn, and a long one lies beside earlier events.
        cost += caption.Number > 0 && direction < 0 ? Math.Max(6, (box.Width - 100) / 5) : 0;
        cost += (away / 3) + (0.1 * Math.Max(0, Math.Max(_top - box.Top, box.Bottom - _bottom)));
        if (cost >= _lowest)
            return;
        var distance = space.Slide(box, direction, Math.Min(reach, 2 * (_lowest - cost)));
        if (double.IsInfinity(distance))
            return;

        // Text that had to slide away from an arrow has another arrow in between.
        var isAlongside = target.Y > box.Top && target.Y < box.Bottom;
        var needsLeader = distance + away > (isAlongside ? 3 : 14);
        cost += (distance * 0.6) + (needsLeader ? 16 : 0);
        if (cost >= _lowest)
            return;
        box = box with { Left = box.Left + (direction * distance) };

        // Text that also touches something other than its subject could be taken for that arrow's.
        var beyond = direction * 12;
        cost += space.IsFree(box with { Left = box.Left + beyond }) ? 0 : 8;
        cost += isAlongside || space.IsFree(box with { Left = box.Left - beyond }) ? 0 : 14;
        cost += routine.IsFree(box) ? 0 : 10;
        if (cost < _lowest && caption.Number == 0 && isAlongside && space.CountArrows(box.Grow(10)) > 1)
            cost += 10;
        if (cost < _lowest)
            Keep(caption with { Box = box, IsLeft = direction < 0, Cost = cost }, target, needsLeader);
    }

    // A sentence is long enough to pass several events, so it points at its own even from close by.
    private void Keep(Caption caption, Spot target, bool needsLeader)
    {
        var box = caption.Box;
        var start = new Spot(Math.Clamp(target.X, box.Left, box.Right), Math.Clamp(target.Y, box.Top, box.Bottom));
        var leader = new Leg(start, target);
        var hasLeader = needsLeader || caption.Number > 0;
        if (!hasLeader || !space.Texts.Exists(text => leader.Crosses(text.Grow(-0.5))))
            (_lowest, Best) = (caption.Cost, caption with { Leader = hasLeader ? leader : null });
    }
}
