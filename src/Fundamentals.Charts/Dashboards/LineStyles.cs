namespace Fundamentals.Charts;

/// <summary>
/// Gives lines of one name the same look in every panel and run. The usual names for demand, success, backlog and
/// failure also keep their colors from one dashboard to the next, and other lines get the colors that are left.
/// </summary>
internal sealed class LineStyles
{
    // Only whole names count, because "not served" and "served stale" aren't successes.
    private static readonly (string Color, double Width, string[] Names)[] Meanings =
    [
        (Palette.Demand, 1.5, ["offered load", "requests", "requested", "sent", "placed"]),
        (Palette.Success, 2.5, ["goodput", "responses", "served", "succeeded", "answered in time", "paid"]),
        (Palette.Waiting, 2, ["backlog", "queued", "waiting", "wait", "lag", "age", "dead letters"]),
        (Palette.Harm, 2, ["errors", "failed", "lost", "timed out", "wasted"]),
    ];

    // A baseline usually comes first, and then the line that matters. Neighbors differ in width as well as color.
    private static readonly (string Color, double Width)[] Others =
    [
        (Palette.Ink, 1.5), (Palette.Success, 2.5), (Hue.Purple.Line.Light, 1.5), (Hue.Green.Line.Light, 2.5),
        (Palette.Waiting, 2), (Palette.Neutral, 2.5),
    ];

    private static readonly string[] Dashes = ["solid", "dot", "dashdot", "longdash"];

    private static readonly Look Theory = new(Palette.Reference, 1.5, "dash");

    private readonly Dictionary<string, Look> _looks = new(StringComparer.Ordinal);

    public LineStyles(DashboardRun run)
    {
        var panels = run.Panels
            .Select(panel => panel.Lines.Where(line => !line.IsTheory).Select(line => line.Name).ToList()).ToList();
        var chosen = run.Panels.SelectMany(panel => panel.Lines).Where(line => line.Color is not null).ToList();
        var all = panels.SelectMany(names => names).Distinct(StringComparer.Ordinal).ToList();
        var taken = all.SelectMany(PensFor).Select(pen => pen.Color).Concat(chosen.Select(line => line.Color!));
        var free = Others.ExceptBy(taken, pen => pen.Color).DefaultIfEmpty(Others[^1]).ToArray();
        foreach (var name in all)
        {
            var neighbors = panels.Where(names => names.Contains(name)).SelectMany(names => names).ToList();

            // A line on its own needs no color to tell it apart, and any color would suggest a meaning.
            var pens = PensFor(name) is [_] known ? known : neighbors.TrueForAll(name.Equals) ? [Others[^1]] : free;
            _looks[name] = Dashes.SelectMany(_ => pens, (dash, pen) => new Look(pen.Color, pen.Width, dash))
                .MinBy(look => (neighbors.Count(other => _looks.GetValueOrDefault(other) == look),
                    look.Dash != Dashes[0], _looks.ContainsValue(look)))!;
        }
    }

    public string ColorOf(Series line) => line.Color ?? LookOf(line).Color;

    public DynamicObj.DynamicObj Of(Series line) =>
        Attributes.Of(("color", ColorOf(line)), ("width", LookOf(line).Width), ("dash", LookOf(line).Dash));

    private static (string Color, double Width)[] PensFor(string name) =>
    [
        .. Meanings.Where(meaning => meaning.Names.Contains(name, StringComparer.OrdinalIgnoreCase))
            .Select(meaning => (meaning.Color, meaning.Width)),
    ];

    private Look LookOf(Series line) => line.IsTheory ? Theory
        : line.Color is { } color ? new(color, color == Palette.Demand ? 1.5 : 2.5, Dashes[0])
        : _looks.GetValueOrDefault(line.Name, Theory);

    private sealed record Look(string Color, double Width, string Dash);
}
