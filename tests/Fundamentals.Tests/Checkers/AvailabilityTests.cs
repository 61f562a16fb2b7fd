using Fundamentals.Checkers;
using Fundamentals.Histories;

namespace Fundamentals.Tests.Checkers;

public sealed class AvailabilityTests
{
    private static readonly History Some = History.Of(
        Operation.Write("a", "x", 1, 0, 10),
        Operation.Of("a", "write", "x", 2, null, 99, 250, Outcome.Unknown),
        Operation.Of("b", "read", "x", null, null, 100, 130, Outcome.Failed),
        Operation.Read("b", "x", 1, 199, 200),
        Operation.Read("a", "x", 1, 300, 301));

    [Fact]
    public void Of_AHistory_CountsByOutcome()
    {
        var all = Availability.Of(Some);

        Assert.Equal((3, 1, 1, 5, 0.6), (all.Ok, all.Failed, all.Unknown, all.All, all.SuccessRate));
        Assert.Equal((TimeSpan.Zero, TimeSpan.FromMilliseconds(301)), (all.From, all.To));
    }

    [Fact]
    public void Of_NothingAsked_HasNoShare() => Assert.Null(Availability.Of(History.Of()).SuccessRate);
}
