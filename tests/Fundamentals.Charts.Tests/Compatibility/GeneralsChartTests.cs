namespace Fundamentals.Charts.Tests.Compatibility;

public sealed class GeneralsChartTests
{
    [Fact]
    public void Of_TwoStories_DrawsBoldlyWhatTheGeneralHears()
    {
        var notes = Figure.Parse(GeneralsChart.Of("t", "ann", Armies.Stories))["layout"]!["annotations"]!.AsArray();

        Assert.Equal(
            ["Story 1", "attack", "I heard retreat", "Story 3", "attack", "I heard retreat"],
            notes.Select(note => note!["text"].Text()).Where(text => text.StartsWith("<b>", StringComparison.Ordinal)).Select(text => text[3..^4]));
        Assert.Equal(8, notes.Count(note => note!["showarrow"]!.GetValue<bool>()));
    }

    [Fact]
    public void AltText_HasWhatArrivedAndNotWhatShouldHave() => Assert.StartsWith(
        "t. Story 1: commander, ann, bob (traitor). commander tells ann: attack; commander tells bob: attack; ann tells bob: I heard attack; bob tells ann: I heard retreat. Story 3: commander (traitor)",
        GeneralsChart.Of("t", "ann", Armies.Stories).AltText);

    [Fact]
    public void Of_WhatCannotBeDrawn_SaysWhy()
    {
        Assert.StartsWith("There is no scenario", Assert.Throws<ArgumentException>(() => GeneralsChart.Of("t", "ann")).Message);
        Assert.StartsWith("There is no 'mei' in 'Story 1': commander, ann, bob", Assert.Throws<ArgumentException>(() => GeneralsChart.Of("t", "mei", Armies.Stories)).Message);
    }
}
