using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Networking;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.DeliveryDepot;

namespace Fundamentals.Exercises;

/// <summary>
/// Stalls Ann's order at each of its steps, until just after each of the database calls for Bob's. The search
/// rarely hits those few milliseconds, and a fence that goes up too late fails only there.
/// </summary>
/// <param name="build">Adds the design's nodes and rules to a run.</param>
/// <param name="watch">Tells the check about each new simulation.</param>
/// <param name="bobsWorker">The index of the worker that Bob tries first. Ann's is 0.</param>
internal sealed class OverlappingHolders(Func<Shoppers, DeliveryDepot> build, Action<Simulation> watch, int bobsWorker)
{
    // A design that polls has any number of steps.
    private const int MaxSteps = 8;

    private static readonly TimeSpan Moment = 1.Milliseconds;
    private static readonly TimeSpan FastLatency = 2.Milliseconds;

    private static string Stalled => Workers[0];

    private bool SharesWorker => Workers[bobsWorker] == Stalled;

    public Measurement Measure()
    {
        var calm = Play(FaultSchedule.Empty, watch).Simulation.Trace;
        var failure = ListStalls(calm)
            .SelectMany(ListOverlaps)
            .Concat(ListLateRepeats(calm))
            .FirstOrDefault(faults => Play(faults, watch).Simulation.Violation is not null);
        return failure is null ? new() : Explain(failure);
    }

    private static IEnumerable<TraceEvent> ListRequests(Trace calm) =>
        calm.SendsTo(DatabaseName).Where(sent => sent.Node == Stalled).Take(MaxSteps);

    private static IEnumerable<Stall> ListStalls(Trace calm)
    {
        foreach (var delivery in calm.DeliveriesTo(Stalled).Take(MaxSteps))
        {
            var start = delivery.At - Moment;
            yield return new(start, length => new(Fault.Pause(Stalled), start, length));
        }

        foreach (var (i, sent) in ListRequests(calm).Index())
        {
            yield return new(
                sent.At,
                length => new(Fault.DelayMessage(Stalled, DatabaseName, length, number: i + 1), TimeSpan.Zero));
        }
    }

    // A repeat of one request arrives just before the next one, which defeats a fence that an old holder can lower.
    private static IEnumerable<FaultSchedule> ListLateRepeats(Trace calm) =>
        from number in Enumerable.Range(1, ListRequests(calm).Count()).SkipLast(1)
        let repeat = Fault.DuplicateMessage(Stalled, DatabaseName, Shoppers.Outage, number: number)
        let delay = Fault.DelayMessage(Stalled, DatabaseName, Shoppers.Outage, number: number + 1)
        select new FaultSchedule(new ScheduledFault(repeat, TimeSpan.Zero), new ScheduledFault(delay, TimeSpan.Zero));

    // The longest stall shows when Bob's order gets its turn, whatever the lease's length.
    private IEnumerable<FaultSchedule> ListOverlaps(Stall stall) =>
        Play(new(stall.Lasting(Shoppers.Outage)), watch).Simulation.Trace.DeliveriesTo(DatabaseName)
            .Where(call => SharesWorker || call.Message!.From != Stalled)
            .Where(call => call.At > stall.Start)
            .Select(call => call.At + Moment - stall.Start)
            .Where(length => length <= Shoppers.Outage)
            .Take(MaxSteps)
            .Select(length => new FaultSchedule(stall.Lasting(length)));

    private Shoppers Play(FaultSchedule faults, Action<Simulation> observe)
    {
        var sim = new Simulation(seed: 1);
        observe(sim);
        sim.At(TimeSpan.Zero, () => faults.Install(sim));
        var shoppers = new Shoppers(sim) { Faults = faults };
        var depot = build(shoppers);

        // On these links, several of the first worker's calls fit between two of the second's.
        sim.Network.Connect(Stalled, DatabaseName, new LinkOptions { Latency = FastLatency });
        sim.Network.Connect(Stalled, LockName, new LinkOptions { Latency = FastLatency });

        // If Ann tried again sooner, her retry could take the second lease instead of Bob's order.
        sim.AddUser("Ann", ann => depot.Order(ann, "lamp", firstWorker: 0, waitFor: Shoppers.Outage));
        sim.AddUser("Bob", after: DeliveryJob.AfterFirstLease, bob => depot.Order(bob, "book", bobsWorker));
        shoppers.Run(DeliveryJob.Aftermath);
        return shoppers;
    }

    private Measurement Explain(FaultSchedule faults)
    {
        Simulation sim = null!;
        var replay = new LoggedRun(watch, record =>
        {
            var run = Play(faults, record);
            sim = run.Simulation;
            return run.FindHarm();
        });
        var verdict = $"Invariant broken: {sim.Violation}.";
        var tried = FaultWords.Of(faults);
        return new()
        {
            Shortfall = new(verdict, tried, DeliveryJob.Promise, sim.Outcome),
            Diagram = FailureStory.Draw(sim.Trace, verdict, faults, replay.Harm, followsVerdict: true),
            Replay = replay,
        };
    }

    private sealed record Stall(TimeSpan Start, Func<TimeSpan, ScheduledFault> Lasting);
}
