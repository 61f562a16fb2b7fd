using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Chooses a storyboard's moments when its author hasn't.</summary>
internal static class DefaultMoments
{
    private const int MaxFaults = 2;

    public static List<CaptionedMoment> Of(Trace trace)
    {
        var end = trace.Events is [.., var last] ? last.At : TimeSpan.Zero;
        var results = trace.Events
            .Where(happened => happened is { Kind: TraceKind.Note, Detail: not Client.Done }
                && !trace.Nodes.Contains(happened.Node))
            .Reverse().DistinctBy(note => note.Node).Reverse()
            .Select(note => Moment(note.At, $"{note.Node} {note.Detail}"));
        var leaders = Words.NewLeaders(trace).Where(change => change.At > TimeSpan.Zero && change.At <= end)
            .Select(change => Moment(change.At, $"{change.Node} is {change.State.Role}"));
        var faults = Incident.Of(trace).ConvertAll(incident => Moment(incident.Event.At, Name(incident)));
        var decisions = Decisions.Of(trace).Take(Decisions.MaxTold).Select(note => Moment(note.At, $"{note.Node} decides"));
        var violation = trace.Whole.Invariants?.Violation;
        var broken = violation is null ? default(TimeSpan?) : violation.At < end ? violation.At : end;
        List<CaptionedMoment> harm = broken is { } at ? [Moment(at, $"Now {violation!.What}")] : [];

        // Several events of one instant share a panel, under the heading that comes first here.
        List<CaptionedMoment> headings =
        [
            .. results, .. leaders, .. harm, Moment(TimeSpan.Zero, "At the start"), .. faults, .. decisions,
            Moment(end, "In the end"),
        ];
        var times = harm.Concat(faults.Take(MaxFaults)).Concat(results).Concat(decisions).Concat(leaders).Concat(faults)
            .Select(moment => moment.At).Append(TimeSpan.Zero).Prepend(end).Distinct().Take(Storyboard.MaxMoments);
        return [.. times.Order().Select(time => headings.First(one => one.At == time) with { IsFault = time == broken })];
    }

    private static CaptionedMoment Moment(TimeSpan at, string heading) => new(at, heading, Caption: "");

    private static string Name(Incident incident) => incident.Fault switch
    {
        null => "Fault: a message",
        { Kind: FaultKind.Crash or FaultKind.Pause } outage => Words.Sentence(outage).TrimEnd('.'),
        var fault => $"Fault: {Words.Label(fault)}",
    };
}
