using Fundamentals.Book.Pages;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Tests.Pages;

public sealed class ChapterHelpTests : IDisposable
{
    private const string Check = "Chapter07.CommitIndex.Check(MayVote)";

    private static readonly string Solutions = NotebookText.Of(
        NotebookText.Markdown("## 7.0 Another exercise"),
        NotebookText.Code("var unrelated = 0;"),
        NotebookText.Markdown("## 7.1 The vote\n\nBefore."),
        NotebookText.Code("record Vote;"),
        NotebookText.Code("new Vote()"),
        NotebookText.Code(Check),
        NotebookText.Markdown("After."),
        NotebookText.Code($"{Check} // An alternative"));

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Find_SolutionInSeveralCells_HasItsDeclarationsAndText()
    {
        var notebook = NotebookDocument.Parse(Solutions, "a.ipynb");

        var solution = Solution.Find(notebook, cell => cell.Source.StartsWith(Check, StringComparison.Ordinal));

        Assert.Equal(new Solution("71-the-vote", $"record Vote;\n\n{Check}", "\n\nBefore.\n\nAfter."), solution);
    }

    [Theory]
    [InlineData(true, "<p><a href=\"solutions/a.html#71-the-vote\">Read the explanation</a></p>\n")]
    [InlineData(false, "<p>Before.</p>\n<p>After.</p>\n")]
    public async Task FindAsync_Explanation_IsLinkedIfItHasAPageAndEmbeddedOtherwise(bool hasPage, string expected)
    {
        var solutions = new PlannedPage(_folder.Write("solutions/a.ipynb", Solutions), "solutions/a.html", PageRole.Solution, "A");

        var (help, problems) = await FindAsync(hasPage ? [solutions] : []);

        Assert.Equal(expected, help.Explanation);
        Assert.Empty(problems);
    }

    [Theory]
    [InlineData(null, 0)]
    [InlineData("{ damaged", 1)]
    public async Task FindAsync_WithoutReadableSolutions_StillHasTheHints(string? solutions, int problemCount)
    {
        if (solutions is not null)
            _folder.Write("solutions/a.ipynb", solutions);

        var (help, problems) = await FindAsync([]);

        Assert.Contains("Hint 3 of 3", help.ToHtml());
        Assert.DoesNotContain("solution", help.ToHtml());
        Assert.Equal(problemCount, problems.Count);
    }

    private async Task<(ExerciseHelp Help, List<string> Problems)> FindAsync(PlannedPage[] otherPages)
    {
        var page = new PlannedPage(_folder["a.ipynb"], "a.html", PageRole.Chapter, "A");
        var cells = NotebookText.Of(
            NotebookText.Code(Check),
            NotebookText.Code("Chapter07.CommitIndex.Check(Mine)", "exercise"),
            NotebookText.Code("Chapter99.Unknown.Check(Mine)", "exercise"));
        var finder = new ChapterHelp(new BookPlan(_folder["book"], _folder.Path, [page, .. otherPages]), page);
        using var highlighter = new CodeHighlighter();
        var (index, help) = Assert.Single(await finder.FindAsync(NotebookDocument.Parse(cells, page.Notebook), highlighter));
        Assert.Equal(1, index);
        return (help, finder.Problems);
    }
}
