namespace Fundamentals.Simulator;

/// <summary>
/// A simulated client: an async script that calls nodes and awaits their responses. Its messages cross the same network
/// as the nodes' messages.
/// </summary>
public sealed class Client : Caller, IReceiver
{
    /// <summary>The note that is added to the trace when a client's script finishes.</summary>
    public const string Done = "done";

    internal const string TimesOut = "times out";

    private static readonly Dropped Late = new(DropReason.Late);
    private static readonly Dropped Unexpected = new(DropReason.Unexpected);
    private static readonly AsyncLocal<Simulation?> ScriptsSimulation = new();

    private readonly Func<Client, Task> _script;
    private readonly Endpoint _endpoint;
    private Task? _runner;
    private volatile bool _finished;
    private bool _hasGivenUp;

    internal Client(Simulation simulation, string name, Func<Client, Task> script)
        : base(simulation, name)
    {
        ReturnsRefusals = true;
        _script = script;
        _endpoint = simulation.Network.Add(name, this);
    }

    /// <summary>Gets the simulation that the client runs in.</summary>
    public new Simulation Simulation => base.Simulation;

    /// <summary>Gets the client's own seeded random stream. Use it instead of <c>Random.Shared</c>.</summary>
    public override RandomStream Random => field ??= Simulation.Random("client " + Name);

    /// <summary>Gets its clock, which is the simulation's unless you've set <see cref="ClockError"/>.</summary>
    public override TimeProvider Time =>
        ClockError == TimeSpan.Zero ? Simulation : new ShiftedClock(Simulation, ClockError);

    /// <summary>Gets the virtual time since the simulation started, on the client's own clock.</summary>
    public TimeSpan Now => Simulation.Now + ClockError;

    /// <summary>
    /// Gets or sets how far its clock is ahead, or behind if negative. Set it before the script reads
    /// <see cref="Time"/>. Default: zero, which no fault changes.
    /// </summary>
    public TimeSpan ClockError { get; set; }

    /// <summary>Gets whether the script has finished, successfully or not.</summary>
    public bool IsFinished => _finished;

    /// <summary>
    /// Gets what the script returned, if the client was added as a user or with a start time, and is otherwise empty. Until the script
    /// ends, it's "hasn't finished". After an uncaught failure, it's "times out", "is refused", or "gets an error" for a
    /// refusal that may have taken effect.
    /// </summary>
    public string Result { get; internal set; } = "";

    /// <summary>
    /// Gets whether a call has had a response that wasn't an error, and the script hasn't since ended with a timeout or
    /// an error. It's null until the client makes a call.
    /// </summary>
    public bool? IsServed { get; private set; }

    /// <summary>Gets the node that the client is next to, or an empty string if it was added without one.</summary>
    public string Home => Simulation.Trace.Homes.GetValueOrDefault(Name, "");

    /// <summary>Gets what to change if the script awaits something outside the simulation, or else null.</summary>
    internal string? AdviceIfOutside => HasNoSimulatedWait ? AwaitChain.AdviceIfOutside(_runner!) : null;

    /// <summary>Gets a value indicating whether the script is suspended, but not in a call or delay.</summary>
    internal bool HasNoSimulatedWait => _runner is not null && !_finished && Waits.Count == 0;

    internal System.Reflection.Module ScriptModule => _script.Method.Module;

    /// <summary>Sends a request and waits for a response of any type, for at most <paramref name="deadline"/>.</summary>
    /// <param name="to">The name of the node to call.</param>
    /// <param name="body">The request.</param>
    /// <param name="deadline">How long to wait, or <see cref="Timeout.InfiniteTimeSpan"/> to wait forever.</param>
    public Task<object> Call(string to, object body, TimeSpan deadline) => Call<object>(to, body, timeout: deadline);

