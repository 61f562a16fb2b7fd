namespace Fundamentals.Charts;

/// <summary>
/// Gives lines of one name the same look in every panel and run. The usual names for demand, success, backlog and
/// failure also keep their colors from one dashboard to the next, and no other line gets those colors.
/// </summary>
internal sealed class LineStyles
{
    private const double MinTextContrast = 4.5;

    // Only whole names count, because "not served" and "served stale" aren't successes.
    private static readonly (string Color, double Width, string[] Names)[] Meanings =
    [
        (Palette.Ink, 1.5, ["offered load", "requests", "requested", "sent", "placed"]),
        (Palette.ColorOf(0), 3, ["goodput", "responses", "served", "succeeded", "answered in time", "paid"]),
        (Palette.ColorOf(4), 2, ["backlog", "queued", "waiting", "wait", "lag", "age", "dead letters"]),
        (Palette.FaultText, 2, ["errors", "failed", "lost", "timed out"]),
    ];

    // Widths alternate, so that neighbors differ in more than color.
    private static readonly (string Color, double Width)[] Others =
        [(Palette.Reference, 3), (Palette.ColorOf(3), 2), (Palette.ColorOf(2), 3), (Palette.ColorOf(5), 2)];

    private static readonly string[] Dashes = ["solid", "dot", "dashdot", "longdash"];

    private static readonly Look Theory = new(Palette.Reference, 1.5, "dash");

    private readonly Dictionary<string, Look> _looks = new(StringComparer.Ordinal);

    public LineStyles(DashboardRun run)
    {
        var panels = run.Panels
            .Select(panel => panel.Lines.Where(line => !line.IsTheory).Select(line => line.Name).ToList()).ToList();
        foreach (var name in new SortedSet<string>(panels.SelectMany(names => names), StringComparer.Ordinal))
        {
            var neighbors = panels.Where(names => names.Contains(name)).SelectMany(names => names)
                .Select(_looks.GetValueOrDefault).ToList();
            _looks[name] = LooksFor(name).MinBy(look => neighbors.Count(look.Equals))!;
        }
    }

    /// <summary>Gives the line's color if small text is readable in it, and the normal text color otherwise.</summary>
    public string TextColorOf(Series line) =>
        Palette.ContrastOf(ColorOf(line), Palette.Paper) >= MinTextContrast ? ColorOf(line) : Palette.Ink;

    /// <summary>Gives a colored square if the label's text can't have the line's color.</summary>
    public string SwatchOf(Series line) =>
        TextColorOf(line) == ColorOf(line) ? "" : $"<span style=\"color:{ColorOf(line)}\">■</span> ";

    public DynamicObj.DynamicObj Of(Series line) =>
        Attributes.Of(("color", ColorOf(line)), ("width", LookOf(line).Width), ("dash", LookOf(line).Dash));

    private static IEnumerable<Look> LooksFor(string name)
    {
        var known = Meanings.Where(meaning => meaning.Names.Contains(name, StringComparer.OrdinalIgnoreCase))
            .Select(meaning => (meaning.Color, meaning.Width)).ToArray();
        var pens = known is [] ? Others : known;
        return Dashes.SelectMany(_ => pens, (dash, pen) => new Look(pen.Color, pen.Width, dash));
    }

    private string ColorOf(Series line) => LookOf(line).Color;

    private Look LookOf(Series line) => line.IsTheory ? Theory : _looks.GetValueOrDefault(line.Name, Theory);

    private sealed record Look(string Color, double Width, string Dash);
}
