namespace Fundamentals.Charts.Diagrams;

/// <summary>Where a map has its boxes, arrows and sentences.</summary>
internal sealed class MapLayout
{
    /// <summary>With fewer, the timeline is plainly better, so only an author's choice gets a map.</summary>
    private const int UsualActors = 4;

    private const int MaxActors = 7;
    private const int MaxMessages = 16;
    private const int MaxPerLink = 4;
    private const int MaxAttempts = 4;
    private const double MinArrowLength = 50;

    // Between the middles of the top and the bottom row, and at most between two rows.
    private const double MaxSpan = 216;
    private const double MaxRowPitch = 170;

    /// <summary>From the picture's edge to the middle of its first or last row.</summary>
    private const double RowMargin = 48;

    private MapLayout(Film film, double top)
    {
        Film = film;
        var chosen = film.Scene.Options.Places;
        var placesEveryone = film.Scene.Lines.TrueForAll(name => chosen.Any(place => place.Name == name));
        Places = placesEveryone ? chosen : Seating.Choose(film);
        Actors = film.Scene.Lines.ConvertAll(name => new ActorBox(film, name));
        var span = Math.Min(MaxSpan, MaxRowPitch * (Places.Max(place => place.Row) - Places.Min(place => place.Row)));
        Area = new(Canvas.Margin / 2, top, Canvas.UsualWidth - Canvas.Margin, span + (2 * RowMargin));
        Actors.ForEach(actor => actor.Box = PlaceBox(actor, span));
    }

    public Film Film { get; }

    public IReadOnlyList<MapPlace> Places { get; }

    public Box Area { get; }

    public List<ActorBox> Actors { get; }

    public List<MapArrow> Arrows { get; } = [];

    /// <summary>Gets the sentences in the picture, and the bare numbers of those that had no room there.</summary>
    public List<Caption> Captions { get; } = [];

    /// <summary>Lays out a scene below a y, or returns null if a map wouldn't show it clearly.</summary>
    public static MapLayout? Of(Scene scene, List<Callout> told, double top)
    {
        if (!IsSmall(scene))
            return null;
        var film = new Film(scene, told);
        var isTangled = film.Trips.Count > MaxMessages
            || film.Trips.CountBy(trip => trip.Link).Any(link => link.Value > MaxPerLink);
        if (film.Trips is [] || isTangled || film.HidesCause)
            return null;
        var layout = new MapLayout(film, top);
        return layout.HasRoomForBoxes() && layout.TryAddArrows() && layout.TryAddText() ? layout : null;
    }

    public Box BoxOf(string actor) => Actors.Find(box => box.Name == actor)!.Box;

    public MapArrow? ArrowOf(long sentId) => Arrows.Find(arrow => arrow.Trip.Hop.Flight.Sent.Id == sentId);

    /// <summary>Finds the area around some actors, or returns null if it would take in another.</summary>
    public Box? ZoneOf(IEnumerable<string> names, double margin)
    {
        var inside = Actors.FindAll(actor => names.Contains(actor.Name));
        if (inside is [])
            return null;
        var left = inside.Min(actor => actor.Box.Left);
        var top = inside.Min(actor => actor.Box.Top);
        var right = inside.Max(actor => actor.Box.Right);
        var bottom = inside.Max(actor => actor.Box.Bottom);
        var zone = new Box(left, top, right - left, bottom - top);
        return Actors.Except(inside).Any(other => other.Box.Meets(zone)) ? null : zone.Grow(margin);
    }

    /// <summary>Finds what a sentence is about: an arrow's label, or else a box.</summary>
    public Box? SubjectOf(Line line) => line.Callout.Subject switch
    {
        Hop hop => ArrowOf(hop.Flight.Sent.Id)?.Label,
        Remark remark => BoxOf(remark.Line),
        FaultSpan span => Actors.Find(actor => ActorState.VictimsOf(span.Fault).Contains(actor.Name))?.Box,
        _ => null,
    };

    private static bool IsSmall(Scene scene)
    {
        var isWhole = scene is { OmittedLines: [], IsCutShort: false, StartsLate: false };
        var isWanted = scene.Options.OpensOnMap || scene.Lines.Count >= UsualActors;
        return isWhole && isWanted && scene.Lines.Count <= MaxActors;
    }

    private static double ShareOf(double value, IEnumerable<double> all)
    {
        var least = all.Min();
        var most = all.Max();
        return most > least ? (value - least) / (most - least) : 0.5;
    }

    // A box that needs more width grows away from the picture's edge.
    private Box PlaceBox(ActorBox actor, double span)
    {
        var place = PlaceOf(actor.Name);
        var across = ShareOf(place.Column, Places.Select(other => other.Column));
        var down = ShareOf(place.Row, Places.Select(other => other.Row));
        var height = Math.Max(actor.Box.Height, HeightForArrows(place));
        var left = Canvas.Margin + (across * (Canvas.UsualWidth - (2 * Canvas.Margin) - actor.Box.Width));
        return new(left, Area.Top + RowMargin + (down * span) - (height / 2), actor.Box.Width, height);
    }

    private double HeightForArrows(MapPlace own)
    {
        var sides = Film.Trips.Where(trip => trip.From == own.Name || trip.To == own.Name)
            .Select(trip => PlaceOf(trip.From == own.Name ? trip.To : trip.From))
            .Where(other => other.Column != own.Column)
            .CountBy(other => other.Column < own.Column);
        var arrows = sides.Select(side => side.Value).DefaultIfEmpty().Max();
        return Math.Min(2 * (RowMargin - 1), Ports.HeightFor(arrows));
    }

    private MapPlace PlaceOf(string actor) => Places.First(place => place.Name == actor);

    private bool HasRoomForBoxes() => Actors.TrueForAll(actor =>
        Area.Holds(actor.Box) && !Actors.Exists(other => other != actor && other.Box.Meets(actor.Box.Grow(4))));

    private bool TryAddArrows()
    {
        var paths = Ports.Route(Film.Trips, BoxOf);
        foreach (var (trip, path) in Film.Trips.Zip(paths))
        {
            if (path.Length < MinArrowLength || Actors.Exists(actor => path.Crosses(actor.Box)))
                return false;
            Arrows.Add(new(Film, trip, path));
        }

        return true;
    }

    // The largest label goes first, and one that finds no room goes first in the next attempt.
    private MapSpace? PlaceLabels()
    {
        var order = Arrows.OrderByDescending(arrow => arrow.Label.Width * arrow.Label.Height).ToList();
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            var space = new MapSpace(Area, Actors.Select(actor => actor.Box), Arrows);
            if (order.Find(arrow => !space.TryPlace(arrow)) is not { } homeless)
                return space;
            order.Remove(homeless);
            order.Insert(0, homeless);
        }

        return null;
    }

    private bool TryAddText()
    {
        if (PlaceLabels() is not { } space)
            return false;
        foreach (var (index, line) in Film.Lines.Index())
        {
            if (SubjectOf(line) is not { } subject)
                return false;

            // Between crowded arrows there is no room, but there may be some where the message ends.
            var receiver = line.Callout.Subject is Hop hop ? BoxOf(hop.Message.To) : subject;
            var caption = space.PlaceSentence(line, index + 1, subject)
                ?? space.PlaceSentence(line, index + 1, receiver)
                ?? space.PlaceNumber(line, index + 1, subject);
            if (caption is null)
                return false;
            Captions.Add(caption);
        }

        return true;
    }
}
