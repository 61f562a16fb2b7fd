using Fundamentals.Cli.Reporting;

namespace Fundamentals.Cli.Tests.Reporting;

/// <summary>These are the spellings in FrontEnd/tests/verdict.test.ts.</summary>
public sealed class TypedGuessTests
{
    [Theory]
    [InlineData("5,200 ms", "ms", 5200)]
    [InlineData("About 6000ms", "ms", 6000)]
    [InlineData("~4399.9", "ms", 4399.9)]
    [InlineData("-5200", null, -5200)]
    [InlineData(".5", null, 0.5)]
    [InlineData("90 Per cent.", "%", 90)]
    [InlineData("90 milliseconds", "ms", 90)]
    [InlineData("90sec", "s", 90)]
    [InlineData("90 min", "minutes", 90)]
    [InlineData("90 €", "euros", 90)]
    [InlineData("90 pages a second", "pages/s", 90)]
    public void NumberIn_ASingleNumber_IsRead(string guess, string? unit, double number) =>
        Assert.Equal(number, TypedGuess.NumberIn(guess, unit));

    [Theory]
    [InlineData("5 s")]
    [InlineData("5,2")]
    [InlineData("0,520")]
    [InlineData("4000 to 6000")]
    [InlineData("less than 9000")]
    [InlineData("5k")]
    [InlineData("-")]
    [InlineData("ms")]
    public void NumberIn_AnythingElse_IsNull(string guess) => Assert.Null(TypedGuess.NumberIn(guess, "ms"));
}
