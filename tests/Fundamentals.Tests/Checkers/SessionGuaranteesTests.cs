using CsCheck;
using Fundamentals.Checkers;
using Fundamentals.Histories;

namespace Fundamentals.Tests.Checkers;

public sealed class SessionGuaranteesTests
{
    public static TheoryData<SessionGuarantee> Guarantees => [.. SessionGuarantees.All];

    [Theory]
    [MemberData(nameof(Guarantees))]
    [Trait("Runs", "InCi")]
    public void Check_LongerHistories_AgreesWithEveryDemandOneByOne(SessionGuarantee guarantee) =>
        LaggingReplicas.Any.Sample(
            history =>
            {
                foreach (var byClock in new[] { true, false })
                {
                    var view = new SessionView(history, "test", byClock, new SearchLimit(new CheckLimits()));
                    foreach (var key in view.Reads.Keys.Keys)
                    {
                        var order = view.OrderOf(key);
                        AllDemands.Of(view.Reads, guarantee).Where(demand => view.Reads.KeyOf(demand.Read) == key).ToList().ForEach(order.Add);
                        Assert.Equal(order.IsImpossible, view.OrderOf(key, guarantee).IsImpossible);
                    }
                }

                var verdict = SessionGuarantees.Check(history, guarantee);

                if (verdict is Violated violated)
                    Assert.True(SessionGuarantees.Check(history.Where(operation => violated.Evidence.Any(shown => shown.Index == operation.Index)), guarantee).IsViolated, violated.ToString());
            },
            iter: Sweep.Of(5_000),
            print: history => HistoryText.Write(history));

    /// <summary>Else the test above would have little to find. The histories are the same each time: how many of random ones keep a guarantee is a matter of luck.</summary>
    [Theory]
    [MemberData(nameof(Guarantees))]
    public void Check_LongerHistories_SomeKeepEachGuaranteeAndSomeBreakIt(SessionGuarantee guarantee)
    {
        var kept = Enumerable.Range(0, 500).Count(seed => SessionGuarantees.Check(LaggingReplicas.Of((ulong)seed), guarantee).IsSatisfied);

        Assert.InRange(kept, 25, 475);
    }

    [Theory]
    [MemberData(nameof(Guarantees))]
    public void Of_OneWriterAndOneReader_AsksEachReadForOneWriteAtMost(SessionGuarantee guarantee)
    {
        var reads = ReadsFromRelation.Of(LargeHistory.Relayed(4_000), "test");

        var demands = SessionDemands.Of(reads, guarantee, new SearchLimit(new CheckLimits())).ToList();

        Assert.InRange(demands.Count, 0, 2_000);
    }

    [Fact]
    public void Check_OwnWriteIsLostToAValueReadBefore_BreaksReadYourWritesAlone()
    {
        const double hour = 3_600_000;
        var history = History.Of(
            Operation.Write("bob", "name", "Ann", 0, 5),
            Operation.Read("ann", "name", "Ann", hour, hour + 5),
            Operation.Write("ann", "name", "Annie", hour + 10, hour + 15),
            Operation.Read("ann", "name", "Ann", hour + 20, hour + 25));

        var verdicts = SessionGuarantees.All.Select(guarantee => SessionGuarantees.Check(history, guarantee)).ToList();

        var violated = Assert.IsType<Violated>(verdicts[0]);
        Assert.Equal("no version order satisfies all of these constraints: 'ann: read name → \"Ann\"' came before 'ann: write name \"Annie\"'; 'ann: read name → \"Ann\"' should have seen 'ann: write name \"Annie\"' or a newer write.", violated.Reason);
        Assert.Equal(history.Operations, violated.Evidence);
        Assert.All(verdicts[1..], verdict => Assert.IsType<Satisfied>(verdict));
    }

    [Theory]
    [InlineData("an earlier write of another, which only the clock makes older", "b w 1 0 5; a w 2 10 15; a r 1 20 25", "? yes")]
    [InlineData("the same, and the own write turns up afterwards", "b w 1 0 5; a w 2 10 15; a r 1 20 25; a r 2 30 35", "? yes")]
    [InlineData("a later write is lost by a store that breaks read-your-writes anyway", "b w 1 0 5; a w 2 10 15; d r 2 20 25; d r 1 30 35; c w 3 40 45; c r nil 50 55", "no ?")]
    [InlineData("a write of another that overlaps", "b w 1 0 15; a w 2 10 20; a r 1 30 35", "yes yes")]
    [InlineData("both orders of writes that overlap", "b w 1 0 15; a w 2 10 20; a r 1 30 35; a r 2 40 45", "? ?")]
    [InlineData("a value from before the recording", "a r old 0 5; a w 1 10 15; a r 1 20 25", "yes yes")]
    [InlineData("a value from before the recording, after an own write", "a w 1 10 15; a r old 20 25", "no yes")]
    [InlineData("a value from before the recording, after a newer one", "b w 1 10 15; a r 1 20 25; a r old 30 35", "yes no")]
    [InlineData("nothing, after a value from before the recording", "a r old 0 5; a r nil 10 15", "yes no")]
    [InlineData("a value that an earlier run had written, too", "a r 2 0 5; a w 1 10 15; a r 1 20 25; a w 2 30 35; a r 2 40 45", "yes yes")]
    [InlineData("the same, still there after an own write", "a r 2 0 5; a w 1 10 15; a r 2 20 25; a w 2 30 35", "no yes")]
    public void Check_OneKey_TellsWhoseWriteIsNewer(string what, string script, string expected)
    {
        var history = History.Of(script.Split("; ").Select(step => step.Split(' ')).Select(words => words[1] == "w"
            ? Operation.Write(words[0], "x", words[2], int.Parse(words[3]), int.Parse(words[4]))
            : Operation.Read(words[0], "x", words[2] == "nil" ? null : words[2], int.Parse(words[3]), int.Parse(words[4]))));

        var verdicts = new[] { SessionGuarantee.ReadYourWrites, SessionGuarantee.MonotonicReads }.Select(guarantee => SessionGuarantees.Check(history, guarantee)).ToList();

        var found = string.Join(' ', verdicts.Select(verdict => verdict switch { Satisfied => "yes", Violated => "no", _ => "?" }));
        Assert.True(found == expected, $"{what}: {string.Join("; ", verdicts)}");
    }

    [Fact]
    public void Check_OnlyTheClockSaysThatAWriteIsLost_SaysSo() => Assert.Equal(
        "undecided on read-your-writes: there are several writers, and only real time suggests which write is newer: no version order satisfies all of these constraints: "
            + "'b: write x 1' came before 'a: write x 2'; 'a: read x → 1' should have seen 'a: write x 2' or a newer write",
        SessionGuarantees.Check(AnomalyTests.Parse("write b x 1; write a x 2; read a x 1"), SessionGuarantee.ReadYourWrites).ToString());
}
