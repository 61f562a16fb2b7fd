namespace Fundamentals.Simulator;

/// <summary>
/// Reports exceptions in tasks that simulated code starts without awaiting. A discarded task fails the run. A task that
/// the program may have kept only gets a warning, because the program could still inspect it after the run.
/// </summary>
internal sealed class BackgroundTasks(Simulation simulation)
{
    private static readonly ConditionalWeakTable<Type, MethodBase?> Methods = [];

    private readonly List<(Client Client, Task Task)> _faulted = [];

    /// <summary>Gets the tasks that depend on the wait that is ending. Waits end one at a time, and share it.</summary>
    public List<Task> Resumed { get; } = [];

    /// <summary>
    /// Keeps .NET from reporting a failed call whose method was abandoned, like the loser of a Task.WhenAny, at some
    /// later garbage collection. Any other exception is still reported.
    /// </summary>
    public void ObserveAbandonedCall()
    {
        for (var i = Resumed.Count - 1; i >= 0; i--)
        {
            var task = Resumed[i];
            if (!task.IsFaulted)
                continue;
            if (AwaitChain.PeekAtException(task) is { } error && error.IsFailedCall())
                AwaitChain.MarkAsObserved(task);
            return;
        }
    }

    /// <summary>Handles a task that has just thrown while nothing was awaiting it.</summary>
    public void OnFaulted(Client client, Task task, MethodBase? method)
    {
        if (method is null || IsLibraryCall(method))
            return;

        if (IsDiscarded(method, client.ScriptModule))
        {
            var who = $"A background task of client {client.Name}";
            simulation.Guard.Fail(simulation.Guard.Diagnosis.Of(who, task.Exception!.InnerException!));
            return;
        }

        _faulted.Add((client, task));
    }

    /// <summary>Returns the async method that a task belongs to, or null if it has none.</summary>
    /// <param name="task">The task.</param>
    /// <param name="frame">Its <see cref="RuntimeAsync.OutermostFrameOf">frame</see> from before it ended.</param>
    public static MethodBase? MethodOf(Task task, object? frame) =>
        frame is null ? Methods.GetValue(task.GetType(), FindCompiledMethod) : RuntimeAsync.MethodOf(frame);

    /// <summary>Says whether a method is only called as <c>_ = WorkAsync()</c>, so nothing can await it.</summary>
    public static bool IsDiscarded(MethodBase method, Module script)
    {
        // Unless the method is a local function, a script in another assembly may have called it and kept the task.
        var isLocalFunction = method.Name.Contains(">g__", StringComparison.Ordinal);
        return (isLocalFunction || method.Module == script) && CallSites.AlwaysDiscard(method);
    }

    /// <summary>Warns about the exceptions that are still unobserved when a run ends.</summary>
    public void WarnOfUnobserved()
    {
        foreach (var (client, task) in _faulted)
        {
            if (!AwaitChain.IsUnobserved(task))
                continue;
            var failure = task.Exception!.InnerException!;
            var type = failure.GetType().Name;
            simulation.Guard.Warnings.Add(type, $"Client {client.Name} has not awaited a task that failed with {type}: "
                + $"{failure.Message.TrimEnd('.')}. Await the task, or catch the exception inside it.");
        }

        _faulted.Clear();
        simulation.Guard.Warnings.Flush();
    }

    // A client may send a request and ignore its outcome, so a timeout in one of our own methods isn't a mistake.
    private static bool IsLibraryCall(MethodBase method) =>
        method.Module.Assembly.GetName().Name is "Fundamentals.Core" or "Fundamentals"
        || BlockingCall.IsRuntimeType(method.DeclaringType!);

    private static MethodBase? FindCompiledMethod(Type task)
    {
        if (task.GenericTypeArguments is not [_, var machine] || !machine.IsAssignableTo(typeof(IAsyncStateMachine)))
            return null;
        var definition = machine.IsGenericType ? machine.GetGenericTypeDefinition() : machine;
        return machine.DeclaringType?.GetMethods(CallSites.Declared).FirstOrDefault(method =>
            method.GetCustomAttribute<AsyncStateMachineAttribute>()?.StateMachineType == definition);
    }
}
