using Fundamentals.Clocks;
using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;
using static Fundamentals.Clocks.CausalRelation;
using Known = System.Collections.Generic.IReadOnlyDictionary<string, int>;

namespace Fundamentals.Exercises;

/// <summary>Exercise 5.2: how two vector clocks are related.</summary>
internal static class CompareVectors
{
    private static readonly string[] Nodes = ["paris", "oslo", "tokyo"];

    private static readonly Known Reversed = Of(1, 2, 3).Reverse().ToDictionary();

    public static Exercise<Func<Known, Known, CausalRelation>, (Known One, Known Other), CausalRelation?> Make() => new(
        "5.2",
        "Comparing vector clocks",
        nudge: "What do the counters look like if one clock has seen every event that the other has? What if each has "
            + "seen an event that the other hasn't?",
        idea: "Loop over the nodes of both clocks, treating a missing entry as 0. Track whether any counter of first "
            + "is smaller than second's, and whether any is larger. Only smaller means Before, only larger means "
            + "After, both means Concurrent, and neither means Equal.",
        nearly: "var nodes = first.Keys.Union(second.Keys); var anySmaller = nodes.Any(node => "
            + "first.GetValueOrDefault(node) < second.GetValueOrDefault(node)); compute anyLarger the same way with >. "
            + "Then return (anySmaller, anyLarger) switch { (true, true) => CausalRelation.Concurrent, … };")
    {
        Cases = Cases(),
        Describe = one => $"first = {Write(one.One)}, second = {Write(one.Other)}",
        Ask = (answer, one, input) => answer(input.Lend("first", one.One), input.Lend("second", one.Other)),
        Right = one => Compare(one, Nodes),
        WhenSolved = "This comparison is how a store tells an obsolete version from a conflicting one.",
        WhenWrong = "That isn't how the two clocks are related.",
        Mistakes =
        [
            new("Your function sums the counters. Two clocks can have the same sum and still cover different events, "
                + "so compare them node by node.",
                one => Of(one.One.Values.Sum() < one.Other.Values.Sum(), one.One.Values.Sum() > one.Other.Values.Sum())),
            new("Your function throws when a node appears in only one clock. Use GetValueOrDefault(node), which "
                + "returns 0 for a missing entry.",
                one => one.One.Keys.All(one.Other.ContainsKey) ? Compare(one, one.One.Keys) : null,
                one => one.Other.Keys.All(one.One.ContainsKey) ? Compare(one, one.Other.Keys) : null,
                one => one.One.Keys.All(one.Other.ContainsKey) && one.Other.Keys.All(one.One.ContainsKey) ? Compare(one, one.One.Keys) : null),
            new("Your function skips nodes that appear in only one clock. A missing entry counts as 0, so loop over "
                + "the keys of both.",
                one => Compare(one, one.One.Keys),
                one => Compare(one, one.Other.Keys),
                one => Compare(one, one.One.Keys.Intersect(one.Other.Keys))),
            new("Your function treats a counter of 0 as later than a missing entry. Both mean that the clock has seen "
                + "no events from that node.",
                one => Of(HasExtraOrLargerEntry(one.Other, one.One), HasExtraOrLargerEntry(one.One, one.Other))),
            new("Your function pairs the counters by position, as the chapter's arrays do. Two dictionaries can list "
                + "different nodes, or the same nodes in another order, so look each counter up by its node.",
                one => Of(ByPosition(one).Contains(-1), ByPosition(one).Contains(1)))
                { OnlyWhere = attempt => attempt.Case.Other == Reversed || attempt.Case.One == Reversed },
            new("Your function swaps Before and After. The clock with the smaller counters is the earlier one.",
                one => Compare((one.Other, one.One), Nodes)),
            new("Your function requires every counter to be smaller. For Before, it's enough that at least one is "
                + "smaller and none is larger.",
                one => Strictly(one)),
            new("Your function decides on Before or After from a single counter. Check them all: if some are smaller "
                + "and others are larger, the clocks are Concurrent.",
                one => Compare(one, Nodes) is Concurrent ? Before : Compare(one, Nodes),
                one => Compare(one, Nodes) is Concurrent ? After : Compare(one, Nodes),
                one => Nodes.Select(node => Compare(one, [node])).FirstOrDefault(relation => relation is not Equal, Equal)),
            new("Your function doesn't distinguish Equal from Concurrent. Clocks are Equal when all their counters "
                + "match, and Concurrent when each is ahead for some node.",
                one => Compare(one, Nodes) is Equal ? Concurrent : Compare(one, Nodes),
                one => Compare(one, Nodes) is Concurrent ? Equal : Compare(one, Nodes)),
            new("Your function doesn't distinguish Equal from Before or After. If all the counters match, neither "
                + "clock is earlier.",
                one => Compare(one, Nodes) is Equal ? Before : Compare(one, Nodes),
                one => Compare(one, Nodes) is Equal ? After : Compare(one, Nodes)),
            new("Your function returns the same result for every input. Compute it from the two clocks.")
                { When = Attempts.AreAlike },
        ],
    };

