using Fundamentals.Faults;
using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Charts.Diagrams;

/// <summary>
/// Decides what lifelines say: the author's sentences, or else the facts of a broken rule, or else the highlights.
/// </summary>
internal sealed class Narrator(Trace trace, LifelineOptions options, Narration narration)
{
    private bool HasAuthor =>
        narration.Steps is not [] || options is not { Emphasize: null, Explain: null, ExplainHarm: null };

    public Scene Tell()
    {
        var incidents = Incident.Of(trace, narration);
        if (HasAuthor)
        {
            var authored = EventsToExplain().Select(Explain).OfType<Finding>();
            var unexplained = incidents.FindAll(incident => Explain(incident.Event) is null);
            return Remarks.HideLong(Scene.Of(trace, options, authored).Naming(unexplained), _ => true);
        }

        var facts = ExplainFailure();
        var findings = facts is [] ? StillWaiting.OfUnservedUsers(trace.Whole) : facts;
        var scene = Scene.Of(trace, options, findings).Naming(incidents);
        return Highlights.AddDecisions(facts is [] ? Highlights.AddEffects(scene) : scene);
    }

    private List<Finding> ExplainFailure()
    {
        if (trace.Whole.Invariants?.Violation is not { } violation)
            return [];
        var steps = new FailureFindings(new(trace.Whole, violation.What, harm: null)).FindSteps();
        return [.. steps.IntersectBy(trace.Events.Select(happened => happened.Id), step => step.Event.Id)];
    }

    // A filtered trace still shows both ends of its messages, and the faults.
    private IEnumerable<TraceEvent> EventsToExplain() =>
    [
        .. Flights.Of(trace).SelectMany(flight => new[] { flight.End, flight.Sent }).OfType<TraceEvent>(),
        .. trace.Events.Where(Remarks.IsOnOneLine),
        .. trace.Whole.Events.Where(happened => happened.Detail is FaultChange { Begins: true }),
    ];

    private Finding? Explain(TraceEvent happened)
    {
        if (narration.Steps.Find(told => told.Event.EventId == happened.Id).Step is { } step)
            return Say(step.Sentence, step.IsHarm);

        // A timeout has the request as its message, and a sentence about that request isn't about the timeout.
        var subject = happened.Kind is TraceKind.Timeout ? happened with { Message = null } : happened;
        return Say(options.ExplainHarm?.Invoke(subject), isHarm: true)
            ?? Say(options.Explain?.Invoke(subject), isHarm: false);

        Finding? Say(string? text, bool isHarm) =>
            string.IsNullOrEmpty(text) ? null : new(happened, Font.Clean(text, Finding.MaxLetters)) { IsHarm = isHarm };
    }
}
