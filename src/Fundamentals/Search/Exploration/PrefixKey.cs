using Kind = Fundamentals.Simulator.ExplorationStepKind;

namespace Fundamentals.Simulator;

/// <summary>
/// Identifies a prefix up to the order of steps on different nodes. The key sums each node's history and a mark for
/// each fault and dropped message. A node's history determines its state, its timers and what it has sent, and the
/// marks determine the rest: which messages are still in flight and which faults are still allowed.
/// </summary>
internal static class PrefixKey
{
    /// <summary>Returns the key after a step without taking it, so that a merged prefix costs no replay.</summary>
    public static HistoryHash After(HistoryHash key, Execution execution, ExplorationStep step) => key + step.Kind switch
    {
        Kind.Request => Arrival(execution.Clients[step.Index].Requests.Peek()),
        Kind.Deliver => Arrival(execution.InFlight[step.Index]),
        Kind.DeliverAndDuplicate =>
            Arrival(execution.InFlight[step.Index]) + Mark(step.Kind, execution.InFlight[step.Index].Key),
        Kind.Lose => Dropped(execution.InFlight[step.Index]) + Mark(step.Kind),
        Kind.Timeout => Firing(execution.Timers[step.Index]),
        Kind.EarlyTimeout => Firing(execution.Timers[step.Index]) + Mark(step.Kind),
        _ => Event(execution.Nodes[step.Index], HistoryHash.Of(step.Kind)),
    };

    private static HistoryHash Arrival(PendingMessage pending) =>
        pending.To.IsUp ? Event(pending.To, pending.Key) : Dropped(pending);

    private static HistoryHash Dropped(PendingMessage pending) => Mark(Kind.Deliver, pending.Key);

    private static HistoryHash Firing(ExploredTimer timer) => Event(timer.Node, timer.Key);

    private static HistoryHash Event(ExploredNode node, HistoryHash key) => node.History.Then(key) - node.History;

    private static HistoryHash Mark(Kind kind, HistoryHash subject = default) => HistoryHash.Of(kind).Then(subject);
}