    /// <summary>Some to think about, then many drawn.</summary>
    private static IEnumerable<(Known One, Known Other)> Cases()
    {
        yield return (Of(2, 1, 0), Of(2, 3, 0));
        yield return (Of(2, 0, 0), Of(0, 1, 0));
        yield return (Of(3, 1, 2), Of(3, 1, 1));
        yield return (Of(1, 1, 1), Of(1, 1, 1));
        yield return (Of(1, 1, 1), Of(2, 2, 2));
        yield return (Of(0, 0, 0), Of(0, 0, 1));
        var random = new RandomStream(502, "vectors");
        for (var i = 0; i < 60; i++)
            yield return (Of(random.Next(4), random.Next(4), random.Next(4)), Of(random.Next(4), random.Next(4), random.Next(4)));

        // The order of a dictionary's entries means nothing.
        yield return (Of(1, 2, 3), Reversed);
        yield return (Reversed, Of(1, 2, 4));

        // An explicit 0 and a missing entry mean the same, on either side and for every relation.
        foreach (var other in new[] { Of(0, 0, 0), Of(0, 1, 0), Of(0, 2, 0), Of(0, 0, 1) })
        {
            var withZero = new Dictionary<string, int> { ["paris"] = 0, ["oslo"] = 1 };
            yield return (withZero, other);
            yield return (other, withZero);
        }

        yield return (new Dictionary<string, int> { ["paris"] = 0 }, Of(0, 0, 0));
        yield return (Of(0, 0, 0), new Dictionary<string, int> { ["paris"] = 0 });
    }

    private static IEnumerable<int> ByPosition((Known One, Known Other) both) =>
        both.One.Values.Zip(both.Other.Values, (first, second) => Math.Sign(first - second));

    private static bool HasExtraOrLargerEntry(Known clock, Known other) =>
        clock.Any(entry => entry.Value > other.GetValueOrDefault(entry.Key, -1));

    private static Dictionary<string, int> Of(params int[] counts) => Nodes.Zip(counts).Where(entry => entry.Second > 0).ToDictionary(entry => entry.First, entry => entry.Second);

    private static CausalRelation? Compare((Known One, Known Other) both, IEnumerable<string> nodes)
    {
        int[] signs = [.. nodes.Select(node => Math.Sign(both.One.GetValueOrDefault(node) - both.Other.GetValueOrDefault(node)))];
        return Of(signs.Contains(-1), signs.Contains(1));
    }

    private static CausalRelation? Strictly((Known One, Known Other) both)
    {
        int[] signs = [.. Nodes.Select(node => Math.Sign(both.One.GetValueOrDefault(node) - both.Other.GetValueOrDefault(node)))];
        return signs.Distinct().Count() > 1 ? Concurrent : Of(signs[0] < 0, signs[0] > 0);
    }

    private static CausalRelation? Of(bool less, bool more) => (less, more) switch
    {
        (true, true) => Concurrent,
        (true, false) => Before,
        (false, true) => After,
        _ => Equal,
    };

    private static string Write(Known counts) => counts.Count == 0 ? "{ }" : $"{{ {string.Join(", ", counts.Select(entry => $"{entry.Key}: {entry.Value}"))} }}";
}
