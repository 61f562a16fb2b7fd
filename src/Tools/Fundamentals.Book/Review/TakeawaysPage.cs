using Fundamentals.Book.Pages;

namespace Fundamentals.Book.Review;

/// <summary>One printable page with every chapter's takeaways and code review checks.</summary>
internal static class TakeawaysPage
{
    /// <summary>The page's path within the book.</summary>
    public const string File = "takeaways.html";

    public const string Title = "Takeaways and code review checks";

    /// <summary>Says whether the book has this page. A notebook with the same name takes precedence.</summary>
    public static bool IsIn(BookPlan plan) => ChaptersOf(plan).Any() && !plan.HasNotebookAt(File);

    public static string Render(BookPlan plan)
    {
        var body = $"""
            {ReviewPage.Stylesheet}
            <main id="main" class="takeaways">
            <h1>{Title}</h1>
            <p>What to remember from each chapter of {PageFrame.BookTitle}, and what to look for in a pull request.</p>
            {string.Concat(ChaptersOf(plan).Select(chapter => Section(plan, chapter)))}</main>
            """;
        return PageFrame.Wrap(plan, File, Title, body);
    }

    private static IEnumerable<PlannedPage> ChaptersOf(BookPlan plan) =>
        plan.Chapters.Where(chapter => chapter.Recap.Takeaways.Length + chapter.Recap.Checks.Length > 0);

    private static string Section(BookPlan plan, PlannedPage chapter)
    {
        var markdown = ReviewPage.MarkdownFor(plan, File, chapter);
        var checks = chapter.Recap.Checks.Length > 0
            ? $"<div class=\"checks\">\n{markdown.Render(chapter.Recap.Checks)}</div>\n"
            : string.Empty;
        return $"""
            <section>
            <h2><a href="{plan.Address(File, chapter.File)}">{Html.Escape(chapter.NumberedTitle)}</a></h2>
            {markdown.Render(chapter.Recap.Takeaways)}{checks}</section>

            """;
    }
}
