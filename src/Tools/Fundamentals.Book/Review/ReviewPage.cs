using System.Text.Json;
using Fundamentals.Book.Pages;

namespace Fundamentals.Book.Review;

/// <summary>The review's page. It holds every question, and FrontEnd/review shows the ones that are due.</summary>
internal static class ReviewPage
{
    /// <summary>The page's path within the book.</summary>
    public const string File = "review.html";

    /// <summary>The stylesheet of this page and the takeaways, which no other page needs.</summary>
    public const string Stylesheet = """<link rel="stylesheet" href="assets/review.css">""";

    /// <summary>Says whether the book has this page. A notebook with the same name takes precedence.</summary>
    public static bool IsIn(BookPlan plan) => ChaptersOf(plan).Any() && !plan.HasNotebookAt(File);

    public static string Render(BookPlan plan)
    {
        var takeaways = TakeawaysPage.IsIn(plan)
            ? $"<p>For a summary to print, see <a href=\"{TakeawaysPage.File}\">{TakeawaysPage.Title}</a>.</p>"
            : string.Empty;
        var templates =
            from chapter in ChaptersOf(plan)
            from question in chapter.Recap.Questions
            select Template(plan, chapter, question);
        var body = $"""
            {Stylesheet}
            <main id="main" class="review">
            <h1>Review</h1>
            <p>Each question comes back after a day, then a week, then a month. If you miss it, it starts over.</p>
            <div class="review-panel" tabindex="-1"><p>The review needs JavaScript.</p></div>
            <h2>Chapters in your review</h2>
            <p>Check any chapter that you studied somewhere else, such as in VS Code or Jupyter.
            Uncheck a chapter to pause its questions.</p>
            <ul class="review-chapters"></ul>
            {takeaways}
            </main>
            {RenderData(plan)}{string.Concat(templates)}
            """;
        return PageFrame.Wrap(plan, File, "Review", body, plan.Engine is null ? default : PageAbilities.Offline);
    }

    /// <summary>Lists the questions, for this page and the front page. See ReviewData in FrontEnd/contract.ts.</summary>
    public static string RenderData(BookPlan plan)
    {
        var chapters = ChaptersOf(plan).Select(chapter => new
        {
            Page = plan.Address(File, chapter.File),
            Title = chapter.NumberedTitle,
            Questions = chapter.Recap.Questions.Select(question => question.Cell.Id).Distinct(StringComparer.Ordinal),
        });
        var data = new { IsLive = plan.Engine is not null, Chapters = chapters };
        var json = Html.EscapeJson(JsonSerializer.Serialize(data, JsonSerializerOptions.Web));
        return $"<script type=\"application/json\" id=\"review-data\">{json}</script>\n";
    }

    /// <summary>Creates a renderer for parts of a chapter. Links to anything but the book's pages become text.</summary>
    public static MarkdownHtml MarkdownFor(BookPlan plan, string file, PlannedPage chapter) => new(
        new LinkResolver(plan, file, chapter.Notebook) { LeadsOnlyToPages = true },
        new Dictionary<string, string>(StringComparer.Ordinal));

    private static IEnumerable<PlannedPage> ChaptersOf(BookPlan plan) =>
        plan.Chapters.Where(chapter => chapter.Recap.Questions.Count > 0);

    private static string Template(BookPlan plan, PlannedPage chapter, ReviewQuestion question)
    {
        var part = MarkdownFor(plan, File, chapter).RenderParts(question.Cell.Source, question.Cell).Last();
        var page = plan.Address(File, chapter.File);
        var name = chapter.Number is null ? chapter.Title : $"Chapter {chapter.Number}";
        var (target, label) = question.Section is { } section
            ? ($"{page}#{MarkdownHtml.SlugOf(section)}", $"{name}, “{section}”")
            : (page, name);
        return $"""
            <template data-page="{page}" data-key="{Html.Escape(part.Question!.Key)}">
            <p class="from-chapter">{Html.Escape(chapter.NumberedTitle)}</p>
            <div class="prose {QuizQuestion.ClassName}" data-question="{Html.Escape(part.Question.ToJson())}">
            {part.Html}</div>
            <a class="experiment" href="{Html.Escape(target)}">{Html.Escape(label)}</a>
            </template>

            """;
    }
}
