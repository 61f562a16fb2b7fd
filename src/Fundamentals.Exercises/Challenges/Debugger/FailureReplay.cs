using Fundamentals.Charts;
using Fundamentals.Charts.Diagrams;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Challenges;

/// <summary>What a report shows below its verdict: the events that led to it, and the nodes' state at each.</summary>
/// <param name="Events">The key events, in order.</param>
/// <param name="Note">What else the learner should know, such as why no state is shown, or null.</param>
/// <param name="Storyboard">The cluster at the key events, or null if the nodes don't describe their state.</param>
/// <param name="Json">The data of the book's debugger, or null if there's nothing to step through.</param>
internal sealed record FailureReplay(IReadOnlyList<KeyEvent> Events, string? Note, Diagram? Storyboard, string? Json)
{
    private const int MaxMessageTypes = 8;

    /// <summary>Explains the violation of a run that has a trace.</summary>
    public static FailureReplay Of(TestRun run, Violation violation)
    {
        var trace = run.Simulation.Trace;
        if (violation.Counted is { } isCounted)
            return new FailureReplay([], CountMessages(trace, isCounted), Storyboard: null, Json: null);

        var steps = new StepSelection(run, violation);
        List<string> nodes = [.. (violation.Involved ?? []).Intersect(run.Nodes).Union(run.Nodes)];
        var moments = Moment.ListAll(steps, trace, nodes, new StepText(run, violation.Label ?? MessageText.Label));
        var key = moments.FindAll(moment => steps.Key.Contains(moment.Step));
        var panels = key.ConvertAll(moment => ToPanel(moment, moment.Step == steps.Failure, violation));
        var hasState = run.Recorder!.Calls.Exists(call => call.State is not null);
        return new FailureReplay(
            key.ConvertAll(moment => new KeyEvent(moment.Step.Event.At, moment.Text, moment.Step == steps.Failure)),
            ExplainMissingState(run),
            hasState ? Charts.Storyboard.Draw(violation.Title, HowToRead(panels), panels) : null,
            new ReplayJson(steps, violation, Charts.Storyboard.ValuesOf(panels)).Write(moments));
    }

    /// <summary>Writes the key events and the note as plain text.</summary>
    public IEnumerable<string> Lines()
    {
        if (Events.Count > 0)
            yield return "What led to it:";
        foreach (var (index, (at, text, isViolation)) in Events.Index())
            yield return $"  {index + 1}. {TestRun.Format(at)}: {text}{(isViolation ? " ← violation" : "")}";
        if (Note is not null)
            yield return Note;
    }

    private static Panel ToPanel(Moment moment, bool isViolation, Violation violation) =>
        new(moment.Step.Event.At, StepText.Heading(moment.Step), moment.Nodes, moment.Faults)
        {
            Caption = isViolation ? $"{moment.Text} Violated: {violation.Property.Name}." : moment.Text,
            IsViolation = isViolation,
            FocusIndex = violation.LogIndex,
        };

    private static string HowToRead(List<Panel> panels) => panels.Exists(panel => panel.HasLogs)
        ? "Each row is part of a node's log, colored by term. Entries that the node hasn't applied are dashed."
        : "Each row shows what one node holds just after the event.";

    private static string? ExplainMissingState(TestRun run) => run.Recorder switch
    {
        { RecordsState: false } => "No state is shown, because calling DescribeState changed the run. "
            + "It must return promptly and leave the node as it is.",
        { DescriptionError: { } error } =>
            $"Your DescribeState threw {error.GetType().Name}: {Font.Clean(error.Message, 200)}",
        _ when run.InstanceOf(run.Nodes[0]) is not (null or IHasState or RaftServer) =>
            "To get a storyboard of what your nodes hold, implement IHasState: "
            + "public NodeState DescribeState() => new($\"…\");",
        _ => null,
    };

    private static string CountMessages(Trace trace, Func<Message, bool> isCounted)
    {
        var counts = trace.Events.Where(happened => happened.Kind == TraceKind.Send && isCounted(happened.Message!))
            .CountBy(happened => happened.Message!.Body.GetType()).OrderByDescending(count => count.Value)
            .Take(MaxMessageTypes).Select(count => $"{count.Value:N0} {TypeNames.Of(count.Key)}");
        return $"The most frequent messages between nodes: {string.Join(", ", counts)}.";
    }
}

/// <summary>One of the few events that explain a violation.</summary>
internal sealed record KeyEvent(TimeSpan At, string Text, bool IsViolation);
