namespace Fundamentals.Simulator;

/// <summary>Starts executions of one setup, and checks that they are deterministic.</summary>
internal sealed class Replayer : IDisposable
{
    private const int ReplaysBetweenInterrupts = 1024;

    private readonly Action<ExplorationWorld> _setup;
    private readonly ExplorationGuard _guard = new();
    private readonly SynchronizationContext? _outerContext = SynchronizationContext.Current;
    private long _replays;
    private string? _initialState;

    public Replayer(Action<ExplorationWorld> setup, ExplorationOptions? options)
    {
        ArgumentNullException.ThrowIfNull(setup);
        (_setup, Options) = (setup, options ?? new ExplorationOptions());
        SynchronizationContext.SetSynchronizationContext(_guard);
    }

    public ExplorationOptions Options { get; }

    public static ExplorationException NotDeterministic(string difference) => new(
        $"The exploration isn't deterministic: {difference}. Create every node and all mutable state inside the setup "
        + "function, let properties only read it, and don't use static fields, unseeded random numbers, new GUIDs or "
        + "the wall clock.");

    public void Dispose() => SynchronizationContext.SetSynchronizationContext(_outerContext);

    public Execution Start(ScheduleTracer? tracer = null)
    {
        // A notebook's interrupt takes effect only when the thread waits.
        if (++_replays % ReplaysBetweenInterrupts == 0)
            Thread.Sleep(0);
        var execution = new Execution(Options, _guard, tracer);
        _setup(new ExplorationWorld(execution));
        _guard.CheckSetup(execution.Nodes);
        if (_replays == 1)
            CheckCrashableNodes(execution);
        execution.Start();
        if (_replays == 1 || tracer is not null)
            CheckInitialState(execution);
        return execution;
    }

    /// <summary>Runs the steps that have these descriptions.</summary>
    public ExploredSchedule Follow(IReadOnlyList<string> steps) => RunTraced(steps.Count, (number, _, descriptions) =>
    {
        var index = descriptions.IndexOf(steps[number]);
        var possible = descriptions.Count == 0 ? "No step is." : $"These are:\n  {string.Join("\n  ", descriptions)}";
        return index >= 0 ? index : throw new ExplorationException(
            $"Step {number + 1}, \"{steps[number]}\", isn't possible with this setup and these options. {possible}");
    }).Schedule;

    /// <summary>Runs a schedule twice with a trace, and checks both runs against what the search saw.</summary>
    public ExploredSchedule Confirm(IReadOnlyList<ExplorationStep> steps, StateCheck expected)
    {
        var first = Repeat(steps, expected);
        if (TraceComparison.FirstDifference(first.Trace, Repeat(steps, expected).Trace) is { } difference)
            throw NotDeterministic($"two runs of one schedule differ at {difference}");
        return first;
    }

    private void CheckCrashableNodes(Execution execution)
    {
        var losesMemory = Options is { MaxCrashes: > 0, AfterCrash: AfterCrash.RestartWithoutMemory };
        foreach (var node in Options.CrashableNodes?.Select(execution.FindNode) ?? execution.Nodes)
        {
            if (losesMemory && execution.Properties.Captures(node.Machine))
            {
                throw execution.Refuse(
                    $"The setup keeps the state machine of node {node.Name} in a variable, but a restart without "
                    + $"memory replaces it. Let properties call world.Machine<T>(\"{node.Name}\") instead.");
            }
        }
    }

    // State from outside the setup carries over from one replay to the next, so a later replay starts differently.
    private void CheckInitialState(Execution execution)
    {
        var state = execution.Properties.Describe();
        if (state != (_initialState ??= state))
            throw NotDeterministic($"before any step, {_initialState} in the first run, but {state} in a replay");
    }

    private ExploredSchedule Repeat(IReadOnlyList<ExplorationStep> steps, StateCheck expected)
    {
        var (schedule, check) = RunTraced(steps.Count, (number, enabled, _) =>
        {
            var index = enabled.IndexOf(steps[number]);
            return index >= 0 ? index : throw NotDeterministic($"step {number + 1} wasn't possible in a replay");
        });
        if (schedule.Steps.Count == steps.Count && check.Matches(expected))
            return schedule;
        throw NotDeterministic(
            $"a schedule gave {Summarize(expected, steps.Count)}, and its replay gave "
            + Summarize(check, schedule.Steps.Count));
    }

    private static string Summarize(StateCheck check, int steps) =>
        $"\"{check.Violation ?? check.Outcome ?? "no failure"}\" at step {steps}";

    private (ExploredSchedule Schedule, StateCheck Check) RunTraced(
        int length, Func<int, List<ExplorationStep>, List<string>, int> choose)
    {
        var tracer = new ScheduleTracer();
        var execution = Start(tracer);
        var check = execution.Check();
        var (enabled, taken) = (new List<ExplorationStep>(), new List<string>());
        while (taken.Count < length && !check.IsFinal)
        {
            EnabledSteps.List(execution, enabled);
            var descriptions = EnabledSteps.Describe(execution, enabled);
            var index = choose(taken.Count, enabled, descriptions);
            taken.Add(descriptions[index]);
            execution.Take(enabled[index]);
            check = execution.Check();
        }

        if (execution.Sent!.FirstChanged() is { } changed)
        {
            throw execution.Refuse(
                $"A {changed.Body.GetType().Name} that {changed.From} sent to {changed.To} was changed afterward, so "
                + "the nodes share it. Use immutable messages, or send a copy and let the receiver copy it too.");
        }

        var trace = tracer.Finish();
        trace.Failure = check is { Exception: null, Violation: { } property } ? $"Violated: {property}." : check.Violation;
        return (new ExploredSchedule(taken, check, trace), check);
    }
}
