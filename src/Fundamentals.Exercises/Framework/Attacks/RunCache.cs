using Fundamentals.Faults;

namespace Fundamentals.Exercises.Attacks;

/// <summary>A search's runs. Its attacks share most of them, because each is built up one fault at a time.</summary>
internal sealed class RunCache
{
    private readonly Dictionary<(AttackedScenario, string Faults), ScenarioRun> _runs = [];

    /// <summary>Gets the work that the runs have taken, in events.</summary>
    public long Cost { get; private set; }

    public ScenarioRun Run(AttackedScenario scenario, IEnumerable<ScheduledFault> faults)
    {
        var key = (scenario, string.Join('\n', faults.Select(fault => fault.ToCode())));
        if (_runs.TryGetValue(key, out var known))
            return known;
        var eventsBefore = scenario.EventCount;
        var run = scenario.Run(faults, prepare: null);
        Cost += ScenarioRunner.EventsPerSetup + scenario.EventCount - eventsBefore;
        _runs.Add(key, run);
        return run;
    }
}
