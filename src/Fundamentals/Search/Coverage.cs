namespace Fundamentals.Faults;

/// <summary>What the runs of a search have exercised so far.</summary>
/// <param name="keepsEndings">Whether to describe how each run ended, which is slow.</param>
internal sealed class Coverage(bool keepsEndings)
{
    private readonly HashSet<string> _clockReaders = [];
    private readonly HashSet<string> _waiters = [];
    private readonly HashSet<string> _servedClients = [];
    private readonly HashSet<string> _participants = [];
    private readonly HashSet<string> _wiped = [];
    private readonly int[] _faultCounts = new int[Enum.GetValues<FaultKind>().Length];

    public TimeSpan LongestFault { get; private set; }

    public TimeSpan LargestSkew { get; private set; }

    /// <summary>Gets the longest delay of a message that came in the <see cref="FarFuture"/>, or zero.</summary>
    public TimeSpan LatestMessage { get; private set; }

    /// <summary>Gets how many runs had each exception, under a key such as "api throws FormatException".</summary>
    public Dictionary<string, int> Exceptions { get; } = [];

    /// <summary>Gets the doubts that single runs have raised.</summary>
    public SortedSet<string> Doubts { get; } = new(StringComparer.Ordinal);

    public Endings Endings { get; } = new();

    /// <summary>Gets the run that had to wait longest for its goals after its end, or null if none had to.</summary>
    public Trial? SlowestRecovery { get; private set; }

    public int CountOf(FaultKind kind) => _faultCounts[(int)kind];

    public bool HasReadClock(string node) => _clockReaders.Contains(node);

    /// <summary>Says whether a service has ever done more than respond at once.</summary>
    public bool HasWaited(string service) => _waiters.Contains(service);

    /// <summary>Says whether a node has restarted without its memory.</summary>
    public bool HasWiped(string node) => _wiped.Contains(node);

    public bool HasServed(string client) => _servedClients.Contains(client);

    /// <summary>Lists the services that have never had a job, or sent or received a message.</summary>
    public List<string> IdleServicesOf(Simulation sim) =>
        [.. sim.Nodes.Where(node => node.Service is not null).Select(node => node.Name).Except(_participants)];

    public void Add(Trial trial, bool isVeryLate)
    {
        var sim = trial.Simulation;
        foreach (var scheduled in trial.Schedule.Faults)
        {
            if (HasBegun(scheduled, sim))
                AddFault(scheduled, sim.Now, isVeryLate);
        }

        foreach (var node in sim.Nodes)
            AddNode(node, sim.Trace);
        Doubts.UnionWith(sim.Guard.RealTimers);
        Doubts.UnionWith(sim.Doubts);
        if (sim.Effects.MemoryLoss is { } loss)
            _wiped.UnionWith(loss.Wiped.Select(node => node.Name));
        AddClients(sim.Clients);
        if (keepsEndings)
            Endings.Add(sim);
        if (!isVeryLate && trial.GoalWait?.Length > (SlowestRecovery?.GoalWait?.Length ?? TimeSpan.MinValue))
            SlowestRecovery = trial;
    }

    private static bool HasBegun(ScheduledFault scheduled, Simulation sim) => scheduled.Fault.Aim is null
        ? scheduled.At < sim.Now
        : sim.Trace.Strikes.Exists(strike => ReferenceEquals(strike.Fault, scheduled.Fault));

    private static bool HasMessages(string node, Trace trace) =>
        trace.Events.Any(happened => happened.Message is not null && happened.Node == node);

    private void AddFault(ScheduledFault scheduled, TimeSpan runEnd, bool isVeryLate)
    {
        var fault = scheduled.Fault;
        _faultCounts[(int)fault.Kind]++;
        if (fault.LoseMemory && scheduled.At + scheduled.For <= runEnd)
            _wiped.Add(fault.Nodes[0]);
        if (isVeryLate)
            LatestMessage = TimeScale.Max(LatestMessage, scheduled.Length);
        else if (fault.Kind is FaultKind.Skew)
            LargestSkew = TimeScale.Max(LargestSkew, fault.Offset.Duration());
        else if (fault.Kind is not FaultKind.LateStart)
            LongestFault = TimeScale.Max(LongestFault, scheduled.Length);
    }

    private void AddNode(Node node, Trace trace)
    {
        if (node.HasReadClock)
            _clockReaders.Add(node.Name);
        if (node.Service is not { } service)
            return;
        if (!_participants.Contains(node.Name) && (service.Jobs.Count > 0 || HasMessages(node.Name, trace)))
            _participants.Add(node.Name);
        if (!service.IsPassive)
            _waiters.Add(node.Name);
        foreach (var error in service.Errors)
        {
            var key = $"{node.Name} throws {error.GetType().Name}";
            Exceptions[key] = Exceptions.GetValueOrDefault(key) + 1;
        }
    }

    private void AddClients(IReadOnlyList<Client> clients)
    {
        foreach (var client in clients)
        {
            if (client.IsServed is true)
                _servedClients.Add(client.Name);
        }
    }
}
