namespace Fundamentals.Simulator;

/// <summary>
/// A simulated machine that runs a state machine. It can crash, restart, pause and have a faulty clock.
/// </summary>
internal sealed class Node : INode, IReceiver
{
    private static readonly Dropped Down = new(DropReason.Down);
    private static readonly Dropped Late = new(DropReason.Late);

    private readonly Simulation _simulation;
    private readonly Func<IStateMachine>? _factory;
    private IStateMachine? _nextMachine;
    private NodeClock? _clock;
    private readonly Queue<Arrival> _inbox = [];
    private ScheduledAction? _startEvent;
    private ScheduledAction? _resumeEvent;
    private Action? _crashAfterStep;
    private bool _isUp;
    private bool _isPaused;

    public Node(Simulation simulation, string name, IStateMachine machine, Func<IStateMachine>? make)
    {
        _simulation = simulation;
        Machine = machine ?? throw new ArgumentException($"The factory of node {name} returned null.", nameof(machine));
        _factory = make;
        Service = machine as ServiceHost;
        Name = name;
        Endpoint = simulation.Network.Add(name, this);
        ScheduleStart();
    }

    public string Name { get; }

    public RandomStream Random => field ??= _simulation.Random("node " + Name);

    public DateTimeOffset Now
    {
        get
        {
            HasReadClock = true;
            return _simulation.GetUtcNow().AddTicks(ReadClockError());
        }
    }

    /// <summary>Gets whether its code has read the time of day. If not, a skew can't affect it.</summary>
    public bool HasReadClock { get; private set; }

    /// <summary>Gets its monotonic clock in ticks, which can drift but never jumps.</summary>
    public long Timestamp =>
        InitialUptime.Ticks + _simulation.Now.Ticks + (_clock?.DriftAt(_simulation.Now.Ticks) ?? 0);

    /// <summary>Gets or sets how long its monotonic clock has been running when the simulation starts.</summary>
    public TimeSpan InitialUptime { get; set; }

    public Endpoint Endpoint { get; }

    public IStateMachine Machine { get; private set; }

    /// <summary>Gets its state machine if that is a service, which stays the same across restarts.</summary>
    public ServiceHost? Service { get; }

    /// <summary>Gets what describes its state, or null if it shows none.</summary>
    public IHasState? State => Service is { HasState: false } ? null : Machine as IHasState;

    /// <summary>Gets whether its state machine has started, and hasn't crashed since.</summary>
    public bool IsRunning { get; private set; }

    /// <summary>Gets whether it crashes when the current step ends, and so sends nothing more.</summary>
    public bool IsCrashing => _crashAfterStep is not null;

    /// <summary>
    /// Gets or sets whether it stops for good at time zero. It still sets itself up, because rules may read its state,
    /// but it sends nothing and runs no job.
    /// </summary>
    public bool StopsAtStart { get; set; }

    /// <summary>Gets whether a crash has ended, but the event that starts the node again hasn't run yet.</summary>
    public bool IsRestarting => Incarnation > 0 && _startEvent is not null;

    /// <summary>Gets whether the node has a factory, so that it can restart with a new state machine.</summary>
    public bool CanLoseMemory => _factory is not null;

    /// <summary>
    /// Gets the local clock, creating it for the first clock fault. Until then the node uses true time.
    /// </summary>
    public NodeClock Clock => _clock ??= new NodeClock();

    /// <summary>Gets the node's name for error messages.</summary>
    public string Who => field ??= "Node " + Name;

    /// <summary>Gets the number of times the node has crashed.</summary>
    public int Incarnation { get; private set; }

    public void Send(string to, object body, long request = 0)
    {
        ArgumentNullException.ThrowIfNull(to);
        Message.RequireBody(body);
        _simulation.Guard.Loop.RequireInside("Send");
        _simulation.Guard.StepLimit.CountStart();
        if (!StopsAtStart)
            _simulation.Network.Send(Endpoint, to, body, request);
    }

    public long NewRequest() => _simulation.Network.NewRequest();

