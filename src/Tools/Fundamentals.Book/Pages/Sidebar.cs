namespace Fundamentals.Book.Pages;

/// <summary>The navigation beside a page's text, or above it on a narrow screen.</summary>
internal static class Sidebar
{
    /// <summary>Renders the book's chapters and the page's sections, or nothing if neither offers a choice.</summary>
    /// <param name="plan">The book.</param>
    /// <param name="file">The page's path within the book.</param>
    /// <param name="sections">The list from <see cref="PageContents"/>.</param>
    public static string Render(BookPlan plan, string file, string sections) =>
        Wrap(ChapterList(plan, file) + sections);

    /// <summary>Renders a sidebar with these lists, or nothing if there are none.</summary>
    public static string Wrap(string lists) =>
        lists.Length == 0 ? string.Empty : $"<div class=\"sidebar\">\n{lists}\n</div>";

    private static string ChapterList(BookPlan plan, string file)
    {
        var groups = ReadingOrder.GroupsOf(plan);
        if (groups.Sum(group => group.Pages.Count) < 2)
            return string.Empty;
        return $"""
            <nav class="chapter-list" aria-label="Chapters">
            <details><summary>Chapters</summary>
            <ol>
            {string.Concat(groups.Select(Items))}</ol>
            </details>
            </nav>

            """;

        string Items(PageGroup group)
        {
            var heading = groups.Count > 1 ? $"<li class=\"group\">{group.Title}</li>\n" : string.Empty;
            return heading + string.Concat(group.Pages.Select(Item));
        }

        string Item(PlannedPage page)
        {
            var current = page.File == file ? " aria-current=\"page\"" : string.Empty;
            var address = plan.Address(file, page.File);
            var optional = page.IsOptional ? " <small>optional</small>" : string.Empty;
            return $"<li><a href=\"{address}\"{current}>{Html.Escape(page.NumberedTitle)}{optional}</a></li>\n";
        }
    }
}
