namespace Fundamentals.Simulator;

/// <summary>The state machine under a <see cref="Service"/>. It turns messages and timers into completed tasks.</summary>
/// <remarks>
/// Each start, message or timer is one step. The code after an <c>await</c> runs inline, within the step that completes
/// its task, so a crash only has to forget those tasks.
/// </remarks>
internal sealed class ServiceHost(Simulation simulation, Action<Service> startup, bool isDurable)
    : IStateMachine, IHasState
{
    // The handlers and jobs that are suspended at an await.
    private readonly List<Task> _work = [];

    // The message that carried each request. It outlives a crash, so that an old response isn't taken for a request.
    private readonly Dictionary<long, long> _requests = [];
    private int _jobCount;
    private bool _hasSetAlarm;

    public Node Node { get; private set; } = null!;

    /// <summary>Gets the latest process, or null before the first start.</summary>
    public Service? App { get; private set; }

    public List<Job> Jobs { get; } = [];

    /// <summary>Gets the requests that it has mapped, once for each run of its startup.</summary>
    public List<Mapping> Mappings { get; } = [];

    public bool IsDurable => isDurable;

    public bool IsInStartup { get; private set; }

    /// <summary>Gets how many steps it has ended. Its variables change only in a step.</summary>
    public long Steps { get; private set; }

    public bool HasState => App?.ReadState is not null;

    /// <summary>Gets whether a handler or a job's run is in progress.</summary>
    public bool IsBusy => _work.Count > 0;

    /// <summary>Gets whether it has only ever responded at once, so that a crash has no work to interrupt.</summary>
    public bool IsPassive => !_hasSetAlarm && _requests.Count == 0 && App?.LastWait is null;

    /// <summary>Gets its first exception of each type, apart from failed calls. They may be slips in the model.</summary>
    public List<Exception> Errors { get; } = [];

    public NodeState DescribeState() => ShownState.Of(App!);

    public void Start(INode node)
    {
        Node = (Node)node;
        var needsStartup = App is null || !isDurable;
        if (needsStartup)
            App = new Service(simulation, this);
        BeginStep();
        if (needsStartup)
            RunStartup();
        for (var i = 0; i < _jobCount && !Node.StopsAtStart; i++)
            Jobs[i].Start();
        EndStep();
    }

    public void Receive(INode node, Message message)
    {
        BeginStep();
        if (IsResponse(message))
            App!.Calls[message.Request].Receive(message.Body);
        else if (App!.HandlerOf(message.Body) is { } handler)
            Run(handler, new Origin(message));
        else
            Reject($"Add a handler with Map. {node.Name} has none for “{message.Body}” from {message.From}.");
        EndStep();
    }

    public void TimerFired(INode node, object timer)
    {
        BeginStep();
        ((IAlarm)timer).Ring();
        EndStep();
    }

    /// <summary>Does what a crash does to async code: it never resumes.</summary>
    public void AbandonWork()
    {
        if (isDurable && _work.Exists(AwaitChain.AwaitsChannel))
            Reject("Use AddService for code with a Channel. A durable service's would wake its reader after the crash.");
        App?.AbandonWaits();
        _work.Clear();
    }

    /// <summary>Says whether a message responds to a call that has timed out, or that a crash has abandoned.</summary>
    public bool IsLate(Message message) => IsResponse(message) && !App!.Calls.ContainsKey(message.Request);

    // A service that calls itself receives both the request and the response.
    public bool IsResponse(Message message) =>
        _requests.TryGetValue(message.Request, out var requestMessage) && requestMessage != message.Id;

    public bool IsOwnRequest(Message message) => _requests.GetValueOrDefault(message.Request) == message.Id;

    public void AddJob(TimeSpan? period, Delegate source, Handler handler)
    {
        if (!IsInStartup)
        {
            Reject("Call OnStart and Every in the startup. In a handler, start work with _ = WorkAsync().");
            return;
        }

        // After a restart, the startup adds the same jobs again.
        if (_jobCount == Jobs.Count)
            Jobs.Add(new Job(simulation, this));
        handler.Source = source;
        Jobs[_jobCount].Period = period;
        Jobs[_jobCount].Handler = handler;
        _jobCount++;
    }

    /// <summary>Runs a handler until it ends or first has to wait.</summary>
    public void Run(Handler handler, Origin origin)
    {
        if (handler.Source is { } source)
            simulation.Trace.Observer?.OnCalling(source);
        handler.Mapping?.HasRun = true;
        object? result;
        try
        {
            result = handler.Start(origin.Request?.Body!);
        }
        catch (Exception error)
        {
            Fail(origin, error);
            return;
        }

        if (handler.ReadResponse is null || result is not Task work)
            Succeed(origin, result);
        else if (work.IsCompleted)
            Finish(work, handler, origin);
        else
            FinishLater(work, handler, origin);
    }

    /// <summary>Checks a task for unsupported awaits, as if it were a handler.</summary>
    public void Watch(Task work) => Run(Handler.OfTask(_ => work), new Origin());

    public (Message Message, long Sent) Transmit(string to, object body, long request)
    {
        // A fault asks whether the message is a request while it's being sent.
        if (request != 0)
            _requests.Add(request, simulation.Network.MessageCount + 1);
        return simulation.Network.Send(Node.Endpoint, to, body, request);
    }

    public IDisposable SetAlarm(TimeSpan after, IAlarm alarm)
    {
        _hasSetAlarm = true;
        return Node.SetTimer(after, alarm);
    }

    public void OnBackgroundTaskFaulted(Task task, MethodBase? method)
    {
        var error = task.Exception!.InnerException!;
        simulation.Trace.Observer?.OnThrown(error);
        if (!error.IsFailedCall() && method is not null && BackgroundTasks.IsDiscarded(method, startup.Method.Module))
            Report(error);
    }

    /// <summary>Ends the run after this step, so that neither a catch block nor an error response hides why.</summary>
    public void Reject(string advice) => simulation.Guard.Fail(simulation.Guard.Diagnosis.OfMistake(advice, Node.Who));

    private void RunStartup()
    {
        _jobCount = 0;
        IsInStartup = true;
        simulation.Trace.Observer?.OnCalling(startup);
        startup(App!);
        IsInStartup = false;
    }

    // This uses a callback, because an async method is slow in the browser.
    private void FinishLater(Task work, Handler handler, Origin origin)
    {
        var app = App!;
        _work.Add(work);
        work.GetAwaiter().UnsafeOnCompleted(() =>
        {
            if (!app.Allows("Responding"))
                return;
            var isAbandoned = !_work.Remove(work);
            if (!isAbandoned)
                Finish(work, handler, origin);
        });
    }

    private void Finish(Task work, Handler handler, Origin origin)
    {
        if (work.IsCompletedSuccessfully)
            Succeed(origin, handler.ReadResponse!(work));
        else
            Fail(origin, AwaitChain.TakeException(work) ?? new TaskCanceledException(work));
    }

    private void Succeed(Origin origin, object? result)
    {
        if (origin is not { Request: null, Job: null })
            simulation.Trace.Observer?.OnReturned();
        Respond(origin.Request, result);
        origin.Job?.OnEnded(error: null);
    }

    private void Fail(Origin origin, Exception error)
    {
        simulation.Trace.Observer?.OnThrown(error);
        if (!error.IsFailedCall())
            Report(error);
        Respond(origin.Request, new Refusal(error.Message, HadNoEffect: false));
        origin.Job?.OnEnded(error);
    }

    private void Respond(Message? request, object? result)
    {
        if (request is { Request: not 0 })
            simulation.Network.Send(Node.Endpoint, request.From, Responses.Of(result), request.Request);
    }

    private void Report(Exception error)
    {
        simulation.HasErrors = true;
        Node.Note($"throws {error.GetType().Name}");
        if (simulation.Trace.Invariants is not { IsHarmed: true })
            simulation.Trace.FirstError ??= new(Node.Name, error);
        if (!Errors.Exists(known => known.GetType() == error.GetType()))
            Errors.Add(error);
    }

    private void BeginStep() => simulation.CurrentService = App;

    private void EndStep()
    {
        App!.RunAfterStep();
        simulation.CurrentService = null;
        Steps++;

        // Looking at what each task awaits is slow, and unnecessary while they all have a call or delay to wait for.
        var pool = simulation.Guard.Pool;
        var mayHaveLeft = _work.Count > App.Waits.Count || pool is { HasHeard: true };
        if (!mayHaveLeft)
            return;
        var queuedWork = pool?.TakeAdvice();
        var awaitedWork = _work.Select(AwaitChain.AdviceIfOutside).OfType<string>().FirstOrDefault();
        if ((awaitedWork ?? queuedWork) is { } advice)
            Reject(advice);
    }

    /// <summary>What gets a handler's outcome: the request to respond to, or the job to schedule again.</summary>
    public readonly record struct Origin(Message? Request = null, Job? Job = null);
}
