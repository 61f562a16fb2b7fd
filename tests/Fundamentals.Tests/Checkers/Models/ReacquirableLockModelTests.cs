using Fundamentals.Checkers;
using Fundamentals.Histories;

namespace Fundamentals.Tests.Checkers.Models;

public sealed class ReacquirableLockModelTests
{
    [Theory]
    [InlineData("a", 6, true)]
    [InlineData("a", 5, false)]
    [InlineData("a", false, false)]
    [InlineData("b", false, true)]
    [InlineData("b", 6, false)]
    public void Acquire_WhileHeld_GivesOnlyTheHolderAHigherToken(string process, object output, bool isLegal) =>
        Assert.Equal(isLegal, IsLegal(Acquire("a", 5, at: 0), Acquire(process, output, at: 2)));

    [Theory]
    [InlineData("a", 6, true)]
    [InlineData("a", 5, false)]
    [InlineData("b", 6, false)]
    public void Release_SucceedsOnlyForTheHoldersLatestToken(string process, int token, bool succeeds)
    {
        bool IsLegalOutput(bool output) => IsLegal(
            Acquire("a", 5, at: 0),
            Acquire("a", 6, at: 2),
            Operation.Of(process, "release", null, token, output, 4, 5));

        Assert.Equal((true, false), (IsLegalOutput(succeeds), IsLegalOutput(!succeeds)));
    }

    [Theory]
    [InlineData(5, false)]
    [InlineData(6, true)]
    public void Release_TimedOut_CanFreeTheLockOnlyWithTheLatestToken(int token, bool canFree)
    {
        var release = Operation.Of("a", "release", null, token, null, 4, 5, Outcome.Unknown);

        var isLegal = IsLegal(Acquire("a", 5, at: 0), Acquire("a", 6, at: 2), release, Acquire("b", 7, at: 6));

        Assert.Equal(canFree, isLegal);
    }

    [Fact]
    public void Acquire_TimedOut_CanInvalidateTheHoldersToken()
    {
        var lateAcquire = Operation.Of("a", "acquire", null, null, null, 0, 1, Outcome.Unknown);

        Assert.True(IsLegal(lateAcquire, Acquire("a", 5, at: 2), Operation.Of("a", "release", null, 5, false, 4, 5)));
    }

    private static Operation Acquire(string process, object output, double at) =>
        Operation.Of(process, "acquire", null, null, output, at, at + 1);

    private static bool IsLegal(params Operation[] operations) =>
        Linearizability.Check(History.Of(operations), new ReacquirableLockModel()).IsSatisfied;
}
