using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Repairs;

/// <summary>Compares how long the customers of two designs wait, on a good day and while each node is away.</summary>
internal static class RepairCosts
{
    /// <summary>Returns the rows of a table, or none if no customer waits for anything.</summary>
    /// <param name="original">Runs the design that the exercise starts with.</param>
    /// <param name="repaired">Runs the learner's design.</param>
    /// <param name="bottleneck">A node whose load is part of the cost, or null.</param>
    public static List<string[]> Of(
        Func<FaultSchedule, Shoppers> original, Func<FaultSchedule, Shoppers> repaired, string? bottleneck)
    {
        Shoppers[] calm = [repaired(FaultSchedule.Empty), original(FaultSchedule.Empty)];
        if (calm[0].Waits.Count == 0)
            return [];
        List<string[]> rows = [["Nothing fails", WaitsIn(calm[0]), WaitsIn(calm[1])]];

        // Only customers who sit next to a node can be cut off together with it.
        var isRegional = calm[0].Simulation.Clients.Any(client => client.Home != "");
        foreach (var node in calm[0].Simulation.Trace.Nodes)
        {
            var fault = isRegional ? Fault.Isolate(node) : Fault.Crash(node);
            var outage = new FaultSchedule(new ScheduledFault(fault, TimeSpan.Zero, Shoppers.Outage));
            var when = $"{node} is {(isRegional ? "cut off" : "down")} for a minute";
            rows.Add([when, WaitsIn(repaired(outage), calm[0]), WaitsIn(original(outage), calm[1])]);
        }

        if (bottleneck is not null)
            rows.Insert(1, [$"Messages to {bottleneck} for {calm[0].Waits[^1].What}", .. calm.Select(LoadIn)]);
        return rows.ConvertAll(row => row[1] == row[2] ? [row[0], row[1], "the same"] : row);

        string LoadIn(Shoppers run) => $"{run.Simulation.Trace.Events.Count(happened =>
            happened.Kind is TraceKind.Deliver && happened.Node == bottleneck && happened.At > run.Waits[^1].Start)}";
    }

    // An outage's row lists only what the outage changes.
    private static string WaitsIn(Shoppers run, Shoppers? calm = null)
    {
        // A design that breaks a rule mustn't look like the faster one.
        if (run.Simulation.Violation is { } harm)
        {
            var isUnserved = harm.Contains(Shoppers.ServiceRule, StringComparison.Ordinal);
            var open = run.Waits.Find(wait => wait.End is null);
            return isUnserved && open is not null ? $"{open.What} is still waiting at the end" : harm;
        }

        var waits = calm is null
            ? run.Waits.Select(Describe).Distinct()
            : run.Waits.ExceptBy(calm.Waits.Select(Describe), Describe).Select(DescribeInOutage).Distinct();
        return string.Join(", ", waits.DefaultIfEmpty("no extra wait"));
    }

    private static string Describe(ShopperWait wait) => $"{wait.What} takes {wait.Duration}";

    private static string DescribeInOutage(ShopperWait wait) =>
        wait.Start < Shoppers.Outage && wait.End >= Shoppers.Outage
            ? $"{wait.What} waits out the minute"
            : Describe(wait);
}
