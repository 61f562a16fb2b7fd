using Hashes = System.Func<int, int, ulong>;

namespace Fundamentals.Exercises.Tests.Replication;

public sealed class FindTheDifferenceTests() : AnswerTests<Func<Hashes, Hashes, int, IEnumerable<int>>>(Chapter06.MerkleDiff, cases: 30)
{
    protected override Answers RightAnswers =>
    [
        (mine, theirs, levels) => Descend(mine, theirs, levels, 0, 0),
        (mine, theirs, levels) =>
        {
            List<int> suspects = [0];
            for (var level = 0; ; level++)
            {
                suspects = suspects.FindAll(range => mine(level, range) != theirs(level, range));
                if (level == levels)
                    return suspects;
                suspects = [.. suspects.SelectMany(range => new[] { 2 * range, (2 * range) + 1 })];
            }
        },
    ];

    protected override Replies WrongAnswers =>
    [
        ("fetches too many remote hashes", (mine, theirs, levels) => Enumerable.Range(0, 1 << levels).Where(range => mine(levels, range) != theirs(levels, range))),
        ("fetch each hash only once", (mine, theirs, levels) => Enumerable.Range(0, 1 << levels).Where(leaf =>
            Enumerable.Range(0, levels + 1).All(level =>
                mine(level, leaf >> (levels - level)) != theirs(level, leaf >> (levels - level))))),
        ("the same result for every tree", (_, _, _) => []),
        ("misses a leaf", (mine, theirs, levels) => Descend(mine, theirs, levels, 0, 0).Take(1)),
        ("includes a leaf that doesn't differ", (mine, theirs, levels) => mine(0, 0) == theirs(0, 0) ? [] : Enumerable.Range(0, 1 << levels)),
        ("in ascending order", (mine, theirs, levels) => Descend(mine, theirs, levels, 0, 0).Reverse()),
    ];

    private static IEnumerable<int> Descend(Hashes mine, Hashes theirs, int levels, int level, int range)
    {
        if (mine(level, range) == theirs(level, range))
            return [];
        return level == levels ? [range] : [.. Descend(mine, theirs, levels, level + 1, 2 * range), .. Descend(mine, theirs, levels, level + 1, (2 * range) + 1)];
    }
}
