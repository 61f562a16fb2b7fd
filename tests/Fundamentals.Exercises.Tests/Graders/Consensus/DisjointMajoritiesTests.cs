namespace Fundamentals.Exercises.Tests.Consensus;

public sealed class DisjointMajoritiesTests() : AnswerTests<Func<IReadOnlyList<string>, IReadOnlyList<string>, bool>>(Chapter07.DisjointMajorities, cases: 40)
{
    protected override Answers RightAnswers =>
    [
        (before, after) => before.Count / 2 + 1 + after.Count / 2 + 1 <= before.Union(after).Count(),
        ByTryingAll,
    ];

    protected override Replies WrongAnswers =>
    [
        ("true for any membership change", (before, after) => !before.SequenceEqual(after)),
        ("compares only the cluster sizes", (before, after) => Math.Abs(before.Count - after.Count) > 1),
        ("two changes at once are always dangerous", (before, after) => before.Except(after).Count() + after.Except(before).Count() > 1),
        ("the two member lists overlap", (before, after) => !before.Intersect(after).Any()),
        ("treats half of the members", (before, after) => before.Count / 2 + after.Count / 2 <= before.Union(after).Count()),
        ("the same result for every change", (_, _) => false),
        ("have no node in common.", (before, after) => before.Count / 2 + 1 + after.Count / 2 + 1 < before.Union(after).Count()),
    ];

    /// <summary>What the rule says of them is so: no majority of the one has nobody of a majority of the other.</summary>
    private static bool ByTryingAll(IReadOnlyList<string> before, IReadOnlyList<string> after) =>
        Majorities(before).Any(one => Majorities(after).Any(other => !one.Intersect(other).Any()));

    private static IEnumerable<List<string>> Majorities(IReadOnlyList<string> members) => Enumerable.Range(0, 1 << members.Count)
        .Select(set => members.Where((_, i) => (set >> i & 1) == 1).ToList())
        .Where(some => 2 * some.Count > members.Count);
}
