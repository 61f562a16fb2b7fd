using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Chooses a storyboard's moments when its author hasn't.</summary>
internal static class DefaultMoments
{
    public static List<CaptionedMoment> Of(Trace trace)
    {
        var end = trace.Events is [.., var last] ? last.At : TimeSpan.Zero;
        var results = trace.Events
            .Where(happened => happened is { Kind: TraceKind.Note, Detail: not Client.Done }
                && !trace.Nodes.Contains(happened.Node))
            .Reverse().DistinctBy(note => note.Node).Reverse()
            .Select(note => Moment(note.At, $"{note.Node} {note.Detail}"));
        var leaders = trace.States.Where(change => change.State.Role is "leader" or "primary")
            .DistinctBy(change => (change.Node, change.State.Term))
            .Select(change => Moment(change.At, $"{change.Node} is {change.State.Role}"));
        var faults = trace.Events.Where(happened => happened.Detail is FaultChange { Begins: true })
            .Select(happened => Moment(happened.At, Name(((FaultChange)happened.Detail!).Fault)));
        var changes = leaders.Concat(faults).Where(moment => moment.At > TimeSpan.Zero && moment.At <= end)
            .DistinctBy(moment => moment.At);
        var chosen = results.Concat(changes).Take(Storyboard.MaxMoments - 2).OrderBy(moment => moment.At);
        List<CaptionedMoment> moments = [Moment(TimeSpan.Zero, "At the start"), .. chosen];
        return moments[^1].At < end ? [.. moments, Moment(end, "In the end")] : moments;
    }

    private static CaptionedMoment Moment(TimeSpan at, string heading) => new(at, heading, Caption: "");

    private static string Name(Fault fault) =>
        fault.Kind is FaultKind.Crash or FaultKind.Pause
            ? Words.Sentence(fault).TrimEnd('.')
            : $"Fault: {Words.Label(fault)}";
}
