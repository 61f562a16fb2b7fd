using Fundamentals.Book.Pages;
using Fundamentals.Notebooks.Documents;
using Markdig.Syntax;

namespace Fundamentals.Cli.Reporting;

/// <summary>A multiple-choice question, and the answers that belong to its present options.</summary>
internal sealed class Question(QuizQuestion quiz, string stem)
{
    private const string Digits = "0123456789abcdefghijklmnopqrstuvwxyz";
    private const ulong FnvOffsetBasis = 0xcbf29ce484222325;
    private const ulong FnvPrime = 0x100000001b3;

    private readonly string[] _revisions = [quiz.Revision, EditorRevisionOf(quiz)];

    /// <summary>Gets its first paragraph, which starts like "Question 1.".</summary>
    public string Stem => stem;

    public string RightOption => quiz.Options[quiz.Right];

    /// <summary>Reads a cell's question. Returns null if it has none.</summary>
    public static Question? In(Cell cell)
    {
        if (cell.Kind != CellKind.Markdown)
            return null;
        var blocks = MarkdownHtml.Parse(cell.Source);
        if (QuizQuestion.Mark(cell, blocks, out _) is not { } quiz)
            return null;
        var stem = blocks.OfType<ParagraphBlock>().First(QuizQuestion.IsStem);
        return new Question(quiz, MarkdownHtml.PlainText(stem.Inline));
    }

    /// <summary>Returns the option that was picked, or null if the answer is to another question or revision.</summary>
    public string? OptionOf(Answer answer) => answer.Cell == quiz.Key && _revisions.Contains(answer.Revision)
        ? quiz.Options.ElementAtOrDefault(answer.Pick)
        : null;

    // VS Code hashes the text of the rendered list. See FrontEnd/vscode/renderers/text.ts and shared/hash.ts.
    private static string EditorRevisionOf(QuizQuestion quiz)
    {
        var text = $"{quiz.Right} \n{string.Join('\n', quiz.Options)}\n";
        var hash = text.Aggregate(FnvOffsetBasis, (value, letter) => unchecked((value ^ letter) * FnvPrime));
        var revision = "";
        for (var radix = (ulong)Digits.Length; hash > 0; hash /= radix)
            revision = Digits[(int)(hash % radix)] + revision;
        return revision;
    }
}
