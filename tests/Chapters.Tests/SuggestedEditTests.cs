using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests;

/// <summary>A reader who has tried a "Change one thing", or can't run it, can look up what happens.</summary>
public sealed class SuggestedEditTests
{
    private const string Prompt = "**Change one thing.**";
    private const string FoldedAnswer = "<details><summary>Answer</summary>";

    [Fact]
    public void EveryPrompt_IsFollowedByAFoldedAnswer()
    {
        var prompts = (
            from path in Directory.GetFiles(Book.PathOf(""), "*.ipynb", SearchOption.AllDirectories)
            from cell in NotebookDocument.Load(path).Cells
            from rest in cell.Source.Split(Prompt).Skip(1)
            select (Place: $"{Path.GetFileName(path)}, cell '{cell.Id}'", Section: rest.Split("\n#")[0])).ToList();

        Assert.NotEmpty(prompts);
        Assert.Empty(
            from prompt in prompts
            where !prompt.Section.Contains(FoldedAnswer, StringComparison.Ordinal)
            select prompt.Place);
    }
}
