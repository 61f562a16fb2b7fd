namespace Fundamentals.Histories;

/// <summary>Records clients' operations as they happen, to build a history for the checkers. It is thread-safe.</summary>
/// <remarks>
/// An invocation is recorded before the request is sent and a completion after the response arrives, in a single order
/// across all threads. Operations recorded as sequential therefore really were sequential.
/// </remarks>
/// <param name="clock">
/// The clock: a <see cref="Simulator.Simulation"/> for virtual time, or <see cref="TimeProvider.System"/> for the
/// machine's monotonic clock.
/// </param>
public sealed class HistoryRecorder(TimeProvider clock)
{
    private readonly TimeProvider _clock = clock ?? throw new ArgumentNullException(nameof(clock));
    private readonly long _start = clock.GetTimestamp();
    private readonly List<HistoryEvent> _events = [];
    private readonly Lock _lock = new();

    /// <summary>
    /// Gets a snapshot of the history so far. Operations that are still pending have an unknown outcome.
    /// </summary>
    /// <exception cref="HistoryFormatException">A process started an operation while another was pending.</exception>
    public History History
    {
        get
        {
            lock (_lock)
                return History.FromEvents(_events);
        }
    }

    /// <summary>
    /// Records an invocation. Call this just before sending the request, and record the outcome on the returned object
    /// just after the response.
    /// </summary>
    /// <param name="process">The client's name. A client must perform one operation at a time.</param>
    /// <param name="action">The operation's name, such as <c>read</c>.</param>
    /// <param name="key">The key that the operation applies to, if any.</param>
    /// <param name="input">The argument, such as the value written.</param>
    public RunningOperation Begin(string process, string action, string? key = null, object? input = null)
    {
        ArgumentException.ThrowIfNullOrEmpty(process);
        ArgumentException.ThrowIfNullOrEmpty(action);
        var running = new RunningOperation(this, process, action, key);
        Add(HistoryEventType.Invoke, running, input);
        return running;
    }

    /// <summary>Runs a call and records its invocation and outcome.</summary>
    /// <param name="process">The client's name. A client must perform one operation at a time.</param>
    /// <param name="action">The operation's name, such as <c>read</c>.</param>
    /// <param name="key">The key that the operation applies to, if any.</param>
    /// <param name="input">The argument, such as the value written.</param>
    /// <param name="call">The call to run.</param>
    /// <param name="hadNoEffect">
    /// Returns whether an exception, such as a refused connection, proves that the call had no effect. By default,
    /// every exception is recorded as an unknown outcome.
    /// </param>
    /// <param name="output">Maps the call's result to the value to record. Default: the result itself.</param>
    /// <returns>The call's result. If the call throws, the exception is rethrown.</returns>
    public async Task<T> Record<T>(string process, string action, string? key, object? input, Func<Task<T>> call, Func<Exception, bool>? hadNoEffect = null, Func<T, object?>? output = null)
    {
        ArgumentNullException.ThrowIfNull(call);
        var running = Begin(process, action, key, input);
        try
        {
            var result = await call();
            running.Ok(output is null ? result : output(result));
            return result;
        }
        catch (Exception failure) when (!running.HasEnded)
        {
            if (hadNoEffect?.Invoke(failure) == true)
                running.Fail();
            else
                running.Unknown();
            throw;
        }
    }

    /// <summary>Runs a call that has no result, and records its invocation and outcome.</summary>
    /// <inheritdoc cref="Record{T}(string, string, string, object, Func{Task{T}}, Func{Exception, bool}, Func{T, object})"/>
    public Task Record(string process, string action, string? key, object? input, Func<Task> call, Func<Exception, bool>? hadNoEffect = null)
    {
        ArgumentNullException.ThrowIfNull(call);
        return Record<object?>(process, action, key, input, CallAsync, hadNoEffect);

        async Task<object?> CallAsync()
        {
            await call();
            return null;
        }
    }

    internal void Add(HistoryEventType type, RunningOperation operation, object? value)
    {
        lock (_lock)
            _events.Add(new HistoryEvent(operation.Process, type, operation.Action, operation.Key, value, _clock.GetElapsedTime(_start)));
    }
}

/// <summary>
/// A pending operation from <see cref="HistoryRecorder.Begin"/>. Record its outcome once; otherwise the outcome is
/// unknown.
/// </summary>
public sealed class RunningOperation
{
    private readonly HistoryRecorder _recorder;
    private int _ended;

    internal RunningOperation(HistoryRecorder recorder, string process, string action, string? key) =>
        (_recorder, Process, Action, Key) = (recorder, process, action, key);

    internal string Process { get; }

    internal string Action { get; }

    internal string? Key { get; }

    internal bool HasEnded => Volatile.Read(ref _ended) == 1;

    /// <summary>Records that the operation succeeded.</summary>
    /// <param name="output">The result, such as the value read.</param>
    /// <exception cref="InvalidOperationException">An outcome has already been recorded.</exception>
    public void Ok(object? output = null) => End(HistoryEventType.Ok, output);

    /// <summary>Records that the operation definitely had no effect and never will.</summary>
    /// <exception cref="InvalidOperationException">An outcome has already been recorded.</exception>
    public void Fail() => End(HistoryEventType.Fail, null);

    /// <summary>Records that the operation may or may not take effect, as after a timeout.</summary>
    /// <exception cref="InvalidOperationException">An outcome has already been recorded.</exception>
    public void Unknown() => End(HistoryEventType.Info, null);

    private void End(HistoryEventType type, object? value)
    {
        if (Interlocked.Exchange(ref _ended, 1) == 1)
            throw new InvalidOperationException($"The {Action} of {Process} has already ended. Record only one outcome per operation.");
        _recorder.Add(type, this, value);
    }
}
