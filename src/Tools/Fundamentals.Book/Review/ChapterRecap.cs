using System.Text.RegularExpressions;
using Fundamentals.Book.Pages;
using Fundamentals.Notebooks.Documents;
using Markdig.Extensions.Tables;
using Markdig.Syntax;

namespace Fundamentals.Book.Review;

/// <summary>What a chapter contributes to the review and the takeaways. docs/writing-a-chapter.md has the markers.</summary>
/// <param name="Questions">The well-formed multiple-choice questions of its core path.</param>
/// <param name="Takeaways">The Markdown under "Three things to remember", or an empty string.</param>
/// <param name="Checks">The Markdown of its code review checks, or an empty string.</param>
internal sealed partial record ChapterRecap(IReadOnlyList<ReviewQuestion> Questions, string Takeaways, string Checks)
{
    /// <summary>The recap of a page that isn't a chapter.</summary>
    public static readonly ChapterRecap None = new([], string.Empty, string.Empty);

    private const string ExperimentKey = "experiment";

    public static ChapterRecap Of(NotebookDocument chapter)
    {
        var cells = WorkspaceFolds.RemoveFromQuestions(chapter).Cells
            .Where(cell => cell.Kind == CellKind.Markdown).ToList();
        var questions =
            from cell in cells.TakeWhile(cell => !StartsGoingDeeper(cell))
            where QuizQuestion.Mark(cell, MarkdownHtml.Parse(cell.Source), out _) is not null
            select new ReviewQuestion(cell, SectionOf(chapter, cell.Metadata[ExperimentKey]?.ToString()));

        var text = string.Join("\n\n", cells.Select(cell => cell.Source));
        var blocks = MarkdownHtml.Parse(text);
        var takeaways = BlocksUnder("Three things to remember", blocks).Select(block => SourceOf(block, text));
        var checks = ChecksIn([.. BlocksUnder("In your service", blocks)], text);
        return new ChapterRecap([.. questions], string.Join("\n\n", takeaways), string.Join("\n\n", checks));
    }

    private static bool StartsGoingDeeper(Cell cell) => MarkdownHtml.Parse(cell.Source).OfType<HeadingBlock>()
        .Any(heading => GoingDeeper.StartsAt(heading.Level, MarkdownHtml.SlugOf(MarkdownHtml.PlainText(heading.Inline))));

    // Questions name a cell instead of a heading, because a cell's ID survives rewording and renumbering.
    private static string? SectionOf(NotebookDocument chapter, string? cellId)
    {
        var index = cellId is null ? -1 : chapter.Cells.ToList().FindIndex(cell => cell.Id == cellId);
        return chapter.Cells.Take(index + 1).Where(cell => cell.Kind == CellKind.Markdown).Reverse()
            .SelectMany(cell => MarkdownHtml.Parse(cell.Source).OfType<HeadingBlock>().Reverse())
            .Where(heading => heading.Level > 1 && !ExerciseHeading.Is(heading))
            .Select(heading => MarkdownHtml.PlainText(heading.Inline))
            .FirstOrDefault();
    }

    private static IEnumerable<Block> BlocksUnder(string title, MarkdownDocument blocks) => blocks
        .SkipWhile(block => block is not HeadingBlock { Level: 2 } heading
            || !MarkdownHtml.PlainText(heading.Inline).Contains(title, StringComparison.Ordinal))
        .Skip(1)
        .TakeWhile(block => block is not HeadingBlock { Level: <= 2 });

    private static IEnumerable<string> ChecksIn(IReadOnlyList<Block> blocks, string text)
    {
        foreach (var (index, block) in blocks.Index().Where(entry => entry.Item is ParagraphBlock))
        {
            var sentences = SentenceGap().Split(SourceOf(block, text));
            var check = string.Join(' ', sentences.SkipWhile(sentence => !MentionOfReview().IsMatch(sentence)));
            if (check.Length == 0)
                continue;
            yield return check;
            if (blocks.ElementAtOrDefault(index + 1) is (ListBlock or Table) and var details)
                yield return SourceOf(details, text);
        }
    }

    // Whole lines, because a table's span leaves out its outer pipes.
    private static string SourceOf(Block block, string text)
    {
        var start = text.LastIndexOf('\n', block.Span.Start) + 1;
        var end = text.IndexOf('\n', block.Span.End);
        return text[start..(end < 0 ? text.Length : end)];
    }

    [GeneratedRegex(@"(?<=[.?!])\s+", RegexOptions.None, 1000)]
    private static partial Regex SentenceGap();

    [GeneratedRegex(@"\b(code|design) review\b", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex MentionOfReview();
}

/// <summary>A question for the review.</summary>
/// <param name="Cell">Its Markdown cell.</param>
/// <param name="Section">The heading above the experiment that explains it, or null if it names no such cell.</param>
internal sealed record ReviewQuestion(Cell Cell, string? Section);
