namespace Fundamentals.Simulator;

/// <summary>A <see cref="Simulation.Never"/> from a service's startup, which outlives a crash.</summary>
internal sealed class StartupRule(Service owner, string what, Func<bool> happens)
{
    private readonly Service _owner = owner;
    private readonly Func<bool> _happens = happens;

    public string What => what;

    /// <summary>Gets whether it has been true after a crash ended its process.</summary>
    public bool HasBrokenAfterCrash { get; private set; }

    public string Advice =>
        $"“{what}” is from {_owner.Name}'s startup, so it reads the variables as the crash left them. "
        + "If it applies only to a live process, state it in the scenario, with sim.StateOf.";

    public string Doubt =>
        $"“{what}” reads variables that a crash of {_owner.Name} resets, so it can't see harm that spans a crash. "
        + "State it in the scenario, and record the past there or read the live process with sim.StateOf.";

    public bool Happens()
    {
        var isBroken = _happens();
        HasBrokenAfterCrash |= isBroken && _owner.HasLostMemory;
        return isBroken;
    }

    /// <summary>Says whether this states a dead process's rule again, without what that rule had seen.</summary>
    public bool HasForgotten(StartupRule earlier)
    {
        var isRestated = earlier.What == what && earlier._owner != _owner && earlier._owner.Name == _owner.Name;
        return isRestated && !Captures.ReadBy(_happens).SequenceEqual(Captures.ReadBy(earlier._happens));
    }
}
