namespace Fundamentals.Faults;

/// <summary>Applies the injector's faults to the nodes and links of a simulation.</summary>
internal sealed partial class SimulatedFaults : InMemoryFaultInjector
{
    private readonly Simulation _simulation;

    internal SimulatedFaults(Simulation simulation)
        : base(() => simulation.Now) => _simulation = simulation;

    /// <summary>Gets what makes calls fail with errors, or null until such a fault begins.</summary>
    internal CallErrors? Errors { get; private set; }

    /// <summary>Gets whether any <see cref="FaultInjector.Duplicate"/> fault is active.</summary>
    internal bool IsDuplicating { get; private set; }

    /// <summary>Gets what wipes state machines that aren't durable, or null if no crash is to do that.</summary>
    internal MemoryLoss? MemoryLoss { get; private set; }

    public override IDisposable Begin(Fault fault)
    {
        _simulation.Guard.Loop.RequireNotElsewhere("A fault");
        var begun = base.Begin(fault);
        if (fault.Kind is FaultKind.Error)
            Errors ??= new CallErrors(_simulation);
        return begun;
    }

    /// <summary>Begins a fault that the scenario's own Heal, Restart or EndAll can't end.</summary>
    internal void BeginPermanent(Fault fault) => ((ActiveFault)Begin(fault)).IsPermanent = true;

    /// <summary>Lets a schedule's crashes wipe the state machines that aren't durable.</summary>
    internal void WipeIn(FaultSchedule schedule)
    {
        foreach (var (fault, _, _) in schedule.Faults)
        {
            if (MemoryLoss.AppliesTo(fault, _simulation))
                (MemoryLoss ??= new MemoryLoss(_simulation)).Add(fault);
        }
    }

    internal override void End(ActiveFault active)
    {
        _simulation.Guard.Loop.RequireNotElsewhere("The end of a fault");
        if (active is { Ended: null, Fault.IsPeriod: true } && MemoryLoss?.Contains(active.Fault) is true)
            active.OverlapsWipe |= MemoryLoss.TryWipe(active.Fault);
        base.End(active);
    }

    /// <summary>Throws if a fault isn't valid for this simulation's nodes and clients.</summary>
    internal override void Require(Fault fault)
    {
        ArgumentNullException.ThrowIfNull(fault);
        foreach (var name in fault.Nodes.Concat(fault.Others))
            _simulation.Network.Find(name);
        if (fault is { Kind: FaultKind.LateStart, IsForJobs: false } && !_simulation.IsUser(fault.Nodes[0]))
            throw new ArgumentException($"Only a user can start late, and {fault.Nodes[0]} isn't one.", nameof(fault));
        if (fault.IsForJobs && !_simulation.Trace.IsService(fault.Nodes[0]))
            throw new ArgumentException($"Only a service has jobs, and {fault.Nodes[0]} isn't one.", nameof(fault));
        if (fault is { Kind: FaultKind.Error, Aim: not null })
            RequireCall(fault);
        if (fault.Kind is FaultKind.LateStart || (fault.Others.Count > 0 && fault.Kind != FaultKind.Crash))
            return;
        var node = Target(fault).Node
            ?? throw new ArgumentException($"{fault.Kind} is for nodes, and {fault.Nodes[0]} is a client. A client can be "
                + "cut off or held, by name. To give it a wrong clock, set its ClockError.", nameof(fault));
        if (fault.LoseMemory && !node.CanLoseMemory)
            throw new ArgumentException($"{node.Name} cannot lose its memory: it was added with one state machine. Add it with a function that makes one, AddNode(\"{node.Name}\", () => new …()).", nameof(fault));
    }

    internal override string? HomeOf(string name) =>
        _simulation.Trace.Homes.GetValueOrDefault(name) ?? _simulation.Network.Find(name).Node?.Name;

    private protected override void OnChanged(ActiveFault period, FaultChange change)
    {
        var (_, begins, fault) = change;
        var name = fault.Nodes[0];
        _simulation.Trace.Add(_simulation.Now, TraceKind.Fault, fault.Others.Count == 0 ? name : "", detail: change);
        var target = Target(fault);
        switch (fault.Kind)
        {
            case FaultKind.Crash when IsDown(name):
                target.Node!.Crash();
                break;
            case FaultKind.Crash:
                target.Node!.Restart(fault.LoseMemory);
                break;
            case FaultKind.Pause when IsPaused(name):
                target.Node!.Pause();
                break;
            case FaultKind.Pause:
                target.Node!.Resume();
                break;
            case FaultKind.Slow:
                target.Slowness = SlownessOf(name);
                break;
            case FaultKind.Skew:
                target.Node!.Clock.Offset = SkewOf(name).Ticks;
                break;
            case FaultKind.Drift:
                target.Node!.Clock.Drift(_simulation.Now.Ticks, DriftOf(name));
                break;
            case FaultKind.Hold when !begins:
                _simulation.Network.Release();
                break;
            case FaultKind.Duplicate:
                IsDuplicating = Active.Any(active => active.Kind is FaultKind.Duplicate);
                break;
            case FaultKind.Error when begins:
                (Errors ??= new CallErrors(_simulation)).Periods.Add(period);
                break;
            case FaultKind.Error:
                Errors!.Periods.Remove(period);
                break;
        }
    }

    private Endpoint Target(Fault fault) => _simulation.Network.Find(fault.Nodes[0]);
}