    public void Reply(Message request, object body)
    {
        ArgumentNullException.ThrowIfNull(request);
        Message.RequireBody(body);
        _simulation.Guard.Loop.RequireInside("Reply");
        _simulation.Network.Send(Endpoint, request.From, body, request.Request);
    }

    public IDisposable SetTimer(TimeSpan after, object timer)
    {
        timer = Unions.Unwrap(timer) ?? throw new ArgumentNullException(nameof(timer));
        ArgumentOutOfRangeException.ThrowIfLessThan(after, TimeSpan.Zero);
        _simulation.Guard.Loop.RequireInside("SetTimer");
        var pending = new NodeTimer(this, timer);
        _simulation.Schedule(_clock?.ToTrueTime(after) ?? after, pending);
        _simulation.Trace.StateLog?.RecordTimer(Name, pending, setBy: _simulation.Trace.Current);
        return pending;
    }

    public void Note(string state) => _simulation.Trace.Add(_simulation.Now, TraceKind.Note, Name, detail: state);

    public void Arrive(Message message, long sent)
    {
        if (!_isUp)
            _simulation.Network.Drop(message, Down, sent);
        else if (_isPaused)
            _inbox.Enqueue(new Arrival(message, sent, null));
        else
            Handle(message, sent);
    }

    public void Fire(NodeTimer timer)
    {
        if (_isPaused)
        {
            _inbox.Enqueue(new Arrival(null, 0, timer));
            return;
        }

        timer.Dispose();
        var trace = _simulation.Trace;
        // A timer has no cause in the trace, even if it fires right after a message that was buffered during a pause.
        trace.Current = timer.Timer is IAlarm alarm
            ? alarm.Record(trace, _simulation.Now, Name)
            : trace.Add(_simulation.Now, TraceKind.Timer, Name, detail: timer.Timer, cause: 0);
        Machine.TimerFired(this, timer.Timer);
        EndStep();
    }

    /// <summary>Runs a crash once the node's code has returned, because code can't be stopped in the middle.</summary>
    public void CrashAfterStep(Action crash) => _crashAfterStep += crash;

    /// <summary>Stops the node immediately, canceling its timers and dropping any buffered messages.</summary>
    public void Crash()
    {
        if (_simulation.Trace.StateLog is { } log && State is { } machine)
            log.RecordIfNeverStarted(_simulation.Now, Name, machine);
        _startEvent?.Cancel();
        (_isUp, IsRunning, _startEvent) = (false, false, null);
        Incarnation++;
        Service?.AbandonWork();
        foreach (var arrival in _inbox.Where(arrival => arrival.Message is not null))
            _simulation.Network.Drop(arrival.Message!, Down, arrival.Sent);
        _inbox.Clear();
    }

    /// <summary>Creates the state machine for a restart without memory, or returns false if it can't.</summary>
    public bool TryPrepareNewMachine()
    {
        _nextMachine ??= _factory?.Invoke();
        if (ReferenceEquals(_nextMachine, Machine))
            _nextMachine = null;
        return _nextMachine is not null;
    }

    /// <summary>Schedules a restart as a separate event.</summary>
    public void Restart(bool loseMemory)
    {
        if (loseMemory)
            Machine = _nextMachine ?? _factory!();
        _nextMachine = null;
        ScheduleStart();
    }

    public void Pause()
    {
        _isPaused = true;
        _resumeEvent?.Cancel();
    }

    /// <summary>Schedules the end of a pause as a separate event.</summary>
    public void Resume()
    {
        _resumeEvent = new ScheduledAction(CatchUp, Who);
        _simulation.Schedule(TimeSpan.Zero, _resumeEvent);
    }

    public void RecordState()
    {
        if (State is { } machine)
            _simulation.Trace.StateLog?.Record(_simulation.Now, _simulation.Trace.Current, Name, machine);
    }

    private long ReadClockError()
    {
        var error = _clock?.Error(_simulation.Now.Ticks) ?? 0;
        if (error != 0 && _simulation.Trace is { Current: > 0, StateLog: { } log } trace)
            log.WrongReadings.Add(new(trace.Current, Name, new TimeSpan(error)));
        return error;
    }

