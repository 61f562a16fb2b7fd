using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 13.2: capped exponential backoff with full jitter.</summary>
internal static class FullJitter
{
    private const double First = 100;

    private const double Most = 5000;

    public static Exercise<Func<int, double, double>, Retry, IReadOnlyList<double>> Make() => new(
        "13.2",
        "Full jitter",
        nudge: "First compute the exponential backoff, then pick a delay between 0 and that value. Which step "
            + "should apply the 5 s cap?",
        idea: "The backoff is 100 ms times 2 to the power of (retry - 1), capped at 5,000 ms. Multiply it by "
            + "the random number.",
        nearly: "Return random * Math.Min(5000, 100 * Math.Pow(2, retry - 1)). Unlike a shifted int, Math.Pow "
            + "doesn't wrap around.")
    {
        Cases =
        [
            new(1, 0.25), new(2, 0.25), new(3, 0.4), new(1, 0), new(6, 0.1), new(7, 0.25), new(8, 0.01),
            new(31, 0.25), new(70, 0.25), new(5000, 0.25),
            .. Drawn(),
        ],
        Ask = (answer, one, _) => one.Delays(random => answer(one.Number, random)),
        Right = one => one.Delays(random => random * one.Backoff),
        Write = delays => string.Join(" and ", delays.Select(delay => Results.Write(delay))),
        WhenSolved = "Backoff reduces the load from failing clients, and jitter keeps them from retrying together. "
            + "The cap means that even after a long outage, a client notices the recovery within seconds.",
        WhenWrong = "Your function returns the wrong delay.",
        Mistakes =
        [
            new("Your function ignores the random number. Without jitter, clients that fail together retry "
                + "together and collide again.",
                one => one.Delays(_ => one.Backoff)),
            new("Your function never waits less than half of the backoff. That is equal jitter. Full jitter "
                + "starts at 0, which spreads the retries more widely.",
                one => one.Delays(random => one.Backoff * (1 + random) / 2)),
            new("Your function applies the cap after the jitter. After many failures, most clients would wait "
                + "exactly 5 s and stop spreading out. Apply the cap first.",
                one => one.Delays(random => Math.Min(Most, random * one.Longest))),
            new("Your function adds jitter on top of the backoff. Pick the whole delay between 0 and the "
                + "backoff instead.",
                one => one.Delays(random => one.Backoff * (1 + random)),
                one => one.Delays(random => one.Backoff + (random * First)),
                one => one.Delays(random => one.Backoff + random)),
            new("Your function doubles once too often. The backoff is 100 ms for the first retry and 200 ms for "
                + "the second.",
                one => one.Delays(random => random * Math.Min(Most, 2 * one.Longest))),
            new("Your function has no cap. The backoff should stop growing at 5,000 ms.",
                one => one.Delays(random => random * one.Longest)),
            new("Your backoff grows linearly. It should double with each retry.",
                one => one.Delays(random => random * Math.Min(Most, First * one.Number))),
            new("Your function is wrong only for large retry counts, where the backoff should stay at the cap. "
                + "Before the cap, it can be too big for an int, a long or a TimeSpan, but not for a double.")
                { OnlyWhere = attempt => attempt.Case.Number > 20 },
        ],
    };

    private static IEnumerable<Retry> Drawn()
    {
        var random = new RandomStream(1302, "retries");
        for (var i = 0; i < 40; i++)
            yield return new Retry(1 + random.Next(12), Math.Round(random.NextDouble() / 2, 2));
    }

    internal sealed record Retry(int Number, double Random)
    {
        public double Longest => First * Math.Pow(2, Number - 1);

        public double Backoff => Math.Min(Most, Longest);

        // 1 - random is as uniform as random, so a case tries both, and ignores which gave which delay.
        public IReadOnlyList<double> Delays(Func<double, double> delayFor) =>
            [.. new[] { delayFor(Random), delayFor(1 - Random) }.Order()];

        public override string ToString() => $"retry = {Number}, random = {Random:0.##} and {1 - Random:0.##}";
    }
}
