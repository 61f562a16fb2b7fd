using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;

namespace Chapters.Tests.Review;

[Trait("Runs", "InCi")]
public sealed class GeneratedPagesTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    [Fact]
    public async Task Review_OfSomeChapters_LinksEachQuestionToItsSectionOrElseItsChapter()
    {
        await ReviewBook.WriteAsync(_folder, "01-a");

        var links = Parse("review.html").QuerySelectorAll<IHtmlTemplateElement>("template")
            .Select(question => question.Content.QuerySelector(".experiment")!.GetAttribute("href"));

        Assert.Equal(["01-a.html#2-retries", "01-a.html"], links);
        Assert.NotNull(Parse("01-a.html").GetElementById("2-retries"));
    }

    [Fact]
    public async Task Takeaways_OfSomeChapters_HaveOnlyTheMarkedTextAndNoLinkToAMissingChapter()
    {
        await ReviewBook.WriteAsync(_folder, "01-a");

        var section = Assert.Single(Parse("takeaways.html").QuerySelectorAll("main section"));

        Assert.Equal(
            "01 · Title a Slow is worse than down. In a code review, ask why? Then look: "
            + "Ask Look for How long? A timeout",
            string.Join(' ', section.TextContent.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)));
        Assert.Equal(2, section.QuerySelectorAll("td").Length);
        Assert.Empty(section.QuerySelectorAll(".checks a"));
    }

    [Theory]
    [InlineData("review")]
    [InlineData("takeaways")]
    public async Task Notebook_NamedLikeAGeneratedPage_KeepsItsPage(string name)
    {
        await ReviewBook.WriteAsync(_folder, name);

        Assert.NotNull(Parse($"{name}.html").GetElementById("1-timeouts"));
    }

    public void Dispose() => _folder.Dispose();

    private IHtmlDocument Parse(string page) => new HtmlParser().ParseDocument(_folder.Read($"book/{page}"));
}