    /// <summary>Adds a note to the trace, which diagrams show on the client's timeline.</summary>
    /// <param name="note">The text of the note.</param>
    /// <exception cref="LeftSimulationException">The simulation is running on another thread.</exception>
    public override void Note(string note)
    {
        Simulation.Guard.Loop.RequireNotElsewhere("Note");
        Simulation.Trace.Add(Simulation.Now, TraceKind.Note, Name, detail: note);
    }

    /// <summary>Completes the call that a response belongs to. Late responses and other messages are dropped.</summary>
    void IReceiver.Arrive(Message message, long sent)
    {
        if (!Calls.TryGetValue(message.Request, out var call))
        {
            Simulation.Network.Drop(message, message.Request > 0 ? Late : Unexpected, sent);
            return;
        }

        var trace = Simulation.Trace;
        trace.Current = trace.Add(Simulation.Now, TraceKind.Deliver, Name, message, cause: sent);
        var isError = message.Body is Refusal or INamedBody { IsError: true };
        IsServed |= !isError && !_hasGivenUp;
        call.Receive(message.Body);
    }

    /// <summary>Says whether a script is running, which it can be inside the step of a service that woke it.</summary>
    internal static bool IsRunningIn(Simulation simulation) => ScriptsSimulation.Value == simulation;

    /// <summary>Sends a request and returns any response, even a refusal, or null if the call times out.</summary>
    internal Task<object?> TryCall(string to, object body)
    {
        var call = new QuietCall(this);
        call.Begin(to, body, timeout: null, CancellationToken.None);
        return call.Response;
    }

    /// <summary>Records that a failed call has ended the script, which no response to another call can undo.</summary>
    internal void GiveUp()
    {
        _hasGivenUp = true;
        IsServed = false;
    }

    /// <summary>Runs the script until its first await.</summary>
    internal void Start() => _runner = RunAsync();

    internal override bool Allows(string operation)
    {
        Simulation.Guard.Loop.RequireInside(operation);
        return true;
    }

    // An exception in a client's script ends the run anyway.
    internal override bool TryReject(Exception mistake) => false;

    internal override (Message Message, long Sent) Transmit(string to, object body, long request)
    {
        var transmitted = Simulation.Network.Send(_endpoint, to, body, request);
        if (request != 0)
            IsServed ??= false;
        return transmitted;
    }

    internal override IDisposable SetAlarm(TimeSpan after, IAlarm alarm)
    {
        var timer = new ClientTimer(this, alarm);
        Simulation.Schedule(after, timer);
        return timer;
    }

    internal override void OnBackgroundTaskFaulted(Task task, MethodBase? method) =>
        Simulation.Guard.BackgroundTasks.OnFaulted(this, task, method);

    private async Task RunAsync()
    {
        try
        {
            EscapeHold.Follow(Simulation);
            ScriptsSimulation.Value = Simulation;
            Simulation.Trace.Observer?.OnStarted(Name, job: null);
            Simulation.Trace.Observer?.OnCalling(_script);
            await _script(this);
            Simulation.Guard.Loop.RequireInside("The end of a script");
            Simulation.Guard.OnClientEnded(this, failure: null);
            Simulation.Trace.Add(Simulation.Now, TraceKind.Note, Name, detail: Done);
        }
        catch (Exception failure)
        {
            Simulation.Trace.Observer?.OnThrown(failure);
            var isAbsorbed = Simulation.UncaughtErrors?.TryAbsorb(this, failure) is true;
            Simulation.Guard.OnClientEnded(this, isAbsorbed ? null : failure);
        }

        _finished = true;
    }

    private sealed class ClientTimer(Client client, IAlarm alarm) : ScheduledEvent, IDisposable
    {
        public override Client Client => client;

        public override void Run()
        {
            // No fault is aimed at a client's steps, so its trace needs only the timeouts.
            var sim = client.Simulation;
            if (alarm is CallWait)
                sim.Trace.Current = alarm.Record(sim.Trace, sim.Now, client.Name);
            alarm.Ring();
        }

        public void Dispose() => Revision++;
    }
}
