using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 12.2: handling what arrives twice and out of order once, and in order.</summary>
internal static class InOrderOnce
{
    public static Exercise<Func<IReadOnlyList<OrderEvent>, IEnumerable<OrderEvent>>, Arrivals, IReadOnlyList<OrderEvent>> Make() => new(
        "12.2",
        "Resequencing messages",
        nudge: "Keep one counter per order ID. What should it hold so that you can tell whether an event is a "
            + "duplicate, early or next in sequence?",
        idea: "Track the next expected sequence number for each order ID, starting at 1. Add each arrival to a "
            + "buffer. Then, while the buffer contains the expected event, return it and increment the counter.",
        nearly: "var nextByOrder = new Dictionary<string, int>(); var buffer = new HashSet<OrderEvent>(); foreach "
            + "(var arrival in arrivals) { buffer.Add(arrival); var next = "
            + "nextByOrder.GetValueOrDefault(arrival.Order, 1); while (buffer.Remove(new(arrival.Order, next))) "
            + "yield return new(arrival.Order, next++); nextByOrder[arrival.Order] = next; }")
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
            Numbered(2, 3, 1),
            Numbered(3, 2, 1),
            Numbered(3, 5, 2, 4, 2, 1),
            Numbered([.. Enumerable.Range(2, 11), 1]),
            .. Drawn(),
        ],
        Ask = (answer, one, input) => answer(input.Lend("arrivals", one.Events)).Listed(),
        Right = one => Handled(one.Events),
        Write = events => Results.WriteList(events, handled => $"{handled}"),
        WhenSolved = "No event is processed twice or out of sequence, and a gap in one order doesn't block the "
            + "others. The cost is sequence numbers in the producer and a buffer in the consumer.",
        WhenWrong = "This is not the expected sequence of events.",
        Mistakes =
        [
            new("Your function processes events as they arrive, but they can be duplicated or out of sequence.",
                one => one.Events),
            new("Your function removes duplicates but doesn't reorder. Event 3 has to wait for event 2.",
                one => [.. one.Events.Distinct()]),
            new("Your function loses events that arrive early. The queue won't redeliver them, so buffer them and "
                + "process them when the gap is filled.",
                one => WithoutWaiting(one.Events)),
            new("Your function skips over gaps, so a late event is mistaken for a duplicate and lost. Wait for the "
                + "missing event.",
                one => OnlyNewer(one.Events)),
            new("Your function sorts the events, which means waiting for all of them to arrive. Process each one "
                + "as soon as the earlier events for its order ID have been processed.",
                one => [.. Handled(one.Events).OrderBy(handled => handled.Order, StringComparer.Ordinal).ThenBy(handled => handled.Number)],
                one => [.. one.Events.Distinct().OrderBy(handled => handled.Order, StringComparer.Ordinal).ThenBy(handled => handled.Number)],
                one => [.. one.Events.Distinct().OrderBy(handled => handled.Number)]),
            new("Your function processes at most one event per arrival. Filling a gap can release several buffered "
                + "events, so loop until you reach the next gap.",
                one => OneForEach(one.Events)),
            new("Your function uses one counter for all orders. Each order ID has its own sequence, starting at 1.",
                one => WithOneCounter(one.Events)),
            new("Your function goes through its buffer only once per arrival, so it misses an event that becomes due "
                + "during that pass. Keep looking for the next number until it isn't in the buffer.",
                one => InOnePass(one.Events, buffer => buffer),
                one => InOnePass(one.Events, buffer => buffer.Reverse())),
            new("Your function fails only on a long sequence. Don't limit the buffer, and compare sequence numbers as "
                + "numbers, because as text 10 comes before 2.")
            {
                OnlyWhere = attempt => attempt.HasValue && attempt.Case.Events.Any(arrival => arrival.Number >= 10),
            },
        ],
    };

    private static Arrivals Numbered(params int[] numbers) => new([.. numbers.Select(n => new OrderEvent("a", n))]);

    private static List<OrderEvent> InOnePass(
        IReadOnlyList<OrderEvent> arrivals, Func<IEnumerable<OrderEvent>, IEnumerable<OrderEvent>> inOrder)
    {
        var handled = new List<OrderEvent>();
        for (var count = 1; count <= arrivals.Count; count++)
            handled.AddRange(inOrder(arrivals.Take(count)).Where(held => held == Due(held.Order, handled)));
        return handled;
    }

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

/// <summary>An event in an order's history (exercise 12.2).</summary>
/// <param name="Order">The order ID.</param>
/// <param name="Number">The sequence number, starting at 1 for each order ID.</param>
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
