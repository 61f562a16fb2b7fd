using System.Collections.Immutable;
using System.Globalization;
using Fundamentals.Book.Glossary;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using Markdig;
using Markdig.Extensions.Tables;
using Markdig.Helpers;
using Markdig.Renderers;
using Markdig.Renderers.Html;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Fundamentals.Book.Pages;

/// <summary>The Markdown of one page as HTML, with anchors at headings and links that lead to pages.</summary>
/// <param name="links">Where links lead.</param>
/// <param name="code">Colours the C# of fenced blocks; the key is the block's text.</param>
internal sealed class MarkdownHtml(LinkResolver links, IReadOnlyDictionary<string, string> code)
{
    private static readonly MarkdownPipeline Pipeline = new MarkdownPipelineBuilder()
        .UsePipeTables().UseEmphasisExtras().UseTaskLists().UseAutoLinks().UseFootnotes().UseDefinitionLists().UseAlertBlocks()
        .UsePreciseSourceLocation()
        .Build();

    internal const int LowestSection = 4;

    private readonly HashSet<string> _slugs = new(StringComparer.Ordinal);
    private readonly List<string> _unread = [];
    private readonly List<string> _questionProblems = [];
    private int _passageCount;

    /// <summary>Gets a value indicating whether each block of a cell gets an ID for search results.</summary>
    public bool AnchorsCells { get; init; }

    /// <summary>Gets what makes the rendered HTML safe. Default: <see cref="SafeHtml.Of"/>.</summary>
    public Func<string, string> Sanitize { get; init; } = SafeHtml.Of;

    /// <summary>Gets what gives a heading's text a second anchor, or null for none.</summary>
    public Func<string, string?> AliasOf { get; init; } = _ => null;

    /// <summary>Gets the headings met so far, for the list of what is on the page.</summary>
    public List<PageHeading> Headings { get; } = [];

    /// <summary>Gets what was wrong with the texts so far, to be read after the name of what they stand in.</summary>
    public ImmutableArray<string> Problems =>
    [
        .. links.Broken.Distinct(StringComparer.Ordinal).Select(link => $"links to {link}, which does not exist"),
        .. _unread.Select(text => $"has Markdown that is nested too deeply, so it is shown as plain text: {text[..Math.Min(text.Length, 40)]}"),
        .. _questionProblems,
    ];

    /// <summary>Reads Markdown without rendering it. What is nested too deeply to be read is one block, as it was written.</summary>
    public static MarkdownDocument Parse(string markdown)
    {
        try
        {
            return Markdown.Parse(markdown, Pipeline);
        }
        catch (ArgumentException)
        {
            return new UnreadDocument(markdown);
        }
    }

    /// <summary>Gets the C# of the fenced blocks in a text.</summary>
    public static IEnumerable<string> CodeBlocks(string markdown) =>
        Parse(markdown).Descendants<FencedCodeBlock>().Where(IsCSharp).Select(block => block.Lines.ToString());

    /// <summary>Renders a text.</summary>
    /// <param name="markdown">The text.</param>
    /// <param name="cell">The cell, for the pictures attached to it; null for the text of an output.</param>
    public string Render(string markdown, Cell? cell = null) => string.Concat(RenderParts(markdown, cell).Select(part => part.Html));

    /// <summary>Renders a document with an ID on each block. Glossary entries get their term as the ID.</summary>
    public string RenderDocument(string markdown, bool isGlossary) =>
        string.Concat(RenderParts(markdown, cell: null, isGlossary ? TermId : PassageId).Select(part => part.Html));

    /// <summary>Renders the text of a cell, cut before each heading of a section and before a question.</summary>
    /// <param name="markdown">The text.</param>
    /// <param name="cell">The cell, for the pictures attached to it; null for the text of an output.</param>
    public IEnumerable<MarkdownPart> RenderParts(string markdown, Cell? cell = null) =>
        RenderParts(markdown, cell, AnchorsCells && cell is not null ? PassageId : null);

