using Fundamentals.Checkers;
using Fundamentals.Transactions;

namespace Fundamentals.Tests.Transactions;

public sealed class IsolationCheckerTests
{
    // The letters are the verdicts at each level, in the order of IsolationModel.
    [Theory]
    [InlineData("x?1", "nnnnnnnn", "garbage-read")]
    [InlineData("x+1; x?1,1", "nnnnnnnn", "duplicate-elements")]
    [InlineData("x+1 | x+2 | x?1 | x?2", "nnnnnnnn", "incompatible-order")]
    [InlineData("x+1 x+2; x?2,1", "nnnnnnnn", "incompatible-order G1b")]
    [InlineData("x+1 x?", "nnnnnnnn", "internal")]
    [InlineData("x?1 x+1", "nnnnnnnn", "future-read")]
    [InlineData("x+1 y+1 | x+2 y+2; x?1,2 y?2,1", "nnnnnnnn", "G0")]
    [InlineData("x+1 abort | x?1", "ynnnnnnn", "G1a")]
    [InlineData("x+1 abort | x+2; x?1,2", "ynnnnnnn", "G1a dirty-update")]
    [InlineData("x+1 x+2 | x?1", "ynnnnnnn", "G1b G-single")]
    [InlineData("x+1 y?1 | y+1 x?1", "ynnnnnnn", "G1c")]
    [InlineData("x? x+1 | x? x+2", "yynnnnnn", "P4")]
    [InlineData("x? x+1 | x? x+2; x?1,2", "yynnnnnn", "P4")]
    [InlineData("x+1 y+1 | x? y?1", "yynnnnnn", "G-single")]
    [InlineData("x+1 | y+1 | x?1 y? | x? y?1", "yynnnnnn", "G-nonadjacent")]
    [InlineData("x? y+1 | y? x+1", "yynyyynn", "G2-item")]
    [InlineData("x? y+1 z+1 | y? x+1 z+2", "yynnnnnn", "G2-item")]
    [InlineData("x+1; x?", "yyyynnyn", "G-single-process")]
    [InlineData("x+1; y? | x?", "yyyyynyn", "G-single-realtime")]
    [InlineData("x?1; x+1", "yyyynnyn", "G1c-process")]
    [InlineData("x+1 unknown; x?; x?1", "yyyyyyyy", "")]
    [InlineData("x+1 y+1 unknown; x?1 y?", "yynnnnnn", "G-single")]
    [InlineData("x+1; y+1 abort; x?", "yyyynnyn", "G-single-process")]
    public void Check_TextbookAnomaly_IsNamedAndForbiddenByTheRightLevels(string script, string verdicts, string names)
    {
        var history = Record(script);

        var reports = Enum.GetValues<IsolationModel>().Select(level => IsolationChecker.Check(history, level)).ToList();

        Assert.Equal(verdicts, string.Concat(reports.Select(report => report.IsSatisfied ? 'y' : report.IsViolated ? 'n' : '?')));
        Assert.Equal(names, string.Join(' ', reports[^1].Anomalies.Select(anomaly => anomaly.Name)));
    }

    [Fact]
    public void Check_WalkPassesOneTransactionTwice_ReportsOnlyTheSimpleCycle()
    {
        var history = Record("a? e?1 | a+1 b+1 d?1 f? | b?1 c? | c+1 d+1 | f+1 e+1");

        var anomaly = Assert.Single(IsolationChecker.Check(history, IsolationModel.SnapshotIsolation).Anomalies);

        Assert.Equal("T2 → T3 → T4 → T2", anomaly.Explanation);
    }

    [Fact]
    public void ToString_WriteSkew_IsTheOutputInTheDocs()
    {
        var recorder = new TransactionRecorder();
        var (ann, bob) = (recorder.Begin("Ann"), recorder.Begin("Bob"));
        ann.Read("bob-leave", []).Append("ann-leave", "monday").Commit();
        bob.Read("ann-leave", []).Append("bob-leave", "monday").Commit();

        var report = IsolationChecker.Check(recorder.History, IsolationModel.Serializable);

        Assert.Contains($"```\n{report}\n```", File.ReadAllText(Path.Combine(Repository.Root, "docs", "histories.md")));
    }

    [Fact]
    public void ToString_EveryOrderOfUnreadAppendsHasACycle_SaysWhichOrderItSupposes() => Assert.Equal(
        """
        violates snapshot-isolation: read skew (G-single)
        read skew (G-single): T1 → T2 → T1
          rw: T1 read x = [] and missed T2's append of 1, so T1 comes before T2.
          ww: No read shows the order of the last appends to z. Every order leads to a cycle; this one supposes that T2 comes before T1.
        """,
        IsolationChecker.Check(Record("x? y+1 z+1 | y? x+1 z+2"), IsolationModel.SnapshotIsolation).ToString());

