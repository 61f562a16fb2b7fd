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
        (Palette.Ink, 1.5, ["offered load", "requests", "requested", "sent", "placed"]),
        (Palette.ColorOf(0), 3, ["goodput", "responses", "served", "succeeded", "answered in time", "paid"]),
        (Palette.ColorOf(4), 2, ["backlog", "queued", "waiting", "wait", "lag", "age", "dead letters"]),
        (Palette.FaultText, 2, ["errors", "failed", "lost", "timed out"]),
    ];

    // A baseline usually comes first, and then the line that matters. Neighbors differ in width as well as color.
    private static readonly (string Color, double Width)[] Others =
    [
        (Palette.Ink, 1.5), (Palette.ColorOf(0), 3), (Hue.Purple.Line.Light, 1.5), (Hue.Green.Line.Light, 3),
        (Palette.ColorOf(4), 2), (Palette.Reference, 3),
    ];

    private static readonly string[] Dashes = ["solid", "dot", "dashdot", "longdash"];

    private static readonly Look Theory = new(Palette.Reference, 1.5, "dash");

    private readonly Dictionary<string, Look> _looks = new(StringComparer.Ordinal);

    public LineStyles(DashboardRun run)
    {
        var panels = run.Panels
            .Select(panel => panel.Lines.Where(line => !line.IsTheory).Select(line => line.Name).ToList()).ToList();
        var all = panels.SelectMany(names => names).Distinct(StringComparer.Ordinal).ToList();
        var free = Others.ExceptBy(all.SelectMany(PensFor).Select(pen => pen.Color), pen => pen.Color).ToArray();
        foreach (var name in all)
        {
            var neighbors = panels.Where(names => names.Contains(name)).SelectMany(names => names).ToList();

            // A line on its own is filled, and a black area would look like an outage.
            var pens = PensFor(name) is [_] known ? known
                : Array.FindAll(free, pen => pen.Color != Palette.Ink || !neighbors.TrueForAll(name.Equals));
            _looks[name] = Dashes.SelectMany(_ => pens, (dash, pen) => new Look(pen.Color, pen.Width, dash))
                .MinBy(look => (neighbors.Count(other => _looks.GetValueOrDefault(other) == look),
                    look.Dash != Dashes[0], _looks.ContainsValue(look)))!;
        }
    }

    /// <summary>Gives the line's color, in a darker shade if small text isn't readable in it.</summary>
    public string TextColorOf(Series line) => ColorOf(line) == Palette.ColorOf(4) ? Palette.Waiting : ColorOf(line);

    public DynamicObj.DynamicObj Of(Series line) =>
        Attributes.Of(("color", ColorOf(line)), ("width", LookOf(line).Width), ("dash", LookOf(line).Dash));

    private static (string Color, double Width)[] PensFor(string name) =>
    [
        .. Meanings.Where(meaning => meaning.Names.Contains(name, StringComparer.OrdinalIgnoreCase))
            .Select(meaning => (meaning.Color, meaning.Width)),
    ];

    private string ColorOf(Series line) => LookOf(line).Color;

    private Look LookOf(Series line) => line.IsTheory ? Theory : _looks.GetValueOrDefault(line.Name, Theory);

    private sealed record Look(string Color, double Width, string Dash);
}
