using Fundamentals.Book.Review;

namespace Fundamentals.Book.Pages;

/// <summary>The sections of the front page that follow the chapters: review, labs and reference pages.</summary>
/// <param name="plan">The book.</param>
/// <param name="summaries">What to say about each page.</param>
internal sealed class FrontPageLinks(BookPlan plan, IReadOnlyDictionary<PlannedPage, ChapterSummary> summaries)
{
    public string Render() =>
        Section("Remember", introduction: null, Review())
        + Section(
            "Labs", "The same failures on real servers. Read a saved run here, or run a lab on your machine.", Labs())
        + Section("Experiments", "Use the simulator to answer a question of your own.", Extras())
        + Section("Reference", introduction: null, References())
        + (ReviewPage.IsIn(plan) ? ReviewPage.RenderData(plan) : string.Empty);

    private static string Section(string title, string? introduction, IEnumerable<string> items)
    {
        var list = string.Concat(items);
        if (list.Length == 0)
            return string.Empty;
        return $"""
            <section class="more">
            <h2 id="{title.ToLowerInvariant()}">{title}</h2>
            {(introduction is null ? string.Empty : $"<p>{introduction}</p>")}
            <ul>
            {list}</ul>
            </section>

            """;
    }

    private IEnumerable<string> Review()
    {
        if (ReviewPage.IsIn(plan))
            yield return Item(ReviewPage.File, "Review", "Five minutes of questions from the chapters you've finished");
        if (TakeawaysPage.IsIn(plan))
            yield return Item(TakeawaysPage.File, TakeawaysPage.Title, "Every chapter on one page, to print");
    }

    private IEnumerable<string> Labs() =>
        plan.Labs.Select(lab => Item(lab.File, lab.Title, IndexPage.Times(summaries[lab])));

    private IEnumerable<string> Extras() =>
        plan.Extras.Select(extra => Item(extra.File, extra.Title, IndexPage.Times(summaries[extra])));

    private IEnumerable<string> References()
    {
        if (plan.Glossary is { } glossary)
            yield return Item(glossary.File, "Glossary", "Every term that the course defines");
        if (plan.HasApiReference)
            yield return Item(BookPlan.ApiFile, "API reference", "The libraries that the cells call");
    }

    private string Item(string file, string title, string note) =>
        $"<li><a href=\"{plan.Address(BookPlan.IndexFile, file)}\">{Html.Escape(title)}</a> "
        + $"<span>{Html.Escape(note)}</span></li>\n";
}
