using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 12.2: handling what arrives twice and out of order once, and in order.</summary>
internal static class InOrderOnce
{
    public static Exercise<Func<IReadOnlyList<OrderEvent>, IEnumerable<OrderEvent>>, Arrivals, IReadOnlyList<OrderEvent>> Make() => new(
        "12.2",
        "In order, and once",
        nudge: "Keep one number for each order. What must it say, so that it tells you of any arrival whether it comes again, too early, or just in time?",
        idea: "Keep for each order the number that is due next, 1 at first, and a set of all that has arrived. Whenever something arrives, handle what is due for as long as that is in the set. What comes again is behind the number that is due, and is left where it is.",
        nearly: "var due = new Dictionary<string, int>(); var here = new HashSet<OrderEvent>(); foreach (var arrival in arrivals) { here.Add(arrival); while (here.Contains(new(arrival.Order, due.GetValueOrDefault(arrival.Order) + 1))) { due[arrival.Order] = due.GetValueOrDefault(arrival.Order) + 1; yield return new(arrival.Order, due[arrival.Order]); } }")
    {
        Cases =
        [
            new([new("a", 1), new("a", 2)]),
            new([new("a", 1), new("a", 1), new("a", 2)]),
            new([new("a", 2), new("a", 1)]),
            new([new("a", 1), new("a", 3), new("b", 1), new("a", 2)]),
            new([new("b", 1), new("a", 1)]),
            new([new("a", 1), new("a", 3)]),
            new([]),
            .. Drawn(),
        ],
        Ask = (answer, one, input) => answer(input.Lend("arrivals", one.Events)).Listed(),
        Right = one => Handled(one.Events),
        Write = events => Results.WriteList(events, handled => $"{handled}"),
        WhenSolved = "Nothing is handled twice or too early, and an order that waits holds up no other. What it costs is memory for what came too early, and a number that the sender has to give.",
        WhenWrong = "These are not the messages in the order in which they can be handled.",
        Mistakes =
        [
            new("Your function handles what arrives as it arrives. A message may come twice, and before the one in front of it.",
                one => one.Events),
            new("Your function handles everything once, but not in order: number 3 must wait until number 2 has come.",
                one => [.. one.Events.Distinct()]),
            new("Your function drops what comes too early, or never gets back to it. The queue was told that it has arrived and will not send it again: keep it until it is due.",
                one => WithoutWaiting(one.Events)),
            new("Your function handles what is newer than the last one, and skips what is missing. That comes late, and is lost then: wait for it.",
                one => OnlyNewer(one.Events)),
            new("Your function sorts, and so waits until everything has arrived. Handle each message as soon as all before it, of the same order, are handled.",
                one => [.. Handled(one.Events).OrderBy(handled => handled.Order, StringComparer.Ordinal).ThenBy(handled => handled.Number)],
                one => [.. one.Events.Distinct().OrderBy(handled => handled.Order, StringComparer.Ordinal).ThenBy(handled => handled.Number)],
                one => [.. one.Events.Distinct().OrderBy(handled => handled.Number)]),
            new("Your function handles at most one message for each that arrives. One may set free several that came too early: go on until the next is missing.",
                one => OneForEach(one.Events)),
            new("Your function counts all orders together. Each order has numbers of its own, from 1.",
                one => WithOneCounter(one.Events)),
        ],
    };

    private static List<OrderEvent> Handled(IReadOnlyList<OrderEvent> arrivals)
    {
        var (here, handled) = (new HashSet<OrderEvent>(), new List<OrderEvent>());
        foreach (var arrival in arrivals)
        {
            here.Add(arrival);
            while (here.Contains(Due(arrival.Order, handled)))
                handled.Add(Due(arrival.Order, handled));
        }

        return handled;
    }

    private static List<OrderEvent> WithoutWaiting(IReadOnlyList<OrderEvent> arrivals)
    {
        var handled = new List<OrderEvent>();
        handled.AddRange(arrivals.Where(arrival => arrival == Due(arrival.Order, handled)));
        return handled;
    }

    private static List<OrderEvent> OneForEach(IReadOnlyList<OrderEvent> arrivals)
    {
        var (here, handled) = (new HashSet<OrderEvent>(), new List<OrderEvent>());
        foreach (var arrival in arrivals)
        {
            here.Add(arrival);
            if (here.Contains(Due(arrival.Order, handled)))
                handled.Add(Due(arrival.Order, handled));
        }

        return handled;
    }

    private static List<OrderEvent> OnlyNewer(IReadOnlyList<OrderEvent> arrivals)
    {
        var last = new Dictionary<string, int>(StringComparer.Ordinal);
        var handled = new List<OrderEvent>();
        foreach (var arrival in arrivals.Where(arrival => arrival.Number > last.GetValueOrDefault(arrival.Order)))
        {
            last[arrival.Order] = arrival.Number;
            handled.Add(arrival);
        }

        return handled;
    }

    private static List<OrderEvent> WithOneCounter(IReadOnlyList<OrderEvent> arrivals)
    {
        var (here, handled) = (new Dictionary<int, OrderEvent>(), new List<OrderEvent>());
        foreach (var arrival in arrivals)
        {
            here.TryAdd(arrival.Number, arrival);
            while (here.TryGetValue(handled.Count + 1, out var due))
                handled.Add(due);
        }

        return handled;
    }

    private static OrderEvent Due(string order, List<OrderEvent> handled) => new(order, 1 + handled.Count(one => one.Order == order));

    private static IEnumerable<Arrivals> Drawn()
    {
        var random = new RandomStream(1202, "arrivals");
        for (var i = 0; i < 40; i++)
            yield return new Arrivals([.. Enumerable.Range(0, 4 + random.Next(10)).Select(_ => new OrderEvent(random.Pick(["a", "b"]), 1 + random.Next(4)))]);
    }
}

/// <summary>A message about an order, as exercise 12.2 has it.</summary>
/// <param name="Order">The order.</param>
/// <param name="Number">Which of its messages this is, from 1.</param>
public sealed record OrderEvent(string Order, int Number)
{
    /// <summary>Writes it as <c>a1</c>.</summary>
    public override string ToString() => $"{Order}{Number}";
}

/// <summary>Messages in the order in which they arrive.</summary>
internal sealed record Arrivals(IReadOnlyList<OrderEvent> Events)
{
    public override string ToString() => $"arrivals = {Results.WriteList(Events, arrived => $"{arrived}", shown: 20)}";
}
