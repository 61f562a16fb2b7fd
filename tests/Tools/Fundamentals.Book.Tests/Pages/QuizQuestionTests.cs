using Fundamentals.Book.Pages;
using Fundamentals.Book.Search;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Tests.Pages;

public sealed class QuizQuestionTests
{
    private static readonly string Valid = QuestionText.Of('B', "One", "Two `nodes`", "Three");

    [Theory]
    [InlineData("Which one?", "Which one?\n\n```csharp\nvar r = 2;\n```\n\nAnd why?")]
    [InlineData("**Question", "## Check yourself\n\n**Question")]
    [InlineData("\n- ", "\n\n- ")]
    [InlineData("\n", "\r\n")]
    public void RenderParts_WellFormedQuestion_IsAPartOfItsOwn(string before, string after)
    {
        var (parts, problems) = Render(Valid.Replace(before, after));

        Assert.Empty(problems);
        Assert.StartsWith("<p><strong>Question 1.", parts[^1].Html);
        Assert.Equal(["A. One", "B. Two nodes", "C. Three"], parts[^1].Question!.Options);
        Assert.Equal(("q-one", 1), (parts[^1].Question!.Key, parts[^1].Question!.Right));
    }

    [Theory]
    [InlineData("**Question 1.**", "Question:", "it needs exactly one paragraph that starts like")]
    [InlineData("Which one?", "Which one?\n\n## Next", "a heading follows the question")]
    [InlineData("</summary>\n\n", "</summary>\n", "it must end with a list of options")]
    [InlineData("</details>", "</details>\n\nMore.", "it must end with a list of options")]
    [InlineData("- **C.** Three\n", "", "it needs three or four options, not 2")]
    [InlineData("- **C is wrong.** Reason C.\n", "", "it has 3 options but 2 explanations")]
    [InlineData("**C.**", "**D.**", "option C must be \"**C.**\" followed by its text")]
    [InlineData("- **C.** Three", "-", "option C must be")]
    [InlineData(" Reason A.", "", "explanation A must be \"**A is right.**\" or \"**A is wrong.**\" followed by")]
    [InlineData("B is right", "B is correct", "explanation B must be")]
    [InlineData("B is right", "B is wrong", "exactly one option must be right")]
    [InlineData("A is wrong", "A is right", "exactly one option must be right")]
    public void RenderParts_MalformedQuestion_StaysTextAndNamesTheCell(string before, string after, string reason)
    {
        var (parts, problems) = Render(Valid.Replace(before, after));

        Assert.All(parts, part => Assert.Null(part.Question));
        Assert.StartsWith($"shows the question in cell 'q-one' as plain text, because {reason}", problems.Single());
    }

    [Fact]
    public void RenderParts_WithoutTheIdPrefix_ReportsOnlyWhatLooksLikeAQuestion()
    {
        Assert.EndsWith("its ID doesn't start with \"q-\"", Render(Valid, "quiz").Problems.Single());
        Assert.Empty(Render("**Question 1.** An open question.", "quiz").Problems);
    }

    [Fact]
    public void Revision_ChangesOnlyWithTheOptionsOrTheRightOne()
    {
        Assert.Equal(RevisionOf(Valid), RevisionOf(Valid.Replace("Reason", "Because").Replace("Which", "What")));
        Assert.NotEqual(RevisionOf(Valid), RevisionOf(Valid.Replace("Three", "Four")));
        Assert.NotEqual(RevisionOf(Valid), RevisionOf(QuestionText.Of('B', "Three", "Two `nodes`", "One")));
        Assert.NotEqual(RevisionOf(Valid), RevisionOf(QuestionText.Of('C', "One", "Two `nodes`", "Three")));

        static string RevisionOf(string source) => Render(source).Parts[^1].Question!.Revision;
    }

    [Fact]
    public void Search_HasTheQuestionButNeitherItsAnswerNorInstructionsForEditors()
    {
        var cells = new ChapterCells();
        cells.AddText(Render(Valid.Replace("one?", "one?<span class=\"editor-only\"> Run it.</span>")).Parts);

        var entry = PageText.Read("a.html", $"<main><article>{cells.ToHtml()}</article></main>").Single();

        Assert.Equal(
            ["Question 1. Which one?", "A. One B. Two nodes C. Three"],
            entry.Passages.Select(passage => passage.Text));
    }

    private static (List<MarkdownPart> Parts, List<string> Problems) Render(string source, string id = "q-one")
    {
        var cell = NotebookDocument.Parse(NotebookText.Of(QuestionText.Cell(id, source)), "a.ipynb").Cells[0];
        var plan = new BookPlan(Path.GetFullPath("book"), null, []);
        var links = new LinkResolver(plan, "a.html", Path.GetFullPath("a.ipynb"));
        var markdown = new MarkdownHtml(links, new Dictionary<string, string>());
        return ([.. markdown.RenderParts(source, cell)], [.. markdown.Problems]);
    }
}