    [Theory]
    [InlineData("x+1 abort; x+2 unknown", "undecided on serializable: no transaction committed, so there is nothing to check")]
    [InlineData("x+1; x+2", "satisfies serializable; warning: no read returned a value, so this verdict says little about the system.")]
    [InlineData("x+1; x?1", "satisfies serializable")]
    public void Check_LittleEvidence_IsNotASilentYes(string script, string expected) =>
        Assert.Equal(expected, IsolationChecker.Check(Record(script), IsolationModel.Serializable).ToString());

    [Theory]
    [InlineData(IsolationModel.StrictSerializable, 0.5, "")]
    [InlineData(IsolationModel.StrongSnapshotIsolation, 0.5, "WriteSkew")]
    [InlineData(IsolationModel.StrongSnapshotIsolation, 0.1, "WriteSkew")]
    [InlineData(IsolationModel.ReadCommitted, 0.5, "LostUpdate ReadSkew LongFork WriteSkew")]
    public void Check_ModelDatabase_SatisfiesItsLevelAndShowsItsAnomalies(IsolationModel database, double reads, string kinds)
    {
        var history = Write(writer => writer.Simulate(3_000, database, reads));

        var anomalies = IsolationChecker.Check(history, IsolationModel.Serializable).Anomalies;

        Assert.Equal($"satisfies {database.ToName()}", IsolationChecker.Check(history, database).ToString());
        Assert.Equal(kinds, string.Join(' ', anomalies.Select(anomaly => anomaly.Kind)));
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public void Check_CycleThroughEveryTransaction_NeedsNoRecursionAndPrintsBriefly()
    {
        var report = IsolationChecker.Check(Write(writer => writer.Ring(30_000)), IsolationModel.SnapshotIsolation);

        Assert.Equal(30_000, Assert.Single(report.Anomalies).Cycle.Length);
        Assert.Contains("T12 → 29988 more → T1\n", report.ToString());
        Assert.EndsWith("… and 29988 more", report.ToString());
    }

    [Fact]
    public void Check_ManyReadersMissManyUnreadAppends_TakesLinearMemory()
    {
        var readers = string.Join(" | ", Enumerable.Repeat("x?", 3_000));
        var writers = string.Join(" | ", Enumerable.Range(1, 3_000).Select(value => $"x+{value}"));
        var limits = new CheckLimits { Memory = 5_000_000 };

        var report = IsolationChecker.Check(Record($"{readers}; {writers}"), IsolationModel.StrongSnapshotIsolation, limits);

        Assert.True(report.IsSatisfied, report.ToString());
    }

    [Fact]
    public void Check_LimitIsReached_IsUndecidedUnlessAnAnomalyWasFound()
    {
        var cancelled = new CheckLimits { CancellationToken = new CancellationToken(canceled: true) };
        var filler = string.Join("; ", Enumerable.Repeat("y?", 100));

        Assert.Equal("stopped by the caller", IsolationChecker.Check(Record(filler), limits: cancelled).UndecidedReason);
        Assert.StartsWith(
            "violates strict-serializable: value that was never appended (garbage-read); warning: a limit was reached",
            IsolationChecker.Check(Record($"x?1; {filler}"), limits: cancelled).ToString());
        Assert.Equal(
            "undecided on snapshot-isolation: stopped after 1 configurations",
            IsolationChecker.Check(Record("x? y+1 z+1 | y? x+1 z+2"), IsolationModel.SnapshotIsolation, new() { Configurations = 1 }).ToString());
    }

    private static TransactionHistory Write(Action<LongHistories> write)
    {
        using var text = new StringWriter();
        write(new LongHistories(text));
        return TransactionHistory.Parse(text.ToString());
    }

    /// <summary>
    /// Semicolons separate rounds, and bars separate a round's concurrent processes. <c>x+1</c> appends 1 to x, and
    /// <c>x?1,2</c> reads [1 2].
    /// </summary>
    private static TransactionHistory Record(string script)
    {
        var recorder = new TransactionRecorder();
        foreach (var round in script.Split("; "))
        {
            var running = round.Split(" | ").Select((text, i) => (text, recorder.Begin(process: $"{i}"))).ToList();
            foreach (var (text, transaction) in running)
            {
                foreach (var step in text.Split(' ').Where(step => step[1] is '+' or '?'))
                {
                    var values = step[2..].Split(',', StringSplitOptions.RemoveEmptyEntries);
                    _ = step[1] == '+' ? transaction.Append(step[..1], values[0]) : transaction.Read(step[..1], values);
                }

                Action end = text.Split(' ')[^1] switch
                {
                    "abort" => transaction.Abort,
                    "unknown" => transaction.Unknown,
                    _ => transaction.Commit,
                };
                end();
            }
        }

        return recorder.History;
    }
}
