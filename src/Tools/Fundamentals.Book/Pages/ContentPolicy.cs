namespace Fundamentals.Book.Pages;

/// <summary>
/// The content security policy of a page: should anything hostile get past <see cref="SafeHtml"/>, a browser runs no script
/// but the book's own, and asks no address for anything.
/// </summary>
internal static class ContentPolicy
{
    private const PageAbilities NeedWorkers = PageAbilities.Live | PageAbilities.Playground | PageAbilities.Offline;

    /// <summary>Gives the policy of a page.</summary>
    /// <param name="nonce">The word that each script of the book has with it; nothing else on the page may know it.</param>
    /// <param name="abilities">What the page can do.</param>
    public static string Of(string nonce, PageAbilities abilities) => string.Join("; ",
    [
        "default-src 'none'",
        // By a word, since a browser checks no hashes of files that it reads from disk.
        $"script-src 'nonce-{nonce}'{(abilities.HasFlag(PageAbilities.CompiledCharts) ? " 'unsafe-eval'" : string.Empty)}",
        "style-src 'self' file: 'unsafe-inline'",
        // Charts are saved as pictures by way of a blob.
        "img-src data: blob:",
        "base-uri 'none'",
        "form-action 'none'",
        // Cells run in a worker, which fetches its own files. The page itself still asks no address for anything.
        .. (abilities & NeedWorkers) != PageAbilities.None ? (string[])["worker-src 'self'"] : [],
    ]);
}
