using Fundamentals.Exercises.Checking;
using Views = System.Collections.Generic.IReadOnlyDictionary<string, int>;

namespace Fundamentals.Exercises;

/// <summary>Exercise 2.3: merging what replicas counted on their own.</summary>
internal static class MergeCounters
{
    public static Exercise<Func<Views, Views, Views>, MergeCase, string> Make() => new(
        "2.3",
        "Merge replicated counters",
        nudge: "Only paris updates the entry for paris, and it only increments it. If one dictionary says 3 and "
            + "the other says 5, which is newer?",
        idea: "For every replica in either dictionary, keep the larger count, treating a missing entry as 0. "
            + "Return a new dictionary, because other code may still be using the inputs.",
        nearly: "var merged = new Dictionary<string, int>(mine); foreach (var (replica, views) in theirs) "
            + "merged[replica] = Math.Max(views, merged.GetValueOrDefault(replica)); return merged;")
    {
        Cases = MergeCase.All(),
        Ask = (answer, one, input) => one.TextOf((mine, theirs) => answer(input.Lend("mine", mine), input.Lend("theirs", theirs))),
        Right = one => one.TextOf((mine, theirs) => Union(mine, theirs, Math.Max))!,
        Write = text => text,
        WhenSolved = "The replicas converge on the correct total even when messages are delayed, duplicated or "
            + "reordered. You have built a grow-only counter (G-Counter), one of the simplest CRDTs.",
        WhenWrong = "The result should contain the larger count for every replica in either dictionary.",
        Mistakes =
        [
            new("Your function merges correctly but modifies its input. A message that is still in flight may "
                + "share that dictionary, so start from a copy: new Dictionary<string, int>(mine).")
                { OnlyWhere = attempt => attempt.Changed is not null && attempt.Is(attempt.Right) },
            new("Your function adds the counts. Views that both sides already know about get counted again on "
                + "every merge. Keep the larger count for each replica.",
                one => one.TextOf((mine, theirs) => Union(mine, theirs, (my, their) => my + their)),
                one => one.TextOf((mine, theirs) => Union(mine, theirs, (my, their) => my == their ? my : my + their)),
                one => one.TextOf((mine, theirs) => Write(mine) == Write(theirs) ? mine : Union(mine, theirs, (my, their) => my + their))),
            new("Your function always prefers theirs. A delayed message can then overwrite a newer count and lose "
                + "views. Keep the larger count for each replica.",
                one => one.TextOf((_, theirs) => theirs),
                one => one.TextOf((mine, theirs) => Union(mine, theirs, (_, their) => their))),
            new("Your function always prefers mine. It never picks up newer counts from other replicas. Keep the "
                + "larger count for each replica.",
                one => one.TextOf((mine, _) => mine),
                one => one.TextOf((mine, theirs) => Union(mine, theirs, (my, _) => my))),
            new("Your function keeps the larger dictionary and discards the other. Each may include views that "
                + "the other lacks, so compare them entry by entry.",
                one => one.TextOf((mine, theirs) => mine.Values.Sum() >= theirs.Values.Sum() ? mine : theirs),
                one => one.TextOf((mine, theirs) => mine.Values.Sum() > theirs.Values.Sum() ? mine : theirs),
                one => one.TextOf((mine, theirs) => mine.Count >= theirs.Count ? mine : theirs),
                one => one.TextOf((mine, theirs) => mine.Count > theirs.Count ? mine : theirs)),
            new("Your function throws when a replica appears in only one dictionary. Use "
                + "GetValueOrDefault(replica), which returns 0 for a missing entry.",
                one => one.TextOf((mine, theirs) => mine.Keys.ToDictionary(key => key, key => Math.Max(mine[key], theirs[key]))),
                one => one.TextOf((mine, theirs) => theirs.Keys.ToDictionary(key => key, key => Math.Max(mine[key], theirs[key]))),
                one => one.TextOf((mine, theirs) => mine.Keys.Union(theirs.Keys).ToDictionary(key => key, key => Math.Max(mine[key], theirs[key]))),
                one => one.TextOf((mine, theirs) => Into(mine, theirs)),
                one => one.TextOf((mine, theirs) => Into(theirs, mine))),
            new("Your function throws on a duplicate key. When a replica appears in both dictionaries, keep one "
                + "entry with the larger count.",
                one => one.TextOf((mine, theirs) => mine.Concat(theirs).ToDictionary()),
                one => one.TextOf((mine, theirs) => mine.Union(theirs).ToDictionary())),
            new("Your function keeps only the replicas that appear in both dictionaries. Include the keys from "
                + "either one, or you will lose views.",
                one => one.TextOf((mine, theirs) => Only(Union(mine, theirs, Math.Max), key => mine.ContainsKey(key) && theirs.ContainsKey(key)))),
            new("Your function drops replicas that appear only in theirs. Include the keys from both "
                + "dictionaries.",
                one => one.TextOf((mine, theirs) => Only(Union(mine, theirs, Math.Max), mine.ContainsKey))),
            new("Your function drops replicas that appear only in mine. Include the keys from both dictionaries.",
                one => one.TextOf((mine, theirs) => Only(Union(mine, theirs, Math.Max), theirs.ContainsKey))),
            new("Your function keeps the smaller count. Counts only increase, so the larger one is newer.",
                one => one.TextOf((mine, theirs) => Union(mine, theirs, Math.Min)),
                one => one.TextOf((mine, theirs) => Only(Union(mine, theirs, Math.Min), key => mine.ContainsKey(key) && theirs.ContainsKey(key)))),
            new("Your function returns the same counts for every input. Compute them from mine and theirs.")
                { When = attempts => Attempts.AreAlike(attempts.Where(attempt => attempt.Case is not Gossip)) },
        ],
    };

    /// <summary>The entries of both; where both have one, what a function makes of the two numbers.</summary>
    private static Dictionary<string, int> Union(Views mine, Views theirs, Func<int, int, int> combine)
    {
        var merged = new Dictionary<string, int>(mine);
        foreach (var (replica, views) in theirs)
            merged[replica] = merged.TryGetValue(replica, out var my) ? combine(my, views) : views;
        return merged;
    }

    /// <summary>Puts the larger numbers into a copy of one of them, and throws where that has no entry.</summary>
    private static Dictionary<string, int> Into(Views one, Views other)
    {
        var merged = new Dictionary<string, int>(one);
        foreach (var (replica, views) in other)
            merged[replica] = Math.Max(merged[replica], views);
        return merged;
    }

    private static Dictionary<string, int> Only(Views counts, Func<string, bool> isKept) => counts.Where(entry => isKept(entry.Key)).ToDictionary();

    private static string Write(Views counts) => string.Join(',', counts.OrderBy(entry => entry.Key, StringComparer.Ordinal));
}
