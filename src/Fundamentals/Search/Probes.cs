namespace Fundamentals.Faults;

/// <summary>Makes runs that the model may not be written for, so a mistake in one doesn't end the search.</summary>
internal sealed class Probes(SearchRuns runs)
{
    /// <summary>Makes a run in which a mistake of the model counts as a failure.</summary>
    public Trial RunBeyondDesign(FaultSchedule schedule, Action<Simulation>? prepare = null)
    {
        Simulation? sim = null;
        try
        {
            return runs.Run(seed: 1, schedule, created =>
            {
                sim = created;
                prepare?.Invoke(created);
            });
        }
        catch (SimulationException mistake)
        {
            // For example, a goal may read the memory of a node that is still down.
            return new(Seed: 1, schedule, sim!, mistake.Message) { Printed = runs.Runner.Printed, Error = mistake };
        }
    }

    /// <summary>Lets a run go on after its usual end. Returns null if the model isn't written for that.</summary>
    public Trial? RunOn(ulong seed, FaultSchedule schedule, TimeSpan runLength, ExtraTime overtime)
    {
        var faults = new FaultSchedule(schedule.Faults) { IgnoredRules = schedule.IgnoredRules };
        return RunBeyondEnd(seed, faults, sim => sim.Recovery = new Recovery(sim, runLength) { Overtime = overtime });
    }

    /// <summary>Makes a run that its preparation lengthens. Returns null if the model has a mistake.</summary>
    public Trial? RunBeyondEnd(ulong seed, FaultSchedule schedule, Action<Simulation> prepare)
    {
        try
        {
            return runs.Run(seed, schedule, prepare);
        }
        catch (SimulationException)
        {
            return null;
        }
    }
}
