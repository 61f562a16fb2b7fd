using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>The place in a cell where a probe runs, which decides what happens to a hazard found there.</summary>
internal readonly struct ProbeSite(string location, Type? constructing)
{
    /// <summary>
    /// Gets a value indicating whether to look for hazards. Outside a simulation they can taint a seed.
    /// </summary>
    public bool IsObserved => Simulation.Current is not null || ConstructsNode || Seeds.IsWatching;

    // A state machine is constructed before the run, but its initial state is part of the simulation.
    private bool ConstructsNode => constructing?.IsAssignableTo(typeof(IStateMachine)) == true;

    public void Report(Hazard? hazard)
    {
        if (hazard is null)
            return;
        if (Simulation.Current is { } simulation)
            simulation.WarningLog.Add(hazard, location);
        else if (ConstructsNode)
            WarningLog.Publish(hazard.Describe(location));
        else
            Seeds.Taint();
    }
}
