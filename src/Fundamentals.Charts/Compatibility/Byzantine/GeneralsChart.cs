using System.ComponentModel;
using System.Runtime.CompilerServices;
using Fundamentals.Byzantine;
using Fundamentals.Simulator;
using Plotly.NET;
using Trace = Plotly.NET.Trace;

namespace Fundamentals.Charts;

/// <summary>
/// Draws Byzantine generals scenarios side by side from one general's point of view. The messages that he receives are
/// bold and the rest are faint, which shows whether he can tell the scenarios apart (Lamport, Shostak and Pease, 1982,
/// figures 1 and 2).
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static partial class GeneralsChart
{
    private const double PanelWidth = 4;

    /// <summary>The distance from a general's center to the end of an arrow.</summary>
    private const double Radius = 0.24;

    /// <summary>Draws the scenarios.</summary>
    /// <param name="title">The title.</param>
    /// <param name="seenBy">The name of the general whose view to show.</param>
    /// <param name="stories">
    /// Each scenario's caption and run. Use runs with two rounds, which tolerate one traitor.
    /// </param>
    /// <exception cref="ArgumentException">There are no scenarios, or one doesn't include the general.</exception>
    [OverloadResolutionPriority(1)] // Over the overload for Campaign, which an empty list also matches.
    public static Picture Of(
        string title, string seenBy, params IReadOnlyList<(string Caption, GeneralsScenario Scenario)> stories)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(title);
        ArgumentNullException.ThrowIfNull(stories);
        if (stories.Count == 0)
            throw new ArgumentException("There is no scenario to draw. Pass at least one.", nameof(stories));
        foreach (var (caption, scenario) in stories)
        {
            if (!scenario.Generals.Contains(seenBy))
                throw new ArgumentException($"There is no '{seenBy}' in '{caption}': {string.Join(", ", scenario.Generals)}.", nameof(seenBy));
        }

        Panel[] panels = [.. stories.Select((story, i) => new Panel(story.Caption, story.Scenario, seenBy, i * PanelWidth))];
        var layout = new Layout().With(
            ("height", 400),
            ("margin", Attributes.Of(("l", 16), ("r", 16), ("t", HouseStyle.TopMargin), ("b", 8))),
            ("xaxis", Attributes.Axis("scenario", ("visible", false), ("range", new[] { -PanelWidth / 2, (panels.Length - 0.5) * PanelWidth }))),
            ("yaxis", Attributes.Axis("general", ("visible", false), ("range", new[] { -1.25, 1.95 }))),
            ("showlegend", false),
            ("annotations", panels.SelectMany(panel => panel.Drawn()).ToArray()));
        return Picture.Of(panels.Select(panel => panel.Generals()), layout, title, $"{title}. {string.Join(" ", panels.Select(panel => panel.Describe()))}");
    }

    /// <summary>One scenario, with the generals on a circle and the commander at the top.</summary>
    private sealed class Panel(string caption, GeneralsScenario scenario, string seenBy, double middle)
    {
        private readonly Message[] _heard = [.. scenario.Trace.Events.Where(happened => happened.Kind == TraceKind.Deliver).Select(happened => happened.Message!)];

        public Trace Generals() => new Trace("scatter").With(
            ("mode", "markers"),
            ("x", scenario.Generals.Select(general => PlaceOf(general).X).ToArray()),
            ("y", scenario.Generals.Select(general => PlaceOf(general).Y).ToArray()),
            ("marker", Attributes.Of(
                ("size", 26),
                ("color", scenario.Generals.Select(general => scenario.Traitors.Contains(general) ? Palette.Harm : Palette.Reference).ToArray()),
                ("symbol", scenario.Generals.Select(general => scenario.Traitors.Contains(general) ? "x" : "circle").ToArray()))),
            ("hoverinfo", "text"),
            ("hovertext", scenario.Generals.Select(general => PlotlyText.Literal(RoleOf(general))).ToArray()));

        public IEnumerable<DynamicObj.DynamicObj> Drawn() =>
        [
            Text($"<b>{PlotlyText.Literal(caption)}</b>", middle, 1.8, Palette.Ink),
            .. scenario.Generals.Select(Name),
            .. _heard.SelectMany(Arrow),
        ];

        public string Describe() =>
            $"{caption}: {string.Join(", ", scenario.Generals.Select(RoleOf))}. {string.Join("; ", _heard.Select(message => $"{message.From} tells {message.To}: {message.Body}"))}.";

        private DynamicObj.DynamicObj Name(string general)
        {
            var (x, y) = PlaceOf(general);
            return Text(PlotlyText.Literal(RoleOf(general)), x, y + (y > 0.5 ? 0.33 : -0.48), Palette.Ink);
        }

        private string RoleOf(string general) => scenario.Traitors.Contains(general) ? $"{general} (traitor)" : general;

        private (double X, double Y) PlaceOf(string general)
        {
            var angle = Math.Tau * (0.25 + ((double)scenario.Generals.ToList().IndexOf(general) / scenario.Generals.Count));
            return (middle + (1.35 * Math.Cos(angle)), Math.Sin(angle));
        }

        private IEnumerable<DynamicObj.DynamicObj> Arrow(Message message)
        {
            var ((x0, y0), (x1, y1)) = (PlaceOf(message.From), PlaceOf(message.To));
            var length = Math.Sqrt(((x1 - x0) * (x1 - x0)) + ((y1 - y0) * (y1 - y0)));
            var (dx, dy) = ((x1 - x0) / length, (y1 - y0) / length);

            // Offset arrows in opposite directions, so that they don't overlap.
            var aside = _heard.Any(other => other.From == message.To && other.To == message.From) ? 0.1 : 0;
            var (fromX, fromY) = (x0 + (Radius * dx) - (aside * dy), y0 + (Radius * dy) + (aside * dx));
            var (toX, toY) = (x1 - (Radius * dx) - (aside * dy), y1 - (Radius * dy) + (aside * dx));
            var order = ((OralMessages.Word)message.Body).Order;
            var isSeen = message.To == seenBy;
            var color = !isSeen ? Palette.Quiet : order == Command.Attack ? Palette.ColorOf(0) : Palette.ColorOf(4);
            yield return Attributes.Of(
                ("text", string.Empty),
                ("x", toX),
                ("y", toY),
                ("ax", fromX),
                ("ay", fromY),
                ("axref", "x"),
                ("ayref", "y"),
                ("showarrow", true),
                ("arrowhead", 2),
                ("arrowwidth", isSeen ? 3.5 : 1.5),
                ("arrowsize", isSeen ? 0.8 : 1),
                ("arrowcolor", color));

            // The label goes on a single arrow, or beside one of a pair.
            var beside = 1.4 * aside;
            yield return Text(
                isSeen ? $"<b>{message.Body}</b>" : $"{message.Body}",
                ((fromX + toX) / 2) - (beside * dy),
                ((fromY + toY) / 2) + (beside * dx),
                isSeen ? Palette.Ink : Palette.Reference,
                aside > 0 ? null : Palette.Paper);
        }

        private static DynamicObj.DynamicObj Text(string text, double x, double y, string color, string? ground = null) => Attributes.Of(
            ("text", text),
            ("x", x),
            ("y", y),
            ("showarrow", false),
            ("font", Attributes.Of(("color", color))),
            ("bgcolor", ground ?? "rgba(0,0,0,0)"));
    }
}
