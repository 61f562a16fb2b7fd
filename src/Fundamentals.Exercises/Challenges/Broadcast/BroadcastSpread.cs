using System.Collections;
using System.Reflection;
using Fundamentals.Charts.Diagrams;
using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Exercises.Challenges;

/// <summary>Follows how one value spread, by finding it in message bodies. No verdict depends on this.</summary>
internal static class BroadcastSpread
{
    public const int MaxNodes = 9;

    private const int MaxCandidates = 2000;
    private const int MaxPerLink = 16;
    private const int MaxReplies = 4;
    private const int MaxShown = 30;
    private const int MaxDepth = 6;

    /// <summary>Narrows a violation to the messages that carried a broadcast's value toward a read's node.</summary>
    public static Func<Trace, Violation, Violation> Follow(BroadcastOperation broadcast, BroadcastOperation read) =>
        (trace, violation) => Narrow(trace, violation, broadcast, read);

    public static bool IsBetweenServers(Message message) => !InvolvesClient(message);

    private static Violation Narrow(
        Trace trace, Violation violation, BroadcastOperation broadcast, BroadcastOperation read)
    {
        var value = broadcast.Value.GetValueOrDefault();
        var outcomes = trace.Events
            .Where(happened => happened is { Kind: TraceKind.Deliver or TraceKind.Drop, Message: { } message }
                && happened.At >= broadcast.At && happened.At <= read.At + 1.Seconds
                && !InvolvesClient(message) && Carries(message.Body, value))
            .Take(MaxCandidates).ToList();
        var route = FindRoute(outcomes, broadcast.Node, read.Node);
        var shown = outcomes.Select(happened => happened.Message!)
            .Where(message => route.Contains(message.From) && route.Contains(message.To))
            .GroupBy(message => (message.From, message.To)).SelectMany(link => link.Take(MaxPerLink))
            .Select(message => message.Id).Order().Take(MaxShown).ToHashSet();

        // A final read comes so much later that including it would squeeze everything else into a corner.
        var lastAt = outcomes.Where(happened => shown.Contains(happened.Message!.Id))
            .Select(happened => happened.At).Append(broadcast.At).Max();
        var isReadSoon = read.At <= lastAt + 3.Seconds;
        var until = isReadSoon ? new[] { lastAt, read.RepliedAt }.Max() : lastAt + 3.Seconds;
        var window = trace.Between(broadcast.At, until);

        // What the node sent back may explain why the sender retried, or why it didn't.
        if (!isReadSoon)
        {
            var replies = SentBy(read.Node, window).Where(message => route.Contains(message.To));
            shown.UnionWith(replies.Take(MaxReplies).Select(message => message.Id));
        }

        long[] requests = [broadcast.Request, read.Request];
        return violation with
        {
            Involved = [BroadcastClient.Name, .. route],
            Relevant = message =>
                shown.Contains(message.Id) || (InvolvesClient(message) && requests.Contains(message.Request)),
            From = broadcast.At,
            Until = until,
            SeenAt = read.RepliedAt,
            Label = body => Label(body, value),
        };
    }

    private static bool InvolvesClient(Message message) =>
        message.From == BroadcastClient.Name || message.To == BroadcastClient.Name;

    private static IEnumerable<Message> SentBy(string node, Trace trace) => trace.Events
        .Where(happened => happened.Kind == TraceKind.Send && happened.Node == node)
        .Select(happened => happened.Message!);

    // Walks back from the target along first deliveries. If the value never arrived, starts where it got stuck.
    private static List<string> FindRoute(List<TraceEvent> outcomes, string origin, string target)
    {
        var sources = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var happened in outcomes.Where(happened => happened.Kind == TraceKind.Deliver))
            sources.TryAdd(happened.Message!.To, happened.Message.From);
        var stuck = outcomes.Select(happened => happened.Message!)
            .Where(message => message.To != origin && !sources.ContainsKey(message.To))
            .OrderBy(message => message.To != target).FirstOrDefault();

        List<string> route = [target];
        if (!sources.ContainsKey(target) && target != origin)
            route.AddRange(stuck is null ? sources.Keys.TakeLast(1) : [stuck.To, stuck.From]);
        while (route[^1] != origin && sources.TryGetValue(route[^1], out var source) && !route.Contains(source))
            route.Add(source);
        return [.. route.Take(MaxNodes - 1).Append(origin).Reverse().Distinct()];
    }

    private static string Label(object body, int value)
    {
        var name = TypeNames.Of(body.GetType());
        if (body is Challenge2.ReadOk reply)
            return reply.Values.Contains(value) ? $"{name} with {value}" : $"{name} without {value}";
        return Carries(body, value) ? $"{name}({value})" : name;
    }

    private static bool Carries(object? body, int value, int depth = 0) => body switch
    {
        int number => number == value,
        long number => number == value,
        IEnumerable<int> numbers => numbers.Contains(value),
        _ when body is null or string || body.GetType().IsPrimitive || depth == MaxDepth => false,
        IEnumerable items => items.Cast<object?>().Any(item => Carries(item, value, depth + 1)),
        _ => body.GetType().GetFields(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
            .Any(field => Carries(field.GetValue(body), value, depth + 1)),
    };
}
