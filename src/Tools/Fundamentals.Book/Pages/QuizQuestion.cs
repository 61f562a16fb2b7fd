using System.Text.Json;
using System.Text.RegularExpressions;
using Fundamentals.Notebooks.Dependencies;
using Fundamentals.Notebooks.Documents;
using Markdig.Renderers.Html;
using Markdig.Syntax;

namespace Fundamentals.Book.Pages;

/// <summary>A multiple-choice question in a Markdown cell. docs/writing-a-chapter.md shows its markup.</summary>
/// <param name="Key">The cell's ID.</param>
/// <param name="Options">The plain text of each option, starting with its letter.</param>
/// <param name="Right">The index of the right option.</param>
internal sealed partial record QuizQuestion(string Key, IReadOnlyList<string> Options, int Right)
{
    /// <summary>The class of the element around a question.</summary>
    public const string ClassName = "question";

    private const string KeyPrefix = "q-";
    private const string Letters = "ABCD";

    /// <summary>Gets a hash that changes when an option's text or the right option does.</summary>
    public string Revision => MutationRecord.HashOf($"{Letters[Right]}\n{string.Join('\n', Options)}");

    /// <summary>Reads a cell's question and gives its two lists their classes. Returns null if it has none.</summary>
    /// <param name="cell">A Markdown cell.</param>
    /// <param name="document">Its parsed text.</param>
    /// <param name="problem">Why the question is malformed, to be read after the notebook's name.</param>
    public static QuizQuestion? Mark(Cell cell, MarkdownDocument document, out string? problem)
    {
        problem = null;
        var hasKey = HasKey(cell);
        var hasOptions = document.OfType<ListBlock>().Any(list => list.Any(item => LeadOf(item) == "A."));
        if (!hasKey && !(hasOptions && document.Any(IsStem)))
            return null;
        if ((hasKey ? FindFlaw(document) : $"its ID doesn't start with \"{KeyPrefix}\"") is { } flaw)
        {
            problem = $"shows the question in cell '{cell.Id}' as plain text, because {flaw}";
            return null;
        }

        var (options, explanations) = ((ListBlock)document[^4], (ListBlock)document[^2]);
        options.GetAttributes().AddClass("options");
        explanations.GetAttributes().AddClass("explanations");
        return new QuizQuestion(cell.Id!, [.. options.Select(TextOf)], explanations.ToList().FindIndex(IsRight));
    }

    /// <summary>Says whether a cell has the ID of a question.</summary>
    public static bool HasKey(Cell cell) => cell.Id?.StartsWith(KeyPrefix, StringComparison.Ordinal) == true;

    /// <summary>Says whether a block is the first paragraph of a question.</summary>
    public static bool IsStem(Block block) => block is ParagraphBlock && Stem().IsMatch(LeadOf(block));

    /// <summary>Serializes what the page needs. See FrontEnd/contract.ts.</summary>
    public string ToJson() => JsonSerializer.Serialize(new { Key, Revision, Right }, JsonSerializerOptions.Web);

    private static string? FindFlaw(MarkdownDocument document)
    {
        if (document.Count(IsStem) != 1)
            return "it needs exactly one paragraph that starts like \"**Question 1.**\"";
        if (document.SkipWhile(block => !IsStem(block)).Any(block => block is HeadingBlock))
            return "a heading follows the question. Start a new cell there";
        if (document is not [.., ListBlock options, HtmlBlock start, ListBlock explanations, HtmlBlock end]
            || !AnswerStart().IsMatch(start.Lines.ToString()) || end.Lines.ToString().Trim() != "</details>")
        {
            return "it must end with a list of options, \"<details><summary>Answer</summary>\", "
                + "a list of explanations and \"</details>\", with blank lines between them";
        }

        if (options.Count is not (3 or 4))
            return $"it needs three or four options, not {options.Count}";
        if (explanations.Count != options.Count)
            return $"it has {options.Count} options but {explanations.Count} explanations";
        var flaw = Letters.Zip(options, explanations).Select(FindFlaw).FirstOrDefault(found => found is not null);
        return flaw ?? (explanations.Count(IsRight) == 1 ? null : "exactly one option must be right");
    }

    private static string? FindFlaw((char Letter, Block Option, Block Explanation) entry)
    {
        var (letter, option, explanation) = entry;
        var (right, wrong) = ($"{letter} is right.", $"{letter} is wrong.");
        if (!HasTextAfter(option, $"{letter}."))
            return $"option {letter} must be \"**{letter}.**\" followed by its text";
        return HasTextAfter(explanation, right) || HasTextAfter(explanation, wrong)
            ? null
            : $"explanation {letter} must be \"**{right}**\" or \"**{wrong}**\" followed by the reason";
    }

    private static bool HasTextAfter(Block item, string lead) => LeadOf(item) == lead && TextOf(item) != lead;

    private static bool IsRight(Block explanation) => LeadOf(explanation).EndsWith("right.", StringComparison.Ordinal);

    private static string LeadOf(Block block) =>
        Prompts.LeadOf((block is ListItemBlock item ? item.FirstOrDefault() : block) as ParagraphBlock);

    private static string TextOf(Block item) => string.Join(' ', item.Descendants<LeafBlock>()
        .Select(leaf => leaf.Inline is null ? leaf.Lines.ToString() : MarkdownHtml.PlainText(leaf.Inline)));

    [GeneratedRegex(@"\AQuestion\s[0-9]+\.\z", RegexOptions.NonBacktracking)]
    private static partial Regex Stem();

    [GeneratedRegex(@"\A<details>\s*<summary>[^<]+</summary>\s*\z", RegexOptions.NonBacktracking)]
    private static partial Regex AnswerStart();
}
