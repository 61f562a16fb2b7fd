using Fundamentals.Book.Pages;
using Fundamentals.Book.Review;
using Fundamentals.Notebooks.Documents;
using Markdig.Syntax;

namespace Chapters.Tests.Review;

/// <summary>Every chapter contributes to the review and to the page of takeaways.</summary>
public sealed class RecapOfChaptersTests
{
    [Theory]
    [MemberData(nameof(Book.Chapters), MemberType = typeof(Book))]
    public void Recap_OfAChapter_HasThreeTakeawaysAndCodeReviewChecks(string chapter)
    {
        var recap = ChapterRecap.Of(NotebookDocument.Load(Book.PathOf(chapter)));

        Assert.Equal(3, MarkdownHtml.Parse(recap.Takeaways).OfType<ListBlock>().FirstOrDefault()?.Count);
        Assert.True(recap.Checks.Length > 0, "No sentence under \"In your service\" mentions a code or design review.");
    }

    [Theory]
    [MemberData(nameof(Book.Chapters), MemberType = typeof(Book))]
    public void Questions_OfAChapter_EachLeadToASectionThatExplainsThem(string chapter)
    {
        var notebook = NotebookDocument.Load(Book.PathOf(chapter));
        var sections = ChapterSummary.SectionsOf(notebook).Except(["Three things to remember", "Check yourself"]);

        var questions = ChapterRecap.Of(notebook).Questions;

        Assert.NotEmpty(questions);
        Assert.All(questions, question => Assert.True(
            sections.Contains(question.Section, StringComparer.Ordinal),
            $"The \"experiment\" of {question.Cell.Id} must be the ID of a cell in the section that explains it."));
    }
}
