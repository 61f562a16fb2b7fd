using Fundamentals.Byzantine;

namespace Fundamentals.Charts.Tests.Compatibility;

public sealed class CampaignTests
{
    [Fact]
    public void Charts_FormerName_DrawTheSameScenario()
    {
        string[] generals = ["commander", "ann", "bob"];
        var campaign = new Campaign(generals, Command.Attack, ["bob"], _ => Command.Retreat);
        var scenario = new GeneralsScenario(generals, Command.Attack, ["bob"], _ => Command.Retreat);
        (string, Campaign)[] stories = [("one", campaign)];

        Assert.Equal(LiesChart.Of([scenario]).AltText, LiesChart.Of(campaigns: [campaign]).AltText);
        Assert.Equal(
            GeneralsChart.Of("Title", "ann", ("one", scenario)).AltText,
            GeneralsChart.Of("Title", "ann", stories).AltText);
    }
}
