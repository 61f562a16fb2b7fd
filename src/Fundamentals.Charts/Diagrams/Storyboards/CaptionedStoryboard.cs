using Fundamentals.Charts.Diagrams;
using Fundamentals.Simulator;

namespace Fundamentals.Charts;

/// <summary>One panel of a <see cref="CaptionedStoryboard"/>.</summary>
/// <param name="At">The time since the start. The panel includes what happened at that time.</param>
/// <param name="Heading">A few words that name the moment.</param>
/// <param name="Caption">The text below the nodes.</param>
/// <param name="IsFault">Whether the panel is outlined in red, as the moment at which something goes wrong.</param>
public sealed record CaptionedMoment(TimeSpan At, string Heading, string Caption, bool IsFault = false)
{
    /// <summary>Gets the nodes that have lost their data for good, which a crash alone doesn't do. Default: none.</summary>
    public IReadOnlyList<string> Destroyed { get; init; } = [];

    /// <summary>
    /// Gets roles to show instead of the recorded ones, by node, such as for a leader that doesn't know that it has been
    /// replaced. Default: none.
    /// </summary>
    public IReadOnlyDictionary<string, string> Roles { get; init; } = new Dictionary<string, string>();
}

/// <summary>A <see cref="Storyboard"/> with your own captions, which can say why a node did something.</summary>
/// <remarks>The captions don't come from the run, so compute any that depend on its result.</remarks>
public static class CaptionedStoryboard
{
    private const int MaxCaptionLength = 300;

    /// <summary>Draws a run at some moments, two to a row.</summary>
    /// <param name="trace">The run's trace.</param>
    /// <param name="title">What the diagram shows.</param>
    /// <param name="moments">One to eight moments, in order of time.</param>
    /// <param name="colorOf">Gives a value's color, like <see cref="LifelineOptions.ColorOf"/>.</param>
    /// <exception cref="ArgumentException">The title is empty, there's no state, or the moments are wrong.</exception>
    public static Diagram Of(
        Trace trace, string title, IReadOnlyList<CaptionedMoment> moments, Func<string, int>? colorOf = null)
    {
        ArgumentNullException.ThrowIfNull(trace);
        ArgumentException.ThrowIfNullOrWhiteSpace(title);
        ArgumentNullException.ThrowIfNull(moments);
        if (trace.States.Count == 0)
            throw new ArgumentException("The trace has no state. Call sim.RecordState() before the run.", nameof(trace));
        if (moments.Count is 0 or > 8 || moments.Zip(moments.Skip(1)).Any(pair => pair.First.At > pair.Second.At))
            throw new ArgumentException("Give 1 to 8 moments, in order of time.", nameof(moments));

        var states = trace.States.ToLookup(change => change.Node, StringComparer.Ordinal);
        var faults = FaultSpan.Of(trace.Whole.Events, TimeSpan.Zero, moments[^1].At);
        var panels = moments.Select(moment => new Panel(
            moment.At,
            moment.Heading,
            [.. trace.Nodes.Where(states.Contains).Select(node => (node, StateAt(node, states[node], moment)))],
            [.. faults.Where(span => span.Begin <= moment.At && !(span.End <= moment.At)).Select(span => span.Fault)])
        {
            Caption = Font.Clean(moment.Caption, MaxCaptionLength),
            IsViolation = moment.IsFault,
            Destroyed = moment.Destroyed,
        }).ToList();
        var howToRead = panels.Exists(panel => panel.HasLogs)
            ? "Each row is a node's log, colored by term. An entry is dashed until that node knows that it's committed."
            : "Each row shows what one node holds.";
        return Storyboard.Draw(title, howToRead, panels, colorOf);
    }

    private static NodeState StateAt(string node, IEnumerable<StateChange> changes, CaptionedMoment moment)
    {
        if (moment.Destroyed.Contains(node))
            return new NodeState("destroyed");
        var state = changes.LastOrDefault(change => change.At <= moment.At)?.State ?? new NodeState(Value: null);
        return moment.Roles.TryGetValue(node, out var role) ? state with { Role = role } : state;
    }
}
