using Views = System.Collections.Generic.IReadOnlyDictionary<string, int>;

namespace Fundamentals.Exercises.Tests.Cap;

public sealed class MergeCountersTests() : AnswerTests<Func<Views, Views, Views>>(Chapter02.MergeCounters, cases: 49)
{
    protected override Answers RightAnswers =>
    [
        Right,
        (mine, theirs) =>
            mine.Concat(theirs).GroupBy(entry => entry.Key).ToDictionary(group => group.Key, group => group.Max(entry => entry.Value)),
        (mine, theirs) =>
            new[] { "paris", "tokyo", "lima", "oslo", "cairo" }.ToDictionary(city => city, city => Math.Max(mine.GetValueOrDefault(city), theirs.GetValueOrDefault(city))),
    ];

    protected override Replies WrongAnswers =>
    [
        ("adds the counts", (mine, theirs) => Both(mine, theirs, (my, their) => my + their)),
        ("adds the counts", (mine, theirs) => Both(mine, theirs, (my, their) => my == their ? my : my + their)),
        ("always prefers theirs", (_, theirs) => theirs),
        ("always prefers theirs", (mine, theirs) =>
        {
            var merged = mine.ToDictionary();
            foreach (var (replica, views) in theirs)
                merged[replica] = views;
            return merged;
        }),
        ("always prefers mine", (mine, _) => mine),
        ("always prefers mine", (mine, theirs) =>
        {
            var merged = mine.ToDictionary();
            foreach (var (replica, views) in theirs)
                merged.TryAdd(replica, views);
            return merged;
        }),
        ("keeps the larger dictionary and discards the other", (mine, theirs) => mine.Values.Sum() > theirs.Values.Sum() ? mine : theirs),
        ("keeps the larger dictionary and discards the other", (mine, theirs) => theirs.Values.Sum() > mine.Values.Sum() ? theirs : mine),
        ("keeps the larger dictionary and discards the other", (mine, theirs) => theirs.Count > mine.Count ? theirs : mine),
        ("throws on a duplicate key", (mine, theirs) => mine.Concat(theirs).ToDictionary()),
        ("throws on a duplicate key", (mine, theirs) =>
        {
            var merged = mine.ToDictionary();
            foreach (var (replica, views) in theirs)
                merged.Add(replica, views);
            return merged;
        }),
        ("keeps only the replicas that appear in both dictionaries", (mine, theirs) => mine.Keys.Intersect(theirs.Keys).ToDictionary(key => key, key => Math.Max(mine[key], theirs[key]))),
        ("drops replicas that appear only in theirs", (mine, theirs) => mine.ToDictionary(entry => entry.Key, entry => Math.Max(entry.Value, theirs.GetValueOrDefault(entry.Key)))),
        ("drops replicas that appear only in mine", (mine, theirs) => theirs.ToDictionary(entry => entry.Key, entry => Math.Max(entry.Value, mine.GetValueOrDefault(entry.Key)))),
        ("keeps the smaller count", (mine, theirs) => Both(mine, theirs, Math.Min)),
        ("keeps the smaller count", (mine, theirs) =>
            mine.Keys.Union(theirs.Keys).ToDictionary(key => key, key => Math.Min(mine.GetValueOrDefault(key), theirs.GetValueOrDefault(key)))),
        ("returns the same counts for every input", (_, _) => new Dictionary<string, int>()),
        ("returns the same counts for every input", (_, _) => new Dictionary<string, int> { ["paris"] = 3, ["tokyo"] = 4 }),
        ("The result should contain the larger count for every replica in either dictionary.\n  tried:    mine = { paris: 3, tokyo: 1 }, theirs = { paris: 2, tokyo: 4 }\n  expected: { paris: 3, tokyo: 4 }\n  got:      { paris: 2, tokyo: 2 }", (mine, theirs) => Both(mine, theirs, (my, their) => (my + their) / 2)),
        ("returned null", (_, _) => null!),
        ("returned null", (mine, theirs) => theirs.All(entry => mine.GetValueOrDefault(entry.Key) >= entry.Value) ? null! : Right(mine, theirs)),
        ("throws when a replica appears in only one dictionary", (mine, theirs) => mine.ToDictionary(entry => entry.Key, entry => Math.Max(entry.Value, theirs[entry.Key]))),
        ("throws when a replica appears in only one dictionary", (mine, theirs) => mine.Keys.Union(theirs.Keys).ToDictionary(key => key, key => Math.Max(mine[key], theirs[key]))),
        ("throws when a replica appears in only one dictionary", (mine, theirs) => Into(mine.ToDictionary(), theirs, (merged, replica) => merged[replica])),
        ("throws when a replica appears in only one dictionary", (mine, theirs) => Into(theirs.ToDictionary(), mine, (merged, replica) => merged[replica])),

        ("merges correctly but modifies its input … got:      { paris: 3, tokyo: 4 }; and mine was changed", (mine, theirs) => Into((Dictionary<string, int>)mine, theirs, CollectionExtensions.GetValueOrDefault)),
        ("merges correctly but modifies its input … got:      { paris: 3, tokyo: 4 }; and theirs was changed", (mine, theirs) => Into((Dictionary<string, int>)theirs, mine, CollectionExtensions.GetValueOrDefault)),
    ];

    [Fact]
    public void Check_WrongInGossipOnly_ExpectsWhatWasCounted()
    {
        // Right wherever the two numbers of a replica do not differ by four, and in the first cases they do not.
        var result = Check((mine, theirs) => Both(mine, theirs, (my, their) => Math.Abs(my - their) == 4 ? Math.Min(my, their) : Math.Max(my, their)));

        Assert.Contains(" replicas, seed ", result.Tried);
        Assert.Equal([NumbersAfter("counts", result.Tried!).Sum()], NumbersAfter("has", result.Expected!).Distinct());
        Assert.StartsWith("final totals: paris has ", result.Got);
    }

    private static Dictionary<string, int> Right(Views mine, Views theirs) => Both(mine, theirs, Math.Max);

    private static Dictionary<string, int> Both(Views mine, Views theirs, Func<int, int, int> combine) => mine.Keys.Union(theirs.Keys).ToDictionary(
        key => key,
        key => (mine.TryGetValue(key, out var my), theirs.TryGetValue(key, out var their)) is (true, true) ? combine(my, their) : my + their);

    private static Dictionary<string, int> Into(Dictionary<string, int> merged, Views other, Func<Dictionary<string, int>, string, int> old)
    {
        foreach (var (replica, views) in other)
            merged[replica] = Math.Max(old(merged, replica), views);
        return merged;
    }

    /// <summary>The numbers that follow a word.</summary>
    private static IEnumerable<int> NumbersAfter(string word, string text)
    {
        var words = text.Split([' ', ';', ','], StringSplitOptions.RemoveEmptyEntries);
        return words.Zip(words.Skip(1)).Where(pair => pair.First == word).Select(pair => int.Parse(pair.Second));
    }
}
