using System.Text.RegularExpressions;
using Fundamentals.Book.Pages;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Fundamentals.Book.Glossary;

/// <summary>A paragraph of the glossary: "<b>term</b> (also alias, alias): Definition. See chapter 02."</summary>
/// <param name="Term">The term.</param>
/// <param name="Aliases">Other names for it.</param>
/// <param name="Definition">The definition as plain text, without the links that follow it.</param>
/// <param name="Notebooks">The file names, without extensions, of the notebooks that explain the term.</param>
internal sealed partial record GlossaryEntry(
    string Term, IReadOnlyList<string> Aliases, string Definition, IReadOnlyList<string> Notebooks)
{
    /// <summary>The prefix of an entry's anchor on the glossary page.</summary>
    public const string AnchorPrefix = "term-";

    /// <summary>Reads all entries of a glossary.</summary>
    public static IReadOnlyList<GlossaryEntry> ReadAll(string markdown) =>
        [.. MarkdownHtml.Parse(markdown).Select(Read).OfType<GlossaryEntry>()];

    /// <summary>Reads one entry, or returns null if the block isn't one.</summary>
    public static GlossaryEntry? Read(Block block)
    {
        if (block is not ParagraphBlock { Inline: { FirstChild: EmphasisInline { DelimiterCount: 2 } bold } inline })
            return null;
        var term = MarkdownHtml.PlainText(bold);
        if (AfterTerm().Match(MarkdownHtml.PlainText(inline)[term.Length..]) is not { Success: true } match)
            return null;
        var notebooks = inline.Descendants<LinkInline>()
            .Select(link => Path.GetFileNameWithoutExtension((link.Url ?? string.Empty).Split('#')[0]));
        return new GlossaryEntry(
            term,
            match.Groups["aliases"].Value.Split(", ", StringSplitOptions.RemoveEmptyEntries),
            match.Groups["definition"].Value,
            [.. notebooks.Distinct(StringComparer.Ordinal)]);
    }

    [GeneratedRegex(
        @"^( \(also (?<aliases>.+?)\))?: (?<definition>.+?)( See (chapter|challenge|lab) [0-9].*)?$",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex AfterTerm();
}
