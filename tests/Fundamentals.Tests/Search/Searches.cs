using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults.Search;

internal static class Searches
{
    private const int EventsPerPhaseOfAGame = 3_600;

    public static FaultSearch Run(Action<Simulation> scenario, params FaultKind[] without) =>
        FaultSearch.Run(scenario, without: without, cancellationToken: TestContext.Current.CancellationToken);

    public static FaultSearch RunWithOnly(Action<Simulation> scenario, params FaultKind[] kinds) =>
        Run(scenario, [.. Enum.GetValues<FaultKind>().Except(kinds)]);

    /// <summary>Runs the phases as a game's judge does, with every kind of fault unless some are named.</summary>
    public static bool FailsWithinAGamesBudget(Action<Simulation> scenario, params FaultKind[] kinds)
    {
        var calm = new Simulation(seed: 0);
        scenario(calm);
        FaultKind[] without = kinds is [] ? [] : [.. Enum.GetValues<FaultKind>().Except(kinds)];
        var scope = new SearchScope(Permanent: [], EventsPerPhaseOfAGame);
        return new ScopedSearch(Play, calm, scope, without, effort: 1).HasFailed;

        string? Play(Simulation sim)
        {
            scenario(sim);
            return null;
        }
    }

    public static FaultKind[] Kinds(this FaultSearch search) =>
        [.. search.Schedule.Faults.Select(scheduled => scheduled.Fault.Kind)];
}
