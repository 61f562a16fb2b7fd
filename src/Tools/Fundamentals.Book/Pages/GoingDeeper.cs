using Fundamentals.Book.Lessons;
using Fundamentals.Notebooks.Documents;
using Markdig.Syntax;

namespace Fundamentals.Book.Pages;

/// <summary>A chapter's optional section, whose subsections are folded. See FrontEnd/page/folds.ts.</summary>
internal static class GoingDeeper
{
    /// <summary>The level of its heading.</summary>
    public const int Level = 2;

    /// <summary>Closes what <see cref="StartFold"/> opened.</summary>
    public const string EndFold = "</details>\n</section>\n";

    private const string HeadingEnd = "</h3>";

    /// <summary>Says whether a heading starts the section.</summary>
    public static bool StartsAt(int level, string? slug) =>
        level == Level && slug?.StartsWith("going-deeper", StringComparison.Ordinal) == true;

    /// <summary>Lists the IDs of the exercises in a notebook's section, which don't count toward finishing it.</summary>
    public static IReadOnlyList<string> ExercisesIn(NotebookDocument notebook)
    {
        var headings = notebook.Cells.Where(cell => cell.Kind == CellKind.Markdown)
            .SelectMany(cell => MarkdownHtml.Parse(cell.Source).OfType<HeadingBlock>())
            .Select(heading => (heading.Level, Text: MarkdownHtml.PlainText(heading.Inline)));
        var section = headings.SkipWhile(heading => !StartsAt(heading.Level, MarkdownHtml.SlugOf(heading.Text)))
            .Skip(1).TakeWhile(heading => heading.Level > Level);
        var own = LessonExercise.In(notebook);
        return [.. section.Select(heading => ExerciseTitle.Parse(heading.Text, own)?.Id).OfType<string>()];
    }

    /// <summary>Renders the start of a subsection's fold, and returns the part's remaining HTML with it.</summary>
    /// <remarks>The heading stays outside the summary, where screen readers would treat it as a button.</remarks>
    public static (string Start, string Body) StartFold(MarkdownPart part)
    {
        var end = part.Html.IndexOf(HeadingEnd, StringComparison.Ordinal) + HeadingEnd.Length;
        var start = $"""
            <section class="deeper">
            <div class="prose">{part.Html[..end]}</div>
            <details><summary aria-describedby="{Html.Escape(part.Slug!)}">{FoldLabel.Of("Show", "Hide")}</summary>

            """;
        return (start, part.Html[end..]);
    }
}
