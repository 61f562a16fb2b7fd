using Fundamentals.Charts.Diagrams;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Challenges;

/// <summary>Stops endless loops and message storms by counting work, so the verdict is the same on every machine.</summary>
/// <param name="run">The run to fail.</param>
/// <param name="maxActions">How many messages and timers the nodes may create in the whole run.</param>
internal sealed class WorkLimits(TestRun run, int maxActions)
{
    private const int MaxStepsPerHandler = 1_000_000;
    private const int MaxActionsPerHandler = 10_000;

    // The course's notebook hosts offer this; see the kernel's README. Elsewhere, AnswerThread notices an endless loop.
    private const string StepObserverKey = "Notebook.ObserveSteps";

    private readonly Dictionary<Type, int> _messagesByType = [];
    private string _node = "";
    private object? _cause;
    private string? _getter;
    private int _steps;
    private int _actionsInHandler;
    private int _actions;
    private int _timers;

    public bool IsInHandler { get; private set; }

    /// <summary>Gets the node of the current or latest handler.</summary>
    public string Node => _node;

    /// <summary>Gets the message or timer of the current or latest handler, or null for a start.</summary>
    public object? Cause => _cause;

    /// <summary>Gets what the current handler is doing, such as <c>while handling Vote from oslo at 150 ms</c>.</summary>
    public string Activity => _cause switch
    {
        null => "while starting",
        Message message => $"while handling {TypeNames.Of(message.Body.GetType())} from {message.From}",
        _ => $"in its \"{_cause}\" timer",
    } + $" at {TestRun.Format(run.Now)}";

    /// <summary>Counts notebook code's loop iterations and calls on this thread, until disposed.</summary>
    public IDisposable? CountSteps() =>
        (AppContext.GetData(StepObserverKey) as Func<Action, IDisposable>)?.Invoke(CountStep);

    /// <summary>Starts counting for a handler. The cause is its message or timer, or null for a start.</summary>
    public void EnterHandler(string node, object? cause) =>
        (_node, _cause, _steps, _actionsInHandler, IsInHandler) = (node, cause, 0, 0, true);

    /// <summary>Starts counting for a property that the tester reads from the node whose handler just ran.</summary>
    public void EnterGetter(string name) => (_getter, _steps, IsInHandler) = (name, 0, true);

    /// <summary>Goes back to the handler, which the tester is still judging.</summary>
    public void ExitGetter() => _getter = null;

    public void ExitHandler() => (_getter, IsInHandler) = (null, false);

    public void CountMessage(object body)
    {
        var type = body.GetType();
        _messagesByType[type] = _messagesByType.GetValueOrDefault(type) + 1;
        CountAction();
    }

    public void CountTimer()
    {
        _timers++;
        CountAction();
    }

    public void CountAction()
    {
        if (++_actionsInHandler > MaxActionsPerHandler)
            run.Fail(EndlessLoop());
        if (++_actions > maxActions)
            run.Fail(Storm());
    }

    public Violation EndlessLoop() => StuckGetter() ?? Runaway(
        Property.Termination,
        $"{_node} never returned {Activity}",
        "This looks like an infinite loop. No message arrives and no time passes while a handler runs, so a handler "
        + "can't wait in a loop. Use After or Until, and return.");

    public Violation Blocked() => StuckGetter() ?? Runaway(
        Property.Termination,
        $"{_node} blocked {Activity}",
        "Remove any Thread.Sleep, lock, Wait() or Result. To do something later, use After or Until, and return.");

    private Violation? StuckGetter() => _getter is null ? null : Runaway(
        Property.Termination,
        $"{_node}'s {_getter} never returned at {TestRun.Format(run.Now)}",
        $"{_getter} must return the node's current state at once, without waiting for anything or calling itself.");

    private Violation Storm()
    {
        var total = $"the nodes created more than {maxActions:N0} messages and timers in {TestRun.Format(run.Now)}";
        if (_timers > maxActions / 2 || _messagesByType.Count == 0)
        {
            return Runaway(
                Property.BoundedWork,
                $"{total}, including {_timers:N0} timers",
                "This is a timer storm. Look for a timer with little or no delay, "
                + "or one that sets more than one successor.");
        }

        var (type, count) = _messagesByType.MaxBy(entry => entry.Value);
        return Runaway(
            Property.BoundedWork,
            $"{total}, including {count:N0} of type {TypeNames.Of(type)}",
            "This is a message storm. Look for a message that is always answered or forwarded, even when it brings "
            + "nothing new, and for retries that never stop or come too often.");
    }

    private static Violation Runaway(Property property, string evidence, string advice) =>
        new(property, evidence, advice) { IsRunaway = true };

    private void CountStep()
    {
        if (IsInHandler && ++_steps > MaxStepsPerHandler)
            run.Fail(EndlessLoop());
    }
}
