using Xunit.Sdk;

namespace Chapters.Tests;

public sealed class CodeEditsTests
{
    [Fact]
    public void Edit_ReplacesEveryOccurrence() => Assert.Equal("b + b", "a + a".Edit("a", "b"));

    [Fact]
    public void Edit_ThatMatchesNothing_FailsAndNamesTheText() =>
        Assert.Contains("'Retry'", Assert.Throws<FailException>(() => "retry()".Edit("Retry", "Call")).Message);
}
