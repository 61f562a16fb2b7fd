using System.Text.RegularExpressions;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Benchmarks.Live;

/// <summary>One check in a solutions notebook, with the code that has to run before it.</summary>
/// <param name="Name">The stage, such as <c>Challenge1.Partitions</c>.</param>
/// <param name="Code">The check, up to the end of its cell.</param>
/// <param name="Prerequisites">The setup cell and the declarations above the check, without any earlier check.</param>
internal sealed partial record StageCheck(string Name, string Code, IReadOnlyList<string> Prerequisites)
{
    private static readonly string[] OtherDesignChecks =
        ["Chapter03.ChooseWhoWaits", "Chapter07.ExpireTheLock", "Chapter10.OneHugeTenant", "Chapter18.WriteScenario"];

    public bool IsChallenge => Name.StartsWith("Challenge", StringComparison.Ordinal);

    public bool IsRepair => !IsChallenge && Name.Contains(".Repair", StringComparison.Ordinal);

    public bool JudgesADesign => IsRepair || OtherDesignChecks.Contains(Name);

    [GeneratedRegex(@"^(?<stage>\w+\.\w+)\.Check\(", RegexOptions.Multiline | RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Check { get; }

    [GeneratedRegex(@"^(#!import|(\w+ )*(class|record|struct|enum|interface) )",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Declaration { get; }

    /// <summary>Lists a notebook's checks. Experiments are left out, because they would warm up the JIT.</summary>
    public static List<StageCheck> Load(string notebook)
    {
        var (checks, prerequisites) = (new List<StageCheck>(), new List<string>());
        foreach (var cell in NotebookDocument.Load(notebook).Cells.Where(NotebookRunner.IsRunnable))
        {
            var check = Check.Match(cell.Source);
            var before = check.Success ? cell.Source[..check.Index] : cell.Source;
            var declaresSomething = cell.Outputs.IsEmpty || Declaration.IsMatch(before);
            if (check.Success ? !string.IsNullOrWhiteSpace(before) : declaresSomething)
                prerequisites.Add(before);
            if (check.Success)
                checks.Add(new StageCheck(check.Groups["stage"].Value, cell.Source[check.Index..], [.. prerequisites]));
        }

        return checks.Count > 0 ? checks : throw new InvalidOperationException($"{notebook} has no checks.");
    }

    /// <summary>Throws unless the check passed. An error or a failure would take a different time.</summary>
    public void RequireSolved(string output)
    {
        if (!output.Contains("Solved", StringComparison.Ordinal))
            throw new InvalidOperationException($"{Name} was not solved: {output}");
    }
}
