using Fundamentals.Clocks;

namespace Fundamentals.Exercises.Tests.Reconciliation;

public sealed class CartMergeTests()
    : AnswerTests<Func<CartState, CartState, CartState>>(Chapter11.MergeCarts, cases: 1)
{
    protected override Answers RightAnswers =>
    [
        Merge,
        (mine, theirs) => new(
            [.. FindUnseen(theirs, mine), .. FindUnseen(mine, theirs), .. theirs.Entries.Intersect(mine.Entries)],
            theirs.Seen.Merge(mine.Seen)),
    ];

    protected override Replies WrongAnswers =>
    [
        // Union and intersection obey all three merge laws.
        ("came back … smallest counterexample: (1) paris adds book (2) tokyo merges paris's state "
            + "(3) paris removes book (4) paris merges tokyo's state, with mine = {} seen [paris:1] "
            + "and theirs = {book (paris:1)} seen [paris:1] … expected: {} … {book}", Keep((_, _) => true)),
        ("loses an add … (1) paris adds book (2) paris merges tokyo's state,",
            Keep((entry, other) => other.Entries.Contains(entry))),
        ("loses an add … (3) ", Keep((entry, other) => !other.Seen.Covers(entry.Dot))),
        ("not item names … smallest counterexample … (5) ", Keep((entry, other) =>
            other.Entries.Any(each => each.Item == entry.Item) || !other.Seen.Covers(entry.Dot))),
        ("came back", Keep((entry, other) =>
            other.Entries.Contains(entry) || entry.Dot.Counter >= other.Seen[entry.Dot.Node])),
        ("one of two concurrent adds … (3) ", (mine, theirs) =>
            Merge(mine, theirs) with { Entries = [.. Merge(mine, theirs).Entries.DistinctBy(entry => entry.Item)] }),
        ("isn't idempotent", (mine, theirs) => Merge(mine, theirs) with
        {
            Entries = [.. Merge(mine, theirs).Entries, .. mine.Entries.Intersect(theirs.Entries)],
        }),
        ("Merge the two version vectors … expected: seen [paris:1]",
            (mine, theirs) => Merge(mine, theirs) with { Seen = mine.Seen }),
        ("Merge the two version vectors", (mine, theirs) => Merge(mine, theirs) with { Seen = VersionVector.Zero }),
        ("concurrent adds … (3) ", (mine, theirs) => mine.Seen.Covers(theirs.Seen) ? mine : theirs),
        ("came back", (mine, theirs) => mine.Seen.Covers(theirs.Seen) ? mine : Merge(mine, theirs)),
    ];

    private static CartState Merge(CartState mine, CartState theirs) =>
        Keep((entry, other) => other.Entries.Contains(entry) || !other.Seen.Covers(entry.Dot))(mine, theirs);

    private static Func<CartState, CartState, CartState> Keep(Func<CartEntry, CartState, bool> survives) =>
        (mine, theirs) =>
        {
            var kept = mine.Entries.Where(entry => survives(entry, theirs));
            var received = theirs.Entries.Where(entry => survives(entry, mine));
            return new([.. kept.Union(received)], mine.Seen.Merge(theirs.Seen));
        };

    private static IEnumerable<CartEntry> FindUnseen(CartState cart, CartState other) =>
        cart.Entries.Where(entry => entry.Dot.Counter > other.Seen[entry.Dot.Node]);
}
