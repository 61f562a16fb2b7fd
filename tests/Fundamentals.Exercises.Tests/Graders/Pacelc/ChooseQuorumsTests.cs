using Fundamentals.Replication;
using Choose = System.Func<Fundamentals.Exercises.Requirement, System.Func<int, int, Fundamentals.Replication.PbsResult>, (int Reads, int Writes)?>;

namespace Fundamentals.Exercises.Tests.Pacelc;

public sealed class ChooseQuorumsTests() : AnswerTests<Choose>(Chapter03.ChooseQuorums, cases: 46)
{
    protected override Answers RightAnswers =>
    [
        Choose,
        Best(Fits, Mean),
        Best(
            (requirement, measured) => Fits(requirement, measured) && (requirement.Fresh < 1 || measured.Options.ReadQuorum + measured.Options.WriteQuorum > requirement.Replicas),
            Mean),
    ];

    protected override Replies WrongAnswers =>
    [
        ("returns a setting or throws when no setting qualifies", (requirement, measure) => Best(Fits, Mean)(requirement, measure) ?? (requirement.Replicas, requirement.Replicas)),
        ("returns a setting or throws when no setting qualifies", (requirement, measure) =>
            Settings(requirement).Where(s => Fits(requirement, measure(s.Reads, s.Writes))).OrderBy(s => Mean(requirement.ReadShare, measure(s.Reads, s.Writes))).First()),
        ("never finds a setting", (_, _) => null),
        ("takes the first or last qualifying setting, or ranks by only reads or only writes", Best(Fits, (_, _) => 0)),
        ("takes the first or last qualifying setting, or ranks by only reads or only writes", (requirement, measure) =>
            Settings(requirement).Where(s => Fits(requirement, measure(s.Reads, s.Writes))).OrderBy(s => s.Writes).First()),
        ("takes the first or last qualifying setting, or ranks by only reads or only writes", (requirement, measure) =>
            Settings(requirement).Where(s => Fits(requirement, measure(s.Reads, s.Writes))).Cast<(int, int)?>().LastOrDefault()),
        ("always picks R = 1, W = 1", Best((_, _) => true, Mean)),
        ("always picks R = 1, W = 1", (_, _) => (1, 1)),
        ("always picks majorities", (requirement, _) => ((requirement.Replicas / 2) + 1, (requirement.Replicas / 2) + 1)),
        ("always picks R = 1, W = 1", Best((q, m) => ReadsInTime(q, m) && WritesInTime(q, m), Mean)),
        ("ignores FreshAfter", Best((q, m) => m.ConsistentAt(TimeSpan.Zero) >= q.Fresh && ReadsInTime(q, m) && WritesInTime(q, m), Mean)),
        ("ignores ReadLimit", Best((q, m) => IsFresh(q, m) && WritesInTime(q, m), Mean)),
        ("ignores WriteLimit", Best((q, m) => IsFresh(q, m) && ReadsInTime(q, m), Mean)),
        ("ignores both ReadLimit and WriteLimit", Best(IsFresh, Mean)),
        ("insists on R + W > N", Best((q, m) => Fits(q, m) && m.Options.IsStrict, Mean)),
        ("compares means with the limits", Best(
            (q, m) => IsFresh(q, m) && m.ReadLatency.Mean <= q.ReadLimit && m.WriteLatency.Mean <= q.WriteLimit, Mean)),
        ("swaps the weights of reads and writes", Best(Fits, (share, m) => Mean(1 - share, m))),
        ("weights reads and writes equally", Best(Fits, (_, m) => Mean(0.5, m))),
        ("takes the first or last qualifying setting, or ranks by only reads or only writes", Best(Fits, (_, m) => Mean(1, m))),
        ("takes the first or last qualifying setting, or ranks by only reads or only writes", Best(Fits, (_, m) => Mean(0, m))),
        ("ranks settings by tail latency", Best(Fits, (share, m) =>
            (share * m.ReadLatency.Percentile(0.999).TotalMilliseconds) + ((1 - share) * m.WriteLatency.Percentile(0.999).TotalMilliseconds))),
        ("picks the freshest qualifying setting", (requirement, measure) =>
            Settings(requirement).Where(s => Fits(requirement, measure(s.Reads, s.Writes)))
                .OrderByDescending(s => measure(s.Reads, s.Writes).ConsistentAt(requirement.FreshAfter)).Cast<(int, int)?>().FirstOrDefault()),
        ("swaps R and W", (requirement, measure) =>
            Best(Fits, Mean)(requirement, measure) is var (reads, writes) ? (writes, reads) : null),
        ("does not try all settings", Best((q, m) => Fits(q, m) && m.Options.ReadQuorum <= 3 && m.Options.WriteQuorum <= 3, Mean)),
        ("does not try all settings", Best((q, m) => Fits(q, m) && m.Options.ReadQuorum < q.Replicas && m.Options.WriteQuorum < q.Replicas, Mean)),
        ("only tries settings where R equals W", Best((q, m) => Fits(q, m) && m.Options.ReadQuorum == m.Options.WriteQuorum, Mean)),
        ("minimizes R + W", Best(Fits, (_, m) => m.Options.ReadQuorum + m.Options.WriteQuorum)),
        ("requires a probability strictly above Fresh", Best((q, m) => Fits(q, m) && m.ConsistentAt(q.FreshAfter) > q.Fresh, Mean)),
        ("swaps ReadLimit and WriteLimit", Best(
            (q, m) => IsFresh(q, m) && m.ReadLatency.Percentile(0.999) <= q.WriteLimit && m.WriteLatency.Percentile(0.999) <= q.ReadLimit, Mean)),
        ("uses the wrong percentile", Best(
            (q, m) => IsFresh(q, m) && m.ReadLatency.Percentile(0.99) <= q.ReadLimit && m.WriteLatency.Percentile(0.99) <= q.WriteLimit, Mean)),
        ("the same setting in every case", (_, _) => (2, 1)),
        ("did not terminate", (requirement, measure) =>
        {
            while (true)
            {
                if (measure(1, 1).ConsistentAt(requirement.FreshAfter) > 1)
                    return (1, 1);
            }
        }),
        ("A quorum cannot exceed the number of replicas", (requirement, measure) => measure(requirement.Replicas + 1, 1).Trials > 0 ? (1, 1) : null),
        (
            "This is not the setting with the lowest mean latency among those that meet the requirement.\n  tried:    three continents, 75 ms apart; N = 3; 90% reads; a read 0 ms after a write must be fresh with probability at least 1; read p99.9 unlimited, write p99.9 unlimited\n  expected: R = 1, W = 3\n  got:      R = 3, W = 1",
            (requirement, _) => (requirement.Replicas, 1 + ((int)(100 * requirement.ReadShare) % 2))),
    ];

