using Fundamentals.Book.Episodes;

namespace Fundamentals.Book.Pages;

/// <summary>The rows of the front page's lists. FrontEnd/saved-work/page/front-page.ts adds the progress.</summary>
/// <param name="plan">The book.</param>
/// <param name="summaries">What to say about each page.</param>
/// <param name="failed">The pages whose notebook stopped at an error.</param>
internal sealed class CourseList(
    BookPlan plan, IReadOnlyDictionary<PlannedPage, ChapterSummary> summaries, IReadOnlySet<PlannedPage> failed)
{
    /// <summary>Renders a group of pages under its heading.</summary>
    /// <param name="group">The pages.</param>
    /// <param name="anchor">The heading's ID.</param>
    public string Render(PageGroup group, string anchor)
    {
        var introduction = group.Introduction is null ? string.Empty : $"<p>{group.Introduction}</p>\n";
        var rows = group.Pages.Select(page => page.Role == PageRole.Shop ? ShopRow(page) : Row(page));
        return $"""
            <h2 id="{anchor}">{group.Title}</h2>
            {introduction}<ol class="chapters">
            {string.Concat(rows)}</ol>

            """;
    }

    private string ShopRow(PlannedPage shop) => $"""
        <li id="practice" data-exercises="">
        <h3><a href="{AddressOf(shop)}">{shop.Title}</a></h3>
        <p class="outcome">Repair a real ASP.NET Core service</p>
        <p class="ways">{ReadLink(shop)}</p>
        <p class="notes"></p>
        </li>

        """;

    private string Row(PlannedPage page)
    {
        var summary = summaries[page];
        var number = page.Role == PageRole.Challenge ? summary.ExerciseIds.Split('.')[0] : page.Number;
        var outcome = page.InCourse?.Outcome ?? (page.BelongsToChallenge ? "" : IndexPage.Shortened(summary.Lead));
        var optional = page.IsOptional ? " <small>optional</small>" : string.Empty;
        return $"""
            <li{(page.IsOptional ? " class=\"optional\"" : "")} {ProgressData(page, summary)}>
            <span class="number">{number}</span>
            <h3><a href="{AddressOf(page)}">{Html.Escape(page.Title)}</a>{optional}</h3>
            <p class="outcome">{Html.Escape(outcome)}</p>
            <p class="ways">{PlayLink(page)}{ReadLink(page)}</p>
            <p class="notes">{Notes(page, summary)}</p>
            </li>

            """;
    }

    private string Notes(PlannedPage page, ChapterSummary summary)
    {
        var time = (page, summary.Stated) switch
        {
            ({ Role: PageRole.Challenge }, var stated) =>
                (stated is null ? "" : $"{stated.Reading} min for ") + Plural.Count(summary.Exercises, "stage"),
            ({ InCourse: not null }, { } stated) => $"{stated.Reading + (stated.Exercises ?? 0)} min",
            _ => IndexPage.Times(summary),
        };
        var solutions = page.InCourse is null && plan.Counterpart(page) is { } solution
            ? $" · <a href=\"{AddressOf(solution)}\" aria-label=\"Solutions: {Html.Escape(page.Title)}\">solutions</a>"
            : string.Empty;
        var failure = failed.Contains(page) ? " · <strong class=\"failed\">stopped at an error</strong>" : string.Empty;
        return time + solutions + failure;
    }

    private static string ProgressData(PlannedPage page, ChapterSummary summary)
    {
        var anchors = string.Join(' ', page.Sections.Select(MarkdownHtml.SlugOf));
        var sets = string.Join(',', summary.EarlierTicks.Select(set => string.Join(' ', set)));
        return $"data-anchors=\"{Html.Escape(anchors)}\" data-exercises=\"{summary.ExerciseIds}\""
            + (summary.OptionalIds.Length > 0 ? $" data-optional=\"{summary.OptionalIds}\"" : "")
            + (sets.Length > 0 ? $" data-earlier-ticks=\"{sets}\"" : "");
    }

    private string PlayLink(PlannedPage page)
    {
        if (!plan.HasEpisode(page))
            return string.Empty;
        var (title, screens) = page.Episode!;
        var rounds = screens.Where(screen => screen.Kind == ScreenKind.Round).Select(screen => screen.Cell);
        return $"<a class=\"episode\" href=\"{EpisodeData.AddressOf(plan, BookPlan.IndexFile, page)}\" "
            + $"title=\"{Html.Escape(title)}\" data-rounds=\"{Html.Escape(string.Join(' ', rounds))}\" "
            + $"aria-label=\"Play: {Html.Escape(page.Title)}\">Play</a>";
    }

    private string ReadLink(PlannedPage page) =>
        $"<a href=\"{AddressOf(page)}\" aria-label=\"Read: {Html.Escape(page.Title)}\">Read</a>";

    private string AddressOf(PlannedPage page) => plan.Address(BookPlan.IndexFile, page.File);
}
