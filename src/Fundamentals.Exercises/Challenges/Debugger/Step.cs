using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Challenges;

internal enum StepKind
{
    /// <summary>A delivery, drop, timer, timeout or fault.</summary>
    Event,

    /// <summary>A node starts or restarts.</summary>
    Start,

    /// <summary>The tester examines the run, which is how it finds a violation that no single event shows.</summary>
    Check,
}

/// <summary>One step of the debugger: an event, together with everything that its handler did.</summary>
/// <param name="kind">What kind of step it is.</param>
/// <param name="happened">The event. For the other kinds, only its position, time and node have a meaning.</param>
internal sealed class Step(StepKind kind, TraceEvent happened)
{
    public StepKind Kind => kind;

    public TraceEvent Event => happened;

    public string Node => happened.Node;

    public Message? Message => happened.Message;

    public FaultChange? Fault => happened.Detail as FaultChange;

    /// <summary>Gets the handler's call, if it started the node or changed its state.</summary>
    public HandlerCall? Call { get; private set; }

    /// <summary>Gets the node's earlier state, if this step changed it.</summary>
    public NodeState? Before { get; private set; }

    /// <summary>Gets the node's new state, if this step changed it.</summary>
    public NodeState? After => Call?.State;

    /// <summary>Gets the node's own fields that this step changed, with their earlier values.</summary>
    public List<(string Name, string Before, string After)> FieldChanges { get; } = [];

    /// <summary>Lists all steps of a traced run.</summary>
    public static List<Step> ListAll(Trace trace, RunRecorder recorder)
    {
        var steps = new List<Step>();
        var calls = new Queue<HandlerCall>(recorder.Calls);
        var states = new Dictionary<string, NodeState>(StringComparer.Ordinal);
        var fields = new Dictionary<string, OwnField[]>(StringComparer.Ordinal);
        void AddCalls(long position)
        {
            while (calls.TryPeek(out var call) && call.Position == position)
            {
                if (call.IsStart)
                    steps.Add(Unrecorded(StepKind.Start, position, call.At, call.Node));
                steps[^1].Call = calls.Dequeue();
                if (call.State is { } state)
                    (steps[^1].Before, states[call.Node]) = (states.GetValueOrDefault(call.Node), state);
                if (call.Fields is not { } now)
                    continue;
                steps[^1].FieldChanges.AddRange((fields.GetValueOrDefault(call.Node) ?? []).Zip(now)
                    .Where(pair => pair.First != pair.Second)
                    .Select(pair => (pair.First.Name, pair.First.Value, pair.Second.Value)));
                fields[call.Node] = now;
            }
        }

        AddCalls(position: 0);
        foreach (var next in trace.Events)
        {
            if (IsStep(next))
                steps.Add(new Step(StepKind.Event, next));
            AddCalls(next.Id);
        }

        return steps;
    }

    /// <summary>Creates a step that the trace has no event for.</summary>
    public static Step Unrecorded(StepKind kind, long position, TimeSpan at, string node) =>
        new(kind, new TraceEvent(position, at, TraceKind.Note, node, Message: null, Detail: null, Cause: 0));

    // The end of a crash isn't a step, because the node's start follows at once and says the same.
    private static bool IsStep(TraceEvent happened) =>
        happened.Kind is TraceKind.Deliver or TraceKind.Drop or TraceKind.Timer or TraceKind.Timeout or TraceKind.Fault
        && happened.Detail is not FaultChange { Begins: false, Fault.Kind: FaultKind.Crash };
}
