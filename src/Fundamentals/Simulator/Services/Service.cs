namespace Fundamentals.Simulator;

/// <summary>
/// One process, written as async request handlers and background jobs.
/// See <see cref="Simulation.AddService(string, Action{Service})"/>.
/// </summary>
/// <remarks>
/// Its code runs uninterrupted from one <c>await</c> to the next, and that's where requests and jobs take turns. A crash
/// abandons them all where they wait, so no <c>catch</c> or <c>finally</c> block runs.
/// </remarks>
public sealed class Service : Caller
{
    private readonly ServiceHost _host;
    private readonly Dictionary<object, Handler> _handlers = []; // by the request's text or type
    private Action? _afterStep;
    private bool _hasActedInStep;

    internal Service(Simulation simulation, ServiceHost host)
        : base(simulation, host.Node.Name) => _host = host;

    /// <summary>Gets the time on the local clock of this service, which is subject to skew and drift faults.</summary>
    public DateTimeOffset Now => _host.Node.Now;

    /// <summary>Gets the node's own seeded random stream. Use it instead of <c>Random.Shared</c>.</summary>
    public override RandomStream Random => _host.Node.Random;

    /// <summary>
    /// Gets the node's clock, which a fault can make wrong. A pause holds its timers, and a crash cancels them.
    /// </summary>
    public override TimeProvider Time => field ??= new ServiceClock(this, _host.Node);

    /// <summary>Gets whether this process has crashed, and either is still down or has been replaced.</summary>
    internal bool IsDead => !_host.Node.IsRunning || _host.App != this;

    /// <summary>Gets whether a crash has destroyed the variables of its startup.</summary>
    internal bool HasLostMemory => IsDead && !_host.IsDurable;

    internal bool IsStartingUp => _host.IsInStartup;

    internal Func<object?>? ReadState { get; private set; }

    internal IEnumerable<Handler> Handlers => _handlers.Values;

    /// <summary>
    /// Handles the requests of one type, as in <c>app.Map(async (Pay pay) => …)</c>, or all the cases of a union.
    /// </summary>
    /// <param name="handler">
    /// Returns the response, which is "OK" if it returns nothing. If it throws, the caller gets an
    /// <see cref="UnavailableException"/>, which like an HTTP 500 doesn't say what was done before that.
    /// </param>
    public void Map<TRequest, TResponse>(Func<TRequest, Task<TResponse>> handler) =>
        Add(typeof(TRequest), handler, Handler.OfTask<TResponse>(body => handler(Unions.Cast<TRequest>(body))));

    /// <inheritdoc cref="Map{TRequest, TResponse}(Func{TRequest, Task{TResponse}})"/>
    public void Map<TRequest>(Func<TRequest, Task> handler) =>
        Add(typeof(TRequest), handler, Handler.OfTask(body => handler(Unions.Cast<TRequest>(body))));

    /// <inheritdoc cref="Map{TRequest, TResponse}(Func{TRequest, Task{TResponse}})"/>
    public void Map<TRequest, TResponse>(Func<TRequest, TResponse> handler) =>
        Add(typeof(TRequest), handler, Handler.OfResult<TResponse>(body => handler(Unions.Cast<TRequest>(body))));

    /// <inheritdoc cref="Map{TRequest, TResponse}(Func{TRequest, Task{TResponse}})"/>
    public void Map<TRequest>(Action<TRequest> handler) =>
        Add(typeof(TRequest), handler, Handler.OfAction(body => handler(Unions.Cast<TRequest>(body))));

    /// <summary>Handles a request that is only a word, as in <c>app.Map("status", () => …)</c>.</summary>
    /// <param name="request">The request's exact text.</param>
    /// <param name="handler">Returns the response, which is "OK" if it returns nothing and an error if it throws.</param>
    public void Map<TResponse>(string request, Func<Task<TResponse>> handler) =>
        Add(request, handler, Handler.OfTask<TResponse>(_ => handler()));

    /// <inheritdoc cref="Map{TResponse}(string, Func{Task{TResponse}})"/>
    public void Map(string request, Func<Task> handler) => Add(request, handler, Handler.OfTask(_ => handler()));

    /// <inheritdoc cref="Map{TResponse}(string, Func{Task{TResponse}})"/>
    public void Map<TResponse>(string request, Func<TResponse> handler) =>
        Add(request, handler, Handler.OfResult<TResponse>(_ => handler()));

    /// <inheritdoc cref="Map{TResponse}(string, Func{Task{TResponse}})"/>
    public void Map(string request, Action handler) => Add(request, handler, Handler.OfAction(_ => handler()));

    /// <summary>Runs a job in the background after every start. Requests don't wait for it.</summary>
    /// <param name="job">The job. If it throws, only the job ends.</param>
    public void OnStart(Func<Task> job) => _host.AddJob(period: null, job, Handler.OfTask(_ => job()));

    /// <inheritdoc cref="OnStart(Func{Task})"/>
    public void OnStart<TResult>(Func<TResult> job) =>
        _host.AddJob(period: null, job, Handler.OfResult<TResult>(_ => job()));

    /// <inheritdoc cref="OnStart(Func{Task})"/>
    public void OnStart(Action job) => _host.AddJob(period: null, job, Handler.OfAction(_ => job()));

