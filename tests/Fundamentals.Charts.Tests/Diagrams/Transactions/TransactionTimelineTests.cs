using Fundamentals.Transactions;

namespace Fundamentals.Charts.Tests.Diagrams;

public sealed class TransactionTimelineTests
{
    [Theory]
    [InlineData(Isolation.Snapshot, true)]
    [InlineData(Isolation.Serializable, false)]
    public void Of_TwoWithdrawals_ReportsWriteSkewOnlyIfItHappened(Isolation level, bool isSkewed)
    {
        var db = new MultiVersionStore(level, ("cash", 50), ("gift", 50));
        var (ann, bob) = (db.Begin("Ann"), db.Begin("Bob"));
        ann.Write("cash", ann.Read("gift") - 80);
        bob.Write("gift", bob.Read("cash") - 80);
        ann.TryCommit();
        bob.TryCommit();

        var diagram = TransactionTimeline.Of(db, "total ≥ 0", rows => rows.Values.Sum() >= 0);
        var svg = new SvgLayout(diagram);

        string[] skew = ["Write skew", "broken", "breaks the rule “total ≥ 0”", "read of cash = 50 is out of date"];
        string[] abort = ["No anomaly", "commit fails", "Ann has set cash to -30 since it began, and Bob read"];
        Assert.Equal(isSkewed ? skew : abort, skew.Concat(abort).Where(svg.Prose.Contains));
        Assert.Equal(isSkewed ? 2 : 1, svg.Texts.Count(text => text.Value == "-30"));
        Assert.Equal(isSkewed, diagram.Svg.Contains($"fill=\"{Palette.Harm}\"", StringComparison.Ordinal));
        Assert.Equal(1, svg.StripedCount);
        Assert.Equal(svg["commit"].Top, svg["-30"].Top);
        Assert.True(svg["write cash = -30"].Right < svg["read cash → 50"].Left);
        Assert.Contains("Bob: read cash → 50; Bob: write gift = -30; Ann: commit", diagram.AltText);
    }

    [Theory]
    [InlineData(Isolation.ReadUncommitted, "Bob reads stock = 9, which Ann hasn't committed.")]
    [InlineData(Isolation.ReadCommitted, "Bob's read of stock = 10 is out of date, and Bob overwrites that change.")]
    [InlineData(Isolation.Snapshot, "Bob reads stock = 10 from its snapshot, although Ann has set stock to 9.")]
    [InlineData(Isolation.Snapshot, "since it began, and Bob wrote that row.")]
    public void Of_TwoOrders_ExplainsWhatTheLevelDid(Isolation level, string sentence)
    {
        var db = new MultiVersionStore(level, ("stock", 10));
        var (ann, bob) = (db.Begin("Ann"), db.Begin("Bob"));
        ann.Write("stock", ann.Read("stock") - 1);
        var stock = bob.Read("stock");
        ann.TryCommit();
        if (level == Isolation.Snapshot)
            bob.Read("stock");
        bob.Write("stock", stock - 1);
        bob.TryCommit();

        Assert.Contains(sentence, new SvgLayout(TransactionTimeline.Of(db)).Prose);
    }

    [Fact]
    public void Of_ThreeOrders_PutsTheSentencesBesideTheirSteps()
    {
        var db = new MultiVersionStore(Isolation.ReadCommitted, ("stock", 3));
        foreach (var name in (string[])["Ann", "Bob", "Cleo"])
        {
            var order = db.Begin(name);
            order.Write("stock", order.Read("stock") - 1);
            order.TryCommit();
        }

        var svg = new SvgLayout(TransactionTimeline.Of(db));

        var sentence = svg.Texts.Single(text => text.Value.StartsWith("Ann has read", StringComparison.Ordinal));
        Assert.True(sentence.Left > svg["stock"].Right);
        Assert.Equal(svg["commit"].Baseline, sentence.Baseline, tolerance: 2);
        Assert.InRange(svg.Height, 0, 500);
    }

    [Fact]
    public void Of_ALongRun_SaysWhatItOmitsAndGivesNoVerdict()
    {
        var db = new MultiVersionStore(Isolation.Snapshot, ("a", 0), ("b", 0), ("c", 0), ("d", 0));
        for (var count = 0; count < 10_000; count++)
        {
            var transaction = db.Begin($"T{count}");
            transaction.Write("d", count);
            transaction.TryCommit();
        }

        var prose = new SvgLayout(TransactionTimeline.Of(db)).Prose;

        Assert.StartsWith("The start of a run", prose);
        Assert.EndsWith("Not shown: 29,991 later steps. Rows without a column: c.", prose);
    }

    [Fact]
    public void Of_NoTransactions_SaysWhatToCall()
    {
        var db = new MultiVersionStore(Isolation.Snapshot);

        Assert.Contains("Call Begin", Assert.Throws<ArgumentException>(() => TransactionTimeline.Of(db)).Message);
    }

    [Fact]
    public void Of_RandomRuns_IsLegibleAndOnlyText()
    {
        for (var seed = 1; seed <= Sweep.Of(3000); seed++)
        {
            var db = RandomRun(new Random(seed));

            var svg = new SvgLayout(seed % 2 == 0
                ? TransactionTimeline.Of(db)
                : TransactionTimeline.Of(db, new string('<', 1 + (seed % 50)), rows => rows.Values.Min() >= 0));

            svg.AssertLegible($"Seed {seed}");
            Assert.True(svg.Width <= 840, $"Seed {seed} is {svg.Width} wide.");
            Assert.Empty(svg.ElementNames.Except(["style", "rect", "path", "text"]));
        }
    }

    private static MultiVersionStore RandomRun(Random random)
    {
        string[] names = ["x", "tab 1", "<script>&\"", new('W', 300), "注文\0\n"];
        int[] values = [0, 50, -30, int.MinValue];
        var keys = random.GetItems(names, random.Next(1, 7)).Distinct().ToArray();
        var db = new MultiVersionStore((Isolation)random.Next(4), keys.Select(key => (key, 50)));
        var open = random.GetItems(names, random.Next(1, 5)).Select(db.Begin).ToList();
        for (var left = random.Next(60); left > 0 && open.Count > 0; left--)
        {
            var (transaction, key) = (open[random.Next(open.Count)], keys[random.Next(keys.Length)]);
            var choice = random.Next(12);
            if (choice < 5)
                transaction.Read(key);
            else if (choice < 9)
                transaction.Write(key, values[random.Next(values.Length)]);
            else if (choice < 11)
                transaction.TryCommit();
            else
                transaction.Rollback();
            open.RemoveAll(other => !other.IsActive);
        }

        return db;
    }
}
