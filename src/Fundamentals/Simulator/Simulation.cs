namespace Fundamentals.Simulator;

/// <summary>
/// A deterministic simulation of nodes, clients and a network, with one virtual clock, one thread and one seed. The
/// same seed and options give the same run, event for event. It is also a <see cref="TimeProvider"/>, so libraries that
/// accept one can run in virtual time.
/// </summary>
/// <remarks>
/// An event is a message arriving, a timer firing or a client resuming. Events take no virtual time and run one at a
/// time, ordered by due time and then by when they were scheduled. Add nodes and clients, then call one of the Run
/// methods. Everything in a run happens on the calling thread.
/// </remarks>
public sealed partial class Simulation : TimeProvider
{
    private readonly EventQueue _events = new();
    private readonly Dictionary<string, RandomStream> _streams = new(StringComparer.Ordinal);
    private readonly List<Client> _clients = [];
    private readonly ControlLimit? _controlLimit;
    private readonly long _lastTick;
    private long _now;

    /// <summary>Creates an empty simulation at time zero.</summary>
    /// <param name="seed">The seed for all randomness in the simulation.</param>
    /// <param name="options">The options, or null for the defaults.</param>
    public Simulation(ulong seed, SimulationOptions? options = null)
    {
        Seed = seed;
        Options = options ?? new SimulationOptions();
        ArgumentOutOfRangeException.ThrowIfLessThan(Options.EventBudget, 1, nameof(options));
        _lastTick = (DateTimeOffset.MaxValue - Options.Start).Ticks;
        Trace = new Trace(Options.Trace);
        Network = new Network(this);
        Effects = new SimulatedFaults(this);
        Guard = new RunGuard(this);
        _controlLimit = ControlLimit.For(this);
    }

    /// <summary>Creates an empty simulation at time zero.</summary>
    /// <param name="seed">The seed for all randomness in the simulation, such as a loop's counter.</param>
    /// <param name="options">The options, or null for the defaults.</param>
    [OverloadResolutionPriority(-1)]
    public Simulation(long seed, SimulationOptions? options = null)
        : this(unchecked((ulong)seed), options)
    {
    }

    /// <summary>Gets the seed.</summary>
    public ulong Seed
    {
        get
        {
            HasReadSeed = true;
            return field;
        }
    }

    /// <summary>Gets the options.</summary>
    public SimulationOptions Options { get; }

    /// <summary>Gets the network, which delivers messages between nodes and clients.</summary>
    public Network Network { get; }

    /// <summary>Gets the fault injector, which crashes nodes, partitions the network and skews clocks.</summary>
    public FaultInjector Faults => Effects;

    internal SimulatedFaults Effects { get; }

    /// <summary>Gets the trace of all messages, timers, faults and notes so far.</summary>
    public Trace Trace { get; }

    /// <summary>Gets the virtual time since the simulation started.</summary>
    public TimeSpan Now => new(GetTimestamp());

    /// <summary>Gets the number of events that have run.</summary>
    public long EventCount { get; private set; }

    /// <summary>Gets the clients, in the order they were added.</summary>
    public IReadOnlyList<Client> Clients => _clients;

    /// <summary>
    /// Gets the reasons found so far to distrust the results, such as an exception that nothing awaited or a
    /// <see cref="Violation"/> that nothing has read. Notebooks print them; a test can assert that there are none.
    /// </summary>
    public IReadOnlyList<string> Warnings =>
        Unread.Warning is { } brokenRule ? [.. Guard.Warnings.Messages, brokenRule] : Guard.Warnings.Messages;

    /// <inheritdoc/>
    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    /// <inheritdoc/>
    public override TimeZoneInfo LocalTimeZone => TimeZoneInfo.Utc;

    /// <summary>Gets what notices mistakes in simulated code, such as blocking or leaving the thread.</summary>
    internal RunGuard Guard { get; }

    /// <summary>Gets whether anything has read the seed. If not, every other seed gives the same run.</summary>
    internal bool HasReadSeed { get; private set; }

    /// <summary>Gets how often anything has read the clock, which shows whether a rule depends on the time.</summary>
    internal long ClockReads { get; private set; }

    /// <summary>Gets whether the latest run ended at a set time, instead of when its work was done.</summary>
    internal bool StoppedOnTime { get; private set; }

    /// <summary>Gets the nodes, in the order they were added.</summary>
    internal List<Node> Nodes { get; } = [];

