using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Attacks;

/// <summary>A scenario that has been checked, with its run without faults.</summary>
internal sealed class AttackedScenario
{
    private readonly SearchRuns _runs;

    /// <exception cref="ArgumentException">The scenario doesn't end with RunFor, or has no rule.</exception>
    /// <exception cref="InvalidOperationException">It keeps state between calls.</exception>
    public AttackedScenario(Action<Simulation> scenario, string code)
    {
        Code = code;
        _runs = new SearchRuns(Judge, without: [], new SearchStatus(), CancellationToken.None);
        Calm = RunWithoutFaults(new SharedVariables(scenario));
        Scale = new TimeScale(Calm.Simulation);
        if (Calm.Failure is null && FindMistake(Calm.Simulation) is { } advice)
            throw new ArgumentException(advice, nameof(scenario));

        string? Judge(Simulation sim)
        {
            scenario(sim);
            return null;
        }
    }

    /// <summary>Gets a C# expression for the scenario.</summary>
    public string Code { get; }

    public Trial Calm { get; }

    public TimeScale Scale { get; }

    public Trial Run(IEnumerable<ScheduledFault> faults, Action<Simulation>? prepare) =>
        _runs.Run(seed: 0, new FaultSchedule(faults) { RunLength = Scale.RunLength }, prepare);

    private static string? FindMistake(Simulation calm) => calm switch
    {
        { StoppedOnTime: false } =>
            "End the scenario with sim.RunFor(10.Seconds) or the like, so that retries and late messages get their turn.",
        { Trace.Invariants: null } => "Give the scenario a rule to break, with sim.Never or sim.Eventually.",
        _ => null,
    };

    private static InvalidOperationException DeclaredOutside(string variable) => new(
        $"Declare “{variable}” inside the service that uses it. Outside the scenario, it would survive every crash, "
        + "and carry over from one run to the next.");

    private Trial RunWithoutFaults(SharedVariables outside)
    {
        Trial calm;
        try
        {
            calm = CalmRun.Check(_runs);
        }
        catch (InvalidOperationException) when (outside.Changed is { } variable)
        {
            throw DeclaredOutside(variable);
        }

        // A set that an earlier run has filled no longer changes, but it can make the design ignore every request.
        if (calm.Failure is not null && outside.FindFilledBy(() => _runs.Run(seed: 0, FaultSchedule.Empty)) is { } filled)
            throw DeclaredOutside(filled);
        return calm;
    }
}
