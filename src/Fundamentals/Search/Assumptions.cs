namespace Fundamentals.Faults;

/// <summary>What a scenario has said about the faults that its design is meant for.</summary>
internal sealed class Assumptions(Simulation simulation)
{
    public TimeSpan? MaxClockError { get; set; }

    public TimeSpan? LongestFault { get; set; }

    /// <summary>Gets the users and services that always start on time.</summary>
    public List<string> FixedStarts { get; } = [];

    /// <summary>Gets the faults that the design must survive even if they never end.</summary>
    public List<Fault> FaultsToSurvive { get; } = [];

    public bool MustSurvive(ScheduledFault scheduled) =>
        scheduled.For is null && FaultsToSurvive.Contains(scheduled.Fault);

    public bool MayStartLate(string name) =>
        (simulation.IsUser(name) || simulation.Trace.IsService(name)) && !FixedStarts.Contains(name);
}
