using System.Diagnostics.CodeAnalysis;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>One run of a cache's factory. Its callers resume as simulation events, in the order they joined.</summary>
/// <param name="simulation">The simulation that resumes the callers.</param>
/// <param name="copy">Makes one caller's copy of the value.</param>
/// <param name="onEnded">Receives the outcome once, before any caller resumes.</param>
[SuppressMessage("Design", "CA1001", Justification = "The source has no timer, and a factory may keep its token.")]
internal sealed class SharedLoad<T>(Simulation simulation, Func<T, ValueTask<T>> copy, Action<Task<T>> onEnded)
{
    private readonly List<TaskCompletionSource> _waiters = [];
    private readonly CancellationTokenSource _abandoned = new();
    private readonly TimeProvider _clock = simulation.CurrentService?.Time ?? simulation;
    private Task<T>? _outcome;

    public void Start(Func<CancellationToken, ValueTask<T>> factory)
    {
        _ = EndAfterAsync(RunAsync());

        async Task<T> RunAsync() => await factory(_abandoned.Token);
    }

    /// <summary>Waits for the value. The factory is canceled only when every caller has canceled.</summary>
    public async ValueTask<T> JoinAsync(CancellationToken token)
    {
        if (_outcome is null)
        {
            var waiter = new TaskCompletionSource();
            _waiters.Add(waiter);
            await using var registration = token.UnsafeRegister(_ => Schedule(() => Leave(waiter, token)), state: null);
            await waiter.Task;
        }

        return await copy(await _outcome!);
    }

    private async Task EndAfterAsync(Task<T> running)
    {
        await ((Task)running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        End(running);
    }

    private void End(Task<T> outcome)
    {
        if (_outcome is not null)
            return;
        onEnded(outcome);
        _outcome = outcome;
        foreach (var waiter in _waiters)
            Schedule(waiter.SetResult);
        _waiters.Clear();
    }

    private void Leave(TaskCompletionSource waiter, CancellationToken token)
    {
        if (!_waiters.Remove(waiter))
            return;
        if (_waiters.Count == 0)
        {
            End(Task.FromCanceled<T>(token));
            _abandoned.Cancel();
        }

        waiter.SetCanceled(token);
    }

    // A service's callers have to resume in a step of that service, which its timer is.
    private void Schedule(Action action) =>
        _clock.CreateTimer(_ => action(), state: null, TimeSpan.Zero, Timeout.InfiniteTimeSpan);
}
