using Fundamentals.Clocks;
using static Fundamentals.Clocks.CausalRelation;
using Known = System.Collections.Generic.IReadOnlyDictionary<string, int>;

namespace Fundamentals.Exercises.Tests.Clocks;

public sealed class CompareVectorsTests() : AnswerTests<Func<Known, Known, CausalRelation>>(Chapter05.CompareVectors, cases: 78)
{
    protected override Answers RightAnswers =>
    [
        (one, other) => Clock(one).Compare(Clock(other)),
        (one, other) => (Covers(other, one), Covers(one, other)) switch
        {
            (true, true) => Equal,
            (true, false) => Before,
            (false, true) => After,
            _ => Concurrent,
        },
    ];

    protected override Replies WrongAnswers =>
    [
        ("sums the counters", (one, other) => (CausalRelation)(one.Values.Sum().CompareTo(other.Values.Sum()) switch { < 0 => Before, > 0 => After, _ => Equal })),
        ("throws when a node appears in only one", (one, other) => Relation(one.Keys.Any(node => one[node] < other[node]), one.Keys.Any(node => one[node] > other[node]))),
        ("skips nodes that appear in only one", (one, other) => Relation(one.Any(entry => entry.Value < other.GetValueOrDefault(entry.Key)), one.Any(entry => entry.Value > other.GetValueOrDefault(entry.Key)))),
        ("a counter of 0 as later than a missing entry", (one, other) => Relation(
            other.Any(entry => !one.TryGetValue(entry.Key, out var count) || count < entry.Value),
            one.Any(entry => !other.TryGetValue(entry.Key, out var count) || count < entry.Value))),
        ("pairs the counters by position", (one, other) => Relation(
            one.Values.Zip(other.Values).Any(pair => pair.First < pair.Second),
            one.Values.Zip(other.Values).Any(pair => pair.First > pair.Second))),
        ("the same nodes in another order", (one, other) =>
            one.Where(entry => entry.Value > 0).SequenceEqual(other.Where(entry => entry.Value > 0)) ? Equal
            : Covers(other, one) ? Before : Covers(one, other) ? After : Concurrent),
        ("swaps Before and After", (one, other) => Clock(other).Compare(Clock(one))),
        ("every counter to be smaller", (one, other) => All(one, other, (mine, theirs) => mine < theirs) ? Before : All(one, other, (mine, theirs) => mine > theirs) ? After : All(one, other, (mine, theirs) => mine == theirs) ? Equal : Concurrent),
        ("from a single counter", (one, other) => !All(one, other, (mine, theirs) => mine >= theirs) ? Before : !All(one, other, (mine, theirs) => mine <= theirs) ? After : Equal),
        ("Equal from Concurrent", (one, other) => Clock(one).HappenedBefore(Clock(other)) ? Before : Clock(other).HappenedBefore(Clock(one)) ? After : Concurrent),
        ("Equal from Before or After", (one, other) => Covers(other, one) ? Before : Covers(one, other) ? After : Concurrent),
        ("the same result for every input", (_, _) => Concurrent),
        ("how the two clocks are related", (one, _) => one.Count > 1 ? Before : Concurrent),
    ];

    private static VectorClock Clock(Known counts) => VectorClock.Of(counts.Select(entry => (entry.Key, (long)entry.Value)));

    private static bool Covers(Known one, Known other) => other.All(entry => one.GetValueOrDefault(entry.Key) >= entry.Value);

    private static bool All(Known one, Known other, Func<int, int, bool> holds) => new[] { "paris", "oslo", "tokyo" }.All(node => holds(one.GetValueOrDefault(node), other.GetValueOrDefault(node)));

    private static CausalRelation Relation(bool less, bool more) => less && more ? Concurrent : less ? Before : more ? After : Equal;
}
