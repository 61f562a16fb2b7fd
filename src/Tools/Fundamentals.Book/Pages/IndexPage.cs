using Fundamentals.Book.Episodes;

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
            {StartButton()}{SymptomRoute.Render(plan)}{picture}</header>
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

    private string StartButton()
    {
        if (plan.Chapters is not [var first, ..])
            return string.Empty;
        var read = plan.Address(BookPlan.IndexFile, first.File);
        var (address, label, note) = first switch
        {
            _ when plan.HasEpisode(first) =>
                (EpisodeData.AddressOf(plan, BookPlan.IndexFile, first), "Start playing", first.Episode!.Title),
            { IsTour: true } => (read, "Take the tour", CoursePart.Tour.Title),
            { Number: { } number } => (read, $"Start chapter {number}", ""),
            _ => (read, "Start reading", ""),
        };
        return $"<div class=\"start\"><a href=\"{address}\"><strong>{label}</strong> {Html.Escape(note)}</a></div>\n";
    }

    private string List(PageGroup group, int index)
    {
        var startsChapters = index == 0 && !group.Pages[0].BelongsToChallenge;
        var anchor = startsChapters ? "chapters" : MarkdownHtml.SlugOf(group.Title);
        return new CourseList(plan, summaries, failed).Render(group, anchor);
    }
}
