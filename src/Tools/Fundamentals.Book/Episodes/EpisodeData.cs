using System.Text.Json;
using System.Text.Json.Serialization;
using Fundamentals.Book.Pages;

namespace Fundamentals.Book.Episodes;

/// <summary>Hands an episode to its page. See <c>EpisodeData</c> in FrontEnd/episode/contract.ts.</summary>
/// <param name="plan">The book.</param>
/// <param name="page">The chapter's page.</param>
/// <param name="markdown">Renders the episode's texts.</param>
internal sealed class EpisodeData(BookPlan plan, PlannedPage page, MarkdownHtml markdown)
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    /// <summary>Gets the address of a page's episode, as seen from another file of the book.</summary>
    public static string AddressOf(BookPlan plan, string fromFile, PlannedPage page) =>
        $"{plan.Address(fromFile, page.File)}?play";

    /// <summary>Renders it as a script element.</summary>
    public string ToHtml(Episode episode)
    {
        var following = plan.Chapters.SkipWhile(chapter => chapter.File != page.File).Skip(1);
        var next = following.FirstOrDefault(plan.HasEpisode);
        var data = new
        {
            episode.Title,
            Chapter = page.NumberedTitle,
            Screens = episode.Screens.Select(Render),
            Next = next is null ? null : new { next.Episode!.Title, Address = AddressOf(plan, page.File, next) },
        };
        var json = Html.EscapeJson(JsonSerializer.Serialize(data, Json));
        return $"<script type=\"application/json\" id=\"episode-data\">{json}</script>\n";
    }

    private object Render(Screen screen) => new
    {
        screen.Id,
        screen.Kind,
        screen.Cell,
        screen.Goal,
        screen.Fix,
        screen.Words.Title,
        screen.Words.Next,
        Story = Render(screen.Words.Story),
        Lesson = Render(screen.Words.Lesson),
        Hint = Render(screen.Words.Hint),
        Takeaway = Render(screen.Words.Takeaway),
        Misses = screen.Words.Misses.Select(miss => miss with { Say = markdown.Render(miss.Say) }),
        Checks = Render(screen.Words.Checks),
        Listings = string.Concat(screen.Listings.Select(code => markdown.Render($"````csharp\n{code}\n````"))),
    };

    private string? Render(string? text) => text is null ? null : markdown.Render(text);
}
