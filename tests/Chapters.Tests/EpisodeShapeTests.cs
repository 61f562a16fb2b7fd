using Fundamentals.Book.Episodes;

namespace Chapters.Tests;

/// <summary>The shape of the course's episodes. FrontEnd/tests/episodes.test.ts replays their hints.</summary>
public sealed class EpisodeShapeTests
{
    private const int MaxStoryWords = 70;
    private const int MaxLessonWords = 60;

    public static TheoryData<string> Notebooks => [.. Book.ChaptersAndTour.Select(row => row.Data).Where(HasEpisode)];

    [Fact]
    public void Episodes_AreTheToursAndNineChapters() => Assert.Equal(
        ["01", "02", "03", "04", "08", "10", "12", "15", "16", "to"], Notebooks.Select(row => row.Data[..2]).Order());

    [Theory]
    [MemberData(nameof(Notebooks))]
    public void Episode_OpensWithARound_HasOneFix_AndEndsAtWork(string notebook)
    {
        var screens = EpisodeOf(notebook).Screens;

        Assert.Equal(ScreenKind.Round, screens[0].Kind);
        Assert.InRange(screens.Count(screen => screen.Kind == ScreenKind.Round), 3, 4);
        Assert.Single(screens, screen => screen.Kind == ScreenKind.Fix);
        Assert.NotEmpty(screens[^1].Listings);
        Assert.NotNull(screens[^1].Words.Checks);
        Assert.All(screens.Where(screen => screen.Kind is ScreenKind.Round or ScreenKind.Fix),
            game => Assert.NotNull(game.Words.Hint));
    }

    [Theory]
    [MemberData(nameof(Notebooks))]
    public void Words_AreFewEnoughForOneScreen(string notebook) => Assert.All(EpisodeOf(notebook).Screens, screen =>
    {
        Assert.InRange(CountWords(screen.Words.Story), 1, MaxStoryWords);
        Assert.InRange(CountWords(screen.Words.Lesson), 1, MaxLessonWords);
    });

    internal static Episode EpisodeOf(string notebook)
    {
        List<string> problems = [];
        var episode = Episode.Of(Book.Load(notebook), problems);
        Assert.Empty(problems);
        return episode!;
    }

    private static bool HasEpisode(string notebook) => Book.Load(notebook).Metadata.ContainsKey(Episode.Key);

    private static int CountWords(string text) => text.Split(' ', '\n').Count(word => word.Any(char.IsLetterOrDigit));
}
