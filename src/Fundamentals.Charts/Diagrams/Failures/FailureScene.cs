using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Charts.Diagrams;

/// <summary>
/// Turns findings into a scene. To fit a long run, it fades the least relevant messages, which then take no room.
/// </summary>
internal sealed class FailureScene
{
    private const int MaxNotes = 6;

    // If long values alone make a picture too wide, its supporting messages may add this many pixels.
    private const double ExtraWidth = 100;

    private readonly FailedRun _run;
    private readonly List<Finding> _findings;
    private readonly Relevance _relevance;
    private readonly HashSet<long> _decisive;
    private readonly Scene _whole;

    public FailureScene(FailedRun run, List<Finding> findings, string verdict)
    {
        _run = run;
        _findings = findings;
        _relevance = new(run, findings);
        _decisive = [.. _relevance.Decisive.Select(flight => flight.Sent.Id)];
        var ends = _relevance.Decisive.SelectMany(flight => new[] { flight.Message.From, flight.Message.To });
        var whole = Scene.Of(run.Trace.Where(happened => happened.Id <= run.Events.Count), new()
        {
            Verdict = verdict,
            EndsAt = run.End,
            Involved = [.. findings.Select(finding => finding.Event.Node).Concat(ends).Intersect(run.Trace.Names)],
            Emphasize = _ => false,
            Routine = _ => false,
            ExplainHarm = happened =>
                findings.Find(finding => finding.IsHarm && finding.Event.Id == happened.Id)?.Text,
        });

        // Around a partition, the scene has already put each side's lines together.
        var keepsOrder = run.Trace.Homes.Count > 0 && whole.Faults.Any(span => Barriers.IsBetweenNodes(span.Fault));
        _whole = keepsOrder ? whole : whole with { Lines = LineOrder.Untangle(whole.Lines, _relevance.Ranked) };
    }

    /// <summary>Builds the scene with as many labeled messages as there is room for.</summary>
    public Scene Fit()
    {
        var smallest = With(_relevance.Decisive.Count);
        var allowed = TimeAxis.ByEvents(smallest, []) is { Fits: false } wide ? wide.Right + ExtraWidth : 0;
        for (var messages = _relevance.Ranked.Count; messages > _relevance.Decisive.Count; messages--)
        {
            var scene = With(messages);
            var axis = TimeAxis.ByEvents(scene, []);
            if (axis.Fits || axis.Right <= allowed)
                return scene;
        }

        return smallest;
    }

    private Scene With(int messages)
    {
        var labeled = _relevance.Ranked.Take(messages).ToList();
        var steps = labeled.SelectMany(flight => new[] { flight.Sent.Id, flight.Sent.Cause, flight.End?.Id ?? 0 })
            .Concat(_findings.Select(finding => finding.Event.Id)).ToHashSet();
        var hops = ChooseHops([.. labeled.Select(flight => flight.Sent.Id)]);
        var scene = _whole with { Hops = hops, Remarks = ChooseNotes(steps) };
        List<Callout> callouts = [];
        foreach (var finding in _findings)
        {
            var subject = SubjectOf(finding, scene, callouts) ?? AddMark(finding, scene);
            callouts.Add(new(subject, finding.Event.At, Priority: 0, finding.Text)
            {
                Number = callouts.Count + 1,
                IsHarm = finding.IsHarm,
            });
        }

        return scene with { Told = callouts, ShortBars = ShortBars.Of(scene) };
    }

    // An arrow's sentence goes near its head, so one about its sending, or a second one, gets a mark on the line.
    private static object? SubjectOf(Finding finding, Scene scene, List<Callout> earlier)
    {
        var id = finding.Event.Id;
        if (finding.Event.Kind is TraceKind.Fault)
            return scene.Faults.FirstOrDefault(span => scene.BeginOf(span).Id == id);
        var hop = scene.Hops.Find(hop => hop.Flight.Sent.Id == id || hop.Flight.End?.Id == id);
        var isAboutSending = finding.Event.Kind is TraceKind.Send && hop?.Ended > finding.Event.At;
        var isTaken = earlier.Exists(callout => ReferenceEquals(callout.Subject, hop));
        return isAboutSending || isTaken ? null : hop;
    }

    private static Remark AddMark(Finding finding, Scene scene)
    {
        var mark = new Remark(finding.Event.Node, finding.Event.At, Text: "", Action: "")
        {
            EventId = finding.Event.Id,
            Why = new(finding.Text, finding.IsHarm),
            IsBare = true,
        };
        scene.Remarks.Add(mark);
        return mark;
    }

    private List<Hop> ChooseHops(HashSet<long> labeled)
    {
        var sent = _whole.Hops.Where(hop => !hop.Flight.IsUnsent)
            .ToLookup(hop => labeled.Contains(hop.Flight.Sent.Id));
        var faint = sent[false].Where(_whole.Ends).Select(hop => hop with { IsRoutine = true, IsHarm = false });
        return [.. sent[true].Select(Label).Concat(faint).OrderBy(hop => hop.Flight.Sent.Id)];
    }

    private Hop Label(Hop hop)
    {
        var isDecisive = _decisive.Contains(hop.Flight.Sent.Id);
        return hop with { IsEvidence = isDecisive, Label = _run.Traffic.Label(hop.Flight, namesRequest: isDecisive) };
    }

    private List<Remark> ChooseNotes(HashSet<long> steps)
    {
        return [.. _whole.Remarks.Where(remark => IsRelevant(_run.EventOf(remark.EventId))).TakeLast(MaxNotes)];

        // A note's step is a delivery, a timer, or the timeout of a message.
        bool IsRelevant(TraceEvent note) => note.Kind is TraceKind.Note
            && (note.Cause == 0 || steps.Contains(note.Cause) || steps.Contains(_run.EventOf(note.Cause).Cause));
    }
}
