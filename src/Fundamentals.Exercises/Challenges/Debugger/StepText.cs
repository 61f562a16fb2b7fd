using Fundamentals.Charts.Diagrams;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Challenges;

/// <summary>Puts the steps of a run into words.</summary>
/// <param name="run">The run.</param>
/// <param name="label">Writes a message's body.</param>
internal sealed class StepText(TestRun run, Func<object, string> label)
{
    private const int MaxEffects = 3;
    private const int MaxSentLabel = 60;

    /// <summary>Says what happened, without the details.</summary>
    public static string Heading(Step step) => step switch
    {
        { Kind: StepKind.Check } => "The tester checks the run",
        { Kind: StepKind.Start } => $"{step.Node} {(step.Event.At > TimeSpan.Zero ? "restarts" : "starts")}",
        { Fault: { } change } => change.Begins ? "A fault begins" : "A fault ends",
        { Event.Kind: TraceKind.Timer } => $"{step.Node}'s timer fires",
        { Event.Kind: TraceKind.Timeout } => $"{step.Node}'s call times out",
        { Event.Kind: TraceKind.Drop } => $"{TypeOf(step.Message!.Body)} is dropped",
        _ => $"{step.Node} receives {TypeOf(step.Message!.Body)}",
    };

    /// <summary>Says what happened, what it changed and what the node sent.</summary>
    public string Describe(Step step)
    {
        string[] results = [.. StateChanges.Describe(step.Before, step.After), .. FieldChanges(step), .. Effects(step)];
        return results.Length == 0 ? Cause(step) : $"{Cause(step)} It {Words.List(results)}.";
    }

    // Numbers and collections mostly repeat what the state says, and would crowd out a vote or a role.
    private static IEnumerable<string> FieldChanges(Step step) => step.FieldChanges
        .Where(change => change.After is [not ('[' or '-' or (>= '0' and <= '9')), ..] and { Length: <= 24 })
        .Take(2).Select(change => $"changes {change.Name} from {change.Before} to {change.After}");

    private static string TypeOf(object body) => Words.Text(TypeNames.Of(body.GetType()));

    private string Cause(Step step) => step switch
    {
        { Fault: { Begins: true } change } => Words.Sentence(change.Fault),
        { Fault.Fault: { Kind: FaultKind.Pause } pause } => $"{pause.Nodes[0]} resumes.",
        { Fault: { } change } => $"A fault ends: {change.Fault}.",
        { Event.Kind: TraceKind.Timer } => $"{step.Node}'s \"{Words.Text($"{step.Event.Detail}")}\" timer fires.",
        { Event.Kind: TraceKind.Timeout, Message: { } call } =>
            $"{step.Node} gets no reply to {label(call.Body)} from {call.To}.",
        { Event.Kind: TraceKind.Drop, Message: { } lost } =>
            $"{label(lost.Body)} from {lost.From} to {lost.To} is dropped ({step.Event.Detail}).",
        { Message: { } message } => $"{step.Node} receives {label(message.Body)} from {message.From}.",
        _ => $"{Heading(step)}.",
    };

    private IEnumerable<string> Effects(Step step)
    {
        var effects = HandlerEvents(step).GroupBy(
            effect => effect.Message is { } sent ? $"sends {Briefly(sent.Body)}" : $"notes \"{Note(effect)}\"",
            effect => effect.Message?.To,
            (action, receivers) => receivers.OfType<string>().Distinct().ToList() is [_, ..] names
                ? $"{action} to {Words.List(names)}"
                : action).ToList();
        return effects.Count <= MaxEffects ? effects : effects.Take(MaxEffects - 1).Append("does more");

        static string Note(TraceEvent note) => Words.Text($"{note.Detail}");
    }

    // The step in which a long message arrives has its fields.
    private string Briefly(object body) => label(body) is { Length: <= MaxSentLabel } text ? text : TypeOf(body);

    private IEnumerable<TraceEvent> HandlerEvents(Step step)
    {
        var isHandler = step.Kind == StepKind.Start || step.Event.Kind is TraceKind.Deliver or TraceKind.Timer;
        if (!isHandler || !run.Nodes.Contains(step.Node))
            return [];
        var events = run.Simulation.Trace.Events;
        var (start, end) = ((int)step.Event.Id, Math.Min(events.Count, step.Call?.End ?? int.MaxValue));
        return Enumerable.Range(start, end - start).Select(index => events[index])
            .TakeWhile(next => next.At == step.Event.At && next.Kind is not (TraceKind.Deliver or TraceKind.Timer))
            .Where(next => next.Node == step.Node && next.Kind is TraceKind.Send or TraceKind.Note);
    }
}
