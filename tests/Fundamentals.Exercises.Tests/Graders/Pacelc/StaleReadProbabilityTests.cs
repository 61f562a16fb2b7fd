using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Pacelc;

public sealed class StaleReadProbabilityTests() : AnswerTests<Func<int, int, int, double>>(Chapter03.StaleReadProbability, cases: 112)
{
    private readonly RandomStream _random = new(3, "reads");

    protected override Answers RightAnswers =>
    [
        Right,
        (n, r, w) => Ways(n - w, r) / Ways(n, r),
        (n, r, w) => Ways(n - r, w) / Ways(n, w),
    ];

    protected override Replies WrongAnswers =>
    [
        ("returns the probability of a fresh read", (n, r, w) => 1 - Right(n, r, w)),
        ("returns a percentage", (n, r, w) => 100 * Right(n, r, w)),
        ("the same replica twice", (n, r, w) => Math.Pow((n - w) / (double)n, r)),
        ("the same replica twice", (n, r, w) => r + w > n ? 0 : Math.Pow((n - w) / (double)n, r)),
        ("assumes that R + W = N guarantees an overlap", (n, r, w) => r + w >= n ? 0 : Right(n, r, w)),
        ("returns 0 when a stale read is possible", (n, r, w) => r + w > n ? 0 : (long)Ways(n - w, r) / (long)Ways(n, r)),
        ("returns 0 when a stale read is possible", (n, r, w) => r + w > n ? 0 : (int)Ways(n - w, r) / (int)Ways(n, r)),
        ("returns 0 when a stale read is possible", (_, _, _) => 0),
        ("ignores r", (n, _, w) => (n - w) / (double)n),
        ("ignores w", (n, r, _) => 1 - (r / (double)n)),
        ("adds probabilities", (n, r, w) => 1 - (r * w / (double)n)),
        ("adds probabilities", (n, r, w) => Math.Max(0, 1 - (r * w / (double)n))),
        ("counts the read quorums that miss the write", (n, r, w) => Ways(n - w, r)),
        ("assumes that only one read quorum misses the write", (n, r, w) => r + w > n ? 0 : 1 / Ways(n, r)),
        ("returns only 0 or 1", (n, r, w) => r + w > n ? 0 : 1),
        ("decrements only one side of the fraction", (n, r, w) => Enumerable.Range(0, r).Aggregate(1.0, (chance, i) => chance * Math.Max(0, n - w - i) / n)),
        ("decrements only one side of the fraction", (n, r, w) => Enumerable.Range(0, r).Aggregate(1.0, (chance, i) => chance * (n - w) / (n - i))),
        ("multiplies one factor too few or too many", (n, r, w) => Right(n, r - 1, w)),
        ("multiplies one factor too few or too many", (n, r, w) => Right(n, Math.Min(r + 1, n), w)),
        ("multiplies one factor too few or too many", (n, r, w) => Enumerable.Range(1, r - 1).Aggregate(1.0, (chance, i) => chance * Math.Max(0, n - w - i) / (n - i))),
        ("always picks two replicas", (n, _, w) => Right(n, Math.Min(2, n), w)),
        ("the same number in every case", (_, _, _) => 0.25),
        ("This is not the probability that r random replicas include none of the w that have the write.\n  tried:    n = 3, r = 1, w = 1\n  expected: 0.666667\n  got:      0.444444", (n, r, w) => Right(n, r, w) * Right(n, r, w)),
        // Factorials of negative numbers taken for 1, and a loop that ends too early to meet the factor 0.
        ("is wrong when R + W > N", (n, r, w) => r + w > n ? Factorial(n - w) * Factorial(n - r) / Factorial(Math.Min(n, 150)) : Right(n, r, w)),
        ("is wrong when R + W > N", (n, r, w) => Right(n, Math.Min(r, n - w), w)),
        ("fails only for large n, which suggests overflow", (n, r, w) => r + w > n ? 0 : Factorial(n - w) * Factorial(n - r) / Factorial(n - w - r) / Factorial(n)),
        ("fails only for large n, which suggests overflow", (n, r, w) => r + w > n ? 0 : (double)LongFactorial(n - w) / LongFactorial(n - w - r) * LongFactorial(n - r) / LongFactorial(n)),
        ("fails only for large n, which suggests overflow", (n, r, w) => r + w > n ? 0 : (double)IntFactorial(n - w) / IntFactorial(n - w - r) * IntFactorial(n - r) / IntFactorial(n)),
        ("is close, but the result looks sampled or rounded", (n, r, w) => Enumerable.Range(0, 2000).Count(_ => Enumerable.Range(0, r).All(i => _random.Next(n - i) >= w)) / 2000.0),
    ];

    [Theory]
    [InlineData(3, 1, 1)]
    [InlineData(5, 2, 2)]
    [InlineData(6, 3, 2)]
    [InlineData(6, 3, 4)]
    public void Solution_AgreesWithCountingAllSets(int n, int r, int w)
    {
        var sets = Enumerable.Range(0, 1 << n).Where(set => int.PopCount(set) == r).ToList();
        var missed = sets.Count(set => (set & ((1 << w) - 1)) == 0) / (double)sets.Count;

        Assert.Equal(missed, Right(n, r, w), 1e-12);
    }

    private static double Right(int n, int r, int w)
    {
        var chance = 1.0;
        for (var i = 0; i < r; i++)
            chance *= Math.Max(0, n - w - i) / (double)(n - i);
        return chance;
    }

    private static double Ways(int all, int chosen) => chosen > all ? 0 : Enumerable.Range(0, chosen).Aggregate(1.0, (ways, i) => ways * (all - i) / (i + 1));

    private static double Factorial(int n) => n <= 1 ? 1 : n * Factorial(n - 1);

    private static int IntFactorial(int n) => n <= 1 ? 1 : unchecked(n * IntFactorial(n - 1));

    private static long LongFactorial(int n) => n <= 1 ? 1 : unchecked(n * LongFactorial(n - 1));
}
