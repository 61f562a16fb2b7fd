using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Fallacies;

public sealed class BrokenPagesTests() : AnswerTests<Func<int, double, int, double>>(Chapter01.PageFailureRate, cases: 67)
{
    private readonly RandomStream _random = new(3, "pages");

    protected override Answers RightAnswers =>
    [
        Right,
        (calls, loss, tries) =>
        {
            var whole = 1.0;
            for (var call = 0; call < calls; call++)
            {
                var waits = 1.0;
                for (var attempt = 0; attempt < tries; attempt++)
                    waits *= loss + ((1 - loss) * loss);
                whole *= 1 - waits;
            }

            return 1 - whole;
        },
        (calls, loss, tries) => -Math.Exp(calls * Math.Log(1 - Math.Pow(Fails(loss), tries))) + 1,
    ];

    protected override Replies WrongAnswers =>
    [
        ("returns the success rate", (n, p, k) => 1 - Right(n, p, k)),
        ("the tail latency formula", (n, p, _) => AtLeastOne(p, n)),
        ("swaps success and failure", (n, p, k) => AtLeastOne(Math.Pow(1 - Fails(p), k), n)),
        ("returns a percentage", (n, p, k) => 100 * Right(n, p, k)),
        ("counts one message per attempt", (n, p, k) => AtLeastOne(Math.Pow(p, k), n)),
        ("loss * loss", (n, p, k) => AtLeastOne(Math.Pow(p * p, k), n)),
        ("2 * loss", (n, p, k) => AtLeastOne(Math.Pow(2 * p, k), n)),
        ("2 * loss", (n, p, k) => AtLeastOne(Math.Pow(Math.Min(1, 2 * p), k), n)),
        ("adds the failure probabilities of the calls", (n, p, k) => n * Math.Pow(Fails(p), k)),
        ("adds the failure probabilities of the calls", (n, p, k) => Math.Min(1, n * Math.Pow(Fails(p), k))),
        ("retries each message separately", (n, p, k) => 1 - Math.Pow(1 - Math.Pow(p, k), 2 * n)),
        ("ignores attempts", (n, p, _) => AtLeastOne(Fails(p), n)),
        ("ignores calls", (_, p, k) => Math.Pow(Fails(p), k)),
        ("as if all had to succeed", (n, p, k) => AtLeastOne(Fails(p), n * k)),
        ("the probability that every call fails", (n, p, k) => Math.Pow(Fails(p), n * k)),
        ("exactly one call fails", (n, p, k) => n * Math.Pow(Fails(p), k) * Math.Pow(1 - Math.Pow(Fails(p), k), n - 1)),
        ("at least one call succeeds", (n, p, k) => 1 - Math.Pow(Fails(p), n * k)),
        ("retries each message separately", (n, p, k) => AtLeastOne(1 - Math.Pow(1 - Math.Pow(p, k), 2), n)),
        ("or a rounded number", (n, p, k) => Math.Round(Right(n, p, k), 2)),
        ("retries the whole page", (n, p, k) => Math.Pow(AtLeastOne(Fails(p), n), k)),
        ("one attempt too many", (n, p, k) => Right(n, p, k + 1)),
        ("one attempt too few", (n, p, k) => Right(n, p, k - 1)),
        ("the same number in every case", (_, _, _) => 0.63),
        ("This is not the fraction of pages that fail.\n  tried:    calls = 1, loss = 0.5, attempts = 1\n  expected: 0.75\n  got:      0.5625", (n, p, k) => Right(n, p, k) * Right(n, p, k)),
        ("a sampled estimate", Measured),
    ];

    /// <summary>Dean and Barroso, "The Tail at Scale" (CACM 2013): 63 % of requests to 100 servers, and nearly one in five to 2000.</summary>
    [Theory]
    [InlineData(0.01, 100, 0.63)]
    [InlineData(0.0001, 2000, 0.18)]
    public void Solution_OneTryOfTheTailAtScale_GivesThePublishedShare(double chance, int servers, double published) =>
        Assert.Equal(published, Right(servers, 1 - Math.Sqrt(1 - chance), 1), 0.005);

    private static double Fails(double loss) => 1 - Math.Pow(1 - loss, 2);

    private static double AtLeastOne(double chance, int count) => 1 - Math.Pow(1 - chance, count);

    private static double Right(int calls, double loss, int tries) => AtLeastOne(Math.Pow(Fails(loss), tries), calls);

    private double Measured(int calls, double loss, int tries) => Enumerable.Range(0, 4000).Count(_ => _random.Chance(Right(calls, loss, tries))) / 4000.0;
}
