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

    public FailureScene(FailedRun run, List<Finding> findings)
    {
        _run = run;
        _findings = findings;
        _relevance = new(run, findings);
        _decisive = [.. _relevance.Decisive.Select(flight => flight.Sent.Id)];
        var ends = _relevance.Decisive.SelectMany(flight => new[] { flight.Message.From, flight.Message.To });
        var whole = Scene.Of(run.Trace.Where(happened => happened.Id <= run.Events.Count), new()
        {
            EndsAt = run.End,
            Involved = [.. findings.Select(finding => finding.Event.Node).Concat(ends).Intersect(run.Trace.Names)],
            Emphasize = _ => false,
            Routine = _ => false,
            ExplainHarm = happened =>
                findings.Find(finding => finding.IsHarm && finding.Event.Id == happened.Id)?.Text,
        });
        whole = KeepNearestNotes(whole);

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
        var hops = ChooseHops([.. labeled.Select(flight => flight.Sent.Id)]);
        var scene = _whole with { Hops = hops, Remarks = [.. _whole.Remarks] };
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
        return hop with
        {
            IsEvidence = isDecisive,
            IsHarm = hop.Why is { IsHarm: true },
            Label = _run.Traffic.Label(hop.Flight, namesRequest: isDecisive),
        };
    }

    // A periodic job repeats its notes until the run ends, long after the ones that matter.
    private Scene KeepNearestNotes(Scene scene)
    {
        var notes = scene.Remarks.FindAll(remark => _run.EventOf(remark.EventId).Kind is TraceKind.Note);
        var anchors = _findings.Select(finding => finding.Event.Id).DefaultIfEmpty(_run.Events.Count).ToList();
        var nearest = notes.OrderBy(note => anchors.Min(id => Math.Abs(id - note.EventId)))
            .DistinctBy(note => (note.Line, note.Text))
            .Take(MaxNotes)
            .OrderBy(note => note.EventId)
            .ToList();
        return scene with { Remarks = nearest, OmittedNotes = notes.Count - nearest.Count };
    }
}
