using Fundamentals.Charts.Diagrams;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Challenges;

/// <summary>One call of a node's handler.</summary>
/// <param name="Node">The node.</param>
/// <param name="Position">The number of trace events before the call. The last is its message or timer.</param>
/// <param name="At">The time.</param>
/// <param name="IsStart">Whether the node is starting, which the trace has no event for.</param>
internal sealed record HandlerCall(string Node, int Position, TimeSpan At, bool IsStart)
{
    /// <summary>Gets or sets the node's state after the call, or null if it hasn't changed.</summary>
    public NodeState? State { get; set; }

    /// <summary>Gets or sets the node's own fields after the call, or null if none has changed.</summary>
    public OwnField[]? Fields { get; set; }

    /// <summary>Gets or sets the number of trace events at the time when <see cref="State"/> was read.</summary>
    public int End { get; set; } = int.MaxValue;
}

/// <summary>Records when the nodes of a traced run start and, on request, how their state changes.</summary>
/// <remarks>
/// <see cref="Simulation.RecordState"/> would miss the change that matters most, because a violation ends the run
/// before its handler returns to the simulator.
/// </remarks>
internal sealed class RunRecorder(Simulation simulation, WorkLimits limits, bool recordsState)
{
    private const int MaxText = 120;
    private const int MaxEntries = 32;

    private readonly Dictionary<string, NodeState> _states = new(StringComparer.Ordinal);
    private readonly Dictionary<string, OwnFields> _fields = new(StringComparer.Ordinal);

    public bool RecordsState => recordsState;

    /// <summary>Gets the calls that started a node or changed its state or fields, in order.</summary>
    public List<HandlerCall> Calls { get; } = [];

    /// <summary>Gets the call in progress. After the run, that's the call in which it failed, if any.</summary>
    public HandlerCall? Current { get; private set; }

    /// <summary>Gets the first exception that a node's description threw, or null.</summary>
    public Exception? DescriptionError { get; private set; }

    public void Enter(string node, bool isStart)
    {
        Current = new HandlerCall(node, simulation.Trace.Events.Count, simulation.Now, isStart);
        if (isStart)
            Calls.Add(Current);
    }

    public void Exit() => Current = null;

    /// <summary>Records the state of the node whose handler has just run.</summary>
    public void Record(NodeState state)
    {
        var call = Current!;
        call.End = simulation.Trace.Events.Count;
        if (_states.GetValueOrDefault(call.Node) == state)
            return;
        call.State = _states[call.Node] = state;
        Keep(call);
    }

    /// <summary>Records the fields of the node whose handler has just run, or has just broken a rule.</summary>
    public void RecordFields(object? node)
    {
        if (!recordsState || node is null)
            return;
        var call = Current!;
        if (_fields.GetValueOrDefault(call.Node)?.Type != node.GetType())
            _fields[call.Node] = new OwnFields(node.GetType());
        limits.EnterGetter(nameof(ToString));
        call.Fields = _fields[call.Node].ReadIfChanged(node);
        limits.ExitGetter();
        if (call.Fields is not null)
            Keep(call);
    }

    /// <summary>Records a learner's description of their node. An exception in it doesn't end the run.</summary>
    public void Describe(IHasState node)
    {
        limits.EnterGetter(nameof(IHasState.DescribeState));
        try
        {
            Record(Shorten(node.DescribeState() ?? new NodeState(Value: null)));
        }
        catch (Exception error) when (error is not (ViolationException or ThreadInterruptedException))
        {
            DescriptionError ??= error;
            Record(new NodeState($"DescribeState threw {error.GetType().Name}"));
        }

        limits.ExitHandler();
    }

    private void Keep(HandlerCall call)
    {
        if (!ReferenceEquals(Calls.LastOrDefault(), call))
            Calls.Add(call);
    }

    private static NodeState Shorten(NodeState state) => state with
    {
        Value = state.Value is { } value ? Font.Clean(value, MaxText) : null,
        Role = state.Role is { } role ? Words.Name(role) : null,
        Log = [.. state.Log.TakeLast(MaxEntries).Select(entry => entry with { Command = Words.Text(entry.Command) })],
    };
}
