namespace Fundamentals.Exercises.Tests.Messaging;

public sealed class InOrderOnceTests() : AnswerTests<Func<IReadOnlyList<OrderEvent>, IEnumerable<OrderEvent>>>(Chapter12.Resequencer, cases: 51)
{
    protected override Answers RightAnswers =>
    [
        Right,
        arrivals => ScanOnce(arrivals, buffer => buffer.OrderBy(held => held.Number)),
        arrivals =>
        {
            var due = new Dictionary<string, int>();
            var early = new Dictionary<string, SortedSet<int>>();
            var handled = new List<OrderEvent>();
            foreach (var (order, number) in arrivals)
            {
                var waiting = early.TryGetValue(order, out var known) ? known : early[order] = [];
                var next = due.GetValueOrDefault(order, 1);
                if (number >= next)
                    waiting.Add(number);
                while (waiting.Remove(next))
                    handled.Add(new(order, next++));
                due[order] = next;
            }

            return handled;
        },
    ];

    protected override Replies WrongAnswers =>
    [
        ("processes events as they arrive", arrivals => arrivals),
        ("removes duplicates but doesn't reorder", arrivals => arrivals.Distinct()),
        ("loses events that arrive early", arrivals =>
        {
            var last = new Dictionary<string, int>();
            return [.. arrivals.Where(arrival => arrival.Number == last.GetValueOrDefault(arrival.Order) + 1 && (last[arrival.Order] = arrival.Number) > 0)];
        }),
        ("skips over gaps", arrivals =>
        {
            var last = new Dictionary<string, int>();
            return [.. arrivals.Where(arrival => arrival.Number > last.GetValueOrDefault(arrival.Order) && (last[arrival.Order] = arrival.Number) > 0)];
        }),
        ("Your function sorts", arrivals => arrivals.Distinct().OrderBy(arrival => arrival.Order).ThenBy(arrival => arrival.Number)),
        ("Your function sorts", arrivals => Right(arrivals).OrderBy(arrival => arrival.Order)),
        ("at most one event per arrival", arrivals =>
        {
            var (due, here, handled) = (new Dictionary<string, int>(), new HashSet<OrderEvent>(), new List<OrderEvent>());
            foreach (var arrival in arrivals)
            {
                here.Add(arrival);
                var next = new OrderEvent(arrival.Order, due.GetValueOrDefault(arrival.Order, 1));
                if (!here.Remove(next))
                    continue;
                handled.Add(next);
                due[arrival.Order] = next.Number + 1;
            }

            return handled;
        }),
        ("one counter for all orders", arrivals =>
        {
            var handled = new List<OrderEvent>();
            for (var i = 0; i < arrivals.Count; i++)
            {
                while (arrivals.Take(i + 1).FirstOrDefault(arrival => arrival.Number == handled.Count + 1) is { } due)
                    handled.Add(due);
            }

            return handled;
        }),
        ("only once per arrival … [a2, a3, a1]", arrivals => ScanOnce(arrivals, Enumerable.Reverse)),
        ("only once per arrival", arrivals => ScanOnce(arrivals, buffer => buffer)),
        ("as text 10 comes before 2",
            arrivals => ScanOnce(arrivals, buffer => buffer.OrderBy(held => $"{held}", StringComparer.Ordinal))),
        ("not the expected sequence of events", _ => []),
        ("returned null", _ => null!),
    ];

    private static List<OrderEvent> ScanOnce(
        IReadOnlyList<OrderEvent> arrivals, Func<IEnumerable<OrderEvent>, IEnumerable<OrderEvent>> sort)
    {
        var (buffer, handled) = (new List<OrderEvent>(), new List<OrderEvent>());
        foreach (var arrival in arrivals)
        {
            buffer.Add(arrival);
            foreach (var held in sort(buffer))
            {
                if (held.Number == 1 + handled.Count(done => done.Order == held.Order))
                    handled.Add(held);
            }
        }

        return handled;
    }

    private static List<OrderEvent> Right(IReadOnlyList<OrderEvent> arrivals)
    {
        var handled = new List<OrderEvent>();
        for (var i = 0; i < arrivals.Count; i++)
        {
            var (order, here) = (arrivals[i].Order, arrivals.Take(i + 1).ToList());
            for (var next = new OrderEvent(order, 1); here.Contains(next); next = next with { Number = next.Number + 1 })
            {
                if (!handled.Contains(next))
                    handled.Add(next);
            }
        }

        return handled;
    }
}
