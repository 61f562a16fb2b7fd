using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults.Search;

internal static class Searches
{
    public static FaultSearch Run(Action<Simulation> scenario, params FaultKind[] without) =>
        FaultSearch.Run(scenario, without: without, cancellationToken: TestContext.Current.CancellationToken);

    public static FaultSearch RunWithOnly(Action<Simulation> scenario, params FaultKind[] kinds) =>
        Run(scenario, [.. Enum.GetValues<FaultKind>().Except(kinds)]);

    public static FaultKind[] Kinds(this FaultSearch search) =>
        [.. search.Schedule.Faults.Select(scheduled => scheduled.Fault.Kind)];
}
