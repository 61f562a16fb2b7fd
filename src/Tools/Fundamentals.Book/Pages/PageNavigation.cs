using System.Text;
using Fundamentals.Book.Review;

namespace Fundamentals.Book.Pages;

/// <summary>The ways on from a page: the chapters before and after it, its solutions.</summary>
/// <param name="plan">The book.</param>
internal sealed class PageNavigation(BookPlan plan)
{
    /// <summary>Renders them with their titles, for the end of a page. Those before and after are the ones the arrow keys take.</summary>
    public string Render(PlannedPage page)
    {
        var (before, after) = Neighbours(page);
        var links = new StringBuilder();
        var back = page.Role == PageRole.Solution ? "Back to the" : "Previous";
        if (before is not null)
            links.Append(Link(page, before, "previous", before.IsTour ? back : $"{back} {NounFor(before)}"));
        if (after is not null)
            links.Append(Link(page, after, "next", page.IsTour ? CoursePart.CourseTitle : $"Next {NounFor(after)}"));
        links.Append(OtherWaysOn(page, after));
        if (page.Role != PageRole.Solution && plan.Counterpart(page) is { } solution)
            links.Append(Link(page, solution, "other", "Solutions"));
        if (page.Recap.Questions.Count > 0 && ReviewPage.IsIn(plan))
            links.Append(ReviewLink(page));
        return $"""
            <nav class="pager" aria-label="Other pages">
            {links}<a class="other" href="{plan.Address(page.File, BookPlan.IndexFile)}"><span>Contents</span>All chapters</a>
            </nav>
            """;
    }

    /// <summary>Renders where to go after a chapter's core path, or nothing for a page outside the course.</summary>
    public string RenderWayOn(PlannedPage page)
    {
        if (page.InCourse is null || Neighbours(page).After is not { } after)
            return string.Empty;
        return $"""
            <nav class="way-on" aria-label="After the core path">
            {Link(page, after, "onward", $"You've reached the end of the core path. Next {NounFor(after)}")}
            {OtherWaysOn(page, after)}</nav>

            """;
    }

    /// <summary>Renders the pages before and after as two arrows, for the bar on top; nothing where there are none.</summary>
    /// <param name="file">The page's path within the book.</param>
    public string RenderShort(string file)
    {
        if (plan.Pages.FirstOrDefault(each => each.File == file) is not { } page)
            return string.Empty;
        var (before, after) = Neighbours(page);
        if (before is null && after is null)
            return string.Empty;
        return $"""
            <nav class="steps" aria-label="Previous and next">
            {Arrow(file, before, "prev", "Previous", "←")}{Arrow(file, after, "next", "Next", "→")}</nav>

            """;
    }

    /// <summary>Renders the way back to the contents, for pages that are not in them.</summary>
    /// <param name="file">The page's path within the book.</param>
    public string RenderBack(string file) =>
        $"<nav class=\"back\" aria-label=\"Back\"><a href=\"{plan.Address(file, BookPlan.IndexFile)}\">All chapters</a></nav>";

    private static string NounFor(PlannedPage page) => page.Role switch
    {
        PageRole.Lab => "lab",
        PageRole.Extra => "experiment",
        PageRole.Challenge => "challenge",
        PageRole.Shop => "step",
        _ => "chapter",
    };

    private (PlannedPage? Before, PlannedPage? After) Neighbours(PlannedPage page)
    {
        if (page.Role == PageRole.Solution)
            return (plan.Counterpart(page), null);
        var pages = page.Role switch
        {
            PageRole.Lab => plan.Labs,
            PageRole.Extra => plan.Extras,
            _ => [.. ReadingOrder.PagesOf(plan).Where(IsOnTheWay)],
        };
        var at = pages.IndexOf(page);
        return (at > 0 ? pages[at - 1] : null, at + 1 < pages.Length ? pages[at + 1] : null);

        bool IsOnTheWay(PlannedPage other) => other.Role != PageRole.Solution && (page.IsOptional || !other.IsOptional);
    }

    private string OtherWaysOn(PlannedPage page, PlannedPage? after)
    {
        if (page.InCourse is not { } chapter)
            return string.Empty;
        var links = new StringBuilder();
        if (plan.Chapters.FirstOrDefault(other => Path.GetFileName(other.Notebook) == chapter.AlsoLeadsTo) is { } ready)
            links.Append(Link(page, ready, "other", "You're also ready for"));
        var following = plan.Chapters.ElementAtOrDefault(plan.Chapters.IndexOf(page) + 1);
        if (following is { IsOptional: true } && following != after)
            links.Append(Link(page, following, "other", "Optional"));
        return links.ToString();
    }

    private string Link(PlannedPage from, PlannedPage to, string kind, string label) =>
        $"<a class=\"{kind}\" href=\"{plan.Address(from.File, to.File)}\"><span>{label}</span>{Html.Escape(to.NumberedTitle)}</a>\n";

    // FrontEnd/review/chapter-note.ts knows by this link that the page's questions belong in the review.
    private string ReviewLink(PlannedPage from) =>
        $"<a class=\"other review\" href=\"{plan.Address(from.File, ReviewPage.File)}\">"
        + "<span>Review</span>Questions from finished chapters</a>\n";

    private string Arrow(string file, PlannedPage? to, string rel, string word, string sign) => to is null
        ? string.Empty
        : $"<a rel=\"{rel}\" href=\"{plan.Address(file, to.File)}\" title=\"{word}: {Html.Escape(to.NumberedTitle)}\" aria-label=\"{word}: {Html.Escape(to.NumberedTitle)}\">{sign}</a>\n";
}
