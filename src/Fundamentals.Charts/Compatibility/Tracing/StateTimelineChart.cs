using System.ComponentModel;
using Plotly.NET;
using Trace = Fundamentals.Simulator.Trace;

namespace Fundamentals.Charts;

/// <summary>A timeline of each node's state, such as leader or follower, built from the notes in a trace.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class StateTimelineChart
{
    private const int FewSegments = 20;

    // The fraction of the height that the states take when they are drawn below lines.
    private const double ShareBelowLines = 0.14;

    /// <summary>Draws the states.</summary>
    /// <param name="trace">The trace.</param>
    /// <param name="stateOf">Maps a note to a state, or to null to ignore it. By default, every note is a state.</param>
    /// <param name="title">The title. By default, it says how often the states change.</param>
    /// <exception cref="ArgumentException">No note in the trace describes a state.</exception>
    public static Picture Of(Trace trace, Func<string, string?>? stateOf = null, string? title = null) => Draw(trace, stateOf, title, null, []);

    /// <summary>Draws the states below a line chart with the same time axis.</summary>
    /// <param name="trace">The trace.</param>
    /// <param name="stateOf">Maps a note to a state, or to null to ignore it.</param>
    /// <param name="title">The title.</param>
    /// <param name="y">The vertical axis of the lines.</param>
    /// <param name="lines">The lines, at least one. Their x values are seconds since the simulation started.</param>
    /// <exception cref="ArgumentException">
    /// There are no lines, a line can't be drawn, or no note in the trace describes a state.
    /// </exception>
    public static Picture Of(Trace trace, Func<string, string?> stateOf, string title, Axis y, params IReadOnlyList<Series> lines)
    {
        ArgumentNullException.ThrowIfNull(stateOf);
        ArgumentException.ThrowIfNullOrWhiteSpace(title);
        ArgumentNullException.ThrowIfNull(y);
        ArgumentNullException.ThrowIfNull(lines);
        if (lines.Count == 0)
            throw new ArgumentException("There is no line to draw above the states; give at least one series.", nameof(lines));
        return Draw(trace, stateOf, title, y, lines);
    }

    private static Picture Draw(Trace trace, Func<string, string?>? stateOf, string? title, Axis? y, IReadOnlyList<Series> lines)
    {
        Traceable.Require(trace);
        var segments = StateSegment.Of(trace, stateOf ?? (note => note));
        if (segments.Count == 0)
            throw new ArgumentException("No note in the trace describes a state with a duration. Write notes with node.Note(\"leader\"), or check stateOf.", nameof(trace));
        string[] nodes = [.. trace.Names.Where(name => segments.Any(segment => segment.Node == name))];
        var states = segments.OrderBy(segment => segment.From).Select(segment => segment.State).Where(state => state != StateSegment.Down).Distinct(StringComparer.Ordinal).ToList();
        var colors = NodeColors.Of(states);
        if (segments.Any(segment => segment.State == StateSegment.Down))
            states.Add(StateSegment.Down);
        var clock = new ChartClock(trace.Events.Max(happened => happened.At) - segments.Min(segment => segment.From));
        Plotly.NET.Trace[] traces = [.. states.Select(state => Bars(state, [.. segments.Where(segment => segment.State == state)], colors, clock, segments.Max(s => s.To) - segments.Min(s => s.From)))];
        var changes = segments.Count - nodes.Length;
        title ??= $"{Numbers.List(nodes)} {(changes == 0 ? (nodes.Length == 1 ? "never changes state" : "never change state") : $"{(nodes.Length == 1 ? "changes" : "change")} state {(changes == 1 ? "once" : $"{Numbers.Count(changes)} times")}")} in {clock.Rough(segments.Max(s => s.To) - segments.Min(s => s.From))}";
        if (y is not null)
            return DrawBelow([.. lines.Select(line => InUnitOf(clock, line))], y, traces, nodes, clock, title, Describe(segments, nodes, clock));
        return Picture.Of(traces, LayoutOf(nodes, clock, Legend.HeightOf(traces, Legend.WidthBeside(nodes))), title, $"{title}. {Describe(segments, nodes, clock)}");
    }

    private static Series InUnitOf(ChartClock clock, Series line) => line with { Points = [.. line.Points.Select(point => (clock.Of(TimeSpan.FromSeconds(point.X)), point.Y))] };

    private static Picture DrawBelow(Series[] lines, Axis y, Plotly.NET.Trace[] states, string[] nodes, ChartClock clock, string title, string description)
    {
        const double gap = 0.06;
        var time = new Axis("time", clock.Unit);
        foreach (var line in lines)
            LineChart.Check(line, time, y);

        // The states get the first colors, so that the lines get different ones.
        Plotly.NET.Trace[] traces = [.. lines.Select((line, i) => LineChart.Trace(line, states.Length + i, time, y).With(("yaxis", "y2"), ("legendrank", i + 1))), .. states];
        var legend = Legend.HeightOf(traces);
        var layout = LayoutOf(nodes, clock, legend).With(("height", HouseStyle.Height + Legend.ExtraOf(legend)));
        ((Plotly.NET.LayoutObjects.LinearAxis)layout.GetPropertyValue("yaxis")).With(
            ("domain", new[] { 0, ShareBelowLines }), ("title", Attributes.Of(("text", "state"))), ("showticklabels", nodes.Length > 1));
        layout.With(("yaxis2", LineChart.Draw(y, lines.SelectMany(line => line.Points.Select(point => point.Y))).With(("domain", new[] { ShareBelowLines + gap, 1 }))));
        return Picture.Of(traces, layout, title, $"{title}. {string.Join(" ", lines.Select(line => LineChart.Describe(line, time, y)))} {description}");
    }

    private static Plotly.NET.Trace Bars(string state, IReadOnlyList<StateSegment> segments, NodeColors colors, ChartClock clock, TimeSpan all)
    {
        const double roomPerLetter = 0.012;
        var isDown = state == StateSegment.Down;
        var marker = isDown ? Attributes.Of(("color", Palette.Quiet), ("pattern", Attributes.Of(("shape", "/"), ("fgcolor", Palette.Reference), ("bgcolor", Palette.Paper), ("solidity", 0.2)))) : colors.MarkerOf(state);
        var literal = PlotlyText.Literal(state);
        return new Plotly.NET.Trace("bar").With(
            ("name", literal),
            ("orientation", "h"),
            ("y", segments.Select(segment => PlotlyText.Literal(segment.Node)).ToArray()),
            ("base", segments.Select(segment => clock.Of(segment.From)).ToArray()),
            ("x", segments.Select(segment => clock.Of(segment.Length)).ToArray()),
            ("marker", marker.With(("line", Attributes.Of(("color", Palette.Paper), ("width", 1))))),
            ("text", segments.Select(segment => !isDown && segment.Length / all >= (state.Length + 1) * roomPerLetter ? literal : string.Empty).ToArray()),
            ("textposition", "inside"),
            ("insidetextanchor", "middle"),
            ("textangle", 0),
            ("textfont", Attributes.Of(("color", isDown ? Palette.Ink : Palette.TextOn(colors[state])))),
            ("hoverinfo", "text"),
            ("hovertext", segments.Select(segment => $"{PlotlyText.Literal(segment.Node)}: {literal}<br>{clock.Text(segment.From)} to {clock.Text(segment.To)}, for {clock.Text(segment.Length)}").ToArray()));
    }

    private static Layout LayoutOf(string[] nodes, ChartClock clock, int legend) => new Layout().With(
        ("barmode", "overlay"),
        ("bargap", 0.35),
        ("height", Math.Max(300, 190 + (nodes.Length * 44)) + Legend.ExtraOf(legend)),
        ("hovermode", "closest"),
        ("xaxis", Attributes.Axis($"time ({clock.Unit})", ("separatethousands", true), ("exponentformat", "none"), ("zeroline", false))),
        ("yaxis", Attributes.Axis(
            "node or client",
            ("type", "category"),
            ("categoryorder", "array"),
            ("categoryarray", nodes.Select(PlotlyText.Literal).ToArray()),
            ("autorange", "reversed"),
            ("ticks", "outside"),
            ("tickcolor", Palette.Paper))),
        ("showlegend", true),
        ("legend", Attributes.Of(("orientation", "h"), ("x", 0), ("y", 1.02), ("yanchor", "bottom"))),
        ("margin", Attributes.Of(("t", HouseStyle.TopMargin + legend))));

    private static string Describe(IReadOnlyList<StateSegment> segments, string[] nodes, ChartClock clock)
    {
        var rows = nodes.Select(node =>
        {
            var own = segments.Where(segment => segment.Node == node).OrderBy(segment => segment.From).ToList();
            return segments.Count <= FewSegments
                ? $"{node}: {string.Join(", ", own.Select(segment => $"{segment.State} from {clock.Text(segment.From)} to {clock.Text(segment.To)}"))}"
                : $"{node}: {string.Join(", ", own.GroupBy(segment => segment.State).Select(state => $"{state.Key} for {clock.Text(new TimeSpan(state.Sum(segment => segment.Length.Ticks)))}"))}";
        });
        return $"State timeline. {string.Join("; ", rows)}.";
    }
}
