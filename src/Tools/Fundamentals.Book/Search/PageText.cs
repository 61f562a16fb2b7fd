using System.Text;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Fundamentals.Book.Glossary;
using Fundamentals.Book.Pages;

namespace Fundamentals.Book.Search;

/// <summary>Splits a written page into search entries. Folded text is included, except for quiz answers.</summary>
internal sealed class PageText
{
    // Enough to find an output by its message or column names, without indexing long traces.
    private const int MaxOutputLength = 600;

    // The first column of a table that leads from production problems to the sections in its last column.
    private const string SymptomHeader = "Symptom";

    private static readonly HashSet<string> Separated =
        new(["br", "p", "li", "td", "th", "div", "pre", "dt", "dd", "summary"], StringComparer.Ordinal);

    private readonly List<SearchEntry> _entries = [];
    private readonly List<SearchEntry> _symptoms = [];
    private readonly string _page;
    private readonly string _title;

    private PageText(string page, string title) => (_page, _title) = (page, title);

    /// <summary>Reads the entries of a page.</summary>
    /// <param name="page">The page's URL, relative to the book's folder.</param>
    /// <param name="html">The page.</param>
    public static IReadOnlyList<SearchEntry> Read(string page, string html)
    {
        using var document = new HtmlParser().ParseDocument(html);
        var title = (document.Title ?? page).Replace($" · {PageFrame.BookTitle}", string.Empty);
        var reader = new PageText(page, title);
        if (document.QuerySelector("main > article") is not { } article)
            return [];
        if (article.ClassList.Contains("api"))
            reader.ReadApi(article);
        else
            reader.ReadChildren(article);
        var entries = reader._entries.Where(entry => entry.Kind != "section" || entry.Passages.Count > 0);
        return [.. entries, .. reader._symptoms];
    }

    private static string TextOf(params IEnumerable<INode> nodes)
    {
        var text = new StringBuilder();
        foreach (var node in nodes)
            Append(node, text);
        return string.Join(' ', text.ToString().Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
    }

    private static void Append(INode root, StringBuilder text)
    {
        // Not recursive, because a notebook's HTML can be nested to any depth.
        var pending = new Stack<INode>([root]);
        while (pending.TryPop(out var node))
        {
            if (node is IText)
                text.Append(node.TextContent);
            if (node is not IElement element || IsLeftOut(element))
                continue;
            if (Separated.Contains(element.LocalName))
                text.Append(' ');
            for (var i = element.ChildNodes.Length - 1; i >= 0; i--)
                pending.Push(element.ChildNodes[i]);
        }
    }

    private static bool IsLeftOut(IElement element) =>
        element.LocalName == "script"
        || element.ClassName is "anchor" or "editor-only"
        || (element.LocalName == "details" && element.ParentElement!.ClassList.Contains(QuizQuestion.ClassName));

    private void ReadApi(IElement article)
    {
        foreach (var item in article.QuerySelectorAll("[data-name]"))
        {
            var anchor = item.GetAttribute("id") ?? item.FirstElementChild!.Id!;
            var entry = Start("api", item.GetAttribute("data-name")!, anchor);
            if (item.Children.FirstOrDefault(child => child.ClassName == "summary") is { } summary)
                entry.Passages.Add(new Passage(anchor, TextOf(summary)));
        }
    }

    private void ReadChildren(IElement parent)
    {
        foreach (var child in parent.Children)
        {
            if (child.ClassList.Contains("prose"))
                ReadProse(child);
            else if (child.ClassList.Contains("cell"))
                ReadCell(child);
            else
                ReadChildren(child);
        }
    }

    private void ReadProse(IElement prose)
    {
        foreach (var block in prose.Children)
        {
            var anchor = block.GetAttribute("id") ?? block.QuerySelector("[id]")?.Id;
            if (block.LocalName is "h1" or "h2" or "h3" or "h4")
                Start("section", TextOf(block), anchor ?? string.Empty);
            else if (block is { LocalName: "p", FirstElementChild: { } term } && IsTerm(anchor))
                ReadTerm(TextOf(term), block, anchor!);
            else if (block.QuerySelector("th")?.TextContent == SymptomHeader)
                _symptoms.AddRange(block.QuerySelectorAll("tbody > tr").Select(SymptomIn));
            else
                Add(anchor, TextOf(block), isCode: block.ClassName == "code" || block.LocalName == "pre");
        }

        static bool IsTerm(string? id) => id?.StartsWith(GlossaryEntry.AnchorPrefix, StringComparison.Ordinal) == true;
    }

    private void ReadTerm(string term, IElement definition, string anchor)
    {
        var entry = Start("term", term, anchor);
        entry.Passages.Add(new Passage(anchor, TextOf(definition)));
        entry.Links.AddRange(LinksIn(definition));
    }

    private SearchEntry SymptomIn(IElement row) => new("symptom", _page, _title, TextOf(row.Children[0]), string.Empty)
    {
        Passages = [new Passage(string.Empty, TextOf(row.Children.SkipLast(1)))],
        Links = [.. LinksIn(row)],
    };

    // Relative to the book's folder, like a page's own address.
    private IEnumerable<string> LinksIn(IElement block) =>
        from link in block.QuerySelectorAll("a[href*='#']")
        let target = new Url(new Url($"https://book/{_page}"), link.GetAttribute("href")!)
        select $"{target.Path}#{target.Fragment}";

    // The page's script resolves these two anchors, and opens the code or output if it's hidden.
    private void ReadCell(IElement cell)
    {
        var id = cell.GetAttribute("id");
        Add(id is null ? null : $"{id}.code", TextOf(cell.QuerySelectorAll(".code").Take(1)), isCode: true);
        // An exercise's saved verdict only says that it hasn't been solved, but a search's is worth finding.
        var isCheck = cell.Closest(".exercise") is not null && cell.QuerySelector(".outputs [role=status]") is not null;
        if (isCheck)
            return;
        var output = TextOf(cell.Children.Where(child => child.ClassList.Contains("outputs")));
        Add(id is null ? null : $"{id}.output", Shortened(output), isCode: true);

        static string Shortened(string text) =>
            text.Length <= MaxOutputLength ? text : text[..Math.Max(0, text.LastIndexOf(' ', MaxOutputLength))];
    }

    private SearchEntry Start(string kind, string title, string anchor)
    {
        _entries.Add(new SearchEntry(kind, _page, _title, title, anchor));
        return _entries[^1];
    }

    // A block without an ID is reached through the one before it.
    private void Add(string? anchor, string text, bool isCode)
    {
        if (text.Length == 0)
            return;
        var entry = _entries.Count > 0 ? _entries[^1] : Start("section", _title, string.Empty);
        entry.Passages.Add(new Passage(anchor ?? entry.Passages.LastOrDefault()?.Anchor ?? entry.Anchor, text, isCode));
    }
}
