using System.Collections.Concurrent;

namespace Fundamentals.Exercises;

/// <summary>
/// Runs a learner's asynchronous code on the calling thread. Continuations that would go to the thread pool, such as
/// those of <c>ContinueWith</c>, are queued here instead, so that a check gives the same verdict every time.
/// </summary>
internal sealed class ManualScheduler : TaskScheduler
{
    private readonly ConcurrentQueue<Task> _queue = [];

    /// <summary>Gets a value indicating whether a continuation may run inside the call that releases it.</summary>
    public bool InlinesTasks { get; init; } = true;

    /// <summary>Calls a function, and then runs everything that it has queued.</summary>
    public T Run<T>(Func<T> function)
    {
        var task = Task.Factory.StartNew(function, CancellationToken.None, TaskCreationOptions.DenyChildAttach, this);
        RunQueued();
        return task.GetAwaiter().GetResult();
    }

    /// <summary>Calls an action, and then runs everything that it has queued.</summary>
    public void Run(Action action) => Run(() =>
    {
        action();
        return true;
    });

    public void RunQueued()
    {
        while (_queue.TryDequeue(out var task))
            TryExecuteTask(task);
    }

    protected override void QueueTask(Task task) => _queue.Enqueue(task);

    protected override bool TryExecuteTaskInline(Task task, bool taskWasPreviouslyQueued) =>
        InlinesTasks && TryExecuteTask(task);

    protected override IEnumerable<Task> GetScheduledTasks() => _queue;
}
