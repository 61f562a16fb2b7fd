using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 6.3: where two Merkle trees differ, with few questions.</summary>
internal static class FindTheDifference
{
    public static Exercise<Func<Func<int, int, ulong>, Func<int, int, ulong>, int, IEnumerable<int>>, TwoTrees, Finding> Make() => new(
        "6.3",
        "Comparing Merkle trees",
        nudge: "If both replicas have the same hash for a range, what does that tell you about its children?",
        idea: "Start at the root. If a range's hashes match, skip it. If they differ, check its children, 2 * i "
            + "and 2 * i + 1, until you reach the leaves.",
        nearly: "IEnumerable<int> Search(int level, int i) { if (localHash(level, i) == remoteHash(level, i)) "
            + "return []; if (level == depth) return [i]; return [.. Search(level + 1, 2 * i), .. Search(level + "
            + "1, 2 * i + 1)]; } return Search(0, 0);")
    {
        Cases = Cases(),
        Ask = (answer, trees, input) => trees.Judge((mine, theirs) => answer(input.Count(mine), input.Count(theirs), trees.Levels).Listed()),
        Right = trees => new Finding(Results.Write(trees.Differing)),
        WhenSolved = "Finding one differing key among a million takes about 40 hashes, and identical replicas need "
            + "to compare only the root.",
        Mistakes =
        [
            new("Your function returns the same result for every tree. Start by comparing localHash(0, 0) with "
                + "remoteHash(0, 0).")
                { When = attempts => attempts.All(attempt => attempt.HasValue && attempt.Value!.Seen == attempts[0].Value?.Seen) },
        ],
    };

    /// <summary>Some to think about, then many drawn.</summary>
    private static IEnumerable<TwoTrees> Cases()
    {
        yield return new(2, [2]);
        yield return new(3, []);
        yield return new(3, [0, 7]);
        yield return new(0, [0]);
        yield return new(2, [0, 1, 2, 3]);
        var random = new RandomStream(603, "trees");
        for (var i = 0; i < 25; i++)
        {
            var levels = 1 + random.Next(9);
            yield return new(levels, [.. Enumerable.Range(0, random.Next(4)).Select(_ => random.Next(1 << levels)).Distinct().Order()]);
        }
    }

    /// <summary>Two trees that differ in some ranges of the last level.</summary>
    internal sealed class TwoTrees(int levels, int[] differing)
    {
        public int Levels => levels;

        public IReadOnlyList<int> Differing => differing;

        public Finding Judge(Func<Func<int, int, ulong>, Func<int, int, ulong>, IReadOnlyList<int>?> answer)
        {
            var asked = new HashSet<(int, int)>();
            var calls = 0;
            var found = answer((level, range) => Hash(level, range, theirs: false), (level, range) =>
            {
                calls++;
                asked.Add((level, range));
                return Hash(level, range, theirs: true);
            });
            var seen = found is null ? "null" : Results.Write(found);
            if (found is null)
                return new(seen, "Your function returned null. Return an empty list if the trees are identical.");
            if (found.Except(differing).Any())
                return new(seen, "Your result includes a leaf that doesn't differ.");
            if (differing.Except(found).Any())
                return new(seen, "Your function misses a leaf that differs.");
            if (!found.SequenceEqual(differing))
                return new(seen, "You found the right leaves. Return them in ascending order, without duplicates.");
            var advice = asked.Count > Enough
                ? "Skip the children of a range whose hashes match."
                : "Every call to remoteHash is a network request, so fetch each hash only once.";
            return calls <= Enough ? new(seen) : new($"{seen}, using {calls} remote hashes", "The result is "
                + $"correct, but your function fetches too many remote hashes: {calls} instead of {Enough}. {advice}");
        }

        public override string ToString() => $"depth = {levels}, differing leaves = [{string.Join(", ", differing)}]";

        /// <summary>The root, and the halves of each range that differs.</summary>
        private int Enough => 1 + (2 * Enumerable.Range(0, levels).Sum(level => differing.Select(range => range >> (levels - level)).Distinct().Count()));

        private ulong Hash(int level, int range, bool theirs)
        {
            if (level < 0 || level > levels || range < 0 || range >> level != 0)
                throw new ArgumentOutOfRangeException(nameof(range), $"There is no range {range} at level {level}: levels run from 0 to {levels}, and level {level} has ranges 0 to {(1L << Math.Max(0, level)) - 1}.");
            var isOther = theirs && Array.Exists(differing, leaf => leaf >> (levels - level) == range);
            return new RandomStream((ulong)((range * 32) + level), isOther ? "theirs" : "both").NextUInt64();
        }
    }
}
