using System.Text.RegularExpressions;

namespace Fundamentals.Book.Pages;

/// <summary>
/// What <c>serve</c> sends for a page while it's still building the book. None of this is written to disk. See
/// FrontEnd/draft/main.ts.
/// </summary>
internal static partial class DraftPage
{
    /// <summary>The path at which the server has <see cref="Script"/>.</summary>
    public const string ScriptPath = "/serve/draft.js";

    /// <summary>Gets the script that follows the build and tells the reader about it.</summary>
    public static string Script => BookAssets.ReadText("draft.js");

    [GeneratedRegex("""(?<policy>default-src 'none'; script-src 'nonce-(?<nonce>\w+)'[^"]*)">""", RegexOptions.None, -1)]
    private static partial Regex Policy { get; }

    /// <summary>Adds the script to a page, ahead of its own scripts, and lets it ask the server about the build.</summary>
    /// <param name="html">The page.</param>
    /// <param name="build">The build's ID, in letters and digits.</param>
    public static string Of(string html, string build) => Policy.Replace(
        html,
        $$"""
        ${policy}; connect-src 'self'">
        <script nonce="${nonce}" defer src="{{ScriptPath}}" data-build="{{build}}"></script>
        """,
        count: 1);

    /// <summary>Renders the stand-in for a page that hasn't been written yet.</summary>
    /// <param name="build">The build's ID, in letters and digits.</param>
    public static string Placeholder(string build) => Of(
        $"""
        <!DOCTYPE html>
        <html lang="en" data-placeholder>
        <head>
        <meta charset="utf-8">
        <meta http-equiv="Content-Security-Policy" content="{ContentPolicy.Of(build, PageAbilities.None)}">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta name="color-scheme" content="light dark">
        <title>Not written yet · {PageFrame.BookTitle}</title>
        <link rel="icon" href="data:,">
        <link rel="stylesheet" href="/assets/book.css">
        <script nonce="{build}" src="/assets/settings.js"></script>
        </head>
        <body>
        <header class="bar"><a class="home" href="/"><span>{PageFrame.BookTitle}</span></a></header>
        <main class="index">
        <h1>This page isn't written yet</h1>
        <p>The chapters come first, and the other pages follow. This one opens by itself when it's ready.</p>
        <p><a href="/">Go to the front page</a></p>
        </main>
        </body>
        </html>
        """,
        build);
}
