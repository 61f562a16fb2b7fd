using Fundamentals.Charts;
using Fundamentals.Charts.Diagrams;

namespace Fundamentals.Exercises.Attacks;

/// <summary>The circle or square that invites a click.</summary>
/// <param name="Center">Where it is.</param>
/// <param name="Room">The radius to which a small screen may enlarge it.</param>
internal sealed record Handle(Spot Center, double Room);

/// <summary>Puts each handle where it has the most room, so that it covers neither text nor another handle.</summary>
internal sealed class HandlePlacer(LifelineMap map)
{
    private const double MinRoom = 5;

    // A phone shrinks a picture to about 0.4 of its size, and this radius is then still easy to see.
    private const double MaxRoom = 18;

    // From the middle of a line to just outside its bar.
    private const double BesideBar = 17;

    // A circle's radius with its outline, at the picture's natural size.
    private const double Radius = 7;

    // The distance between the places that are tried along an arrow.
    private const double Stride = 7;

    // Where a handle goes along its bar, from the most to the least natural place.
    private static readonly double[] Shares = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.12, 0.88];

    private readonly List<Spot> _centers = [];

    /// <summary>
    /// Chooses a place on an arrow, between the lines that it crosses and clear of every other arrow. If there is none,
    /// the arrow gets no handle, because one that seems to belong to something else would mislead.
    /// </summary>
    public Spot? PlaceOnArrow(Leg arrow, List<Leg> arrows)
    {
        var others = arrows.FindAll(other => other != arrow && IsNear(other, arrow));
        var clear = PlacesFromMiddle(arrow).FindAll(place =>
            map.Lanes.All(lane => Distance(place, lane) >= Radius)
            && others.TrueForAll(other => Distance(place, other) >= MinRoom));
        return Take(clear, others);
    }

    /// <summary>Chooses a place on a part of a node's line, or beside it if a label is in the way.</summary>
    public Spot? PlaceOnBar(Leg bar, List<Leg> arrows)
    {
        var on = PlacesOn(bar);
        var others = arrows.FindAll(arrow => IsNear(arrow, bar));
        var below = on.Select(place => place with { Y = place.Y + BesideBar });
        var above = on.Select(place => place with { Y = place.Y - BesideBar });
        return Take(on, []) ?? Take([.. below, .. above], others);
    }

    /// <summary>Measures a handle, once all of them have their places.</summary>
    public Handle HandleAt(Spot center) => new(center, RoomAt(center, _centers.FindAll(other => other != center)));

    private static List<Spot> PlacesOn(Leg line) => [.. Shares.Select(share => line.From.Toward(line.To, share))];

    private static List<Spot> PlacesFromMiddle(Leg arrow)
    {
        List<Spot> places = [arrow.From.Toward(arrow.To, 0.5)];
        for (var offset = Stride; offset < (arrow.Length / 2) - Radius; offset += Stride)
        {
            places.Add(arrow.From.Toward(arrow.To, 0.5 + (offset / arrow.Length)));
            places.Add(arrow.From.Toward(arrow.To, 0.5 - (offset / arrow.Length)));
        }

        return places;
    }

    private static bool IsNear(Leg one, Leg other) =>
        Math.Min(one.From.X, one.To.X) < Math.Max(other.From.X, other.To.X) + MaxRoom
        && Math.Min(other.From.X, other.To.X) < Math.Max(one.From.X, one.To.X) + MaxRoom;

    // This is how far a square can grow, so a circle has at least as much room.
    private static double Distance(Spot place, Box box) => Math.Max(
        Math.Max(box.Left - place.X, place.X - box.Right),
        Math.Max(box.Top - place.Y, place.Y - box.Bottom));

    private static double Distance(Spot place, Leg line)
    {
        var (dx, dy) = (line.To.X - line.From.X, line.To.Y - line.From.Y);
        var projection = ((place.X - line.From.X) * dx) + ((place.Y - line.From.Y) * dy);
        var along = projection / Math.Max(1, (dx * dx) + (dy * dy));
        return new Leg(place, line.From.Toward(line.To, Math.Clamp(along, 0, 1))).Length;
    }

    private Spot? Take(List<Spot> places, List<Leg> arrows)
    {
        var free = places.Select(place => (Place: place, Room: RoomAt(place, _centers)))
            .Where(one => one.Room >= MinRoom)
            .ToList();
        if (free is [])
            return null;
        var (best, _) = free.MaxBy(one => one.Room + ClearanceOf(one.Place));
        _centers.Add(best);
        return best;

        double ClearanceOf(Spot place) => arrows.Select(arrow => Distance(place, arrow)).Append(MaxRoom).Min();
    }

    // Two handles share the distance between them.
    private double RoomAt(Spot place, List<Spot> neighbors)
    {
        var room = MaxRoom;
        foreach (var mark in map.Marks)
            room = Math.Min(room, Distance(place, mark));
        foreach (var other in neighbors)
            room = Math.Min(room, new Leg(place, other).Length / 2);
        return room;
    }
}
