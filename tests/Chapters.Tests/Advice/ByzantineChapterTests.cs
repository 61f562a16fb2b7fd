namespace Chapters.Tests.Advice;

/// <summary>Chapter 09's lieutenant and envelope keep the guarantees that the text claims for them.</summary>
[Trait("Runs", "InCi")]
public sealed class ByzantineChapterTests(ByzantineChapterTests.Chapter chapter)
    : IClassFixture<ByzantineChapterTests.Chapter>
{
    [Theory]
    [InlineData("Ann Bob", "4 of 21")]
    [InlineData("Ann Bob Tom", "0 of 81")]
    [InlineData("Ann Bob Tom Eve", "0 of 297")]
    public async Task Lieutenants_AgainstEveryLie_FailOnlyWithThreeGenerals(string names, string violations) =>
        Assert.Equal(violations, await chapter.RunAsync($$"""
            var battles = RunEveryBattle("{{names}}".Split(' '));
            $"{battles.Count(battle => !battle.HasAgreement || !battle.HasValidity)} of {battles.Count}"
            """));

    [Fact]
    public async Task Commander_SilentAsThePromptSays_MakesEveryoneRetreat()
    {
        await chapter.RunAsync(chapter.Source("four-lies")
            .Replace("[\"Tom\"] = Command.Attack", "[\"Tom\"] = null", StringComparison.Ordinal));

        Assert.Equal("Retreat Retreat Retreat", await chapter.RunAsync("string.Join(' ', lyingCommander.Decisions)"));
    }

    [Fact]
    public async Task Envelope_WithAnyOneBitFlipped_DoesNotOpen() => Assert.Equal("0", await chapter.RunAsync("""
        var intact = Envelope.Seal(Encoding.UTF8.GetBytes("2 tickets"));
        Enumerable.Range(0, 8 * intact.Open().Length).Count(bit =>
        {
            byte[] damaged = [.. intact.Payload];
            damaged[bit / 8] ^= (byte)(1 << (bit % 8));
            try { return (intact with { Payload = damaged }).Open() is not null; }
            catch (InvalidDataException) { return false; }
        })
        """));

    public sealed class Chapter() : ReaderSession("09-byzantine.ipynb")
    {
        public override async ValueTask InitializeAsync() => await RunCellsAsync(
            "setup", "lieutenant", "battle", "draw-general", "draw-battle", "envelope", "every-lie");
    }
}
