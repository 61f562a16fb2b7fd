using System.Collections.Concurrent;
using System.Text.Json;
using Fundamentals.Notebooks.Dependencies;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests.Advice;

/// <summary>An entry of a cell's <c>breaks</c> metadata: an edit that breaks a rule, and what a reader then sees.</summary>
/// <param name="Find">Text of the cell.</param>
/// <param name="Replace">What the reader replaces it with.</param>
/// <param name="Experiment">The ID of the cell that shows the damage.</param>
/// <param name="Shows">A regular expression that this cell's output matches only after the edit.</param>
internal sealed record BrokenRule(string Find, string Replace, string Experiment, string Shows)
{
    private static readonly JsonSerializerOptions Strict =
        new(JsonSerializerOptions.Web) { RespectRequiredConstructorParameters = true };

    // The cases of a chapter all look at the same cells.
    private static readonly ConcurrentDictionary<string, CellAnalysis> Analyses = new(StringComparer.Ordinal);

    /// <summary>Gets the settings of the experiment's controls, by label, if the damage doesn't show at their start.</summary>
    public Dictionary<string, string> Controls { get; init; } = [];

    public static IReadOnlyList<BrokenRule> Of(Cell cell) => cell.Metadata["breaks"].Deserialize<BrokenRule[]>(Strict) ?? [];

    /// <summary>Lists the experiment and the earlier cells that it needs, in the notebook's order.</summary>
    public List<Cell> CellsToRun(NotebookDocument notebook)
    {
        var code = notebook.Cells.Where(cell => cell.Kind == CellKind.Code).ToList();
        var last = code.FindIndex(cell => cell.Id == Experiment);
        Assert.True(last >= 0, $"There is no code cell '{Experiment}'. Correct the cell's \"breaks\" metadata.");
        List<Cell> needed = [];
        HashSet<string> missing = [];
        foreach (var cell in code.Take(last + 1).Reverse())
        {
            var symbols = Analyses.GetOrAdd(cell.Source, source => CellAnalyzer.Analyze(source));
            var names = symbols.Declares.Select(declaration => declaration.Name).ToList();
            if (cell.Id != Experiment && !missing.Overlaps(names))
                continue;
            missing.ExceptWith(names);
            missing.UnionWith(symbols.Uses.Except(names));
            needed.Insert(0, cell);
        }

        return needed;
    }
}
