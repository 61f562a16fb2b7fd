using Fundamentals.Notebooks.Documents;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Fundamentals.Book.Pages;

/// <summary>The front page's routes through the course, taken from the subsections of one section of a chapter.</summary>
internal static class FrontPageRoutes
{
    /// <summary>The heading of that section.</summary>
    public const string Heading = "Three routes through the course";

    /// <summary>Renders the routes, folded. Returns an empty string if no chapter of the book has them.</summary>
    public static string Render(BookPlan plan)
    {
        if (plan.Chapters.FirstOrDefault(page => page.Sections.Contains(Heading)) is not { } chapter)
            return string.Empty;
        var cells = NotebookDocument.Load(chapter.Notebook).Cells.Where(cell => cell.Kind == CellKind.Markdown);
        var links = new LinkResolver(plan, BookPlan.IndexFile, chapter.Notebook);
        var markdown = new MarkdownHtml(links, new Dictionary<string, string>());
        var routes = string.Concat(RoutesIn(string.Join("\n\n", cells.Select(cell => cell.Source)))
            .Select(route => RenderRoute(route.Title, route.Text, markdown)));
        return routes.Length == 0 ? string.Empty : $"""
            <nav id="routes" class="routes" aria-label="{Heading}">
            {routes}</nav>

            """;
    }

    // The first sentence moves into the summary, unless it has markup that would be lost there. A phone's
    // summaries have no room for it, so the route repeats it for them.
    private static string RenderRoute(string title, string text, MarkdownHtml markdown)
    {
        var lead = FirstSentence(text) is var sentence && text.StartsWith(sentence, StringComparison.Ordinal)
            ? sentence
            : string.Empty;

        // A remark such as "(recommended)" becomes a badge, which keeps the title short enough for a phone.
        var (name, badge) = title.Split(" (") is [var start, [.. var remark, ')']]
            ? (start, $"<small>{Html.Escape(remark)}</small> ")
            : (title, string.Empty);
        return $"""
            <details name="route">
            <summary><strong>{Html.Escape(name)}</strong> {badge}<span>{Html.Escape(lead)}</span></summary>
            <div class="route">
            <p class="route-lead">{Html.Escape(lead)}</p>
            {markdown.Render(text[lead.Length..].TrimStart())}</div>
            </details>

            """;
    }

    /// <summary>Finds each route's heading and Markdown in a chapter's text.</summary>
    public static IEnumerable<(string Title, string Text)> RoutesIn(string chapter)
    {
        var headings = MarkdownHtml.Parse(chapter).OfType<HeadingBlock>().Where(heading => heading.Level <= 3)
            .SkipWhile(heading => MarkdownHtml.PlainText(heading.Inline) != Heading).Skip(1).ToList();
        foreach (var (index, heading) in headings.TakeWhile(heading => heading.Level == 3).Index())
        {
            var end = headings.ElementAtOrDefault(index + 1)?.Span.Start ?? chapter.Length;
            yield return (MarkdownHtml.PlainText(heading.Inline), chapter[(heading.Span.End + 1)..end].Trim());
        }
    }

    /// <summary>Lists the links of a chapter's first route, up to the shop. Other chapters have none.</summary>
    public static IReadOnlyList<string> RecommendedIn(NotebookDocument chapter)
    {
        var cells = chapter.Cells.Where(cell => cell.Kind == CellKind.Markdown);
        var text = string.Join("\n\n", cells.Select(cell => cell.Source));
        if (!text.Contains(Heading, StringComparison.Ordinal))
            return [];
        var links = RoutesIn(text).Take(1).SelectMany(route => MarkdownHtml.Parse(route.Text).Descendants<LinkInline>())
            .Select(link => link.Url ?? string.Empty).ToList();
        return links[..(links.FindIndex(IsShop) + 1)];
    }

    /// <summary>Says whether a link leads to the shop, in a checkout or in a workspace.</summary>
    public static bool IsShop(string link) => link.EndsWith("shop/README.md", StringComparison.OrdinalIgnoreCase);

    private static string FirstSentence(string markdown)
    {
        var paragraph = MarkdownHtml.Parse(markdown).OfType<ParagraphBlock>().FirstOrDefault();
        var text = MarkdownHtml.PlainText(paragraph?.Inline);
        return text.IndexOf(". ", StringComparison.Ordinal) is var stop and > 0 ? text[..(stop + 1)] : text;
    }
}
