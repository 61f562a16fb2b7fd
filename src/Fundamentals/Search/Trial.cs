namespace Fundamentals.Faults;

/// <summary>One run of a scenario, and what went wrong in it.</summary>
internal sealed record Trial(ulong Seed, FaultSchedule Schedule, Simulation Simulation, string? Failure)
{
    /// <summary>Gets the run's faults, with what they need to do the same outside a search.</summary>
    public FaultSchedule Schedule
    {
        get => Simulation.Effects.MemoryLoss is { Wiped: not [] } ? field.WipingMemory() : field;
        init;
    }

    = Schedule;

    /// <summary>Gets whether it broke a rule of <see cref="Simulation.Never"/>.</summary>
    public bool IsHarmed => Simulation.Trace.Invariants is { IsHarmed: true };

    /// <inheritdoc cref="Recovery.GoalWait"/>
    public (string Goal, TimeSpan Length)? GoalWait => Simulation.Recovery?.GoalWait;

    /// <summary>Gets the exception that ended the scenario, or null.</summary>
    public Exception? Error { get; init; }

    /// <summary>Gets the hang, if that's what went wrong.</summary>
    public Hang? Hang { get; init; }

    public string? StuckUser => Hang?.User;

    /// <summary>Gets when it broke a rule, or else when it ended.</summary>
    public TimeSpan JudgedAt => IsHarmed ? Simulation.Trace.Invariants!.Violation!.At : Simulation.Now;

    public required PrintedText Printed { get; init; }
}
