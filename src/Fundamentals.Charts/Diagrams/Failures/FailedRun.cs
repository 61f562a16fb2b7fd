using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Charts.Diagrams;

/// <summary>A run up to the moment at which it failed, and what led to each of its events.</summary>
internal sealed class FailedRun
{
    // Further back than this, a chain of causes is the run's history rather than an event's reason.
    private const int MaxCauses = 60;
    private const string AssertionFails = "an assertion fails in";

    private readonly ILookup<long, TraceEvent> _effects;

    public FailedRun(Trace trace, string failure, Harm? harm)
    {
        Trace = trace;
        Harm = harm;
        Violation = trace.Failure is null ? trace.Invariants?.Violation ?? FindAssertion(failure) : null;
        BreakingStep = Violation is { Step: > 0 and var step } ? EventOf(step) : null;

        // An event that shows the damage can come after the step that broke the rule.
        var marked = (harm?.Marks ?? []).Select(mark => EventOf(mark.EventId)).ToList();
        var failedAt = Violation?.At ?? trace.Events.Select(happened => happened.At).LastOrDefault();
        var lastStep = marked.Select(happened => happened.Id).Append(BreakingStep?.Id ?? long.MaxValue).Max();
        End = marked.Select(happened => happened.At).Append(failedAt).Max();
        Events = [.. trace.Events.TakeWhile(happened => IsUpTo(lastStep, happened))];
        Traffic = new(trace, lastId: Events.Count);
        Holdings = new(trace, colorOf: null);
        _effects = Events.ToLookup(happened => happened.Cause);
    }

    public Trace Trace { get; }

    public Harm? Harm { get; }

    public Violation? Violation { get; }

    /// <summary>Gets the step that broke the rule. A rule about the ending has none.</summary>
    public TraceEvent? BreakingStep { get; }

    public TimeSpan End { get; }

    public List<TraceEvent> Events { get; }

    public Traffic Traffic { get; }

    public Holdings Holdings { get; }

    /// <summary>Gets a value indicating whether the run was judged only after it had ended.</summary>
    public bool FailsAtEnd => Trace.Failure is null && Violation?.Step is null;

    public TraceEvent EventOf(long id) => Trace.Events[(int)id - 1];

    /// <summary>Lists the messages that a step sends, at once or after a backoff.</summary>
    public IEnumerable<Flight> SentBy(TraceEvent step)
    {
        var later = EffectsOf(step).Where(effect => effect.Kind is TraceKind.Timer).SelectMany(EffectsOf);
        var sends = EffectsOf(step).Concat(later).Where(effect => effect.Kind is TraceKind.Send);
        return sends.Select(Traffic.FlightOf).OfType<Flight>().Where(flight => !flight.IsUnsent);
    }

    /// <summary>Lists an event and the events that led to it, the latest first.</summary>
    public List<TraceEvent> CausesOf(TraceEvent effect)
    {
        List<TraceEvent> chain = [];
        for (TraceEvent? next = effect; next is { } known && chain.Count < MaxCauses; next = CauseOf(known))
            chain.Add(known);
        return chain;
    }

    /// <summary>Lists the messages that led to an event, the latest first.</summary>
    public List<Flight> PathTo(TraceEvent effect) =>
        [.. CausesOf(effect).Select(Traffic.FlightOf).OfType<Flight>().DistinctBy(flight => flight.Sent.Id)];

    private IEnumerable<TraceEvent> EffectsOf(TraceEvent step) => _effects[step.Id];

    // A failed assertion leaves only the note that any exception does, so it's clear only if there are no others.
    private Violation? FindAssertion(string failure)
    {
        var thrown = Trace.Events.Where(IsException)
            .Where(note => failure.Contains($"{AssertionFails} {note.Node}:", StringComparison.Ordinal))
            .DistinctBy(note => note.Detail).ToList();
        if (thrown is not [var only])
            return null;
        var what = failure[failure.IndexOf(AssertionFails, StringComparison.Ordinal)..].TrimEnd('.');
        return new(what, only.At, only.Cause);

        static bool IsException(TraceEvent happened) =>
            happened is { Kind: TraceKind.Note, Detail: string note }
                && note.StartsWith("throws ", StringComparison.Ordinal);
    }

    private bool IsUpTo(long lastStep, TraceEvent happened)
    {
        var beginsStep = happened.Kind is TraceKind.Deliver or TraceKind.Timer or TraceKind.Timeout;
        var isLaterStep = beginsStep && happened.Id > lastStep;
        return happened.At <= End && !isLaterStep;
    }

    // The trace has no cause for a timer, or for a user's step after a delay. Both act on what they learned last.
    private TraceEvent? CauseOf(TraceEvent effect)
    {
        if (effect.Cause > 0)
            return EventOf(effect.Cause);
        var setBy = effect.Kind is TraceKind.Timer ? Trace.StateLog?.StepThatSet(effect) ?? 0 : 0;
        if (setBy > 0 && EventOf(setBy).Kind is TraceKind.Deliver)
            return EventOf(setBy);
        var isClient = !Trace.Nodes.Contains(effect.Node);
        var latest = Events.FindLast(earlier =>
            earlier.Id < effect.Id && earlier.Node == effect.Node && IsNews(earlier));
        return latest.Id > 0 ? latest : null;

        bool IsNews(TraceEvent happened) => isClient
            ? happened.Kind is TraceKind.Deliver or TraceKind.Timeout
            : Holdings.ChangeBy(happened) is not null;
    }
}
