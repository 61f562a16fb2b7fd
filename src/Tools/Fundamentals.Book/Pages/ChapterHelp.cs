using System.Text.RegularExpressions;
using Fundamentals.Exercises;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Pages;

/// <summary>Finds the hints and solutions for a chapter's exercises or a challenge's stages.</summary>
/// <param name="plan">The book.</param>
/// <param name="page">The chapter's page.</param>
internal sealed partial class ChapterHelp(BookPlan plan, PlannedPage page)
{
    /// <summary>The tag of the cell that holds an exercise's stub and check.</summary>
    public const string ExerciseTag = "exercise";

    private readonly string _folder = Path.Combine(Path.GetDirectoryName(page.Notebook)!, "solutions");

    /// <summary>Gets the problems found so far, each to be read after the chapter's name.</summary>
    public List<string> Problems { get; } = [];

    /// <summary>Gets the source files that embedded explanations link to, and their pages.</summary>
    public Dictionary<string, string> Sources { get; } = new(StringComparer.Ordinal);

    private string SolutionsPath => Path.Combine(_folder, Path.GetFileName(page.Notebook));

    /// <summary>Returns the help for each exercise cell, by the cell's index.</summary>
    public async Task<Dictionary<int, ExerciseHelp>> FindAsync(NotebookDocument chapter, CodeHighlighter highlighter)
    {
        var help = new Dictionary<int, ExerciseHelp>();
        foreach (var (index, cell) in chapter.Cells.Index())
        {
            if (cell.HasTag(ExerciseTag) && CheckedBy(cell) is { } exercise)
                help[index] = new ExerciseHelp(exercise);
        }

        if (help.Count == 0 || LoadSolutions() is not { } notebook)
            return help;
        var solutions = (
            from entry in help
            let solution = Solution.Find(notebook, cell => CheckedBy(cell) == entry.Value.Exercise)
            where solution is not null
            select (Index: entry.Key, Solution: solution)).ToList();
        var shown = StageSolutions.ToPaste(
            solutions.Select(entry => (entry.Solution.Code, StageCheck: StageCheck(entry.Index))));
        var code = notebook.Cells.Where(cell => cell.Kind == CellKind.Code).Select(cell => cell.Source).ToArray();
        var highlighted = await highlighter.HighlightAllAsync(
            [.. shown], NotebookDirectives.ReadImports(code, _folder), _folder);
        foreach (var ((index, solution), html) in solutions.Zip(highlighted))
            help[index] = help[index] with { Code = html, Explanation = Explain(solution) };
        return help;

        string? StageCheck(int index) => help[index].IsStage ? chapter.Cells[index].Source : null;
    }

    /// <summary>Gets the start of a cell's check, such as <c>Chapter00.CatchUp.Check(</c>, or an empty string.</summary>
    public static string CheckIn(Cell cell) => CheckCall().Match(cell.Source).Value;

    /// <summary>Finds the exercise that a cell checks.</summary>
    public static Exercise? CheckedBy(Cell cell) =>
        cell.Kind == CellKind.Code && CheckCall().Match(cell.Source) is { Success: true } call
            ? ExerciseNames.Find(call.Groups["chapter"].Value, call.Groups["name"].Value)
            : null;

    [GeneratedRegex(@"\b(?<chapter>Chapter\d\d|Challenge\d+)\.(?<name>\w+)\.Check\(", RegexOptions.NonBacktracking)]
    private static partial Regex CheckCall();

    private NotebookDocument? LoadSolutions()
    {
        var root = plan.RepositoryRoot ?? Path.GetDirectoryName(page.Notebook)!;
        if (!File.Exists(SolutionsPath) || RepositoryFiles.Find(root, SolutionsPath) is not { } file)
            return null;
        try
        {
            return NotebookDocument.Load(file);
        }
        catch (Exception e) when (e is NotebookFormatException or IOException or UnauthorizedAccessException)
        {
            Problems.Add($"shows no solutions, because they can't be read: {e.Message.TrimEnd('.')}");
            return null;
        }
    }

    private string Explain(Solution solution)
    {
        if (plan.PageOf(SolutionsPath) is { } solutionsPage)
        {
            var address = $"{plan.Address(page.File, solutionsPage.File)}#{solution.Anchor}";
            return $"<p><a href=\"{Html.Escape(address)}\">Read the explanation</a></p>\n";
        }

        // A book of a single chapter has no solutions page to link to.
        var links = new LinkResolver(plan, page.File, SolutionsPath);
        var html = new MarkdownHtml(links, new Dictionary<string, string>()).Render(solution.Explanation);
        foreach (var (source, file) in links.Sources)
            Sources[source] = file;
        return html;
    }
}
