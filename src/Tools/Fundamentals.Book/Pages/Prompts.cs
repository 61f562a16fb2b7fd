using Fundamentals.Notebooks.Documents;
using Markdig.Renderers.Html;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Fundamentals.Book.Pages;

/// <summary>
/// What a chapter asks its reader to do, and what it wants remembered, recognised by the bold words it begins with, as
/// every chapter writes them: they get a class, and a look of their own.
/// </summary>
internal static class Prompts
{
    /// <summary>The tag of the cell from which a section no longer gives its prediction's answer away.</summary>
    public const string AfterAnswerTag = "after-answer";

    /// <summary>The bold word that starts a paragraph that asks for a prediction.</summary>
    public const string PredictLead = "Predict.";

    private const string Question = "prompt predict";

    /// <summary>Gives the paragraphs and quotes of a text their classes.</summary>
    public static void Mark(MarkdownDocument document)
    {
        foreach (var block in document)
        {
            if (block is ParagraphBlock paragraph)
                Mark(block, paragraph, PredictLead, Question, "Change one thing.", "prompt change");
            else if (block is QuoteBlock and [ParagraphBlock first, ..])
                Mark(block, first, "Rule of thumb.", "rule");
        }
    }

    /// <summary>Says whether a marked block asks for a prediction.</summary>
    public static bool Asks(Block block) => block.TryGetAttributes()?.Classes?.Contains(Question) == true;

    /// <summary>Gets what the nearest text above a cell asks the reader to predict, or null.</summary>
    public static string? QuestionAbove(NotebookDocument notebook, int cell)
    {
        var text = notebook.Cells.Take(cell).LastOrDefault(above => above.Kind == CellKind.Markdown);
        var prompt = MarkdownHtml.Parse(text?.Source ?? "").OfType<ParagraphBlock>()
            .LastOrDefault(paragraph => LeadOf(paragraph) == PredictLead);
        return prompt is null ? null : MarkdownHtml.PlainText(prompt.Inline)[PredictLead.Length..].Trim();
    }

    /// <summary>Gets the bold words that a paragraph begins with, or an empty string.</summary>
    public static string LeadOf(ParagraphBlock? text) =>
        text?.Inline?.FirstChild is EmphasisInline { DelimiterCount: 2 } bold ? MarkdownHtml.PlainText(bold) : "";

    /// <summary>Renders what a paragraph says after its bold words, with no markup other than code.</summary>
    public static string LabelOf(ParagraphBlock text)
    {
        var leaves = text.Inline!.Skip(1).SelectMany(inline => inline.Descendants().Prepend(inline));
        return string.Concat(leaves.Select(leaf => leaf is CodeInline code
            ? $"<code>{Html.Escape(code.Content)}</code>"
            : Html.Escape(MarkdownHtml.TextOf(leaf)))).Trim();
    }

    private static void Mark(Block block, ParagraphBlock text, params ReadOnlySpan<string> wordsAndClasses)
    {
        var words = LeadOf(text);
        for (var i = 0; i < wordsAndClasses.Length; i += 2)
        {
            if (words == wordsAndClasses[i])
                block.GetAttributes().AddClass(wordsAndClasses[i + 1]);
        }
    }
}
