using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 3.2: how likely it is that a read misses the newest write.</summary>
internal static class StaleReadProbability
{
    /// <summary>With so many replicas a factorial does not fit into an int any more.</summary>
    private const int Many = 13;

    public static Exercise<Func<int, int, int, double>, Setting, double> Make() => new(
        "3.2",
        "Probability of a stale read",
        nudge: "N - W replicas lack the write, and a read is stale if all R of its replicas come from that "
            + "group. What is the probability that the first one does? And then the second?",
        idea: "Pick the replicas one at a time. The first lacks the write with probability (N - W) / N, the "
            + "second with probability (N - W - 1) / (N - 1), and so on. Multiply R of these factors.",
        nearly: "var probability = 1.0; for (var i = 0; i < r; i++) probability *= Math.Max(0, n - w - i) / "
            + "(double)(n - i); return probability;")
    {
        Cases =
        [
            new(3, 1, 1), new(5, 2, 2), new(3, 1, 2), new(3, 2, 1), new(3, 2, 2), new(4, 2, 2), new(3, 3, 1), new(3, 1, 3),
            new(1, 1, 1), new(2, 1, 1),
            .. Drawn(),
        ],
        Ask = (answer, one, _) => answer(one.N, one.R, one.W),
        Right = Missed,
        Describe = one => $"n = {one.N}, r = {one.R}, w = {one.W}",
        WhenSolved = "The probability falls quickly as R and W grow, and reaches 0 when R + W > N because the quorums "
            + "must overlap. Real stores usually do better, since a write keeps propagating after it is "
            + "acknowledged.",
        WhenWrong = "This is not the probability that r random replicas include none of the w that have the write.",
        Mistakes = Mistakes,
    };

    private static Mistake<Setting, double>[] Mistakes =>
    [
        new("Your function returns the probability of a fresh read. Subtract it from 1.",
            one => 1 - Missed(one)),
        new("Your function returns a percentage. Return a probability from 0 to 1.",
            one => 100 * Missed(one)),
        new("Your function lets a read pick the same replica twice. Sample without replacement: each pick "
            + "leaves one fewer stale replica and one fewer replica overall.",
            one => Power(one.N - one.W, one.N, one.R),
            one => one.IsStrict ? 0 : Power(one.N - one.W, one.N, one.R),
            one => Power(one.N - one.R, one.N, one.W),
            one => one.IsStrict ? 0 : Power(one.N - one.R, one.N, one.W)),
        new("Your function decrements only one side of the fraction. After i picks, n - w - i stale replicas "
            + "remain out of n - i.",
            one => Product(one.R, i => (one.N - one.W - i) / (double)one.N),
            one => Product(one.R, i => (one.N - one.W) / (double)(one.N - i))),
        new("Your function multiplies one factor too few or too many. There should be exactly r factors.",
            one => Product(one.R - 1, i => (one.N - one.W - i) / (double)(one.N - i)),
            one => Product(one.R - 1, i => (one.N - one.W - i - 1) / (double)(one.N - i - 1)),
            one => Product(Math.Min(one.R + 1, one.N), i => (one.N - one.W - i) / (double)(one.N - i))),
        new("Your function always picks two replicas. Use a loop to multiply r factors.",
            one => Product(Math.Min(2, one.N), i => (one.N - one.W - i) / (double)(one.N - i))),
        new("Your function assumes that R + W = N guarantees an overlap. The read can still pick exactly the "
            + "replicas that the write missed. You need R + W > N.",
            one => one.R + one.W >= one.N ? 0 : Missed(one)),
        new("Your function returns 0 when a stale read is possible. Check for integer division, and divide by "
            + "(double)(n - i).")
            { When = attempts => attempts.All(a => a.IsRight || a.Case.N >= Many || a.Is(0)) && attempts.Any(a => !a.IsRight && a.Case.N < Many) },
        new("Your function ignores r. It gives the probability that one replica lacks the write, but all r "
            + "must lack it.",
            one => (one.N - one.W) / (double)one.N),
        new("Your function ignores w. The read has to miss all w replicas that have the write.",
            one => (one.N - one.R) / (double)one.N),
        new("Your function adds probabilities. r * w / n is the expected size of the overlap, not the "
            + "probability of one. Multiply the probabilities of missing instead.",
            one => 1 - (one.R * one.W / (double)one.N),
            one => Math.Max(0, 1 - (one.R * one.W / (double)one.N))),
        new("Your function counts the read quorums that miss the write. Divide by the total number of read "
            + "quorums, C(n, r).",
            one => Ways(one.N - one.W, one.R)),
        new("Your function assumes that only one read quorum misses the write. There are C(n - w, r) such "
            + "quorums out of C(n, r).",
            one => one.IsStrict ? 0 : 1 / Ways(one.N, one.R),
            one => 1 / Ways(one.N, one.R)),
        new("Your function returns only 0 or 1. With a partial quorum, a read may or may not be stale, "
            + "depending on which replicas it picks.")
            { When = attempts => attempts.All(attempt => attempt.Is(attempt.Case.IsStrict ? 0 : 1)) },
        new("Your function is wrong when R + W > N. The quorums always overlap in that case, so the "
            + "probability is 0.")
            { OnlyWhere = attempt => attempt.Case.IsStrict },
        new("Your function fails only for large n, which suggests overflow. Factorials overflow an int at "
            + "13!, a long at 21! and a double at 171!. Multiply the r fractions (n - w - i) / (n - i) instead.")
            { OnlyWhere = attempt => attempt.Case.N >= Many },
        new("Your function returns the same number in every case. The result depends on n, r and w.")
            { When = Attempts.AreAlike },
        new("Your function is close, but the result looks sampled or rounded. Use an exact formula.")
            { When = Attempts.LookMeasured },
    ];

    /// <summary>
    /// C(N - W, R) / C(N, R), factor by factor. Bailis et al., "Probabilistically Bounded Staleness for Practical Partial
    /// Quorums", PVLDB 5(8), 2012, equation 1.
    /// </summary>
    private static double Missed(Setting one)
    {
        var chance = 1.0;
        for (var i = 0; i < one.R; i++)
            chance *= Math.Max(0, one.N - one.W - i) / (double)(one.N - i);
        return chance;
    }

    /// <summary>The product of so many chances, none of them below 0.</summary>
    private static double Product(int factors, Func<int, double> chance) =>
        Enumerable.Range(0, factors).Aggregate(1.0, (product, i) => product * Math.Max(0, chance(i)));

    private static double Power(int numerator, int denominator, int exponent) => Math.Pow(numerator / (double)denominator, exponent);

    /// <summary>In how many ways some of several can be chosen; 0 where there are too few.</summary>
    private static double Ways(int all, int chosen) =>
        chosen > all ? 0 : Enumerable.Range(0, chosen).Aggregate(1.0, (ways, i) => ways * (all - i) / (i + 1));

    private static IEnumerable<Setting> Drawn()
    {
        for (var n = 5; n <= 8; n++)
        {
            for (var r = 1; r <= n; r += 2)
            {
                for (var w = 1; w <= n; w++)
                    yield return new Setting(n, r, w);
            }
        }

        var random = new RandomStream(302, "settings");
        foreach (var n in new[] { 14, 22, 30, 40, 60, 60, 100, 200, 300 })
            yield return new Setting(n, 2 + random.Next(5), 2 + random.Next(n / 4));
    }

    internal sealed record Setting(int N, int R, int W)
    {
        /// <summary>Gets a value indicating whether every read meets every write.</summary>
        public bool IsStrict => R + W > N;
    }
}
