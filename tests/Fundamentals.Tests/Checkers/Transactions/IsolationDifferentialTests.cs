using Fundamentals.Histories;
using Fundamentals.Simulator;
using Fundamentals.Tests.Anchors;
using Fundamentals.Transactions;

namespace Fundamentals.Tests.Transactions;

public sealed class IsolationDifferentialTests
{
    public static TheoryData<IsolationModel> Levels => [.. Enum.GetValues<IsolationModel>()];

    [Theory]
    [MemberData(nameof(Levels))]
    public void Check_SmallRandomHistories_AgreesWithBruteForce(IsolationModel level) =>
        Compare(level, Sweep.Of(6_000), SmallTransactions.FromSloppyDatabase);

    [Fact]
    [Trait("Runs", "InFull")]
    public void Check_OpenVersionOrders_AgreesWithBruteForce() =>
        Compare(IsolationModel.SnapshotIsolation, Sweep.Of(2_000), SmallTransactions.WithUnreadAppends);

    // Twelve transactions need deep backtracking, and are too many for brute force. A final read fixes the order of
    // each pair instead, which leaves the checker nothing to search.
    [Fact]
    public void Check_PairsOfUnreadAppends_IsSatisfiedIfSomeFinalReadWouldBe()
    {
        const int Pairs = 6;
        var random = new RandomStream(1, "pairs");
        var verdicts = Enumerable.Range(0, Sweep.Of(600)).Select(_ =>
        {
            var missed = Enumerable.Range(0, 2 * Pairs)
                .Select(id => Enumerable.Range(0, 2 * Pairs).Where(other => other / 2 != id / 2 && random.Chance(0.38)).ToList())
                .ToList();
            var isSatisfied = IsSatisfied(missed, order: null);
            Assert.Equal(Enumerable.Range(0, 1 << Pairs).Any(order => IsSatisfied(missed, order)), isSatisfied);
            return isSatisfied;
        }).ToList();

        Assert.InRange(verdicts.Count(isSatisfied => isSatisfied), verdicts.Count / 10, verdicts.Count * 9 / 10);

        static bool IsSatisfied(List<List<int>> missed, int? order)
        {
            var recorder = new TransactionRecorder();
            for (var id = 0; id < missed.Count; id++)
            {
                var transaction = recorder.Begin();
                missed[id].ForEach(other => transaction.Read(other));
                transaction.Append(id, 1).Append(-1 - (id / 2), id % 2).Commit();
            }

            for (var pair = 0; order is not null && pair < Pairs; pair++)
                recorder.Begin().Read(-1 - pair, (order.Value >> pair) % 2 == 0 ? [0, 1] : [1, 0]).Commit();
            return IsolationChecker.Check(recorder.History, IsolationModel.SnapshotIsolation).IsSatisfied;
        }
    }

    [Fact]
    [Trait("Needs", "Anchors")]
    public void Check_EllesHistories_AgreesWithEveryVerdictAndAnomalyName()
    {
        var folder = AnchorFolder.Require("transactions");
        var rows = File.ReadLines(Path.Combine(folder, "verdicts.csv")).Select(line => line.Split(',')).ToLookup(row => row[1]);

        Assert.NotEmpty(rows["list-append"]);
        Assert.All(rows["list-append"], row =>
        {
            var level = Enum.GetValues<IsolationModel>().Single(model => model.ToName() == row[2]);
            var report = IsolationChecker.Check(Parse(row[0]), level);
            var isValid = bool.Parse(row[3]);
            Assert.Equal((isValid, !isValid), (report.IsSatisfied, report.IsViolated));
            Assert.Empty(row[4].Split(' ', StringSplitOptions.RemoveEmptyEntries).Except(report.Anomalies.SelectMany(EllesNames)));
        });
        Assert.All(rows["rw-register"], row =>
            Assert.Contains("rw-register workload", Assert.Throws<HistoryFormatException>(() => Parse(row[0])).Message));

        TransactionHistory Parse(string file) => TransactionHistory.Parse(File.ReadAllText(Path.Combine(folder, file)));
    }

    // Elle reports a lost update's cycle a second time, by its shape.
    private static string[] EllesNames(Anomaly anomaly) => anomaly.Kind == AnomalyKind.LostUpdate
        ? ["lost-update", anomaly.Cycle.All(edge => edge.Kind == DependencyKind.ReadWrite) ? "G2-item" : "G-single-item"]
        : [anomaly.Name.Replace("G-single", "G-single-item").Replace("G-nonadjacent", "G-nonadjacent-item")];

    private static void Compare(IsolationModel level, int count, Func<ulong, List<PlainTransaction>> generate)
    {
        var allowedCount = 0;
        for (var seed = 0UL; seed < (ulong)count; seed++)
        {
            var transactions = generate(seed);
            var history = SmallTransactions.Record(transactions);
            var report = IsolationChecker.Check(history, level);
            var isAllowed = BruteForceIsolation.Allows(transactions, level);
            var (text, expected) = (report.ToString(), (isAllowed && history.CommittedCount > 0, !isAllowed));
            if ((report.IsSatisfied, report.IsViolated) != expected || !report.Anomalies.All(IsProof))
                Assert.Fail($"Seed {seed}: brute force says {isAllowed}.\n{text}\n{history.ToJsonLines()}");
            allowedCount += isAllowed ? 1 : 0;

            bool IsProof(Anomaly anomaly) => anomaly.Cycle.DistinctBy(edge => edge.From).Count() == anomaly.Cycle.Length
                && anomaly.Cycle.Select((edge, i) => (edge, Next: anomaly.Cycle[(i + 1) % anomaly.Cycle.Length]))
                    .All(pair => pair.edge.To == pair.Next.From && Holds(pair.edge, transactions))
                && !(level.UsesSnapshots() && anomaly.Name.StartsWith("G2", StringComparison.Ordinal));
        }

        // Agreement means little unless both verdicts are common.
        Assert.InRange(allowedCount, count / 10, count * 9 / 10);
    }

    private static bool Holds(TransactionDependency edge, List<PlainTransaction> transactions)
    {
        var (from, to) = (transactions.Single(item => item.Name == edge.From), transactions.Single(item => item.Name == edge.To));
        return edge.Kind switch
        {
            DependencyKind.WriteRead => Reads(to).Any(read => read.Intersect(Appends(from)).Any()),
            DependencyKind.ReadWrite => Reads(from).Any(read => Appends(to).Except(read).Any()),
            DependencyKind.WriteWrite => Appends(from).Any() && Appends(to).Any(),
            _ => from.Outcome == Outcome.Ok && from.Ended < to.Began
                && (edge.Kind == DependencyKind.RealTime || from.Process == to.Process),
        };

        IEnumerable<List<int>> Reads(PlainTransaction item) =>
            item.Steps.Where(step => $"{step.Key}" == edge.Key).Select(step => step.Result).OfType<List<int>>();

        IEnumerable<int> Appends(PlainTransaction item) =>
            item.Appends.Where(step => $"{step.Key}" == edge.Key).Select(step => step.Value);
    }
}
