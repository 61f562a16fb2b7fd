using System.Text.RegularExpressions;

namespace Fundamentals.Faults;

/// <summary>Writes the C# that replays a run, with variables that hide none of the scenario's.</summary>
/// <param name="scenarioCode">The expression that the caller passed as the scenario.</param>
/// <param name="seed">The run's seed.</param>
/// <param name="schedule">The run's faults.</param>
internal sealed partial class ReplayCode(string scenarioCode, ulong seed, FaultSchedule schedule)
{
    /// <summary>Gets the name of the simulation's variable.</summary>
    public string Sim { get; } = UnusedName("sim", scenarioCode);

    /// <summary>Gets the name of the schedule's variable.</summary>
    public string Schedule { get; } = UnusedName("schedule", scenarioCode);

    /// <summary>Gets the expression that runs the scenario.</summary>
    public string Call => $"{Scenario}({Sim})";

    // A call finds a method even below a class of the same name, and an assignment to a delegate doesn't.
    private bool IsCalledByName => Name().IsMatch(scenarioCode);

    private string Scenario => IsCalledByName ? scenarioCode : UnusedName("scenario", scenarioCode);

    /// <summary>Returns a name for a new variable, with a number if some code already uses that name.</summary>
    public static string UnusedName(string preferred, string code)
    {
        var usedNames = Word().Matches(code).Select(word => word.Value).ToHashSet(StringComparer.Ordinal);

        // A lambda's parameter hides our variable, instead of the other way around.
        usedNames.Remove(LambdaParameter().Match(code).Groups["name"].Value);
        var name = preferred;
        for (var number = 2; usedNames.Contains(name); number++)
            name = $"{preferred}{number}";
        return name;
    }

    /// <summary>Writes an xUnit test around some statements.</summary>
    public static string TestOf(string name, string failure, IEnumerable<string> statements) => $$"""
        [Fact]
        public void {{name}}()
        {
            {{Code.Comment($"Failed with: {failure}")}}
            {{string.Join("\n    ", statements)}}
        }
        """;

    /// <summary>Lists the lines that declare a variable for a schedule.</summary>
    public static string[] Declare(string name, FaultSchedule schedule) =>
        $"var {name} = {schedule.ToCode()};".Split('\n');

    /// <summary>Lists the lines that come before <see cref="Call"/>.</summary>
    /// <param name="scenarioType">The scenario's delegate type.</param>
    public IEnumerable<string> Prepare(string scenarioType)
    {
        // The scenario's own lines aren't split, because indenting them could change a string.
        if (!IsCalledByName)
            yield return $"{scenarioType} {Scenario} = {scenarioCode};";
        foreach (var line in Declare(Schedule, schedule))
            yield return line;
        yield return $"var {Sim} = new Simulation(seed: {seed});";
        yield return $"{Sim}.At(TimeSpan.Zero, () => {Schedule}.Install({Sim}));";
    }

    /// <summary>Writes a notebook cell that replays the run and draws it.</summary>
    /// <param name="runsOnUntil">When the run ended, if it went on after the scenario had returned.</param>
    public string ToCell(TimeSpan? runsOnUntil = null)
    {
        List<string> lines = [.. Prepare("Action<Simulation>"), $"{Sim}.RecordState();", $"{Call};"];
        if (runsOnUntil is { } end)
            lines.Add($"{Sim}.RunUntil({Code.Of(end)});");
        lines.Add($"Lifelines.Of({Sim})");
        return string.Join('\n', lines);
    }

    [GeneratedRegex(@"\w+", RegexOptions.None, 1000)]
    private static partial Regex Word();

    [GeneratedRegex(@"^@?\w+(\.@?\w+)*$", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Name();

    [GeneratedRegex(@"^(static\s+)?\(?(Simulation\s+)?(?<name>\w+)\)?\s*=>", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex LambdaParameter();
}
