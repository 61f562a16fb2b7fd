using System.Text;
using Fundamentals.Book.Pages;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Fundamentals.Cli.Workspaces;

/// <summary>Makes the relative paths in a course file point to the same files in a workspace.</summary>
/// <param name="names">The workspace name of each course file that is copied, by its full path.</param>
internal sealed class WorkspaceLinks(IReadOnlyDictionary<string, string> names)
{
    /// <summary>Rewrites links and images. A link to something that the workspace lacks becomes plain text.</summary>
    /// <param name="markdown">The text.</param>
    /// <param name="path">The full path of the course file that contains it.</param>
    public string RewriteMarkdown(string markdown, string path)
    {
        var edits = MarkdownHtml.Parse(markdown).Descendants<LinkInline>()
            .Where(link => link.Url is [not ('#' or '/'), ..] url && !Uri.TryCreate(url, UriKind.Absolute, out _))
            .Where(link => link.Reference is null)
            .SelectMany(link => Edits(link, path));
        var text = new StringBuilder(markdown);
        foreach (var (start, end, replacement) in edits.OrderByDescending(edit => edit.Start))
            text.Remove(start, end - start).Insert(start, replacement);
        return text.ToString();
    }

    /// <summary>Rewrites the <c>#r</c> lines of a script.</summary>
    /// <param name="code">The script.</param>
    /// <param name="path">The script's full path in the course.</param>
    public string RewriteReferences(string code, string path) => NotebookDirectives.Reference().Replace(
        code, match => Relocate(match.Groups["file"].Value, path) is { } file ? $"#r \"{file}\"" : match.Value);

    private (int Start, int End, string Replacement)[] Edits(LinkInline link, string path)
    {
        var parts = link.Url!.Split('#', 2);
        if (Relocate(Uri.UnescapeDataString(parts[0]), path) is not { } file)
            return [(link.Span.Start, link.LabelSpan.Start, ""), (link.LabelSpan.End + 1, link.Span.End + 1, "")];
        parts[0] = string.Join('/', file.Split('/').Select(Uri.EscapeDataString));
        return [(link.UrlSpan.Start, link.UrlSpan.End + 1, string.Join('#', parts))];
    }

    private string? Relocate(string relativePath, string from)
    {
        if (!names.TryGetValue(Path.GetFullPath(relativePath, Path.GetDirectoryName(from)!), out var target))
            return null;
        return Path.GetRelativePath(Path.GetDirectoryName($"./{names[from]}")!, target).Replace('\\', '/');
    }
}
