using CsCheck;
using Fundamentals.Checkers;
using Fundamentals.Histories;

namespace Fundamentals.Tests.Checkers;

/// <summary>The weaker models against brute force, and the laws by which one implies another.</summary>
public sealed class WeakModelsTests(ITestOutputHelper output)
{
    private static readonly int Histories = Sweep.Of(100_000, sample: 3_000);

    private static readonly Gen<History> Any = Gen.OneOf(SmallHistory.Scattered, SmallHistory.Scattered, SmallHistory.Any(Subject.UniqueWrites));

    [Theory]
    [InlineData(CausalModel.Weak)]
    [InlineData(CausalModel.Convergent)]
    [InlineData(CausalModel.Memory)]
    public void CheckCausal_SmallHistories_AgreesWithBruteForce(CausalModel model) => Agrees(
        history => CausalConsistency.Check(history, model),
        brute => model switch
        {
            CausalModel.Weak => brute.IsWeak(),
            CausalModel.Convergent => brute.IsConvergent(),
            _ => brute.IsMemory(),
        });

    [Theory]
    [InlineData(SessionGuarantee.ReadYourWrites)]
    [InlineData(SessionGuarantee.MonotonicReads)]
    [InlineData(SessionGuarantee.MonotonicWrites)]
    [InlineData(SessionGuarantee.WritesFollowReads)]
    public void CheckSession_SmallHistories_AgreesWithBruteForce(SessionGuarantee guarantee)
    {
        var counts = new Dictionary<Type, int>();
        // Seeded, because an unseeded sample of this size sometimes has no undecided history.
        var random = new PCG(stream: 1, seed: 1);
        for (var i = 0; i < Histories; i++)
        {
            var history = Any.Generate(random, null, out _);
            var verdict = SessionGuarantees.Check(history, guarantee);
            var expected = new SessionBruteForce(history).Judge(guarantee);
            if (verdict.GetType() != expected)
                Assert.Fail($"Expected {expected.Name}, but got {verdict}, for:\n{HistoryText.Write(history)}");
            if (verdict is Violated violated)
                Assert.NotEmpty(violated.Evidence);
            counts[expected] = counts.GetValueOrDefault(expected) + 1;
        }

        output.WriteLine(string.Join(", ", counts.Select(count => $"{count.Key.Name} {count.Value}")));
        Assert.True(counts.ContainsKey(typeof(Undecided)) || guarantee is SessionGuarantee.MonotonicWrites or SessionGuarantee.WritesFollowReads);
        Assert.All([typeof(Satisfied), typeof(Violated)], type => Assert.InRange(counts[type], Histories / 100, Histories * 99 / 100));
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public void Check_SmallHistories_StrongerModelsImplyWeakerOnes()
    {
        var counts = new int[6];
        // Seeded, because the rarest class has only a few members in a run of this size, and sometimes none.
        var random = new PCG(stream: 1, seed: 1);
        for (var i = 0; i < Histories; i++)
        {
            var history = Any.Generate(random, null, out _);
            var linearizable = Linearizability.Check(history, new RegisterModel()).IsSatisfied;
            var sequential = SequentialConsistency.Check(history, new RegisterModel()).IsSatisfied;
            var convergent = CausalConsistency.Check(history, CausalModel.Convergent).IsSatisfied;
            var memory = CausalConsistency.Check(history, CausalModel.Memory).IsSatisfied;
            var weak = CausalConsistency.Check(history, CausalModel.Weak).IsSatisfied;
            Implies(history, linearizable, sequential);
            Implies(history, sequential, convergent);
            Implies(history, sequential, memory);
            Implies(history, convergent, weak);
            Implies(history, memory, weak);
            foreach (var guarantee in SessionGuarantees.All)
            {
                var verdict = SessionGuarantees.Check(history, guarantee);
                Implies(history, linearizable, verdict.IsSatisfied);
                Implies(history, convergent, !verdict.IsViolated);
            }

            Count(linearizable, 0);
            Count(sequential && !linearizable, 1);
            Count(convergent && !sequential, 2);
            Count(memory && !convergent, 3);
            Count(weak && !convergent && !memory, 4);
            Count(!weak, 5);
        }

        output.WriteLine($"linearizable {counts[0]}, only sequential {counts[1]}, only CCv {counts[2]}, CM and not CCv {counts[3]}, only CC {counts[4]}, none {counts[5]}");
        Assert.All(counts, count => Assert.NotEqual(0, count));

        void Count(bool isSo, int which)
        {
            if (isSo)
                counts[which]++;
        }
    }

    private static void Implies(History history, bool stronger, bool weaker)
    {
        if (stronger && !weaker)
            Assert.Fail(HistoryText.Write(history));
    }

    private void Agrees(Func<History, Verdict> check, Func<WeakBruteForce, bool> expected)
    {
        var satisfied = 0;
        Any.Sample(
            history =>
            {
                var verdict = check(history);
                var isExpected = expected(new WeakBruteForce(history));
                Assert.Equal((isExpected, !isExpected), (verdict.IsSatisfied, verdict.IsViolated));
                if (verdict is Violated violated)
                    Assert.NotEmpty(violated.Evidence);
                if (isExpected)
                    Interlocked.Increment(ref satisfied);
            },
            iter: Histories,
            print: history => HistoryText.Write(history));
        output.WriteLine($"{satisfied} of {Histories} satisfy it");
        Assert.InRange(satisfied, Histories / 10, Histories * 99 / 100);
    }
}