    private IEnumerable<MarkdownPart> RenderParts(string markdown, Cell? cell, Func<Block, string>? idOf)
    {
        var document = Parse(markdown);
        if (document is UnreadDocument)
            _unread.Add(markdown);
        var question = MarkQuestion(cell, document);
        foreach (var heading in document.Descendants<HeadingBlock>())
            AddAnchor(heading);
        foreach (var block in document.Where(block => idOf is not null && block is not HeadingBlock))
            block.GetAttributes().Id = idOf!(block);
        foreach (var link in document.Descendants<LinkInline>().ToList())
            Resolve(link, cell);
        Prompts.Mark(document);
        NoBreaks.Apply(document);
        using var writer = new StringWriter(CultureInfo.InvariantCulture);
        var renderer = new HtmlRenderer(writer);
        Pipeline.Setup(renderer);
        renderer.ObjectRenderers.ReplaceOrAdd<HtmlTableRenderer>(new ScrollingTable());
        renderer.ObjectRenderers.ReplaceOrAdd<CodeBlockRenderer>(new ColouredCode(code));
        HeadingBlock? section = null;
        string? prediction = null;
        foreach (var block in document)
        {
            var startsQuestion = question is not null && QuizQuestion.IsStem(block);
            if (startsQuestion || block is HeadingBlock { Level: <= LowestSection })
            {
                if (writer.GetStringBuilder().Length > 0)
                    yield return Part();
                section = block as HeadingBlock;
            }

            if (Prompts.Asks(block))
                prediction = Prompts.LabelOf((ParagraphBlock)block);
            renderer.Write(block);
        }

        yield return Part() with { Question = question };

        MarkdownPart Part()
        {
            // What stands over a column of names is no heading of it.
            var html = writer.ToString().Replace("<th></th>", "<td></td>");
            writer.GetStringBuilder().Clear();
            var isExercise = section is not null && ExerciseHeading.Is(section);
            var part = new MarkdownPart(Sanitize(html), section?.GetAttributes().Id, isExercise)
            {
                Asks = prediction is not null,
                Level = section?.Level ?? 0,
                Prediction = prediction,
            };
            prediction = null;
            return part;
        }
    }

    /// <summary>Gets the text of an inline without its markup.</summary>
    public static string PlainText(ContainerInline? inline) =>
        string.Concat(inline?.Descendants().Select(TextOf) ?? []);

    /// <summary>Gets an inline's own text, without that of its children.</summary>
    public static string TextOf(MarkdownObject leaf) => leaf switch
    {
        LiteralInline literal => literal.Content.ToString(),
        CodeInline codeInline => codeInline.Content,
        LineBreakInline => " ",
        HtmlEntityInline entity => entity.Transcoded.ToString(),
        _ => string.Empty,
    };

    /// <summary>Gets the anchor of a heading, unless an earlier heading on its page has the same one.</summary>
    public static string SlugOf(string text)
    {
        var kept = string.Concat(text.Trim().ToLowerInvariant().Select(c => c == ' ' ? '-' : c).Where(c => char.IsLetterOrDigit(c) || c is '-' or '_'));
        return kept.Length == 0 ? "section" : kept;
    }

    private static bool IsCSharp(FencedCodeBlock block) => block.Info is "csharp" or "cs" or "c#" or "C#";

    private QuizQuestion? MarkQuestion(Cell? cell, MarkdownDocument document)
    {
        if (cell is null)
            return null;
        var question = QuizQuestion.Mark(cell, document, out var problem);
        if (problem is not null)
            _questionProblems.Add(problem);
        return question;
    }

    // The dot keeps these apart from the slugs of headings.
    private string PassageId(Block block) => string.Create(CultureInfo.InvariantCulture, $"p.{++_passageCount}");

    private string TermId(Block block) =>
        GlossaryEntry.Read(block) is { } entry ? Slug(GlossaryEntry.AnchorPrefix + entry.Term) : PassageId(block);

