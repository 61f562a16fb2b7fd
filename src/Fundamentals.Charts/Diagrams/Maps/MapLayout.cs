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

    // On a phone, labels keep a finger apart if there is room for that.
    private static readonly double[] NarrowLabelGaps = [12, 0];

    private readonly FloorPlan _plan;

    private MapLayout(Film film, IReadOnlyList<MapPlace> places, FloorPlan plan, bool isNarrow)
    {
        Film = film;
        Places = places;
        IsNarrow = isNarrow;
        _plan = plan;
    }

    public Film Film { get; }

    public IReadOnlyList<MapPlace> Places { get; }

    public bool IsNarrow { get; }

    /// <summary>Gets the same map laid out for a phone, or null if it doesn't fit one.</summary>
    public MapLayout? Narrow { get; private set; }

    public Box Area => _plan.Area;

    public List<ActorBox> Actors => _plan.Actors;

    public List<MapArrow> Arrows { get; private set; } = [];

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
        var actors = scene.Lines.ConvertAll(name => new ActorBox(film, name));
        var layout = Seating.List(film)
            .Select(places => new MapLayout(film, places, FloorPlan.Of(film, actors, places, top), isNarrow: false))
            .FirstOrDefault(wide => wide.TryFill());
        layout?.Narrow = new NarrowPlan(film, actors, layout.Places).List()
            .Select(plan => new MapLayout(film, layout.Places, plan, isNarrow: true))
            .FirstOrDefault(narrow => narrow.TryFill());
        return layout;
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

    // Labels are broken into two lines only if they have no room otherwise.
    private bool TryFill() => _plan.HasRoomForBoxes
        && RouteArrows() is { } paths
        && (TryAddLabels(paths, isCompact: false) || TryAddLabels(paths, isCompact: true));

    private Leg[]? RouteArrows()
    {
        var paths = Ports.Route(Film.Trips, BoxOf, IsNarrow);
        var isBlocked = Array.Exists(
            paths, path => path.Length < MinArrowLength || Actors.Exists(actor => path.Crosses(actor.Box)));
        return isBlocked ? null : paths;
    }

    private bool TryAddLabels(Leg[] paths, bool isCompact)
    {
        Arrows = [.. Film.Trips.Zip(paths, (trip, path) => new MapArrow(Film, trip, path, isCompact))];
        var gaps = IsNarrow ? NarrowLabelGaps : [0];
        return gaps.Select(PlaceLabels).OfType<MapSpace>().FirstOrDefault() is { } space && TryAddCaptions(space);
    }

    // The largest label goes first, and one that finds no room goes first in the next attempt.
    private MapSpace? PlaceLabels(double gap)
    {
        var order = Arrows.OrderByDescending(arrow => arrow.Label.Width * arrow.Label.Height).ToList();
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            var space = new MapSpace(Area, Actors.Select(actor => actor.Box), Arrows, gap);
            if (order.Find(arrow => !space.TryPlace(arrow)) is not { } homeless)
                return space;
            order.Remove(homeless);
            order.Insert(0, homeless);
        }

        return null;
    }

    // A phone has every sentence below the picture, so a number without room is no reason to give up.
    private bool TryAddCaptions(MapSpace space)
    {
        Captions.Clear();
        Captions.AddRange(Film.Lines.Select((line, index) => PlaceCaption(space, line, index + 1)).OfType<Caption>());
        return IsNarrow || Captions.Count == Film.Lines.Count;
    }

    private Caption? PlaceCaption(MapSpace space, Line line, int number)
    {
        if (SubjectOf(line) is not { } subject)
            return null;

        // Between crowded arrows there is no room, but there may be some where the message ends.
        var receiver = line.Callout.Subject is Hop hop ? BoxOf(hop.Message.To) : subject;
        var sentence = IsNarrow
            ? null
            : space.PlaceSentence(line, number, subject) ?? space.PlaceSentence(line, number, receiver);
        return sentence ?? space.PlaceNumber(line, number, subject) ?? space.PlaceNumber(line, number, receiver);
    }
}
