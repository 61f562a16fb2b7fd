namespace Fundamentals.Simulator;

/// <summary>
/// What users and services have in common: they call nodes, and wait in virtual time. A helper such as a retry loop
/// takes a <c>Caller</c>, and then works from both.
/// </summary>
public abstract class Caller
{
    private Locks? _locks;
    private SharedLoads? _loads;

    private protected Caller(Simulation simulation, string name)
    {
        Simulation = simulation;
        Name = name;
    }

    /// <summary>Gets the name of the user or service.</summary>
    public string Name { get; }

    /// <summary>Gets its own seeded random stream. Use it instead of <c>Random.Shared</c>.</summary>
    public abstract RandomStream Random { get; }

    /// <summary>Gets its clock, for any API that takes a <see cref="TimeProvider"/>.</summary>
    public abstract TimeProvider Time { get; }

    internal Simulation Simulation { get; }

    /// <summary>Gets everything that it's waiting for.</summary>
    internal HashSet<Wait> Waits { get; } = [];

    /// <summary>Gets the calls among those waits, by request ID.</summary>
    internal Dictionary<long, CallWait> Calls { get; } = [];

    /// <summary>Gets or sets the wait that began last, which locates its code in an error message.</summary>
    internal Wait? LastWait { get; set; }

    /// <summary>Gets or sets whether an untyped call returns a store's refusal, instead of throwing.</summary>
    internal bool ReturnsRefusals { get; set; }

    /// <summary>Sends a request once, and waits for the response. A response after the timeout is dropped.</summary>
    /// <param name="to">The name of the node to call. A service may call itself.</param>
    /// <param name="body">The request.</param>
    /// <param name="timeout">
    /// How long to wait, or <see cref="Timeout.InfiniteTimeSpan"/>. Default: <see cref="SimulationOptions.CallTimeout"/>.
    /// </param>
    /// <exception cref="TimeoutException">No response came. The request may have taken effect, or still may.</exception>
    /// <exception cref="UnavailableException">The handler threw, the node refused or the connection broke.</exception>
    public Task<T> Call<T>(string to, object body, TimeSpan? timeout = null) =>
        Call<T>(to, body, timeout, CancellationToken.None);

    /// <summary>Sends a request once, and waits for a response of any type.</summary>
    /// <inheritdoc cref="Call{T}(string, object, TimeSpan?)"/>
    public Task<object> Call(string to, object body, TimeSpan? timeout = null) =>
        Call<object>(to, body, timeout, CancellationToken.None);

    /// <summary>
    /// Sends a request once, and waits for the response. Canceling throws <see cref="TaskCanceledException"/> and only
    /// stops the waiting, so the request may still take effect.
    /// </summary>
    /// <inheritdoc cref="Call{T}(string, object, TimeSpan?)"/>
    public Task<T> Call<T>(string to, object body, TimeSpan? timeout, CancellationToken cancellationToken)
    {
        if (cancellationToken.IsCancellationRequested)
            return Task.FromCanceled<T>(cancellationToken);
        var call = new TypedCall<T>(this);
        try
        {
            call.Begin(to, body, timeout, cancellationToken);
        }
        catch (Exception mistake) when (mistake is ArgumentException or LeftSimulationException)
        {
            call.Reject(mistake);
        }

        return call.Response;
    }

    /// <inheritdoc cref="Call{T}(string, object, TimeSpan?, CancellationToken)"/>
    public Task<object> Call(string to, object body, TimeSpan? timeout, CancellationToken cancellationToken) =>
        Call<object>(to, body, timeout, cancellationToken);

    /// <inheritdoc cref="Call{T}(string, object, TimeSpan?, CancellationToken)"/>
    [OverloadResolutionPriority(-1)] // A bare `default` is a timeout.
    public Task<T> Call<T>(string to, object body, CancellationToken cancellationToken) =>
        Call<T>(to, body, timeout: null, cancellationToken);

    /// <inheritdoc cref="Call{T}(string, object, TimeSpan?, CancellationToken)"/>
    [OverloadResolutionPriority(-1)]
    public Task<object> Call(string to, object body, CancellationToken cancellationToken) =>
        Call<object>(to, body, timeout: null, cancellationToken);

    /// <summary>Sends a one-way message without waiting for a response.</summary>
    /// <param name="to">The name of a node or client.</param>
    /// <param name="body">The message body. Must not be null.</param>
    public void Send(string to, object body)
    {
        try
        {
            Message.RequireBody(body);
            if (!Allows(nameof(Send)))
                return;
            Simulation.Guard.StepLimit.CountStart();
            Transmit(to, body, request: 0);
        }
        catch (ArgumentException mistake)
        {
            var endsRun = TryReject(mistake);
            if (!endsRun)
                throw;
        }
    }

    /// <summary>Waits in virtual time. Use it instead of <c>Task.Delay</c>.</summary>
    /// <param name="delay">How long to wait, on its own clock. Must not be negative.</param>
    public Task Delay(TimeSpan delay) => Delay(delay, CancellationToken.None);

