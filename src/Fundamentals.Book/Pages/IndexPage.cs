using System.Globalization;
using System.Text;

namespace Fundamentals.Book.Pages;

/// <summary>The table of contents.</summary>
/// <param name="plan">The book.</param>
/// <param name="summaries">What to say about each page.</param>
/// <param name="failed">The pages whose notebook stopped at an error.</param>
internal sealed class IndexPage(BookPlan plan, IReadOnlyDictionary<PlannedPage, ChapterSummary> summaries, IReadOnlySet<PlannedPage> failed)
{
    private const int LongestLead = 240;

    public string Render()
    {
        var cover = BookAssets.ReadText("cover.svg");
        var picture = plan.HasPlayground ? PlaygroundPage.RenderCompact(plan, cover) : cover;
        var groups = string.Concat(ReadingOrder.GroupsOf(plan).Select(List));
        var body = $"""
            <main id="main" class="index">
            <header class="cover">
            <h1>{PageFrame.BookTitle}</h1>
            <p>Break a distributed system on purpose, see what went wrong, and learn to prevent it in your own services. {(plan.Engine is null ? "Every chapter is a C# notebook." : "The C# runs in your browser.")}</p>
            {WaysIn()}{SymptomRoute.Render(plan)}{picture}</header>
            {groups}{new FrontPageLinks(plan, summaries).Render()}</main>
            """;
        var abilities = plan.HasPlayground ? PageAbilities.Playground : PageAbilities.None;
        return PageFrame.Wrap(plan, BookPlan.IndexFile, PageFrame.BookTitle, body, abilities);
    }

    /// <summary>Shortens a paragraph to the whole sentences that fit, at least one.</summary>
    internal static string Shortened(string text)
    {
        var end = text.Length;
        while (end > LongestLead && text.LastIndexOf(". ", end - 2, StringComparison.Ordinal) is var stop and > 0)
            end = stop + 1;
        return text[..end];
    }

    /// <summary>Says how long a chapter takes, and how many exercises it has.</summary>
    internal static string Times(ChapterSummary summary)
    {
        // The stated time is for the core path.
        var optional = summary.OptionalIds.Split(' ', StringSplitOptions.RemoveEmptyEntries).Length;
        var exercises = Plural.Count(summary.Exercises - optional, "exercise");
        if (summary.Stated is { } stated)
            return stated.Exercises is { } minutes ? $"{stated.Reading} min + {minutes} min for {exercises}" : $"{stated.Reading} min";
        var reading = $"{Plural.Count(summary.Minutes, "minute")} to read";
        return summary.Exercises > 0 ? $"{reading} · {exercises}" : reading;
    }

    private string WaysIn()
    {
        var tour = plan.Chapters.FirstOrDefault(page => page.IsTour);
        var links = new StringBuilder();
        if (tour is not null)
            links.Append(WayIn(tour, CoursePart.Tour.Title, "Take the tour"));
        if (plan.Chapters.FirstOrDefault(page => !page.IsTour) is { } first)
        {
            var start = first.Number is null ? "Start reading" : $"Start chapter {first.Number}";
            links.Append(tour is null ? WayIn(first, start, note: "") : WayIn(first, CoursePart.CourseTitle, start));
        }

        return links.Length == 0 ? string.Empty : $"<div class=\"start\">\n{links}</div>\n";
    }

    private string WayIn(PlannedPage page, string label, string note) =>
        $"<a href=\"{plan.Address(BookPlan.IndexFile, page.File)}\"><strong>{label}</strong> {note}</a>\n";

    private string List(PageGroup group, int index)
    {
        var startsChapters = index == 0 && !group.Pages[0].BelongsToChallenge;
        var anchor = startsChapters ? "chapters" : MarkdownHtml.SlugOf(group.Title);
        var introduction = group.Introduction is null ? string.Empty : $"<p>{group.Introduction}</p>\n";
        var entries = group.Pages
            .Select(page => page.Role == PageRole.Shop ? ShopEntry(page) : Entry(page, isBrief: true));
        return $"""
            <h2 id="{anchor}">{group.Title}</h2>
            {introduction}<ol class="chapters brief">
            {string.Concat(entries)}</ol>

            """;
    }

    private static string StageTimes(ChapterSummary summary) =>
        (summary.Stated is { } stated ? $"{stated.Reading} min for " : string.Empty) + Plural.Count(summary.Exercises, "stage");

    private string ShopEntry(PlannedPage shop) => $"""
        <li id="practice" data-exercises="">
        <h3><a href="{plan.Address(BookPlan.IndexFile, shop.File)}">{shop.Title}</a></h3>
        <p>Use what you've learned on a real ASP.NET Core service, on your own machine.</p>
        <p class="notes">Support tickets with failing tests</p>
        </li>

        """;

    private string Entry(PlannedPage page, bool isBrief)
    {
        var summary = summaries[page];
        var notes = new StringBuilder();
        notes.Append(page.Role == PageRole.Challenge ? StageTimes(summary) : Times(summary));
        if (plan.Counterpart(page) is { } solution)
            notes.Append(CultureInfo.InvariantCulture, $" · <a href=\"{plan.Address(BookPlan.IndexFile, solution.File)}\" aria-label=\"Solutions: {Html.Escape(page.Title)}\">solutions</a>");
        if (failed.Contains(page))
            notes.Append(" · <strong class=\"failed\">stopped at an error</strong>");
        var number = page.Role == PageRole.Challenge ? summary.ExerciseIds.Split('.')[0] : page.Number;
        var optional = summary.OptionalIds.Length > 0 ? $" data-optional=\"{summary.OptionalIds}\"" : "";
        var sets = string.Join(',', summary.EarlierTicks.Select(set => string.Join(' ', set)));
        var earlierTicks = sets.Length > 0 ? $" data-earlier-ticks=\"{sets}\"" : "";
        var anchors = string.Join(' ', page.Sections.Select(MarkdownHtml.SlugOf));
        var teaser = isBrief ? "" : $"<p>{Html.Escape(Shortened(summary.Lead))}</p>\n";
        return $"""
            <li data-anchors="{Html.Escape(anchors)}" data-exercises="{summary.ExerciseIds}"{optional}{earlierTicks}>
            <span class="number">{number}</span>
            <h3><a href="{plan.Address(BookPlan.IndexFile, page.File)}">{Html.Escape(page.Title)}</a></h3>
            {teaser}<p class="notes">{notes}</p>
            </li>

            """;
    }
}
