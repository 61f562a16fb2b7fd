namespace Fundamentals.Charts.Diagrams;

/// <summary>Gives each arrow of a map its own place on the sides of its two boxes.</summary>
/// <remarks>The arrows between two boxes lie side by side, in the order in which they were sent.</remarks>
internal static class Ports
{
    /// <summary>How far apart level arrows are, so that a label fits between them.</summary>
    public const double LaneHeight = 25;

    /// <summary>The same on a phone, where a finger has to tell their labels apart.</summary>
    public const double NarrowLaneHeight = 36;

    /// <summary>How far apart upright arrows are.</summary>
    public const double LaneWidth = 64;

    private const double MinSideGap = 60;
    private const double Clearance = 3;
    private const double Corner = 8;

    private enum Side
    {
        Left,
        Right,
        Top,
        Bottom,
    }

    /// <summary>Gives the length that a box's side needs for so many arrows.</summary>
    public static double LengthFor(int arrows, double lane) => ((arrows - 1) * lane) + (2 * Corner);

    /// <summary>Returns the path of each trip, in the same order.</summary>
    public static Leg[] Route(List<Trip> trips, Func<string, Box> boxOf, bool isNarrow)
    {
        List<Port> ports = [];
        foreach (var trip in trips)
        {
            ports.Add(PortOf(trip.From, trip.To));
            ports.Add(PortOf(trip.To, trip.From));
        }

        var laneHeight = isNarrow ? NarrowLaneHeight : LaneHeight;
        foreach (var side in ports.GroupBy(port => $"{port.Side} {port.Actor}"))
            Spread([.. side.OrderBy(port => port.Direction)], boxOf(side.First().Actor), laneHeight);
        return [.. ports.Chunk(2).Select(ends => new Leg(ends[0].At, ends[1].At))];

        Port PortOf(string actor, string other) => Facing(actor, boxOf(actor), boxOf(other), isNarrow);
    }

    private static Port Facing(string actor, Box own, Box other, bool isNarrow)
    {
        var dx = other.Middle().X - own.Middle().X;
        var dy = other.Middle().Y - own.Middle().Y;
        var gapAcross = Math.Abs(dx) - ((own.Width + other.Width) / 2);
        var gapDown = Math.Abs(dy) - ((own.Height + other.Height) / 2);
        var isBeside = isNarrow ? gapAcross > gapDown : gapAcross >= MinSideGap;
        return isBeside
            ? new(actor, dx < 0 ? Side.Left : Side.Right, dy / Math.Abs(dx))
            : new(actor, dy < 0 ? Side.Top : Side.Bottom, dx / Math.Abs(dy));
    }

    private static void Spread(List<Port> ports, Box box, double laneHeight)
    {
        var side = ports[0].Side;
        var (length, lane) = side is Side.Left or Side.Right ? (box.Height, laneHeight) : (box.Width, LaneWidth);
        var pitch = Math.Min(lane, (length - (2 * Corner)) / Math.Max(1, ports.Count - 1));
        var middle = box.Middle();
        for (var i = 0; i < ports.Count; i++)
        {
            var offset = (i - ((ports.Count - 1) / 2.0)) * pitch;
            ports[i].At = side switch
            {
                Side.Left => new(box.Left - Clearance, middle.Y + offset),
                Side.Right => new(box.Right + Clearance, middle.Y + offset),
                Side.Top => new(middle.X + offset, box.Top - Clearance),
                Side.Bottom => new(middle.X + offset, box.Bottom + Clearance),
            };
        }
    }

    /// <summary>One end of an arrow.</summary>
    /// <param name="Actor">Whose box it's on.</param>
    /// <param name="Side">The side that faces the other end.</param>
    /// <param name="Direction">The arrow's slope against that side, which orders the ports so that none cross.</param>
    private sealed record Port(string Actor, Side Side, double Direction)
    {
        public Spot At { get; set; }
    }
}
