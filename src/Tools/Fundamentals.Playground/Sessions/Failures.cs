namespace Fundamentals.Playground.Sessions;

/// <summary>Says why a request has just failed, from its messages in the trace.</summary>
internal static class Failures
{
    public static string Explain(World world, Request request)
    {
        var events = EventsSince(world.Trace, request.StartMs);
        var id = events.First(one => one.Message?.From == request.Client).Message!.Request;
        var related = events.FindAll(one => one.Message?.Request == id);
        var response = related.Find(one => one.Kind == TraceKind.Deliver && one.Node == request.Client).Message;
        var cause = (response?.Body, related.FindLast(one => one.Kind == TraceKind.Drop)) switch
        {
            (Refusal refusal, _) => refusal.Reason,
            (_, { Message: { } lost, Detail: Dropped dropped }) => DescribeLoss(lost, dropped.Reason),
            _ => $"no response came within {World.CallTimeoutMs} ms",
        };
        return $"{cause}.{DescribeMajority(world, request.Route.Node)}";
    }

    private static List<TraceEvent> EventsSince(Trace trace, int startMs)
    {
        var events = new List<TraceEvent>();
        for (var i = trace.Events.Count - 1; i >= 0 && trace.Events[i].At.TotalMilliseconds >= startMs; i--)
            events.Add(trace.Events[i]);
        events.Reverse();
        return events;
    }

    private static string DescribeLoss(Message lost, DropReason reason)
    {
        var (from, to) = (Request.PlaceOf(lost.From), Request.PlaceOf(lost.To));
        return reason switch
        {
            DropReason.Down => $"the request went to {to}, which was down",
            DropReason.Rule => $"the message from {from} to {to} was dropped",
            _ => $"the message from {from} to {to} was lost in the partition",
        };
    }

    // A Raft node gives the same answer during a short election as when no election can succeed.
    private static string DescribeMajority(World world, string node)
    {
        if (world.Cluster is not RaftCluster || world.IsDown(node))
            return string.Empty;
        var side = world.Cluster.Nodes
            .Where(other => !world.IsDown(other) && world.Links.IsPartitioned(other) == world.Links.IsPartitioned(node))
            .ToList();
        if (side.Count <= world.Cluster.Nodes.Count / 2)
            return $" Without a majority of the nodes, {node} can't commit anything or elect a leader.";
        return side.Intersect(world.Leaders, StringComparer.Ordinal).Any()
            ? $" Try again, because {node} can reach a leader and a majority."
            : $" Try again after the election, because {node} can still reach a majority.";
    }
}
