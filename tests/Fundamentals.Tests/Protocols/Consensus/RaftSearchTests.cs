using Fundamentals.Consensus;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Consensus;

[Trait("Runs", "InCi")]
public sealed class RaftSearchTests
{
    [Theory]
    [InlineData("votes twice")]
    [InlineData("takes what does not fit")]
    public void FindCounterexample_InParallel_ShrinksTheSameSeedToTheSameSchedule(string rule)
    {
        var trial = BrokenRules.Trial(rule);

        var sequential = trial.FindCounterexample(seeds: 100)!;
        var parallel = trial.FindCounterexample(seeds: 100, maxDegreeOfParallelism: int.MaxValue)!;

        Assert.NotEqual(0UL, sequential.Attempt.Seed);
        Assert.Equal(sequential.ToTest(), parallel.ToTest());
        Assert.Equal(sequential.Runs, parallel.Runs);
    }

    [Fact]
    public void FindCounterexample_CorrectRulesInParallel_FindsNothing() =>
        Assert.Null(new RaftTrial().FindCounterexample(seeds: 10, maxDegreeOfParallelism: 2));

    [Fact]
    public void FindCounterexample_RuleThrowsInParallel_ThrowsTheSameException()
    {
        var trial = new RaftTrial { Rules = new ThrowsInLateTerms() };

        var sequential = Assert.Throws<SimulationException>(() => trial.FindCounterexample(seeds: 100));
        var parallel = Assert.Throws<SimulationException>(() => trial.FindCounterexample(100, 2));

        Assert.Equal(sequential.Message, parallel.Message);
        Assert.IsType<NotSupportedException>(parallel.InnerException);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(-1)]
    public void FindCounterexample_NoThreads_NamesTheArgument(int threads) =>
        Assert.Throws<ArgumentOutOfRangeException>(
            "maxDegreeOfParallelism", () => new RaftTrial().FindCounterexample(seeds: 1, threads));

    private sealed class ThrowsInLateTerms : RaftRules
    {
        public override bool MayCommit(long entryTerm, long leaderTerm) =>
            leaderTerm < 10 ? base.MayCommit(entryTerm, leaderTerm) : throw new NotSupportedException();
    }
}
