namespace Fundamentals.Book.Pages;

/// <summary>
/// Leads from the addresses <c>releases/CHAPTER-DATE.html</c>, which readers have in bookmarks and shared links, to the
/// chapter. FrontEnd/saved-work/data/dated-pages.ts moves the work that they saved there.
/// </summary>
internal static class DatedPageRedirects
{
    // The page holds no text from a notebook, so its nonce needn't be hard to guess.
    private const string Nonce = "redirect";

    private static readonly string[] Dates =
    [
        "2026-12-25", "2026-12-26", "2026-12-28", "2026-12-29", "2026-12-31",
        "2027-01-01", "2027-01-02", "2027-01-03", "2027-01-04",
    ];

    /// <summary>Returns each redirect's path within the book, and its content. Only a live book has any.</summary>
    public static IEnumerable<(string File, string Html)> Render(BookPlan plan) =>
        from chapter in CoursePart.All.Append(CoursePart.Tour).SelectMany(part => part.Chapters)
        let name = Path.GetFileNameWithoutExtension(chapter)
        where plan.Engine is not null && plan.Pages.Any(page => page.File == $"{name}.html")
        from date in Dates
        select ($"releases/{name}-{date}.html", RedirectTo($"../{name}.html"));

    // A meta refresh would drop the fragment, which holds a shared link's code.
    private static string RedirectTo(string address) => $"""
        <!DOCTYPE html>
        <html lang="en">
        <head>
        <meta charset="utf-8">
        {OwnFile.Mark}
        <meta http-equiv="Content-Security-Policy" content="{ContentPolicy.Of(Nonce, PageAbilities.None)}">
        <title>This page has moved</title>
        <script nonce="{Nonce}">location.replace("{address}" + (location.hash || "#other-saved-work"));</script>
        </head>
        <body><a href="{address}">Go to the chapter</a></body>
        </html>

        """.ReplaceLineEndings("\n");
}
