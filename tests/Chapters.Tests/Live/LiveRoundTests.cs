using Chapters.Tests.Controls;

namespace Chapters.Tests.Live;

/// <summary>Plays the course's own games on their pages.</summary>
[Collection(LiveEngine.Collection)]
[Trait("Runs", "InFull")]
public sealed class LiveRoundTests(LiveEngine engine)
{
    [Theory]
    [MemberData(nameof(PlayedRound.Chapters), MemberType = typeof(PlayedRound))]
    public async Task Rounds_OfAChapter_CanEachBeWon(string chapter)
    {
        var open = await engine.OpenBookAsync(Path.ChangeExtension(chapter, null));
        await open.UnfoldAsync();

        foreach (var (cell, _) in PlayedRound.AllIn(chapter))
        {
            var panel = open.Page.Locator($".cell[data-key='{cell.Id}'] > .outputs > control-panel");
            Assert.True(await PlayedRound.TryToWinAsync(panel, cell), cell.Id);
        }

        Assert.Empty(open.Problems);
    }
}