    /// <summary>
    /// Runs a job on a fixed schedule, like a loop around a <see cref="PeriodicTimer"/>. Runs never overlap, and one
    /// that is overdue starts as soon as the previous one ends.
    /// </summary>
    /// <param name="period">The time from a start to the first run, and between runs. Must be positive.</param>
    /// <param name="job">The job. If it throws, the next run still happens.</param>
    public void Every(TimeSpan period, Func<Task> job) => Every(period, job, Handler.OfTask(_ => job()));

    /// <inheritdoc cref="Every(TimeSpan, Func{Task})"/>
    public void Every<TResult>(TimeSpan period, Func<TResult> job) =>
        Every(period, job, Handler.OfResult<TResult>(_ => job()));

    /// <inheritdoc cref="Every(TimeSpan, Func{Task})"/>
    public void Every(TimeSpan period, Action job) => Every(period, job, Handler.OfAction(_ => job()));

    /// <summary>Adds a note to the trace, like a line in a log. Diagrams show it on the node's line.</summary>
    /// <param name="note">The text of the note.</param>
    public override void Note(string note) => _host.Node.Note(note);

    /// <summary>
    /// Says what the service holds. Diagrams show it on the node's bar, and rules read it with
    /// <see cref="Simulation.StateOf"/>.
    /// </summary>
    /// <param name="state">
    /// Returns a value, a collection, <see cref="NodeState.Replica"/> for a copy that can be stale, or null for
    /// nothing. It must not change anything.
    /// </param>
    public void Show(Func<object?> state)
    {
        if (ReadState is not null && IsStartingUp && !Simulation.IsUnwatched)
        {
            Simulation.Guard.Warnings.Add($"Show {Name}",
                $"{Name} calls Show twice, and only the last call counts. Return both values from one call.");
        }

        ReadState = state;
        Simulation.RecordShownState();
    }

    internal Handler? HandlerOf(object body)
    {
        if (_handlers.TryGetValue(body as string ?? (object)body.GetType(), out var exact))
            return exact;
        foreach (var (request, handler) in _handlers)
        {
            if (request is Type baseOrUnion && Unions.Convert(body, baseOrUnion) is not null)
                return handler;
        }

        return null;
    }

    internal Mapping AddMapping(object request, Delegate source)
    {
        var mapping = new Mapping(request, source);
        _host.Mappings.Add(mapping);
        return mapping;
    }

    internal void Reject(string advice) => _host.Reject(advice);

    internal void Watch(Task work) => _host.Watch(work);

    /// <summary>Runs an action once the current step's code has returned, and before any other code runs.</summary>
    internal void AfterStep(Action action) => _afterStep += action;

    internal void RunAfterStep()
    {
        while (_afterStep is { } actions)
        {
            _afterStep = null;
            actions();
        }

        _hasActedInStep = false;
    }

    /// <summary>Refuses a commit to a real database that no simulated crash could come just before.</summary>
    internal void OnCommit()
    {
        if (_hasActedInStep && !_host.IsDurable && !IsStartingUp)
        {
            Reject($"{Name} commits SQL after another commit or a message, with no await in between. A real crash can "
                + "strike there, but a simulated one can't. Put `await app.Delay(1.Milliseconds)` before the "
                + "statement, or put both writes in one Transaction.");
        }

        _hasActedInStep = true;
    }

    internal override bool Allows(string operation)
    {
        if (!Simulation.Guard.Loop.IsCurrent)
        {
            // The step that sent this code to another thread knows the cause, so it gets to report first.
            Simulation.Guard.LetEventEnd();
            Reject(Escapes.OtherThread);
            return false;
        }

        if (Simulation.CurrentService == this)
            return true;
        if (IsDead)
            Reject("Create a service's tasks and clients in its startup. One from before a crash is still in use.");
        else
            Reject("Use a service only in its own handlers and jobs. To reach it from elsewhere, send it a request.");
        return false;
    }

    internal override bool TryReject(Exception mistake)
    {
        Reject(mistake is InvalidCastException
            ? $"Call with the type that the handler returns. {mistake.Message}"
            : Diagnosis.AdviceIn(mistake) ?? mistake.Message);
        return true;
    }

    internal override (Message Message, long Sent) Transmit(string to, object body, long request)
    {
        _hasActedInStep = true;
        return _host.Transmit(to, body, request);
    }

    internal override IDisposable SetAlarm(TimeSpan after, IAlarm alarm) => _host.SetAlarm(after, alarm);

    internal override void OnBackgroundTaskFaulted(Task task, MethodBase? method) =>
        _host.OnBackgroundTaskFaulted(task, method);

    private void Every(TimeSpan period, Delegate source, Handler job)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(period, TimeSpan.Zero);
        _host.AddJob(period, source, job);
    }

    private void Add(object request, Delegate source, Handler handler)
    {
        handler.Source = source;

        // The handler of all HTTP requests is a router, which adds a mapping for each of its routes.
        var isRouter = request is Type type && type.IsAssignableTo(typeof(INamedBody));
        handler.Mapping = isRouter ? null : AddMapping(request, source);
        var isNew = _handlers.TryAdd(request, handler);
        if (!isNew)
            Reject($"Map each request once. {Name} has two handlers for “{(request as Type)?.Name ?? request}”.");
    }
}
