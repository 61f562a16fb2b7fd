using System.Text.RegularExpressions;
using Fundamentals.Book.Pages;
using Fundamentals.Exercises;
using Fundamentals.Notebooks.Documents;
using Markdig.Syntax;

namespace Fundamentals.Book.Lessons;

/// <summary>A <see cref="RepairExercise"/> and the help in its text, as docs/lessons.md describes them.</summary>
/// <param name="Title">The title that its check is given.</param>
/// <param name="CheckIndex">The place of the check's cell among all cells.</param>
internal sealed partial record LessonExercise(string Title, int CheckIndex)
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking;

    /// <summary>Gets the ID under which its tick is saved.</summary>
    public string Id => RepairExercise.IdOf(Title);

    /// <summary>Gets the heading in the nearest text above the check, or null if that isn't an exercise's.</summary>
    public string? Heading { get; private init; }

    /// <summary>Gets the place of that text among all cells, or null if there is no such heading.</summary>
    public int? TextIndex { get; private init; }

    /// <summary>Gets the Markdown of each hint.</summary>
    public IReadOnlyList<string> Hints { get; private init; } = [];

    /// <summary>Gets the Markdown of the solution, or null if there is none.</summary>
    public string? Solution { get; private init; }

    /// <summary>Gets the solution's first listing, which replaces the check's cell, or null if there is none.</summary>
    public string? SolutionCode => MarkdownHtml.CodeBlocks(Solution ?? "").FirstOrDefault();

    [GeneratedRegex(@"\bRepairExercise\s*\.\s*Check\(\s*(title:\s*)?(""(?<title>[^""\\\r\n]+)""\s*,)?", Options)]
    private static partial Regex CheckCall { get; }

    [GeneratedRegex(
        @"<details>\s*<summary>\s*(?<kind>Hint|Solution)[^<]*</summary>(?<body>.*?)</details>",
        Options | RegexOptions.Singleline)]
    private static partial Regex HelpFold { get; }

    /// <summary>Lists a notebook's exercises from top to bottom.</summary>
    public static IReadOnlyList<LessonExercise> In(NotebookDocument notebook) =>
    [
        .. from entry in notebook.Cells.Index()
           where entry.Item.Kind == CellKind.Code
           let title = TitleIn(entry.Item.Source)
           where title is not null
           select new LessonExercise(title, entry.Index).WithText(notebook),
    ];

    /// <summary>Says whether a cell calls the check, whether or not its title can be read.</summary>
    public static bool IsCheckedIn(Cell cell) => cell.Kind == CellKind.Code && CheckCall.IsMatch(cell.Source);

    /// <summary>Reads the title of the check in some code. Returns null unless it's a plain string.</summary>
    public static string? TitleIn(string code) =>
        CheckCall.Match(code).Groups["title"] is { Success: true } title ? title.Value : null;

    /// <summary>Removes the hints and the solution from an exercise's text.</summary>
    public static string WithoutHelp(string markdown) => HelpFold.Replace(markdown, "");

    private LessonExercise WithText(NotebookDocument notebook)
    {
        var (index, text) = notebook.Cells.Take(CheckIndex).Index()
            .LastOrDefault(entry => entry.Item.Kind == CellKind.Markdown);
        var markdown = text?.Source ?? "";
        var heading = MarkdownHtml.Parse(WithoutHelp(markdown)).OfType<HeadingBlock>()
            .Select(block => MarkdownHtml.PlainText(block.Inline))
            .LastOrDefault(words => words.StartsWith(ExerciseTitle.Prefix, StringComparison.Ordinal));
        if (heading is null)
            return this;
        var folds = HelpFold.Matches(markdown)
            .ToLookup(fold => fold.Groups["kind"].Value, fold => fold.Groups["body"].Value.Trim());
        return this with
        {
            Heading = heading,
            TextIndex = index,
            Hints = [.. folds["Hint"]],
            Solution = folds["Solution"].FirstOrDefault(),
        };
    }
}
