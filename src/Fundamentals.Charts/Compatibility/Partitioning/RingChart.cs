using System.ComponentModel;
using Fundamentals.Partitioning;
using Plotly.NET;

namespace Fundamentals.Charts;

/// <summary>
/// Draws a <see cref="ConsistentHashRing"/> as a circle with each range colored by its owner. It can also show keys,
/// and marks the points if there are at most 60.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static partial class RingChart
{
    /// <summary>The maximum number of keys that are drawn. Later ones are omitted.</summary>
    public const int MaxKeys = 500;

    /// <summary>With more points than this, only the colored ranges are drawn.</summary>
    private const int MaxPointsDrawn = 60;

    private const int MaxPointsNamed = 12;

    /// <summary>Draws a ring.</summary>
    /// <param name="ring">A ring with at least one node.</param>
    /// <param name="keys">
    /// The keys to draw. Up to 16 are shown with their names and the path to their owners. Default: none.
    /// </param>
    /// <param name="colors">The nodes' colors. By default, they are assigned in node order.</param>
    /// <param name="title">The title. By default, it says how uneven the nodes' shares are.</param>
    /// <exception cref="ArgumentException">The ring has no nodes.</exception>
    public static Picture Of(ConsistentHashRing ring, IEnumerable<string>? keys = null, NodeColors? colors = null, string? title = null)
    {
        ArgumentNullException.ThrowIfNull(ring);
        if (ring.Nodes.Count == 0)
            throw new ArgumentException("The ring has no nodes, so there is nothing to draw; add one first.", nameof(ring));
        colors ??= NodeColors.Of(ring.Nodes);
        var all = keys?.ToList() ?? [];
        var drawn = all.Take(MaxKeys).Select(key => RingKey.Of(ring, key)).ToList();
        var traces = Bands(ring, colors).Concat(RingLabels.Draw(Labels(ring, drawn))).ToList();
        if (ring.Points.Count <= MaxPointsDrawn)
            traces.Add(Points(ring, colors));
        if (drawn.Count > 0)
            traces.AddRange(RingKeys.Draw(drawn, colors));

        title ??= RingText.Title(ring);
        var middle = $"{Numbers.Of(ring.Nodes.Count, "node")}<br>{Numbers.Of(ring.Points.Count, "point")}<br>↻ clockwise";
        return Picture.Of(traces, RingLayout.Of(middle, "share of the ring"), title, RingText.Describe(ring, title, all));
    }

    private static IEnumerable<Trace> Bands(ConsistentHashRing ring, NodeColors colors)
    {
        var arcs = RingArcs.Of(ring).ToLookup(arc => arc.Node, StringComparer.Ordinal);
        foreach (var node in ring.Nodes)
        {
            var name = PlotlyText.Literal(node);
            var own = arcs[node].ToList();
            yield return new Trace("barpolar").With(
                ("name", $"{name} {Numbers.Percent(ring.OwnedShare(node))}"),
                ("theta", own.Select(arc => RingArcs.RoundAngle(arc.Middle)).ToArray()),
                ("width", own.Select(arc => arc.Width).ToArray()),
                ("r", own.Select(_ => RingSize.BandOuter - RingSize.BandInner).ToArray()),
                ("base", RingSize.BandInner),
                ("marker", colors.MarkerOf(node)),
                ("hoverinfo", "text"),
                ("hovertext", $"{name} owns {Numbers.Percent(ring.OwnedShare(node))} of the ring,<br>in {Numbers.Of(own.Count, "range")}"));
        }
    }

    private static IReadOnlyList<RingLabel> Labels(ConsistentHashRing ring, IReadOnlyList<RingKey> keys)
    {
        var points = ring.Points.Count <= MaxPointsNamed ? ring.Points : [];
        return [.. RingLayout.Quarters, .. points.Select(p => new RingLabel(RingLabelKind.Point, RingArcs.AngleOf(p.Position), p.Node)), .. RingKeys.Labels(keys)];
    }

    private static Trace Points(ConsistentHashRing ring, NodeColors colors)
    {
        var names = ring.Points.Select(p => PlotlyText.Literal(p.Node)).ToArray();
        var hover = ring.Points.Select((p, i) => $"point of {names[i]}<br>at {p.Position:N0}<br>({Numbers.Percent(p.Position / Math.Pow(2, 64))} of the way around)");
        return new Trace("scatterpolar").With(
            ("name", "points"),
            ("showlegend", false),
            ("mode", "markers"),
            ("theta", ring.Points.Select(p => RingArcs.AngleOf(p.Position)).ToArray()),
            ("r", ring.Points.Select(_ => RingSize.Middle).ToArray()),
            ("cliponaxis", false),
            ("marker", Attributes.Of(
                ("size", ring.Points.Count <= MaxPointsNamed ? 14 : 9),
                ("color", ring.Points.Select(p => colors[p.Node]).ToArray()),
                ("line", Attributes.Of(("color", Palette.Ink), ("width", 1.5))))),
            ("hoverinfo", "text"),
            ("hovertext", hover.ToArray()));
    }
}
