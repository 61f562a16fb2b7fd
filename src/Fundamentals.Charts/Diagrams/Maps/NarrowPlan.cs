namespace Fundamentals.Charts.Diagrams;

/// <summary>Stands a map upright for a phone: its columns run from the top, and its rows from the left.</summary>
internal sealed class NarrowPlan(Film film, List<ActorBox> actors, IReadOnlyList<MapPlace> places)
{
    /// <summary>A phone shows this nearly at full size.</summary>
    public const double Width = 390;

    private const double Margin = 10;
    private const double ColumnPitch = 220;
    private const double Stagger = 140;

    // How wide a box may grow to spread its arrows, if it has its level to itself and if it shares it.
    private const double LoneWidth = 230;
    private const double SharedWidth = 116;

    private readonly Dictionary<string, MapPlace> _shares = FloorPlan.SharesOf(places);

    /// <summary>Lists plans from the best. The later ones lower some boxes that have no room side by side.</summary>
    public IEnumerable<FloorPlan> List()
    {
        Predicate<double>[] loweredRows =
            [_ => false, row => row is > 0 and < 1, row => row is 0 or 1, row => row == 1, row => row == 0];
        return loweredRows.Select(ListLevels).DistinctBy(levels => string.Join(' ', levels.Select(at => at.Column)))
            .Select(Plan);
    }

    private FloorPlan Plan(List<MapPlace> levels)
    {
        var height = levels.Max(place => place.Column) + (2 * (FloorPlan.RowMargin + Margin));
        var byName = levels.ToDictionary(place => place.Name, StringComparer.Ordinal);
        return new(new(0, 0, Width, height), actors.ConvertAll(actor => Place(actor, byName)));
    }

    // Each place's column becomes its distance from the top, in pixels.
    private List<MapPlace> ListLevels(Predicate<double> isLowered)
    {
        var columns = _shares.Values.GroupBy(place => place.Column).ToList();
        var staggered = columns.FindAll(column => IsCrowded([.. column.Select(place => place.Name)])
            && column.DistinctBy(place => isLowered(place.Row)).Count() > 1);
        return [.. _shares.Values.Select(place => place with { Column = LevelOf(place) })];

        double LevelOf(MapPlace own)
        {
            var steps = staggered.Count(each => each.Key == own.Column ? isLowered(own.Row) : each.Key < own.Column);
            return (own.Column * ColumnPitch * (columns.Count - 1)) + (steps * Stagger);
        }
    }

    private bool IsCrowded(List<string> neighbors) =>
        neighbors.Count > 2 || neighbors.SelectMany(film.PeersOf).Any(neighbors.Contains);

    private ActorBox Place(ActorBox actor, Dictionary<string, MapPlace> levels)
    {
        var (_, level, across) = levels[actor.Name];
        var peers = film.PeersOf(actor.Name).Select(peer => levels[peer]).ToList();
        var upOrDown = FloorPlan.MostOnOneSide(peers.Select(peer => peer.Column), level);
        var beside = FloorPlan.MostOnOneSide(from peer in peers where peer.Column == level select peer.Row, across);
        var room = levels.Values.Count(other => other.Column == level) > 1 ? SharedWidth : LoneWidth;
        var width = Math.Max(actor.Box.Width, Math.Min(room, Ports.LengthFor(upOrDown, Ports.LaneWidth)));
        var height = FloorPlan.HeightOf(actor, beside, Ports.NarrowLaneHeight);
        var left = Math.Round(Margin + (across * (Width - (2 * Margin) - width)));
        var top = Math.Round(Margin + FloorPlan.RowMargin + level - (height / 2));
        return actor.MoveTo(new(left, top, width, height));
    }
}
