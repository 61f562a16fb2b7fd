namespace Fundamentals.Charts.Tests.Compatibility;

public sealed class LiesChartTests
{
    [Theory]
    [InlineData("2 of 4 scenarios violate agreement or validity", "commander", "ann", "bob")]
    [InlineData("None of 12 scenarios violates agreement or validity", "commander", "ann", "bob", "mei")]
    public void Title_SaysHowManyLiesBreakThePromise(string title, params string[] generals) =>
        Assert.Equal(title, LiesChart.Of(Armies.EveryLie(generals)).Title);

    [Fact]
    public void AltText_HasWhatCameOfEachLie() => Assert.Contains(
        " ann: commander attack, ann traitor, bob retreat, result fail; ann: commander attack, ann traitor, bob attack, result pass; bob: ",
        LiesChart.Of(Armies.EveryLie("commander", "ann", "bob")).AltText);

    [Fact]
    public void Of_NoCampaigns_SaysSo() =>
        Assert.StartsWith("There are no scenarios", Assert.Throws<ArgumentException>(() => LiesChart.Of([])).Message);
}
