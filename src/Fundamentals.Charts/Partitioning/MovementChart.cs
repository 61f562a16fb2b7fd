using Fundamentals.Partitioning;
using Plotly.NET;

namespace Fundamentals.Charts;

/// <summary>
/// A bar chart of key movement, with a bar for each node's keys before a change. Keys that stay are gray, and keys that
/// move have the color of their new node.
/// </summary>
public static class MovementChart
{
    /// <summary>Draws which keys move and where.</summary>
    /// <param name="movement">The movement.</param>
    /// <param name="colors">The nodes' colors. By default, they are assigned in node order.</param>
    /// <param name="title">The title. By default, it says how many keys move.</param>
    public static Picture Of(Movement movement, NodeColors? colors = null, string? title = null)
    {
        ArgumentNullException.ThrowIfNull(movement);
        var sources = movement.NodesBefore;
        var nodes = sources.Union(movement.NodesAfter, StringComparer.Ordinal).ToList();
        var targets = nodes.Where(node => movement.Counts.Any(count => !count.Stays && count.To == node));
        colors ??= NodeColors.Of(nodes);
        title ??= $"{Numbers.Percent(movement.Fraction)} of the keys move: {Numbers.Count(movement.Moves.Count)} of {Numbers.Count(movement.KeyCount)}";

        var rows = new MovementRows(movement);
        List<Trace> traces = [Bars("stay", Palette.Quiet, Attributes.Of(("color", Palette.Quiet)), rows.Values(count => count.Stays), rows)];
        traces.AddRange(targets.Select(target =>
            Bars($"go to {target}", colors[target], colors.MarkerOf(target), rows.Values(count => !count.Stays && count.To == target), rows)));
        var marks = rows.Nodes.Select((node, i) => new Mark(
            node, Palette.Ink, Mark.Box(0, rows.Beside(i).Length > 0 ? rows.End : rows.Total(i), i + 0.4, i - 0.4)));
        var lanes = SheetRow.OfLanes("node before the change", laneHeight: 44, [.. marks]);
        var scale = Scale.Between(0, rows.End, "keys (count)");
        return Picture.From(new Sheet(title, MovementText.Describe(movement), traces, scale, lanes)
        {
            Subtitle = MovementText.Summary(movement) ?? "",
            HasLegend = true,
            XAxis = [("tickformat", ",d")],
            Annotations = rows.Nodes.Select((_, i) => Beside(rows, i)).OfType<DynamicObj.DynamicObj>(),
        });
    }

    private static Trace Bars(string name, string color, DynamicObj.DynamicObj marker, int[] values, MovementRows rows)
    {
        var literal = PlotlyText.Literal(name);
        return new Trace("bar").With(
            ("name", literal),
            ("orientation", "h"),
            ("y", rows.Nodes.Select(PlotlyText.Literal).ToArray()),
            ("x", values),
            ("marker", marker.With(("line", Attributes.Of(("color", Palette.Paper), ("width", 1))))),
            ("text", values.Select(value => rows.HasRoomFor(value) ? Numbers.Count(value) : string.Empty).ToArray()),
            ("textposition", "inside"),
            ("insidetextanchor", "middle"),
            ("textangle", 0),
            ("textfont", Attributes.Of(("color", Palette.TextOn(color)))),
            ("hoverinfo", "text"),
            ("hovertext", rows.Nodes.Select((source, i) => $"of the keys of {PlotlyText.Literal(source)},<br>{Numbers.Count(values[i])} {literal}").ToArray()));
    }

    /// <summary>Labels a row with the numbers that don't fit inside its segments.</summary>
    private static DynamicObj.DynamicObj? Beside(MovementRows rows, int row) => rows.Beside(row) is not { Length: > 0 } text ? null : Attributes.Of(
        ("text", PlotlyText.Literal(text)),
        ("x", rows.Total(row)),
        ("y", row),
        ("xanchor", "left"),
        ("xshift", 4),
        ("showarrow", false));
}
