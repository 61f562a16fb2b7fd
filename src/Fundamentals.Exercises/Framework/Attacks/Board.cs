using System.Text.Json.Nodes;
using Fundamentals.Charts;
using Fundamentals.Charts.Diagrams;

namespace Fundamentals.Exercises.Attacks;

/// <summary>Lists where a run's picture takes clicks. See board.ts.</summary>
internal sealed class Board(PickedRun run, Diagram picture, AttackOptions options)
{
    private const string OnArrow = "arrow";
    private const string OnFaintArrow = "faint";
    private const string OnBar = "bar";

    private readonly LifelineMap _map = picture.Map!;
    private readonly PickMenu _menu = new(run, options);

    public JsonArray Spots()
    {
        var drawn = run.Messages.FindAll(message => _map.ArrowOf(message.Flight) is not null);
        var onArrows = drawn.ConvertAll(SpotOf);
        var onBars = _menu.Crashable.Intersect(_map.Lines).SelectMany(node => SpotsOf(node, drawn));
        var spots = onArrows.Concat(onBars).Where(spot => spot.Offers.Count > 0).ToList();
        var arrows = onArrows.Where(spot => spot.Kind is OnArrow).Select(spot => spot.Line).ToList();
        return [.. WithHandles(spots, arrows).OrderBy(spot => spot.At).Select(spot => spot.ToJson())];
    }

    private IEnumerable<ClickSpot> WithHandles(List<ClickSpot> spots, List<Leg> arrows)
    {
        var placer = new HandlePlacer(_map);
        var centers = spots.ConvertAll(spot => spot.Kind switch
        {
            OnArrow => placer.PlaceOnArrow(spot.Line, arrows),
            OnBar => placer.PlaceOnBar(spot.Line, arrows),
            _ => null,
        });
        return spots.Zip(centers, (spot, center) =>
            center is { } at ? spot with { Handle = placer.HandleAt(at) } : spot);
    }

    private ClickSpot SpotOf(NamedMessage message)
    {
        var arrow = _map.ArrowOf(message.Flight)!;
        var text = $"{message.Quote} from {message.From} to {message.To}, at {Words.Time(message.SentAt)}";
        var kind = arrow.IsFaint ? OnFaintArrow : OnArrow;
        return new(kind, text, message.SentAt, arrow.Path, [.. _menu.On(message)])
        {
            Group = string.Join(" ↔ ", _map.Lines.Where(line => line == message.From || line == message.To)),
            OnMap = FindArrow(picture.MapLayout, message),
            OnNarrowMap = FindArrow(picture.MapLayout?.Narrow, message),
        };
    }

    private static MapSpot? FindArrow(MapLayout? map, NamedMessage message) =>
        map?.ArrowOf(message.Flight.Sent.Id) is { } arrow
            ? new(arrow.Path, arrow.IsFaded ? null : new(arrow.Handle, MapSpace.HandleRadius), arrow.Label)
            : null;

    private static MapSpot? FindBox(MapLayout? map, string node) =>
        map?.BoxOf(node) is { } box ? new(new(box.Middle(), box.Middle()), Handle: null, box) : null;

    // A bar has a spot from each of its node's steps to the next. Faint steps count only if it has no others.
    private IEnumerable<ClickSpot> SpotsOf(string node, List<NamedMessage> drawn)
    {
        var labeled = PickMenu.StepsOf(node, drawn.Where(message => !_map.ArrowOf(message.Flight)!.IsFaint));
        var steps = labeled is [] ? PickMenu.StepsOf(node, drawn) : labeled;
        foreach (var (index, step) in steps.Index())
        {
            var at = step.TimeAt(node)!.Value;
            var until = steps.ElementAtOrDefault(index + 1)?.TimeAt(node) ?? TimeSpan.MaxValue;
            var text = $"{node}, after it {(step.From == node ? "sends" : "gets")} {step.Quote} at {Words.Time(at)}";
            yield return new(OnBar, text, at, _map.PartOf(node, at, until), [.. _menu.After(node, step)])
            {
                Group = $"Crash {node}",
                OnMap = FindBox(picture.MapLayout, node),
                OnNarrowMap = FindBox(picture.MapLayout?.Narrow, node),
            };
        }
    }

    /// <summary>Where a spot is on the map: an arrow with its label, or a node's box.</summary>
    private sealed record MapSpot(Leg Line, Handle? Handle, Box Box);

    private sealed record ClickSpot(string Kind, string Text, TimeSpan At, Leg Line, List<Offer> Offers)
    {
        public Handle? Handle { get; init; }

        /// <summary>Gets what a long menu lists it under: its link or its node.</summary>
        public required string Group { get; init; }

        public MapSpot? OnMap { get; init; }

        public MapSpot? OnNarrowMap { get; init; }

        public JsonObject ToJson() => new()
        {
            ["kind"] = Kind,
            ["text"] = Text,
            ["group"] = Group,
            ["line"] = ToJson(Line),
            ["handle"] = ToJson(Handle),
            ["onMap"] = OnMap is null ? null : ToJson(OnMap),
            ["onNarrowMap"] = OnNarrowMap is null ? null : ToJson(OnNarrowMap),
            ["offers"] = new JsonArray([.. Offers.Select(ToJson)]),
        };

        private static JsonObject ToJson(MapSpot spot) => new()
        {
            ["line"] = ToJson(spot.Line),
            ["handle"] = ToJson(spot.Handle),
            ["box"] = new JsonArray((int)spot.Box.Left, (int)spot.Box.Top, (int)spot.Box.Width, (int)spot.Box.Height),
        };

        private static JsonArray ToJson(Leg line) =>
            new((int)line.From.X, (int)line.From.Y, (int)line.To.X, (int)line.To.Y);

        private static JsonObject? ToJson(Handle? handle) => handle is null
            ? null
            : new() { ["x"] = (int)handle.Center.X, ["y"] = (int)handle.Center.Y, ["room"] = (int)handle.Room };

        private static JsonObject ToJson(Offer offer) => new() { ["text"] = offer.Text, ["pick"] = offer.Pick.Token };
    }
}
