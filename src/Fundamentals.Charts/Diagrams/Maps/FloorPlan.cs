namespace Fundamentals.Charts.Diagrams;

/// <summary>Turns a map's places into boxes, across the book's column.</summary>
/// <param name="Area">What everything on the map must stay inside.</param>
/// <param name="Actors">The nodes and users, each with its box.</param>
internal sealed record FloorPlan(Box Area, List<ActorBox> Actors)
{
    /// <summary>From the picture's edge to the middle of its first or last row.</summary>
    public const double RowMargin = 48;

    // Between the middles of the top and the bottom row, and at most between two rows.
    private const double MaxSpan = 216;
    private const double MaxRowPitch = 170;

    public bool HasRoomForBoxes => Actors.TrueForAll(actor =>
        Area.Holds(actor.Box) && !Actors.Exists(other => other != actor && other.Box.Meets(actor.Box.Grow(4))));

    public static FloorPlan Of(Film film, List<ActorBox> actors, IReadOnlyList<MapPlace> places, double top)
    {
        var span = Math.Min(MaxSpan, MaxRowPitch * (places.Max(place => place.Row) - places.Min(place => place.Row)));
        var area = new Box(Canvas.Margin / 2, top, Canvas.UsualWidth - Canvas.Margin, span + (2 * RowMargin));
        var shares = SharesOf(places);
        return new(area, actors.ConvertAll(Place));

        // A box that needs more width grows away from the picture's edge.
        ActorBox Place(ActorBox actor)
        {
            var (_, across, down) = shares[actor.Name];
            var columns = film.PeersOf(actor.Name).Select(peer => shares[peer].Column);
            var height = HeightOf(actor, MostOnOneSide(columns, across), Ports.LaneHeight);
            var width = Math.Max(ActorBox.UsualWidth, actor.Box.Width);
            var left = Canvas.Margin + (across * (Canvas.UsualWidth - (2 * Canvas.Margin) - width));
            return actor.MoveTo(new(left, top + RowMargin + (down * span) - (height / 2), width, height));
        }
    }

    /// <summary>Gives each name its place, with the columns and the rows both running from 0 to 1.</summary>
    public static Dictionary<string, MapPlace> SharesOf(IReadOnlyList<MapPlace> places)
    {
        var left = places.Min(place => place.Column);
        var right = places.Max(place => place.Column);
        var top = places.Min(place => place.Row);
        var bottom = places.Max(place => place.Row);
        return places.DistinctBy(place => place.Name)
            .Select(place => new MapPlace(place.Name, Share(place.Column, left, right), Share(place.Row, top, bottom)))
            .ToDictionary(place => place.Name, StringComparer.Ordinal);

        static double Share(double value, double least, double most) =>
            most > least ? (value - least) / (most - least) : 0.5;
    }

    /// <summary>Counts the positions before another one and those after it, and returns the larger count.</summary>
    public static int MostOnOneSide(IEnumerable<double> positions, double own) =>
        Math.Max(positions.Count(position => position < own), positions.Count(position => position > own));

    /// <summary>Gives the height that a box needs for so many arrows on its left or right.</summary>
    public static double HeightOf(ActorBox actor, int arrows, double lane) =>
        Math.Max(actor.Box.Height, Math.Min(2 * (RowMargin - 1), Ports.LengthFor(arrows, lane)));
}
