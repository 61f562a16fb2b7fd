using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Fundamentals.Charts;

namespace Fundamentals.Book.Pages;

/// <summary>What every page of the book has around its content.</summary>
internal static class PageFrame
{
    /// <summary>The name of the book.</summary>
    public const string BookTitle = "Distributed Systems Fundamentals";

    private const string Icon = "data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 32 32'%3E%3Ccircle cx='16' cy='16' r='11' fill='none' stroke='%230f766e' stroke-width='3'/%3E%3Ccircle cx='16' cy='5' r='4' fill='%230f766e'/%3E%3Ccircle cx='6' cy='22' r='4' fill='%23c2410c'/%3E%3Ccircle cx='26' cy='22' r='4' fill='%231d4ed8'/%3E%3C/svg%3E";

    /// <summary>Puts a page together.</summary>
    /// <param name="plan">The book.</param>
    /// <param name="file">The page's path within the book.</param>
    /// <param name="title">The page's title as plain text.</param>
    /// <param name="body">The content of the page, between the bar on top and the end.</param>
    /// <param name="abilities">What the page can do.</param>
    /// <param name="description">What a preview of a link says about the page. Default: what the book is about.</param>
    public static string Wrap(
        BookPlan plan,
        string file,
        string title,
        string body,
        PageAbilities abilities = PageAbilities.None,
        string? description = null)
    {
        // Nothing in a text can hold a hash of that text, so no script in it can pass for one of ours.
        var nonce = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(title + body)));
        var root = plan.Address(file, BookPlan.IndexFile)[..^BookPlan.IndexFile.Length];
        var fullTitle = title == BookTitle ? title : $"{title} · {BookTitle}";
        return $"""
            <!DOCTYPE html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            {OwnFile.Mark}
            <meta http-equiv="Content-Security-Policy" content="{ContentPolicy.Of(nonce, abilities)}">
            <meta http-equiv="x-dns-prefetch-control" content="off">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="color-scheme" content="light dark">
            <title>{Html.Escape(fullTitle)}</title>
            {LinkPreview.Render(plan, title, description)}<link rel="icon" href="{Icon}">
            <link rel="stylesheet" href="{root}assets/book.css">
            <script nonce="{nonce}" src="{root}assets/settings.js"{SettingsFlags(abilities)}></script>
            {Definitions(plan, file, root, nonce)}<script nonce="{nonce}" defer src="{root}assets/book.js"></script>
            <script nonce="{nonce}" defer src="{root}assets/page.js"></script>{(abilities.HasFlag(PageAbilities.Charts) ? Charts(root, nonce) : string.Empty)}
            {PlaygroundAssets(abilities, root, nonce)}{EpisodeStyles(abilities, root)}</head>
            <body>
            <a class="skip" href="#main">Skip to content</a>
            <header class="bar">
            <a class="home" href="{root}{BookPlan.IndexFile}"><img src="{Icon}" alt="" width="22" height="22"><span>{BookTitle}</span></a>
            {PlaygroundLink(plan, file)}{GlossaryLink(plan, file)}{ApiLink(plan, file)}{new PageNavigation(plan).RenderShort(file)}</header>
            {body}
            </body>
            </html>

            """.ReplaceLineEndings("\n");
    }

    private static string SettingsFlags(PageAbilities abilities) =>
        (abilities.HasFlag(PageAbilities.Present) ? " data-presentable" : string.Empty)
        + (abilities.HasFlag(PageAbilities.Episode) ? " data-playable" : string.Empty)
        + (abilities.HasFlag(PageAbilities.Live) ? " data-live" : string.Empty);

    private static string EpisodeStyles(PageAbilities abilities, string root) =>
        abilities.HasFlag(PageAbilities.Episode)
            ? $"<link rel=\"stylesheet\" href=\"{root}assets/episode.css\">\n"
            : string.Empty;

    private static string PlaygroundLink(BookPlan plan, string file) => plan.HasPlayground
        ? $"<a class=\"play\" href=\"{plan.Address(file, PlaygroundPage.File)}\">Playground</a>\n"
        : string.Empty;

    private static string PlaygroundAssets(PageAbilities abilities, string root, string nonce) =>
        abilities.HasFlag(PageAbilities.Playground)
            ? $"<link rel=\"stylesheet\" href=\"{root}assets/playground.css\">\n"
                + $"<script nonce=\"{nonce}\" defer src=\"{root}assets/playground.js\"></script>\n"
            : string.Empty;

    private static string GlossaryLink(BookPlan plan, string file) => plan.Glossary is { } glossary
        ? $"<a class=\"glossary\" href=\"{plan.Address(file, glossary.File)}\">Glossary</a>\n"
        : string.Empty;

    private static string ApiLink(BookPlan plan, string file) => plan.HasApiReference
        ? $"<a class=\"reference\" href=\"{plan.Address(file, BookPlan.ApiFile)}\" aria-label=\"API reference\">API</a>\n"
        : string.Empty;

    private static string Definitions(BookPlan plan, string file, string root, string nonce) =>
        plan.Glossary is not null && plan.Pages.Any(page => page.File == file)
            ? $"<script nonce=\"{nonce}\" defer src=\"{root}{BookPlan.DefinitionsFile}\"></script>\n"
            : string.Empty;

    private static string Charts(string root, string nonce)
    {
        var dark = JsonSerializer.Serialize(new Dictionary<string, string>(DarkPalette.Counterparts, StringComparer.Ordinal));
        return $"""

            <script type="application/json" id="dark-colors">{dark}</script>
            <script nonce="{nonce}" defer src="{root}assets/plotly-subset.js"></script>
            <script nonce="{nonce}" defer src="{root}assets/charts.js"></script>
            """;
    }
}
