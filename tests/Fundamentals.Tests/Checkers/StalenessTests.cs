using CsCheck;
using Fundamentals.Checkers;
using Fundamentals.Histories;

namespace Fundamentals.Tests.Checkers;

public sealed class StalenessTests
{
    [Fact]
    public void Of_Reads_CountsVersionsAndTimeThatAreCertain()
    {
        var history = History.Of(
            Operation.Write("a", "x", 1, 0, 10),
            Operation.Write("a", "x", 2, 20, 30),
            Operation.Write("a", "x", 3, 40, 50),
            Operation.Write("a", "x", 4, 60, 90),
            Operation.Read("b", "x", 1, 80, 85),
            Operation.Read("c", "x", 3, 80, 85),
            Operation.Read("d", "x", null, 45, 46));

        var stale = Staleness.Of(history);

        Assert.Equal([("d", 2, 35.0), ("b", 2, 50.0), ("c", 0, 0.0)], stale.Select(read => (read.Read.Process, read.VersionsBehind, read.TimeBehind.TotalMilliseconds)));
        Assert.Equal(["a: write x 2", "a: write x 3"], stale[1].Missed.Select(write => write.ToString()));
    }

    [Fact]
    public void Of_ReadsOfAWriteThatNeverReturned_AreStaleOnceItWasReadAndReplaced()
    {
        var history = History.Of(
            Operation.Of("a", "write", "x", 1, null, 0, 300, Outcome.Unknown),
            Operation.Write("b", "x", 2, 5, 15),
            Operation.Read("c", "x", 1, 10, 20),
            Operation.Write("b", "x", 3, 30, 40),
            Operation.Read("c", "x", 1, 100, 110));

        Assert.Equal([(0, 0.0), (1, 60.0)], Staleness.Of(history).Select(read => (read.VersionsBehind, read.TimeBehind.TotalMilliseconds)));
    }

    [Theory]
    [InlineData(2, null, true)]
    [InlineData(1, null, false)]
    [InlineData(2, 50.0, true)]
    [InlineData(2, 49.0, false)]
    public void Check_Bounds_AreInclusive(int versions, double? milliseconds, bool isSatisfied)
    {
        var history = History.Of(Operation.Write("a", "x", 1, 0, 10), Operation.Write("a", "x", 2, 20, 30), Operation.Write("a", "x", 3, 40, 50), Operation.Read("b", "x", 1, 80, 85));

        var verdict = Staleness.Check(history, versions, milliseconds is { } ms ? TimeSpan.FromMilliseconds(ms) : null);

        Assert.Equal(isSatisfied, verdict.IsSatisfied);
        if (verdict is Violated violated)
            Assert.Equal(("'b: read x → 1' was 2 versions behind and 50 ms stale.", 4), (violated.Reason, violated.Evidence.Length));
    }

    [Fact]
    public void Check_SmallHistories_LinearizableOnesAreNeverStale() => SmallHistory.Scattered.Sample(
        history =>
        {
            if (Linearizability.Check(history, new RegisterModel()).IsSatisfied)
                Assert.True(Staleness.Check(history, versions: 0, TimeSpan.Zero).IsSatisfied);
        },
        iter: 20_000);

    [Fact]
    public void Of_FailedWrites_AreLeftOut()
    {
        var history = History.Of(
            Operation.Of("a", "write", "x", 1, null, 0, 1, Outcome.Failed),
            Operation.Of("a", "write", "x", null, null, 2, 3, Outcome.Failed),
            Operation.Write("a", "x", 1, 4, 5),
            Operation.Read("b", "x", 1, 6, 7));

        Assert.Equal((0, 2), (Assert.Single(Staleness.Of(history)).VersionsBehind, Assert.Single(Staleness.Of(history)).Source!.Index));
    }

    [Fact]
    public void Of_ValueFromNowhere_IsRejected() => Assert.Equal(
        "'a: read x → 7' returned a value that was never written.",
        Assert.Throws<UnsuitableHistoryException>(() => Staleness.Of(AnomalyTests.Parse("read a x 7"))).Problem);
}
