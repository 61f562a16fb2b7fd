using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 7.2: what a leader may call committed.</summary>
internal static class CommitIndex
{
    public static Exercise<Func<IReadOnlyList<int>, IReadOnlyList<int>, int, int>, LeadersView, int> Make() => new(
        "7.2",
        "The commit index",
        nudge: "Sort matchIndex. Where in the sorted list is the highest index that a majority has reached? Which "
            + "term is the entry at that index from?",
        idea: "Sort matchIndex in descending order. The value at position matchIndex.Count / 2 (zero-based) is "
            + "the highest index stored on a majority. Return it if that entry is from currentTerm, and 0 "
            + "otherwise.",
        nearly: "var index = matchIndex.OrderDescending().ElementAt(matchIndex.Count / 2); return index > 0 && "
            + "logTerms[index - 1] == currentTerm ? … : …;")
    {
        Cases = LeadersView.All(),
        Ask = (answer, view, input) => answer(input.Count(view.MatchIndex), input.Count(view.Terms), view.Term),
        Right = view => view.IfOwn(view.Reached(view.MatchIndex.Count / 2)),
        WhenSolved = "Entries from earlier terms commit along with the first entry from the current term, which is why a "
            + "new leader appends a no-op right away.",
        WhenWrong = "Return the highest index stored on a majority if that entry is from the current term, or else 0.",
        Mistakes =
        [
            new("Your function counts replicas but does not look at the term. An entry from an earlier term can be "
                + "overwritten even after it reaches a majority, as in Figure 8 of the paper.",
                view => view.Reached(view.MatchIndex.Count / 2)),
            new("Your function waits for every member, so one failed node would block all commits. A majority is "
                + "enough.",
                view => view.IfOwn(view.Reached(view.MatchIndex.Count - 1)), view => view.Reached(view.MatchIndex.Count - 1)),
            new("Your function settles for half of the members or fewer. A commit needs more than half, such as "
                + "three of four, so that any two quorums overlap.",
                view => view.IfOwn(view.Reached(Math.Max(0, (view.MatchIndex.Count + 1) / 2 - 1))), view => view.IfOwn(view.Reached(Math.Max(0, view.MatchIndex.Count / 2 - 1)))),
            new("Your function returns the highest index on any member. That entry may exist only on the leader.",
                view => view.MatchIndex.Max(), view => view.IfOwn(view.MatchIndex.Max())),
            new("Your function leaves out the leader, whose own log counts toward the majority.",
                view => view.IfOwn(view.MatchIndex.Count == 1 ? 0 : view.MatchIndex.Skip(1).OrderDescending().ElementAt(Math.Min(view.MatchIndex.Count / 2, view.MatchIndex.Count - 2)))),
            new("Your function returns the same result for every log.") { When = Attempts.AreAlike },
        ],
    };
}

/// <summary>What the leader of a term knows: up to where each member has its log, itself first, and the terms of its entries.</summary>
internal sealed record LeadersView(IReadOnlyList<int> MatchIndex, IReadOnlyList<int> Terms, int Term)
{
    public static IEnumerable<LeadersView> All()
    {
        yield return new([3, 3, 2], [1, 1, 1], 1);
        yield return new([3, 1, 1], [1, 1, 1], 1);
        yield return new([2, 2, 0], [1, 2], 3);
        yield return new([3, 2, 0], [1, 2, 3], 3);
        yield return new([3, 3, 0], [1, 2, 3], 3);
        yield return new([4, 4, 2, 0], [1, 1, 1, 1], 1);
        yield return new([1], [1], 1);
        yield return new([0, 0, 0], [], 1);
        var random = new RandomStream(7, "logs");
        for (var i = 0; i < 60; i++)
        {
            var terms = new List<int>();
            for (var length = 1 + random.Next(8); length > 0; length--)
                terms.Add((terms.Count == 0 ? 1 : terms[^1]) + (random.Chance(0.3) ? 1 : 0));
            IReadOnlyList<int> others = [.. Enumerable.Range(0, 2 + random.Next(5)).Select(_ => random.Next(terms.Count + 1))];
            yield return new([terms.Count, .. others], terms, terms[^1] + (random.Chance(0.2) ? 1 : 0));
        }
    }

    /// <summary>The index that so many others have reached as well.</summary>
    public int Reached(int others) => MatchIndex.OrderDescending().ElementAt(others);

    /// <summary>The index if the entry there is of the leader's own term, or else 0.</summary>
    public int IfOwn(int index) => index > 0 && Terms[index - 1] == Term ? index : 0;

    public override string ToString() => $"matchIndex = {Results.Write(MatchIndex)}, logTerms = {Results.Write(Terms)}, currentTerm = {Term}";
}
