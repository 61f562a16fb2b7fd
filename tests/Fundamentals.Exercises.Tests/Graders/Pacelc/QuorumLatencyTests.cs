namespace Fundamentals.Exercises.Tests.Pacelc;

public sealed class QuorumLatencyTests() : AnswerTests<Func<IReadOnlyList<TimeSpan>, int, TimeSpan>>(Chapter03.QuorumLatency, cases: 67)
{
    protected override Answers RightAnswers =>
    [
        (roundTrips, quorum) => roundTrips.Order().ElementAt(quorum - 1),
        (roundTrips, quorum) =>
        {
            var sorted = roundTrips.ToList();
            sorted.Sort();
            return sorted[quorum - 1];
        },
        (roundTrips, quorum) => roundTrips.Order().Take(quorum).Max(),
    ];

    protected override Replies WrongAnswers =>
    [
        ("returns a mean", (roundTrips, _) => TimeSpan.FromMilliseconds(roundTrips.Average(time => time.TotalMilliseconds))),
        ("returns a mean", (roundTrips, quorum) => TimeSpan.FromTicks((long)roundTrips.Order().Take(quorum).Average(time => time.Ticks))),
        ("waits for the slowest replica", (roundTrips, _) => roundTrips.Max()),
        ("always returns the fastest response", (roundTrips, _) => roundTrips.Min()),
        ("adds up round trips", (roundTrips, quorum) => roundTrips.Order().Take(quorum).Aggregate((sum, time) => sum + time)),
        ("waits for one response too many", (roundTrips, quorum) => roundTrips.Order().ElementAt(quorum)),
        ("waits for one response too many", (roundTrips, quorum) => roundTrips.Order().ElementAt(Math.Min(quorum, roundTrips.Count - 1))),
        ("waits for one response too few", (roundTrips, quorum) => roundTrips.Order().ElementAt(quorum - 2)),
        ("assumes that the list is sorted", (roundTrips, quorum) => roundTrips[quorum - 1]),
        ("assumes that the list is sorted", (roundTrips, quorum) => roundTrips.Take(quorum).Max()),
        ("sorts in descending order", (roundTrips, quorum) => roundTrips.OrderDescending().ElementAt(quorum - 1)),
        ("drops duplicate round-trip times", (roundTrips, quorum) => roundTrips.Distinct().Order().ElementAt(quorum - 1)),
        ("drops duplicate round-trip times", (roundTrips, quorum) => new SortedSet<TimeSpan>(roundTrips).Take(quorum).Last()),
        ("waits for a majority", (roundTrips, _) => roundTrips.Order().ElementAt(roundTrips.Count / 2)),
        ("waits for a majority", (roundTrips, _) => roundTrips.Order().ElementAt((roundTrips.Count - 1) / 2)),
        ("wrong for a quorum of 1", (roundTrips, quorum) => roundTrips.Order().Skip(1).ElementAt(quorum - 2)),
        ("wrong for a quorum of 1", (roundTrips, quorum) => quorum == 1 ? TimeSpan.Zero : roundTrips.Order().ElementAt(quorum - 1)),
        ("halves or doubles the time", (roundTrips, quorum) => roundTrips.Order().ElementAt(quorum - 1) / 2),
        ("halves or doubles the time", (roundTrips, quorum) => roundTrips.Order().ElementAt(quorum - 1) * 2),
        ("or TotalMilliseconds", (roundTrips, quorum) => roundTrips.OrderBy(time => time.Milliseconds).ElementAt(quorum - 1)),
        ("Your function returns the right time but sorts the caller's list in place. Use roundTrips.Order(), which leaves the list unchanged.\n  tried:    roundTrips = [80, 1, 140] ms, quorum = 2\n  expected: 80 ms\n  got:      80 ms; and roundTrips was changed", (roundTrips, quorum) =>
        {
            Array.Sort((TimeSpan[])roundTrips);
            return roundTrips[quorum - 1];
        }),
        ("the same time in every case", (_, _) => TimeSpan.FromMilliseconds(80)),
        ("This is not the time at which the quorum is complete.\n  tried:    roundTrips = [80, 1, 140] ms, quorum = 2\n  expected: 80 ms\n  got:      81 ms", (roundTrips, quorum) => roundTrips.Order().ElementAt(quorum - 1) + TimeSpan.FromMilliseconds(1)),
    ];
}
