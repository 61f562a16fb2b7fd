namespace Fundamentals.Simulator;

/// <summary>The locks of one process. See <see cref="Caller.Lock"/>.</summary>
internal sealed class Locks(Caller caller)
{
    // A lock is held for as long as it has a queue.
    private readonly Dictionary<object, Queue<Waiter>> _queues = [];

    public async ValueTask<IDisposable> Take(object key, CancellationToken token)
    {
        if (token.IsCancellationRequested)
            await Task.FromCanceled(token);
        if (_queues.TryGetValue(key, out var queue))
        {
            var waiter = new Waiter(caller, $"the lock “{key}”", token);
            queue.Enqueue(waiter);
            await waiter.Task;
        }
        else
        {
            _queues.Add(key, []);
        }

        return new Handle(this, key);
    }

    private void Release(object key)
    {
        var queue = _queues[key];
        while (queue.Count > 0 && queue.Peek().HasGivenUp)
            queue.Dequeue();
        if (queue.Count > 0)
            queue.Dequeue().Wake();
        else
            _queues.Remove(key);
    }

    private sealed class Handle(Locks locks, object key) : IDisposable
    {
        private bool _isReleased;

        public void Dispose()
        {
            if (_isReleased)
                return;
            _isReleased = true;
            locks.Release(key);
        }
    }
}