    [Theory]
    [InlineData(0, 0.5)]
    [InlineData(1, 1.5)]
    [InlineData(1, double.NaN)]
    public void Requirement_OutOfRange_Throws(int replicas, double readShare) =>
        Assert.Throws<ArgumentOutOfRangeException>(() => new Requirement { Replicas = replicas, ReadShare = readShare });

    private static bool IsFresh(Requirement requirement, PbsResult measured) => measured.ConsistentAt(requirement.FreshAfter) >= requirement.Fresh;

    private static bool ReadsInTime(Requirement requirement, PbsResult measured) => measured.ReadLatency.Percentile(0.999) <= requirement.ReadLimit;

    private static bool WritesInTime(Requirement requirement, PbsResult measured) => measured.WriteLatency.Percentile(0.999) <= requirement.WriteLimit;

    private static bool Fits(Requirement requirement, PbsResult measured) =>
        IsFresh(requirement, measured) && ReadsInTime(requirement, measured) && WritesInTime(requirement, measured);

    private static double Mean(double readShare, PbsResult measured) =>
        (readShare * measured.ReadLatency.Mean.TotalMilliseconds) + ((1 - readShare) * measured.WriteLatency.Mean.TotalMilliseconds);

    private static IEnumerable<(int Reads, int Writes)> Settings(Requirement requirement) =>
        from reads in Enumerable.Range(1, requirement.Replicas)
        from writes in Enumerable.Range(1, requirement.Replicas)
        select (reads, writes);

    private static Choose Best(Func<Requirement, PbsResult, bool> isKept, Func<double, PbsResult, double> cost) => (requirement, measure) =>
        Settings(requirement).Where(s => isKept(requirement, measure(s.Reads, s.Writes)))
            .OrderBy(s => cost(requirement.ReadShare, measure(s.Reads, s.Writes))).Cast<(int, int)?>().FirstOrDefault();

    private static (int Reads, int Writes)? Choose(Requirement requirement, Func<int, int, PbsResult> measure)
    {
        (int, int)? best = null;
        var least = double.MaxValue;
        for (var reads = 1; reads <= requirement.Replicas; reads++)
        {
            for (var writes = 1; writes <= requirement.Replicas; writes++)
            {
                var measured = measure(reads, writes);
                var mean = Mean(requirement.ReadShare, measured);
                if (Fits(requirement, measured) && mean < least)
                    (best, least) = ((reads, writes), mean);
            }
        }

        return best;
    }
}
