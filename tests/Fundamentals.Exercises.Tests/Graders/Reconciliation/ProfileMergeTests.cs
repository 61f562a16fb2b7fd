using System.IO.Hashing;
using System.Text;
using Profile = System.Collections.Generic.IReadOnlyDictionary<string, Fundamentals.Exercises.FieldWrite>;

namespace Fundamentals.Exercises.Tests.Reconciliation;

public sealed class ProfileMergeTests()
    : AnswerTests<Func<Profile, Profile, Profile>>(Chapter11.MergeProfiles, cases: 1)
{
    protected override Answers RightAnswers =>
    [
        Merge,
        PerField(writes => writes.OrderByDescending(write => write.Timestamp).ThenBy(write => write.Replica).First()),
        PerField(writes => writes.MaxBy(write => (write.Timestamp, write.Value))),
        PerField(writes => writes.MaxBy(write => (write.Timestamp, write.Value is null, write.Replica))),
        PerField(writes => writes.MaxBy(write => (write.Timestamp, XxHash32.HashToUInt32(Encoding.UTF8.GetBytes(write.Replica))))),
    ];

    protected override Replies WrongAnswers =>
    [
        ("loses an update … smallest counterexample: (1) paris sets city to Lyon (2) tokyo merges paris's state, "
            + "with mine = {} and theirs = {city: (Lyon, 9, paris)} … expected: city = Lyon … no city",
            (mine, _) => mine),
        ("loses an update … (2) paris merges tokyo's state,", (_, theirs) => theirs),
        ("isn't commutative … (3) paris merges tokyo's state, … with the arguments swapped",
            PerField(writes => writes.MaxBy(write => write.Timestamp))),
        ("came back … smallest counterexample … (5) ", (mine, theirs) =>
            Merge(mine, theirs).Where(entry => entry.Value.Value is not null).ToDictionary()),
        ("came back",
            PerField(writes => writes.MaxBy(write => (write.Value is not null, write.Timestamp, write.Replica)))),
        ("an older write beat", PerField(writes => writes.MaxBy(write => (write.Replica, write.Timestamp)))),
        ("an older write beat", PerField(writes => writes.MaxBy(write => $"{write.Timestamp} {write.Replica}"))),
        ("older delete beat a newer write",
            PerField(writes => writes.MaxBy(write => (write.Value is null, write.Timestamp, write.Replica)))),
        ("isn't associative … (4) ", PerField(writes => writes.Aggregate((a, b) =>
            (a.Timestamp == b.Timestamp ? BeatsInACycle(a, b) : a.Timestamp > b.Timestamp) ? a : b))),
        ("breaks ties by hash code", PerField(writes =>
            writes.MaxBy(write => (write.Timestamp, StringComparer.Ordinal.GetHashCode(write.Replica))))),
        ("breaks ties by hash code", PerField(writes => writes.MinBy(write => (-write.Timestamp, write.GetHashCode())))),
        ("threw KeyNotFoundException … (2) paris merges tokyo's state,", (mine, theirs) =>
            mine.ToDictionary(entry => entry.Key, entry => theirs[entry.Key])),
        ("returned null", (_, _) => null!),
        ("null or unknown entry", PerField(_ => null)),
        ("loses an update", (_, _) => new Dictionary<string, FieldWrite>()),

        // Last-writer-wins on the whole profile obeys the merge laws.
        ("loses an update … (1) paris sets city to Lyon (2) tokyo sets name to Anna (3) paris merges tokyo's state,",
            (mine, theirs) => Rank(mine).CompareTo(Rank(theirs)) >= 0 ? mine : theirs),
    ];

    [Fact]
    public void Check_AnswerThatPrints_ShowsOnlyTheCounterexample()
    {
        var result = Check((mine, theirs) =>
        {
            Console.Write($"{mine.Count} and {theirs.Count};");
            return mine;
        });

        Assert.Equal("0 and 1;", result.Printed);
    }

    private static Profile Merge(Profile mine, Profile theirs) =>
        PerField(writes => writes.MaxBy(write => (write.Timestamp, write.Replica)))(mine, theirs);

    private static Func<Profile, Profile, Profile> PerField(Func<IEnumerable<FieldWrite>, FieldWrite?> pick) =>
        (mine, theirs) => mine.Concat(theirs).GroupBy(entry => entry.Key, entry => entry.Value)
            .ToDictionary(writes => writes.Key, writes => pick(writes)!);

    private static bool BeatsInACycle(FieldWrite a, FieldWrite b) =>
        (a.Replica, b.Replica) is ("paris", "tokyo") or ("tokyo", "oslo") or ("oslo", "paris");

    private static (long, string) Rank(Profile profile) =>
        profile.Values.Select(write => (write.Timestamp, write.Replica)).DefaultIfEmpty((0, "")).Max();
}
