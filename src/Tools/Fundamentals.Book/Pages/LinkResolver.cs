using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Pages;

/// <summary>
/// Turns the links of a notebook or document, which lead from one notebook or file to another, into links between pages.
/// None leads out of the book: there it would be dead as soon as the book is copied.
/// </summary>
/// <param name="plan">The book.</param>
/// <param name="page">The page that is written, as a path within the book.</param>
/// <param name="path">The full path of the notebook or document that it shows.</param>
internal sealed class LinkResolver(BookPlan plan, string page, string path)
{
    private static readonly string[] SourceExtensions = [".cs", ".csx", DocumentPage.Extension];
    private static readonly string[] Schemes = [Uri.UriSchemeHttp, Uri.UriSchemeHttps, Uri.UriSchemeMailto];

    private readonly string _folder = Path.GetDirectoryName(path)!;

    /// <summary>Gets the source files and documents that the page links to: the files to show, and the pages to show them on.</summary>
    public Dictionary<string, string> Sources { get; } = new(StringComparer.Ordinal);

    /// <summary>Gets a value indicating whether a link to any file but a notebook of the book becomes text.</summary>
    public bool LeadsOnlyToPages { get; init; }

    /// <summary>Gets the links that lead nowhere, as written.</summary>
    public List<string> Broken { get; } = [];

    /// <summary>Finds the address that a link has on the page; null where it leads to something that is neither a page of the book nor on the web.</summary>
    /// <param name="link">The link as written.</param>
    /// <param name="text">
    /// The link's text. If it's a heading in the linked notebook, the link leads to that section. Notebooks can't use
    /// a fragment for that, because each editor resolves it differently.
    /// </param>
    public string? Resolve(string link, string? text = null)
    {
        ArgumentNullException.ThrowIfNull(link);
        if (link.Length == 0 || link[0] == '#')
            return link;
        if (IsFromRoot(link))
            return null;
        if (Uri.TryCreate(link, UriKind.Absolute, out var address))
            return Schemes.Contains(address.Scheme, StringComparer.Ordinal) ? link : null;
        var (file, fragment) = Split(link);
        var target = PathOf(file);
        if (target is not null && plan.PageOf(target) is { } other)
            return plan.Address(page, other.File) + (fragment.Length > 0 ? fragment : SectionFragment(other, text));
        if (LeadsOnlyToPages)
            return null;
        if (!Path.Exists(target))
        {
            Broken.Add(link);
            return link;
        }

        if (PlaygroundPage.RunAddress(plan, page, target, fragment, text) is { } run)
            return run;
        if (SourcePageOf(target) is not { } source)
            return null;
        return plan.Address(page, source) + (DocumentPage.IsOf(target) ? fragment : FirstLine(fragment));
    }

    /// <summary>Gets the picture that a link names: its own bytes where it is a small local file, so that pages can be moved.</summary>
    /// <param name="link">The link as written.</param>
    public string ResolveImage(string link)
    {
        if (IsFromRoot(link) || Uri.TryCreate(link, UriKind.Absolute, out _))
            return link;
        var target = PathOf(Split(link).File);
        if (!File.Exists(target) || !InputFile.HasContent(target) || RepositoryFiles.Find(plan.RepositoryRoot ?? _folder, target) is not { } file || EmbeddedPicture.TypeOf(file) is not { } type)
            return Resolve(link) ?? link;
        return EmbeddedPicture.Address(type, Convert.ToBase64String(InputFile.ReadBytes(file)))!;
    }

    // Uri takes such a link for an absolute address on Unix, but not on Windows.
    private static bool IsFromRoot(string link) => link.StartsWith('/');

    private static (string File, string Fragment) Split(string link)
    {
        var hash = link.IndexOf('#', StringComparison.Ordinal);
        return hash < 0 ? (link, string.Empty) : (link[..hash], link[hash..]);
    }

    private static string SectionFragment(PlannedPage target, string? text) =>
        text is not null && target.Sections.Contains(text, StringComparer.Ordinal)
            ? $"#{MarkdownHtml.SlugOf(text)}"
            : string.Empty;

    // "#L10-L20", as on GitHub, leads to the first of these lines.
    private static string FirstLine(string fragment) => fragment.Split('-')[0];

    // Null where no file can have the name.
    private string? PathOf(string file) =>
        Uri.UnescapeDataString(file) is var name && !name.Contains('\0') ? Path.GetFullPath(name, _folder) : null;

    private string? SourcePageOf(string target)
    {
        if (plan.RepositoryRoot is null || RepositoryFiles.Find(plan.RepositoryRoot, target) is not { } source)
            return null;
        return SourceExtensions.Contains(Path.GetExtension(source), StringComparer.Ordinal)
            ? Sources[source] = plan.SourcePageOf(source)
            : null;
    }
}
