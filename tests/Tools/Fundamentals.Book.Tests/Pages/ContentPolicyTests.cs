using Fundamentals.Book.Pages;

namespace Fundamentals.Book.Tests.Pages;

public sealed class ContentPolicyTests
{
    [Fact]
    public void Of_ALivePage_AllowsAWorkerOfTheBookAndNothingElse() => Assert.Equal(
        ContentPolicy.Of("n", PageAbilities.Charts) + "; worker-src 'self'",
        ContentPolicy.Of("n", PageAbilities.Charts | PageAbilities.Live));
}
