using System.Globalization;
using System.Text;

namespace Fundamentals.Book.Pages;

/// <summary>The list of the sections of a page.</summary>
internal static class PageContents
{
    /// <summary>Renders the list; empty where a page has fewer than two sections.</summary>
    public static string Render(IReadOnlyList<PageHeading> headings)
    {
        var sections = headings.Where(heading => heading.Level is 2 or 3).ToArray();
        if (sections.Length < 2)
            return string.Empty;
        var items = new StringBuilder();
        if (sections.Any(section => GoingDeeper.StartsAt(section.Level, section.Slug)))
            items.Append("<li class=\"group\">Core path</li>\n");
        var isOptional = false;
        foreach (var section in sections)
        {
            if (section.Level == GoingDeeper.Level)
                isOptional = GoingDeeper.StartsAt(section.Level, section.Slug);
            if (section.Level == GoingDeeper.Level && isOptional)
                items.Append("<li class=\"group\">Optional</li>\n");
            var classes = $"level-{section.Level}{(isOptional ? " optional" : string.Empty)}";
            var link = $"<a href=\"#{Html.Escape(section.Slug)}\">{Html.Escape(section.Text)}</a>";
            items.Append(CultureInfo.InvariantCulture, $"<li class=\"{classes}\">{link}</li>\n");
        }

        return $"""
            <nav class="contents" aria-label="On this page">
            <details open><summary>On this page</summary>
            <ol>
            {items}</ol>
            </details>
            </nav>
            """;
    }
}
