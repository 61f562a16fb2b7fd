using Fundamentals.Notebooks.Documents;
using Markdig.Syntax;

namespace Fundamentals.Book.Pages;

/// <summary>The section of a chapter that leads from production problems to the experiments about them.</summary>
internal static class SymptomRoute
{
    /// <summary>The heading of that section.</summary>
    public const string Heading = "By symptom";

    /// <summary>Renders it for the front page, folded. Returns an empty string if no chapter has it.</summary>
    public static string Render(BookPlan plan)
    {
        if (plan.Chapters.FirstOrDefault(page => page.Sections.Contains(Heading)) is not { } chapter)
            return string.Empty;
        var links = new LinkResolver(plan, BookPlan.IndexFile, chapter.Notebook);
        var markdown = new MarkdownHtml(links, new Dictionary<string, string>());
        return $"""
            <nav id="routes" class="routes" aria-label="{Heading}">
            <details>
            <summary><strong>Have a production problem now?</strong></summary>
            <div class="route">
            {markdown.Render(TextIn(NotebookDocument.Load(chapter.Notebook)))}</div>
            </details>
            </nav>

            """;
    }

    /// <summary>Gets its Markdown without the heading, or an empty string if this chapter doesn't have it.</summary>
    public static string TextIn(NotebookDocument chapter)
    {
        var cells = chapter.Cells.Where(cell => cell.Kind == CellKind.Markdown);
        var text = string.Join("\n\n", cells.Select(cell => cell.Source));
        var headings = MarkdownHtml.Parse(text).OfType<HeadingBlock>()
            .SkipWhile(heading => MarkdownHtml.PlainText(heading.Inline) != Heading)
            .ToList();
        if (headings.Count == 0)
            return string.Empty;
        var end = headings.ElementAtOrDefault(1)?.Span.Start ?? text.Length;
        return text[(headings[0].Span.End + 1)..end].Trim();
    }
}