    /// <summary>Gets or sets the service whose code is running, or null while any other code is.</summary>
    internal Service? CurrentService { get; set; }

    /// <summary>Gets or sets what runs after each event. It can end the run by throwing.</summary>
    internal Action? AfterEvent { get; set; }

    /// <summary>Gets or sets what stops a runaway model, or null outside a search or an exercise's check.</summary>
    internal RunLimit? Limit { get; set; }

    /// <summary>Gets or sets what keeps an injected error from ending the run, or null outside a search.</summary>
    internal UncaughtErrors? UncaughtErrors { get; set; }

    /// <summary>Gets or sets what lengthens the run, if a schedule with a run length has been installed.</summary>
    internal Recovery? Recovery { get; set; }

    /// <summary>Returns the random stream with a given name, creating it on first use.</summary>
    /// <param name="name">A name that says what the stream is for, such as <c>workload</c>.</param>
    public RandomStream Random(string name)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        if (!_streams.TryGetValue(name, out var stream))
            _streams.Add(name, stream = new RandomStream(Seed, name));
        return stream;
    }

    /// <summary>Adds a node that no crash can wipe, which suits an <see cref="IDurable"/> state machine.</summary>
    /// <param name="name">The node's name. Must be unique among nodes and clients.</param>
    /// <param name="machine">The state machine to run on the node.</param>
    public void AddNode(string name, IStateMachine machine)
    {
        ArgumentNullException.ThrowIfNull(machine);
        Guard.Loop.RequireNotElsewhere("AddNode");
        Nodes.Add(new Node(this, name, machine, make: null));
    }

    /// <summary>Adds a node from a factory, so that it can also restart with its memory lost.</summary>
    /// <param name="name">The node's name. Must be unique among nodes and clients.</param>
    /// <param name="machine">Creates the state machine, now and for each restart that loses memory.</param>
    public void AddNode(string name, Func<IStateMachine> machine)
    {
        ArgumentNullException.ThrowIfNull(machine);
        Guard.Loop.RequireNotElsewhere("AddNode");
        Nodes.Add(new Node(this, name, machine(), machine));
    }

    /// <summary>Adds a cluster of nodes that know each other's names. They can restart with their memory lost.</summary>
    /// <param name="names">The nodes' names. Each must be unique among nodes and clients.</param>
    /// <param name="machine">
    /// Creates a node's state machine from its peers, now and for each restart that loses memory.
    /// </param>
    public void AddNodes(IReadOnlyCollection<string> names, Func<Peers, IStateMachine> machine)
    {
        ArgumentNullException.ThrowIfNull(names);
        ArgumentNullException.ThrowIfNull(machine);
        foreach (var name in names)
        {
            var peers = new Peers(name, [.. names.Where(other => other != name)]);
            AddNode(name, () => machine(peers));
        }
    }

    /// <summary>Adds a service that loses its memory when it crashes, like a web server.</summary>
    /// <param name="name">The node's name. Must be unique among nodes and clients.</param>
    /// <param name="startup">
    /// Maps its handlers and jobs, like a Program.cs. It runs again after every crash, so the variables declared in it
    /// start afresh. Those declared outside it don't.
    /// </param>
    /// <exception cref="ArgumentException">The startup is async.</exception>
    public void AddService(string name, Action<Service> startup) => AddService(name, startup, isDurable: false);

    /// <summary>Adds a service that keeps its data when it crashes, like a database or a payment provider.</summary>
    /// <param name="name">The node's name. Must be unique among nodes and clients.</param>
    /// <param name="startup">
    /// Maps its handlers and jobs. It runs only once, so its variables are the disk, and the code between two awaits
    /// is a transaction.
    /// </param>
    /// <exception cref="ArgumentException">The startup is async.</exception>
    public void AddDurableService(string name, Action<Service> startup) => AddService(name, startup, isDurable: true);

    /// <summary>
    /// Adds a client whose script has to handle its own timeouts, because any exception ends the run. For a customer,
    /// use <see cref="AddUser(string, Func{Client, Task{string}})"/>.
    /// </summary>
    /// <param name="name">The client's name. Must be unique among nodes and clients.</param>
    /// <param name="script">The async code that the client runs.</param>
    public Client AddClient(string name, Func<Client, Task> script)
    {
        ArgumentNullException.ThrowIfNull(script);
        Guard.Loop.RequireNotElsewhere("AddClient");
        var client = new Client(this, name, script);
        _clients.Add(client);
        Guard.OnClientAdded();
        Schedule(TimeSpan.Zero, new ScheduledAction(client.Start, client: client));
        return client;
    }

    /// <summary>Schedules an action at a virtual time, for example to inject a fault.</summary>
    /// <param name="at">The time since the simulation started. Must not be before <see cref="Now"/>.</param>
    /// <param name="action">The action to run.</param>
    public void At(TimeSpan at, Action action)
    {
        ArgumentNullException.ThrowIfNull(action);
        ArgumentOutOfRangeException.ThrowIfLessThan(at, Now);
        Guard.Loop.RequireNotElsewhere("At");
        Schedule(at - Now, new ScheduledAction(action, "An action given to At"));
    }

    /// <summary>Runs until every client's script has finished.</summary>
    /// <exception cref="DeadlockException">
    /// A client is still waiting and no events are left, or a client blocks the simulation's thread on a simulated
    /// operation, for example with <see cref="Task.Wait()"/>. Blocking is detected after about a second of real time.
    /// </exception>
    /// <exception cref="LeftSimulationException">
    /// A client awaits something outside the simulation, resumes on another thread or blocks the simulation's thread.
    /// </exception>
    /// <exception cref="SimulationException">A client or node threw, or the run exceeded its event budget.</exception>
    public void Run()
    {
        RunLoop(() => Guard.HasUnfinishedClients, long.MaxValue);
        Guard.RequireNobodyWaits();
        NoteViolation();
    }

    /// <summary>
    /// Runs until no events are left. A system with periodic timers never becomes idle, so use <see cref="RunFor"/> for
    /// it.
    /// </summary>
    /// <inheritdoc cref="Run"/>
    public void RunUntilIdle()
    {
        RunLoop(static () => true, long.MaxValue);
        Guard.RequireNobodyWaits();
        NoteViolation();
    }

    /// <summary>Runs all events up to a virtual time, then advances the clock to that time.</summary>
    /// <remarks>
    /// If an installed schedule has a <see cref="FaultSchedule.RunLength"/>, as a search's do, its time to recover
    /// follows.
    /// </remarks>
    /// <param name="time">The time since the simulation started. Events due at exactly this time also run.</param>
    /// <exception cref="LeftSimulationException">A client resumed on another thread, or blocked this one.</exception>
    /// <exception cref="SimulationException">A client or node threw, or the run exceeded its event budget.</exception>
    public void RunUntil(TimeSpan time)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(time, Now);
        RequireEnd(time, nameof(time));
        AdvanceTo(time);
        Recovery?.Run();
        NoteViolation();
    }

    /// <summary>Runs for a span of virtual time, then advances the clock to the end of that span.</summary>
    /// <param name="duration">How long to run. Must not be negative.</param>
    /// <exception cref="LeftSimulationException">A client resumed on another thread, or blocked this one.</exception>
    /// <exception cref="SimulationException">A client or node threw, or the run exceeded its event budget.</exception>
    public void RunFor(TimeSpan duration)
    {
        var end = Forever.Add(Now, duration);
        RequireEnd(end, nameof(duration));
        RunUntil(end);
    }

    /// <summary>Runs while a condition is true.</summary>
    /// <param name="condition">The condition, which is checked before each event.</param>
    /// <exception cref="DeadlockException">No events are left and the condition is still true.</exception>
    /// <exception cref="SimulationException">A client or node threw, or the run exceeded its event budget.</exception>
    public void RunWhile(Func<bool> condition)
    {
        ArgumentNullException.ThrowIfNull(condition);
        RunLoop(condition, long.MaxValue);
        if (condition())
        {
            Guard.RequireNobodyWaits();
            throw new DeadlockException($"Nothing is scheduled after {Now}, and the condition of RunWhile still holds. {Guard.Diagnosis.Replay}");
        }

        Guard.RequireNobodyLeft();
        NoteViolation();
    }

    /// <summary>Runs the next event.</summary>
    /// <returns>False if there was no event to run.</returns>
    /// <exception cref="SimulationException">A client or node threw.</exception>
    public bool Step()
    {
        var before = EventCount;
        RunLoop(() => EventCount == before, long.MaxValue);
        if (EventCount == before)
            Guard.RequireNobodyLeft();
        NoteViolation();
        return EventCount > before;
    }

    /// <inheritdoc/>
    public override DateTimeOffset GetUtcNow() => Options.Start + Now;

    /// <inheritdoc/>
    public override long GetTimestamp()
    {
        ClockReads++;
        return _now;
    }

    /// <summary>
    /// Creates a timer in virtual time. One that a service's code creates belongs to that service, so it pauses and
    /// dies with it.
    /// </summary>
    /// <inheritdoc/>
    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        ArgumentNullException.ThrowIfNull(callback);
        Guard.Loop.RequireNotElsewhere("CreateTimer");
        if (CurrentService is { } service && !Client.IsRunningIn(this))
            return service.Time.CreateTimer(callback, state, dueTime, period);
        Guard.StepLimit.CountStart();
        var timer = new VirtualTimer(this, callback, state);
        timer.Change(dueTime, period);
        return timer;
    }

    /// <summary>Returns the seed and the current time as text.</summary>
    public override string ToString() => $"Simulation(seed: {Seed}) at {Now}";

    internal void Schedule(TimeSpan after, ScheduledEvent what) => ScheduleAt(Forever.Add(_now, after.Ticks), what);

    internal void ScheduleAt(long due, ScheduledEvent what)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(due, _now); // or time would run backwards

        // A time that no date can hold, such as TimeSpan.MaxValue, means never.
        if (due <= _lastTick)
            _events.Schedule(due, what);
    }

    internal void AdvanceTo(TimeSpan time)
    {
        RunEvents(time, static () => true);
        MoveClock(time.Ticks);
    }

    /// <summary>Runs the events up to a time while a condition is true, and leaves the clock at the last one.</summary>
    internal void RunEvents(TimeSpan until, Func<bool> shouldContinue)
    {
        RunLoop(shouldContinue, until.Ticks);
        Guard.RequireNobodyLeft();
        StoppedOnTime = true;
    }

    /// <summary>Moves the clock to a time, unless an event is due by then.</summary>
    internal void SkipIdleTime(TimeSpan until)
    {
        if (!_events.HasDue(until.Ticks))
            MoveClock(until.Ticks);
    }

    /// <summary>
    /// Call this between two deliveries of what a pause or a hold has buffered. They share an event, but the rules and
    /// the limits on a step apply to each.
    /// </summary>
    internal void EndStepOfBacklog()
    {
        Guard.ThrowIfFailed();
        Trace.Invariants?.Check();
        Limit?.Check();
        Guard.StepLimit.BeginStep();
    }

    private void RequireEnd(TimeSpan end, string name)
    {
        if (end.Ticks > _lastTick)
            throw new ArgumentOutOfRangeException(name, "A run can't last forever. Use Run or RunUntilIdle instead.");
    }

    private void AddService(string name, Action<Service> startup, bool isDurable)
    {
        AsyncVoid.Refuse(startup, $"Remove async from {name}'s startup, and await in OnStart.");
        var host = new ServiceHost(this, startup, isDurable);
        AddNode(name, () => host);
        Guard.OnServiceAdded();
        if (isDurable)
            Trace.Durable.Add(name);
        else
            Trace.Forgetful.Add(name);
    }

    /// <summary>The event loop. The guard turns a mistake in simulated code into an error that explains it.</summary>
    private void RunLoop(Func<bool> shouldContinue, long until) => Guard.Supervise(() =>
    {
        StoppedOnTime = false;
        var lastEvent = EventCount + Options.EventBudget;
        while (shouldContinue())
        {
            if (EventCount == lastEvent && _events.HasDue(until))
                throw Guard.ExplainSpentBudget();
            if (!_events.TryTake(until, out var due, out var next))
                return;
            RunEvent(next, due);
            _controlLimit?.Check(_events.Count);
        }
    });

    /// <summary>One step: move the clock to the event, run it and check the rules.</summary>
    private void RunEvent(ScheduledEvent next, long due)
    {
        // The event gets its turn first, so a lock that is released at its deadline isn't overdue.
        if (Trace.Invariants is { DependsOnTime: true })
            CheckRulesUntil(due - 1);
        _now = due;
        EventCount++;
        Guard.Run(next);
        Trace.Invariants?.Check();
        AfterEvent?.Invoke();
        Limit?.Check();
    }

    private void MoveClock(long time)
    {
        CheckRulesUntil(time);
        _now = time;
    }

    private void CheckRulesUntil(long time) => Trace.Invariants?.CheckIdleTime(_now, time, tick => _now = tick);
}
