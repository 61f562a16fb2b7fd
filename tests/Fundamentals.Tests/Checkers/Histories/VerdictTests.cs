using Fundamentals.Checkers;
using Fundamentals.Histories;

namespace Fundamentals.Tests.Histories;

/// <summary>What each outcome proves, and does not prove, to each model. Events are written as in Jepsen's history.txt, with / between them.</summary>
public sealed class VerdictTests
{
    [Theory]
    [InlineData("register", "0 :invoke :write 1 / 0 :fail :write 1 / 0 :invoke :read nil / 0 :ok :read nil", true)]
    [InlineData("register", "0 :invoke :write 1 / 0 :fail :write 1 / 0 :invoke :read nil / 0 :ok :read 1", false)]
    [InlineData("register", "0 :invoke :write 1 / 0 :ok :write 1 / 1 :invoke :read nil / 1 :fail :read nil", true)]
    [InlineData("register", "0 :invoke :write 1 / 0 :info :write 1 / 1 :invoke :read nil / 1 :ok :read nil / 1 :invoke :read nil / 1 :ok :read 1", true)]
    [InlineData("register", "0 :invoke :write 1 / 1 :invoke :read nil / 1 :ok :read 1 / 1 :invoke :read nil / 1 :ok :read nil", false)]
    [InlineData("cas-register", "0 :invoke :write 1 / 0 :ok :write 1 / 0 :invoke :cas [1 2] / 0 :fail :cas [1 2] / 0 :invoke :read nil / 0 :ok :read 1", true)]
    [InlineData("cas-register", "0 :invoke :write 1 / 0 :ok :write 1 / 0 :invoke :cas [1 2] / 0 :ok :cas false", false)]
    [InlineData("cas-register", "0 :invoke :write 1 / 0 :ok :write 1 / 0 :invoke :cas [1 2] / 0 :info :cas [1 2] / 1 :invoke :read nil / 1 :ok :read 2", true)]
    [InlineData("kv", "0 :invoke :get nil / 0 :ok :get nil / 0 :invoke :append \"a\" / 0 :fail :append \"a\" / 0 :invoke :get nil / 0 :ok :get \"\"", true)]
    [InlineData("counter", "0 :invoke :read nil / 0 :ok :read nil / 0 :invoke :add 5 / 0 :ok :add 5 / 0 :invoke :add 5 / 0 :ok :add 5 / 0 :invoke :read nil / 0 :ok :read 10", true)]
    [InlineData("counter", "0 :invoke :add 5 / 0 :ok :add 5 / 0 :invoke :read nil / 0 :ok :read nil", false)]
    [InlineData("counter", "0 :invoke :add 5 / 0 :info :add 5 / 1 :invoke :read nil / 1 :ok :read 5 / 1 :invoke :read nil / 1 :ok :read 0", false)]
    [InlineData("set", "0 :invoke :read nil / 0 :ok :read nil / 0 :invoke :add 1 / 0 :ok :add 1 / 0 :invoke :add 2 / 0 :info :add 2 / 1 :invoke :read nil / 1 :ok :read #{2 1}", true)]
    [InlineData("set", "0 :invoke :add 1 / 0 :ok :add 1 / 0 :invoke :read nil / 0 :ok :read nil", false)]
    [InlineData("queue", "0 :invoke :enqueue 1 / 0 :ok :enqueue 1 / 0 :invoke :dequeue nil / 0 :fail :dequeue nil / 0 :invoke :dequeue nil / 0 :ok :dequeue 1", true)]
    [InlineData("queue", "0 :invoke :enqueue 1 / 0 :ok :enqueue 1 / 0 :invoke :dequeue nil / 0 :ok :dequeue nil", false)]
    [InlineData("queue", "0 :invoke :enqueue 1 / 0 :ok :enqueue 1 / 0 :invoke :dequeue nil / 0 :info :dequeue nil / 1 :invoke :dequeue nil / 1 :ok :dequeue nil", true)]
    [InlineData("mutex", "0 :invoke :acquire nil / 0 :fail :acquire nil / 1 :invoke :acquire nil / 1 :ok :acquire nil", true)]
    [InlineData("mutex", "0 :invoke :acquire nil / 0 :ok :acquire false", false)]
    [InlineData("mutex", "0 :invoke :acquire nil / 0 :ok :acquire nil / 0 :invoke :release nil / 0 :fail :release nil / 1 :invoke :acquire nil / 1 :ok :acquire nil", false)]
    [InlineData("mutex", "0 :invoke :acquire nil / 0 :ok :acquire nil / 0 :invoke :release nil / 0 :info :release nil / 1 :invoke :acquire nil / 1 :ok :acquire nil", true)]
    [InlineData("fenced-lock", "0 :invoke :acquire nil / 0 :ok :acquire 7 / 1 :invoke :acquire nil / 1 :fail :acquire nil / 0 :invoke :release nil / 0 :ok :release nil / 1 :invoke :acquire nil / 1 :ok :acquire 8", true)]
    public void Check_OutcomesOfJepsen_ProveWhatTheySayAndNoMore(string model, string events, bool isSatisfied)
    {
        var verdict = NamedModels.Named(model).CheckLinearizable(HistoryText.Parse(events.Replace(" / ", "\n", StringComparison.Ordinal)));

        Assert.Equal(isSatisfied, verdict.IsSatisfied);
        Assert.Equal(!isSatisfied, verdict.IsViolated);
    }

    [Fact]
    public void Check_NoClientDidAnything_IsSatisfied()
    {
        var nothing = HistoryText.Parse("[]");

        Assert.All(NamedModels.All, model => Assert.True(model.CheckLinearizable(nothing).IsSatisfied));
        Assert.True(Convergence.Check(nothing).IsSatisfied);
    }
}
