using Fundamentals.Exercises.Checking;

namespace Fundamentals.Exercises;

/// <summary>Exercise 7.3: whether a change of members lets two majorities decide without knowing of each other.</summary>
internal static class DisjointMajorities
{
    private static readonly string[] Names = ["ann", "bob", "cleo", "dan", "eve", "fay", "gus"];

    public static Exercise<Func<IReadOnlyList<string>, IReadOnlyList<string>, bool>, (IReadOnlyList<string> Before, IReadOnlyList<string> After), bool> Make() => new(
        "7.3",
        "Disjoint majorities",
        nudge: "How many nodes would two majorities need if they didn't overlap? How many distinct nodes are "
            + "there?",
        idea: "Add the two majority sizes and compare the sum with the number of distinct nodes. If there are "
            + "enough nodes, each side can take the ones that only it has and make up the rest from the shared "
            + "ones.",
        nearly: "before.Count / 2 + 1 + after.Count / 2 + 1 <= before.…(after).Count()")
    {
        Cases = All(),
        Describe = change => $"before = {Results.Write(change.Before)}, after = {Results.Write(change.After)}",
        Ask = (answer, change, input) => answer(input.Count(change.Before), input.Count(change.After)),
        Right = change => Needed(change.Before) + Needed(change.After) <= change.Before.Union(change.After).Count(),
        WhenSolved = "When a single node joins or leaves, the majorities always overlap, so Raft changes one member at a "
            + "time. The leader must also have committed the previous change and an entry from its current term.",
        WhenWrong = "Return true exactly when an old majority and a new majority can have no node in common.",
        Mistakes =
        [
            new("Your function returns true for any membership change. When just one node joins or leaves, the old "
                + "and new majorities still overlap.",
                change => !change.Before.ToHashSet().SetEquals(change.After)),
            new("Your function compares only the cluster sizes. Replacing a node keeps the size the same, but can "
                + "still allow disjoint majorities.",
                change => Math.Abs(change.Before.Count - change.After.Count) > 1),
            new("Your function assumes that two changes at once are always dangerous. That's a sensible operating "
                + "rule, but for some cluster sizes the majorities still overlap.",
                change => change.Before.Except(change.After).Concat(change.After.Except(change.Before)).Count() > 1),
            new("Your function checks whether the two member lists overlap. Even if they do, a majority doesn't "
                + "have to include the shared nodes.",
                change => !change.Before.Intersect(change.After).Any()),
            new("Your function treats half of the members as a majority. A majority is more than half.",
                change => (change.Before.Count / 2) + (change.After.Count / 2) <= change.Before.Union(change.After).Count()),
            new("Your function returns the same result for every change.") { When = Attempts.AreAlike },
        ],
    };

    private static IEnumerable<(IReadOnlyList<string> Before, IReadOnlyList<string> After)> All()
    {
        for (var size = 1; size <= 5; size++)
        {
            for (var goes = 0; goes <= Math.Min(size, 2); goes++)
            {
                for (var comes = 0; comes <= 2; comes++)
                {
                    if (size - goes + comes > 0)
                        yield return (Names[..size], [.. Names[goes..size], .. Names.Skip(size).Take(comes)]);
                }
            }
        }
    }

    private static int Needed(IReadOnlyList<string> members) => (members.Count / 2) + 1;
}
