using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Repairs;

/// <summary>
/// Faults that outlast any timeout or number of retries that a reader is likely to choose. The search's own faults
/// are short, and it only samples their combinations.
/// </summary>
internal static class LongOutages
{
    public static readonly TimeSpan Length = 1.Minutes;

    public static FaultSchedule FromTheStart(Fault fault) => new(Lasting(fault, TimeSpan.Zero));

    /// <summary>Lists the schedules for a design, with those that have fewer faults first.</summary>
    /// <param name="calm">Its run without faults.</param>
    /// <param name="run">Runs it with faults.</param>
    public static IEnumerable<FaultSchedule> AimedAt(Trace calm, Func<FaultSchedule, Shoppers> run)
    {
        var cuts = CutsOf(calm).ToList();
        var pairs = cuts.SelectMany((first, index) =>
            cuts.Skip(index + 1).Select(second => new FaultSchedule(first, second)));
        return Singles(calm).Concat(cuts).Select(fault => new FaultSchedule(fault))
            .Concat(pairs).Concat(LateRetries(calm)).Concat(Laggards(calm, run)).Concat(Stragglers(calm, run));
    }

    /// <summary>Cuts each link that a run uses, in one direction.</summary>
    public static IEnumerable<ScheduledFault> CutsOf(Trace calm) => DeliveriesIn(calm)
        .Select(step => (step.Message!.From, step.Message.To)).Distinct()
        .Select(link => Lasting(Fault.PartitionOneWay([link.From], [link.To]), TimeSpan.Zero));

    private static IEnumerable<ScheduledFault> Singles(Trace calm)
    {
        foreach (var (step, number) in StepsIn(calm))
        {
            yield return new(Fault.DelayMessage(step.Message!.From, step.Node, Length, number: number), TimeSpan.Zero);
            yield return Lasting(Fault.Crash(step.Node), step.At);
            yield return Lasting(Fault.Isolate(step.Node), step.At);
        }
    }

    // A request and its first few retries are all late, so that whatever the sender tries next overtakes them.
    private static IEnumerable<FaultSchedule> LateRetries(Trace calm) =>
        from count in (int[])[2, 3, 4, 6]
        from sort in StepsIn(calm).Select(each => each.Step.Message!).Where(message => message.Request > 0)
            .Select(message => (message.From, message.To, Name: message.Body as string ?? message.Body.GetType().Name))
            .Distinct()
        select new FaultSchedule(Enumerable.Range(1, count).Select(number =>
            new ScheduledFault(Fault.DelayMessage(sort.From, sort.To, Length, sort.Name, number), TimeSpan.Zero)));

    // A node misses one message, and for the customer's next request, it's the only one left of those in use.
    private static IEnumerable<FaultSchedule> Laggards(Trace calm, Func<FaultSchedule, Shoppers> run) =>
        from each in StepsIn(calm)
        let loss = new ScheduledFault(
            Fault.LoseMessage(each.Step.Message!.From, each.Step.Node, number: each.Number), TimeSpan.Zero)
        let lossy = run(new(loss))
        from next in lossy.Waits.Where(wait => wait.Start > each.Step.At).Take(1)
        let others = DeliveriesIn(lossy.Simulation.Trace).Where(step => step.At < next.Start)
            .Select(step => step.Node).Intersect(calm.Nodes).Except([each.Step.Node])
        select new FaultSchedule([loss, .. others.Select(node => Lasting(Fault.Crash(node), next.Start))]);

    // A node restarts while its request is in flight, and that request arrives between two of its next ones.
    private static IEnumerable<FaultSchedule> Stragglers(Trace calm, Func<FaultSchedule, Shoppers> run)
    {
        var requests = StepsIn(calm).Where(each => each.Step.Message is { Request: > 0 } message
            && calm.Nodes.Contains(message.From));
        foreach (var (step, number) in requests)
        {
            var from = step.Message!.From;
            FaultSchedule LateBy(TimeSpan delay) => new(
                new ScheduledFault(Fault.DelayMessage(from, step.Node, delay, number: number), TimeSpan.Zero),
                new ScheduledFault(Fault.Crash(from), step.At, 20.Milliseconds));

            var successors = DeliveriesIn(run(LateBy(Length)).Simulation.Trace)
                .Where(next => next.At > step.At && next.Node == step.Node && next.Message!.From == from);
            foreach (var next in successors.Take(2))
                yield return LateBy(next.At - step.At + 1.Milliseconds);
        }
    }

    // The first two deliveries of each type to a node, so that heartbeats don't multiply the runs.
    private static IEnumerable<(TraceEvent Step, int Number)> StepsIn(Trace calm) => DeliveriesIn(calm)
        .Where(step => calm.Nodes.Contains(step.Node)).GroupBy(step => (step.Message!.From, step.Node))
        .SelectMany(link => link.Select((step, index) => (Step: step, Number: index + 1))
            .GroupBy(each => each.Step.Message!.Body.GetType()).SelectMany(type => type.Take(2)));

    private static IEnumerable<TraceEvent> DeliveriesIn(Trace trace) =>
        trace.Events.Where(happened => happened.Kind is TraceKind.Deliver && happened.Message!.From != happened.Node);

    private static ScheduledFault Lasting(Fault fault, TimeSpan at) => new(fault, at, Length);
}
