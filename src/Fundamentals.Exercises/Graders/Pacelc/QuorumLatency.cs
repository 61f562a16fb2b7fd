using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 3.1: how long it takes until a quorum has answered.</summary>
internal static class QuorumLatency
{
    public static Exercise<Func<IReadOnlyList<TimeSpan>, int, TimeSpan>, Case, TimeSpan> Make() => new(
        "3.1",
        "Quorum latency",
        nudge: "The request goes to all replicas in parallel, and the responses arrive one by one. Which "
            + "response completes the quorum?",
        idea: "Sort the round-trip times from fastest to slowest. A quorum of 2 is complete at the second "
            + "response, which has index 1.",
        nearly: "roundTrips.Order().ElementAt(quorum - 1), or with a list: var sorted = roundTrips.ToList(); "
            + "sorted.Sort(); return sorted[quorum - 1];")
    {
        Cases =
        [
            Of(2, 80, 1, 140), Of(1, 80, 1, 140), Of(3, 80, 1, 140), Of(1, 25), Of(2, 30, 90, 30), Of(3, 12, 12, 12, 200, 200), Of(2, 1200, 300, 2100),
            .. Drawn(),
        ],
        Ask = (answer, one, input) => answer(input.Lend("roundTrips", one.RoundTrips), one.Quorum),
        Right = one => one.Sorted[one.Quorum - 1],
        Describe = one => $"roundTrips = [{string.Join(", ", one.RoundTrips.Select(time => $"{time.TotalMilliseconds}"))}] ms, quorum = {one.Quorum}",
        WhenSolved = "Latency is set by the response that completes the quorum. Slower replicas cost nothing until R "
            + "or W is large enough to need them.",
        WhenWrong = "This is not the time at which the quorum is complete.",
        Mistakes = Mistakes,
    };

    private static Mistake<Case, TimeSpan>[] Mistakes =>
    [
        new("Your function returns the right time but sorts the caller's list in place. Use "
            + "roundTrips.Order(), which leaves the list unchanged.")
            { OnlyWhere = attempt => attempt.Changed is not null && attempt.Is(attempt.Right) },
        new("Your function returns a mean. The latency is the round-trip time of the single response that "
            + "completes the quorum.",
            one => Mean(one.RoundTrips),
            one => Mean(one.Sorted.Take(one.Quorum))),
        new("Your function always waits for the slowest replica. It can stop as soon as a quorum has "
            + "responded.",
            one => one.Sorted[^1]),
        new("Your function always returns the fastest response. That is correct only for a quorum of 1.",
            one => one.Sorted[0]),
        new("Your function adds up round trips. The requests are sent in parallel, so the waits overlap.",
            one => Sum(one.Sorted.Take(one.Quorum)),
            one => Sum(one.RoundTrips.Take(one.Quorum)),
            one => Sum(one.RoundTrips)),
        new("Your function waits for one response too many. Indexes start at 0, so use quorum - 1.",
            one => one.Sorted[one.Quorum],
            one => one.Sorted[Math.Min(one.Quorum, one.Sorted.Count - 1)]),
        new("Your function waits for one response too few. Use index quorum - 1.",
            one => one.Sorted[one.Quorum - 2],
            one => one.Sorted[Math.Max(0, one.Quorum - 2)]),
        new("Your function assumes that the list is sorted. Sort it first, because the fastest replicas can "
            + "be anywhere in it.",
            one => one.RoundTrips[one.Quorum - 1],
            one => one.RoundTrips.Take(one.Quorum).Max(),
            one => one.RoundTrips[one.Quorum]),
        new("Your function sorts in descending order. The fastest responses arrive first.",
            one => one.Sorted[^one.Quorum]),
        new("Your function drops duplicate round-trip times. Two replicas that respond at the same time both "
            + "count toward the quorum.",
            one => one.Sorted.Distinct().ElementAt(one.Quorum - 1),
            one => one.Sorted.Distinct().Take(one.Quorum).Last()),
        new("Your function always waits for a majority. Use the quorum argument instead.",
            one => one.Sorted[one.Sorted.Count / 2],
            one => one.Sorted[(one.Sorted.Count - 1) / 2]),
        new("Your function is wrong for a quorum of 1. Even the local replica has a round-trip time, so "
            + "return the smallest time in the list.")
            { OnlyWhere = attempt => attempt.Case.Quorum == 1 && !attempt.IsEndless },
        new("Your function halves or doubles the time. A round trip already includes both the request and the "
            + "response.",
            one => one.Sorted[one.Quorum - 1] / 2,
            one => one.Sorted[one.Quorum - 1] * 2),
        new("Your function uses Milliseconds, which drops whole seconds: for 1200 ms it returns 200. Use the "
            + "TimeSpan itself or TotalMilliseconds.",
            one => one.RoundTrips.OrderBy(time => time.Milliseconds).ElementAt(one.Quorum - 1),
            one => TimeSpan.FromMilliseconds(one.RoundTrips.Select(time => time.Milliseconds).Order().ElementAt(one.Quorum - 1)),
            one => TimeSpan.FromMilliseconds(one.Sorted[one.Quorum - 1].Milliseconds)),
        new("Your function returns the same time in every case. The result depends on roundTrips and quorum.")
            { When = Attempts.AreAlike },
    ];

    private static TimeSpan Sum(IEnumerable<TimeSpan> times) => TimeSpan.FromTicks(times.Sum(time => time.Ticks));

    private static TimeSpan Mean(IEnumerable<TimeSpan> times) => TimeSpan.FromTicks((long)times.Average(time => time.Ticks));

    private static IEnumerable<Case> Drawn()
    {
        var random = new RandomStream(301, "round trips");
        for (var i = 0; i < 60; i++)
        {
            var replicas = 1 + random.Next(9);
            var longest = i % 3 == 0 ? 3000 : i % 3 == 1 ? 200 : 5;
            yield return Of(1 + random.Next(replicas), [.. Enumerable.Range(0, replicas).Select(_ => 1 + random.Next(longest))]);
        }
    }

    private static Case Of(int quorum, params IEnumerable<int> milliseconds) => new([.. milliseconds.Select(time => TimeSpan.FromMilliseconds(time))], quorum);

    internal sealed record Case(IReadOnlyList<TimeSpan> RoundTrips, int Quorum)
    {
        public IReadOnlyList<TimeSpan> Sorted { get; } = [.. RoundTrips.Order()];
    }
}
