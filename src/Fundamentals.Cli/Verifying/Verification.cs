using Fundamentals.Book.Pages;
using Fundamentals.Cli.Executing;
using Fundamentals.Cli.Running;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Verifying;

/// <summary>What is wrong with a committed notebook, in the light of a run of it.</summary>
internal static class Verification
{
    /// <summary>The most bytes that a notebook's file may take: GitHub shows larger ones slowly or not at all.</summary>
    public const int MaxBytes = 2_000_000;

    /// <summary>The most bytes that a picture may take as a file.</summary>
    public const int MaxPictureBytes = 150_000;

    /// <summary>What to type to have a notebook's outputs made anew.</summary>
    public const string PublishPrefix = "dotnet run --project src/Tools/Fundamentals.Publishing -c Release --";

    /// <summary>Finds the problems: of the whole file first, then at most one for each cell.</summary>
    public static IReadOnlyList<Finding> Of(Execution execution)
    {
        if (execution.Failure is { } failure)
            return [new Finding(execution.Name, "when rerun", failure)];
        if (LessonVerification.AppliesTo(execution.Document))
            return [.. LessonVerification.Of(execution)];
        if (WorkspaceVerification.AppliesTo(execution.Document))
            return [.. OfCells(execution, (saved, now, _) => WorkspaceVerification.FirstDifference(saved, now))];
        var committed = Numbered(execution.Document);
        if (committed.TrueForAll(cell => cell.Cell.ExecutionCount is null && cell.Cell.Outputs.IsEmpty) && committed.Count > 0)
            return [new Finding(execution.Name, "the file", NoOutputs(execution))];
        var findings = new List<Finding>();
        var size = new FileInfo(execution.Document.Path).Length;
        if (size > MaxBytes)
            findings.Add(new Finding(execution.Name, "the file", $"it takes {size:N0} bytes, more than {MaxBytes:N0}. Its largest outputs are those with figures; draw fewer points or steps."));
        findings.AddRange(OfCells(execution, (saved, now, number) =>
            CountProblem(saved, number) ?? LostNarration.In(now) ?? OutputComparison.FirstDifference(saved, now)));
        findings.AddRange(OfRecordings(execution));
        findings.AddRange(LessonVerification.Of(execution));
        return findings;
    }

    private static IEnumerable<Finding> OfRecordings(Execution execution)
    {
        if (execution.Recordings is not { } now)
            return [];
        var saved = new Recordings(execution.Document.Path);
        var problem = $"they differ from what the cell does now. To record them: {PublishPrefix} {execution.Name}";
        return now.Keys.Union(saved.Cells)
            .Where(cell => saved.Read(cell) is not { } json || json != now.GetValueOrDefault(cell))
            .Select(cell => new Finding(execution.Name, $"the recorded moves of {cell}", problem));
    }

    private static IEnumerable<Finding> OfCells(Execution execution, Func<Cell, Cell, int, string?> findProblem)
    {
        var pairs = Numbered(execution.Document).Zip(Numbered(execution.Executed!));
        foreach (var ((cell, number), (executed, _)) in pairs)
        {
            var place = cell.Id is { } id ? $"cell {number} ({id})" : $"cell {number}";
            if (findProblem(cell, executed, number) is { } problem)
                yield return new Finding(execution.Name, place, problem);
        }
    }

    // Only a clone has the publishing project.
    private static string NoOutputs(Execution execution) =>
        Repository.Find(Path.GetDirectoryName(execution.Document.Path)!) is { IsCheckout: true }
            ? $"it is committed without outputs. To execute it: {PublishPrefix} {execution.Name}"
            : "it has no outputs to compare with. Run all its cells in your editor and save it, or use 'run' instead.";

    private static string? CountProblem(Cell cell, int number)
    {
        if (cell.ExecutionCount is not { } count)
            return "it has not been executed.";
        if (count != number)
            return $"it was executed as number {count}; run from top to bottom it would be {number}.";
        return !cell.HasTag(NotebookRunner.MayFailTag) && cell.Outputs.OfType<ErrorOutput>().FirstOrDefault() is { } error
            ? $"it contains an error, {error.Name}: {error.Message}"
            : null;
    }

    private static List<(Cell Cell, int Number)> Numbered(NotebookDocument document) =>
        [.. document.Cells.Where(NotebookRunner.IsRunnable).Select((cell, i) => (cell, i + 1))];
}