    private void ScheduleStart()
    {
        _startEvent = new ScheduledAction(Start, Who);
        _simulation.Schedule(TimeSpan.Zero, _startEvent);
    }

    private void Handle(Message message, long sent)
    {
        if (Service?.IsLate(message) == true)
        {
            _simulation.Network.Drop(message, Late, sent);
            return;
        }

        var trace = _simulation.Trace;
        trace.Current = trace.Add(_simulation.Now, TraceKind.Deliver, Name, message, cause: sent);
        Machine.Receive(this, message);
        EndStep();
    }

    private void Start()
    {
        // A node that starts during a pause counts as up, so messages are buffered for it instead of dropped.
        (_isUp, _startEvent) = (true, null);
        if (_isPaused)
        {
            _inbox.Enqueue(default);
            return;
        }

        (_simulation.Trace.Current, IsRunning) = (0, true);
        if (Incarnation > 0)
            _simulation.Trace.Observer?.OnRestarting(Name);
        Machine.Start(this);
        EndStep();
    }

    private void EndStep()
    {
        _simulation.Trace.Observer?.OnStepEnded();
        if (_simulation.Trace.StateLog is not null)
            RecordState();
        if (_crashAfterStep is not { } crash)
            return;
        _crashAfterStep = null;
        crash();
    }

    /// <summary>Handles everything that was buffered during a pause, in arrival order.</summary>
    private void CatchUp()
    {
        _isPaused = false;
        while (!_isPaused && _inbox.TryDequeue(out var arrival))
        {
            if (arrival.Message is not null)
                Handle(arrival.Message, arrival.Sent);
            else if (arrival.Timer is null)
                Start();
            else if (arrival.Timer.IsPending)
                Fire(arrival.Timer);
            if (_inbox.Count > 0)
                _simulation.EndStepOfBacklog();
        }
    }

    /// <summary>An event buffered during a pause: a message, a timer or, if both are null, the node's start.</summary>
    private readonly record struct Arrival(Message? Message, long Sent, NodeTimer? Timer);
}

/// <summary>A node's local clock, in ticks. It is accurate until a fault skews it or makes it drift.</summary>
internal sealed class NodeClock
{
    private long _changedAt;
    private double _accumulatedDrift;
    private double _rate;

    /// <summary>Returns how many ticks the clock is ahead of true time, or behind if negative.</summary>
    public long Error(long now) => Offset + DriftAt(now);

    /// <summary>Returns the part of the error that comes from running fast or slow.</summary>
    public long DriftAt(long now) => (long)Math.Round(_accumulatedDrift + (now - _changedAt) * _rate);

    /// <summary>Gets or sets the skew in ticks. A negative value sets the clock back.</summary>
    public long Offset { get; set; }

    /// <summary>Changes the drift rate from now on, keeping the error that has accumulated so far.</summary>
    public void Drift(long now, double rate)
    {
        _accumulatedDrift += (now - _changedAt) * _rate;
        _changedAt = now;
        _rate = rate;
    }

    /// <summary>Converts a duration on this clock to true time.</summary>
    public TimeSpan ToTrueTime(TimeSpan span) => _rate == 0 ? span : new TimeSpan((long)Math.Round(span.Ticks / (1 + _rate)));
}

/// <summary>A node's timer. It belongs to one incarnation of the node, so a crash cancels it.</summary>
internal sealed class NodeTimer(Node node, object timer) : ScheduledEvent, IDisposable
{
    private readonly int _incarnation = node.Incarnation;

    public object Timer => timer;

    /// <summary>Gets whether the timer has neither fired nor been canceled.</summary>
    public bool IsPending => Revision == 0 && _incarnation == node.Incarnation;

    public override string Who => node.Who;

    public override bool IsLive(int revision) => IsPending;

    public override void Run() => node.Fire(this);

    public void Dispose() => Revision = 1;
}