    /// <summary>Waits in virtual time, or until canceled. Use it instead of <c>Task.Delay</c>.</summary>
    /// <param name="delay">How long to wait, on its own clock, or <see cref="Timeout.InfiniteTimeSpan"/>.</param>
    /// <param name="cancellationToken">Ends the wait early with a <see cref="TaskCanceledException"/>.</param>
    public Task Delay(TimeSpan delay, CancellationToken cancellationToken = default)
    {
        Require.Duration(delay, nameof(delay));
        if (cancellationToken.IsCancellationRequested)
            return Task.FromCanceled(cancellationToken);
        Simulation.Guard.StepLimit.CountStart();
        var wait = new DelayWait(this, delay);
        if (Allows(nameof(Delay)))
            wait.Begin(delay, cancellationToken);
        return wait.Task;
    }

    /// <summary>
    /// Takes a lock that can be held across an <c>await</c>, as in <c>using (await app.Lock("stock")) { … }</c>. Use it
    /// instead of a <c>SemaphoreSlim</c>. To admit several or to limit the wait, use <see cref="TryLock"/>.
    /// </summary>
    /// <remarks>
    /// The lock is in this process's memory, so other services don't see it, and a crash releases it. Waiters get it in
    /// order. Taking it again while holding it waits forever.
    /// </remarks>
    /// <param name="key">What to lock, such as a name or an order's ID. Equal keys are the same lock.</param>
    /// <param name="cancellationToken">Stops waiting for the lock, with a <see cref="TaskCanceledException"/>.</param>
    /// <returns>A handle that releases the lock when disposed.</returns>
    public ValueTask<IDisposable> Lock(object key, CancellationToken cancellationToken = default) =>
        TryLock(key, slots: 1, Timeout.InfiniteTimeSpan, cancellationToken)!;

    /// <summary>
    /// Takes one of a lock's slots, or returns null if none is free in time, as in
    /// <c>using var slot = await app.TryLock("search", slots: 4, timeout: 1.Seconds);</c>. Use it instead of
    /// <c>SemaphoreSlim.WaitAsync(timeout)</c>.
    /// </summary>
    /// <remarks>
    /// The lock is in this process's memory, and a crash frees every slot. Waiters get their slots in order.
    /// <see cref="Lock"/> is the same lock with one slot and no timeout.
    /// </remarks>
    /// <param name="key">What to lock, such as a dependency's name. Equal keys are the same lock.</param>
    /// <param name="slots">How many can hold the lock at once. At least 1, and the same for all its holders.</param>
    /// <param name="timeout">How long to wait, which may be zero or <see cref="Timeout.InfiniteTimeSpan"/>.</param>
    /// <param name="cancellationToken">Stops waiting for a slot, with a <see cref="TaskCanceledException"/>.</param>
    /// <returns>A handle that frees the slot when disposed, or null after the timeout.</returns>
    /// <exception cref="ArgumentException">The slots or the timeout are invalid. A service's run ends.</exception>
    public ValueTask<IDisposable?> TryLock(
        object key, int slots, TimeSpan timeout, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(key);
        _locks ??= new Locks(this);
        return _locks.Take(key, slots, timeout, cancellationToken);
    }

    /// <summary>
    /// Starts a load, or joins the one in flight for the same key. Use it instead of awaiting one task from several
    /// requests. Each gets the load's result or exception, and nothing is cached afterward.
    /// </summary>
    /// <param name="key">What is being loaded. Loads are shared if their keys are equal and their types match.</param>
    /// <param name="load">Loads the value.</param>
    /// <param name="cancellationToken">Stops this request's wait. The load goes on.</param>
    public Task<T> Share<T>(object key, Func<Task<T>> load, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(key);
        ArgumentNullException.ThrowIfNull(load);
        _loads ??= new SharedLoads(this);
        return _loads.Join(key, load, cancellationToken);
    }

    /// <summary>Adds a note to the trace, like a line in a log. Diagrams show it on the caller's line.</summary>
    /// <param name="note">The text of the note.</param>
    public abstract void Note(string note);

    /// <summary>Forgets all waits, locks and loads, so that the code that awaits them never resumes.</summary>
    internal void AbandonWaits()
    {
        foreach (var wait in Waits.ToArray())
            wait.Close();
        _locks = null;
        _loads = null;
    }

    /// <summary>Says whether the running code may act as this caller. If not, the run ends with the reason.</summary>
    internal abstract bool Allows(string operation);

    /// <summary>Ends the run for a mistake in the model, or returns false if its code should get the exception.</summary>
    internal abstract bool TryReject(Exception mistake);

    /// <summary>Puts a message on the network, and returns it with the ID of its trace event.</summary>
    internal abstract (Message Message, long Sent) Transmit(string to, object body, long request);

    /// <summary>Rings an alarm in an event of its own, unless the result is disposed first.</summary>
    internal abstract IDisposable SetAlarm(TimeSpan after, IAlarm alarm);

    /// <summary>Handles a task that has just thrown while nothing was awaiting it.</summary>
    /// <param name="task">The task.</param>
    /// <param name="method">Its async method, or null if it has none.</param>
    internal abstract void OnBackgroundTaskFaulted(Task task, MethodBase? method);
}