    private void AddAnchor(HeadingBlock heading)
    {
        var text = PlainText(heading.Inline);
        var slug = Slug(text);
        heading.GetAttributes().Id = slug;
        Headings.Add(new PageHeading(heading.Level, text, slug));
        if (AliasOf(text) is { } alias)
            heading.Inline?.FirstChild?.InsertBefore(new HtmlInline($"<span id=\"{Html.Escape(Slug(alias))}\"></span>"));
        heading.Inline?.AppendChild(new HtmlInline(
            $" <a class=\"anchor\" href=\"#{Html.Escape(slug)}\" aria-label=\"Link to this section: {Html.Escape(text)}\">#</a>"));
    }

    // As on GitHub: lower case, spaces to hyphens, punctuation left out, and a number after what was there before.
    private string Slug(string text)
    {
        var name = SlugOf(text);
        var slug = name;
        for (var i = 1; !_slugs.Add(slug); i++)
            slug = string.Create(CultureInfo.InvariantCulture, $"{name}-{i}");
        return slug;
    }

    // What is no page of the book leaves its text.
    private void Resolve(LinkInline link, Cell? cell)
    {
        var url = link.Url ?? string.Empty;
        if (link.IsImage)
            link.Url = Image(url, cell);
        else if (links.Resolve(url, PlainText(link)) is { } address)
            link.Url = address;
        else
            link.ReplaceBy(new ContainerInline());
    }

    private string Image(string url, Cell? cell)
    {
        const string Attachment = "attachment:";
        if (!url.StartsWith(Attachment, StringComparison.Ordinal))
            return links.ResolveImage(url);
        var forms = cell?.Attachment(Uri.UnescapeDataString(url[Attachment.Length..]));
        return forms?.Data.Keys.Where(type => !MimeBundle.IsJson(type)).Select(type => EmbeddedPicture.Address(type, forms.TextOf(type)!)).FirstOrDefault(address => address is not null) ?? url;
    }

    private sealed class UnreadDocument : MarkdownDocument
    {
        public UnreadDocument(string markdown) => Add(new CodeBlock(parser: null!) { Lines = new StringLineGroup(markdown) });
    }

    private sealed class ScrollingTable : HtmlTableRenderer
    {
        protected override void Write(HtmlRenderer renderer, Markdig.Extensions.Tables.Table table)
        {
            renderer.Write("<div class=\"scroll\" tabindex=\"0\" role=\"group\" aria-label=\"Table\">");
            base.Write(renderer, table);
            renderer.Write("</div>\n");
        }
    }

    private sealed class ColouredCode(IReadOnlyDictionary<string, string> code) : CodeBlockRenderer
    {
        protected override void Write(HtmlRenderer renderer, CodeBlock block)
        {
            if (block is FencedCodeBlock fenced && IsCSharp(fenced) && code.TryGetValue(fenced.Lines.ToString(), out var html))
                renderer.Write("<div class=\"code\"").Write(IdOf(block))
                    .Write($"><pre><code>{html}</code></pre></div>\n");
            else
                base.Write(renderer, block);
        }

        private static string IdOf(Block block) =>
            block.TryGetAttributes()?.Id is { } id ? $" id=\"{id}\"" : string.Empty;
    }
}

/// <summary>A part of a text that begins with the heading of a section, or at its start.</summary>
/// <param name="Html">The part, its heading included.</param>
/// <param name="Slug">The heading's anchor, or null where it begins with none.</param>
/// <param name="IsExercise">Whether it is the section of an exercise.</param>
/// <param name="Asks">Whether it asks the reader to predict what the next output will be.</param>
internal sealed record MarkdownPart(string Html, string? Slug, bool IsExercise, bool Asks = false)
{
    /// <summary>Gets the level of its heading, or 0 if it has none.</summary>
    public int Level { get; init; }

    /// <summary>Gets what it asks the reader to predict, as HTML for the label of a form.</summary>
    public string? Prediction { get; init; }

    /// <summary>Gets the multiple-choice question that it consists of, if it is one.</summary>
    public QuizQuestion? Question { get; init; }
}

/// <summary>A heading of a page.</summary>
/// <param name="Level">1 to 6.</param>
/// <param name="Text">Its text without markup.</param>
/// <param name="Slug">Its anchor.</param>
internal sealed record PageHeading(int Level, string Text, string Slug);
