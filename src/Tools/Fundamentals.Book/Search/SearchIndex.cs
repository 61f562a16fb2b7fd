using Fundamentals.Book.Pages;

namespace Fundamentals.Book.Search;

/// <summary>
/// The text that the search dialog loads. It's read from the pages in the book's folder, so rebuilding one chapter
/// keeps the others searchable. Solutions and the shop's tickets are left out, so that a search gives no answer away.
/// </summary>
internal static class SearchIndex
{
    /// <summary>The script's path within the book.</summary>
    public const string ScriptFile = "assets/search-index.js";

    private const int Version = 1;

    /// <summary>Creates the script from the pages that have been written.</summary>
    public static string Render(BookPlan plan, RenderCache cache)
    {
        var entries =
            from path in PagesOf(plan).Where(OwnFile.IsOurs)
            let address = plan.Address(BookPlan.IndexFile, Path.GetRelativePath(plan.OutputFolder, path))
            let html = File.ReadAllText(path)
            from entry in cache.GetOrAdd(["search", address, html], () => PageText.Read(address, html))
            select entry;
        return DataScript.Of("bookSearchIndex", new { Version, Entries = entries });
    }

    private static IEnumerable<string> PagesOf(BookPlan plan) =>
    [
        .. plan.Pages.Where(page => page.Role != PageRole.Solution).Select(page => plan.FullPath(page.File)),
        .. FilesIn(plan.FullPath("source"), $"*{DocumentPage.Extension}.html")
            .Where(page => Path.GetFileName(Path.GetDirectoryName(page)) != "tickets"),
        .. plan.HasApiReference ? FilesIn(plan.FullPath(BookPlan.ApiFolder), "*.html") : [],
    ];

    private static IEnumerable<string> FilesIn(string folder, string pattern)
    {
        var options =
            new EnumerationOptions { RecurseSubdirectories = true, AttributesToSkip = FileAttributes.ReparsePoint };
        return Directory.Exists(folder)
            ? Directory.GetFiles(folder, pattern, options).Order(StringComparer.Ordinal)
            : [];
    }
}
