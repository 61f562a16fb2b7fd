using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.PriceCacheShop;

namespace Fundamentals.Exercises;

/// <summary>
/// Stages runs of <see cref="PriceCache"/> in which Bob's page is still waiting for a slow response when Ann opens
/// hers. They need a warm cache or Maya's own server, and staging them is much cheaper than more searches.
/// </summary>
internal static class PriceCacheRaces
{
    private static readonly TimeSpan WarmUp = 200.Milliseconds;

    // The first is the easiest to read. The others fit within a lookup's short timeout, and still outlast the save.
    private static readonly Timing[] Timings =
    [
        new(BobsLead: 100.Milliseconds, Delay: 500.Milliseconds),
        new(BobsLead: 1.Milliseconds, Delay: 100.Milliseconds),
        new(BobsLead: 1.Milliseconds, Delay: 50.Milliseconds),
        new(BobsLead: 1.Milliseconds, Delay: 25.Milliseconds),
    ];

    private static readonly Race[] Races =
    [
        new("a slow query on Maya's own server", ServerA, SlowNode: Database, BobStarts: TimeSpan.Zero, Timings[0]),
        .. from timing in Timings
           from server in (string[])[ServerB, ServerA]
           from slowNode in (string[])[Redis, Database, ServerA, ServerB]
           where slowNode != server
           let description = $"a warm cache on {server}, and a slow response from {slowNode} while Maya saves"
           select new Race(description, server, slowNode, BobStarts: WarmUp, timing),
    ];

    /// <summary>Returns the first race that breaks a rule, or null.</summary>
    public static Measurement? Find(Action<Service> design, Action<Simulation> watch)
    {
        foreach (var race in Races)
        {
            var shoppers = Run(race, design, watch);
            var sim = shoppers.Simulation;
            if (sim.Violation is not { } harm)
                continue;
            var verdict = $"Invariant broken: {harm}.";
            var replay = new LoggedRun(watch, record => Run(race, design, record).FindHarm());
            return new()
            {
                Shortfall = new(verdict, race.Description, PriceCache.Promise, shoppers.Outcome()),
                Diagram = FailureStory.Draw(sim.Trace, verdict, sim.Faults.Schedule, replay.Harm, followsVerdict: true),
                Replay = replay,
            };
        }

        return null;
    }

    private static Shoppers Run(Race race, Action<Service> design, Action<Simulation> watch)
    {
        var sim = new Simulation(seed: 1);
        var delay = Fault.DelayMessage(race.SlowNode, race.Server, race.Timing.Delay);
        var faults = new FaultSchedule(new ScheduledFault(delay, At: race.BobStarts));
        sim.RecordState();
        sim.At(TimeSpan.Zero, () => faults.Install(sim));
        watch(sim);
        var shoppers = new Shoppers(sim);
        PriceCache.RunNoon(shoppers, design, race.Server, race.BobStarts + race.Timing.BobsLead, race.BobStarts);
        return shoppers;
    }

    private sealed record Timing(TimeSpan BobsLead, TimeSpan Delay);

    private sealed record Race(string Description, string Server, string SlowNode, TimeSpan BobStarts, Timing Timing);
}
