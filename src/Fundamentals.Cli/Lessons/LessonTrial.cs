using System.Text.Json.Nodes;
using Fundamentals.Book.Lessons;
using Fundamentals.Cli.Recording;
using Fundamentals.Notebooks.Controls;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using Fundamentals.Notebooks.Session;

namespace Fundamentals.Cli.Lessons;

/// <summary>Plays a lesson as it runs: tries to win each round, and to solve each exercise with its solution.</summary>
internal sealed class LessonTrial(NotebookDocument lesson)
{
    private const int MaxSettings = 256;
    private const string Solved = "✔ Solved", Wrong = "✘ ";

    // A verdict starts with its status, its message and the faults. Its picture and log would fill the terminal.
    private const int VerdictLines = 3;

    private readonly IReadOnlyList<LessonExercise> _exercises = LessonExercise.In(lesson);

    public List<LessonProblem> Problems { get; } = [];

    /// <summary>Tries a cell that has just run.</summary>
    public async Task TryAsync(FinishedCell finished, CancellationToken cancellationToken)
    {
        var (cell, outputs, session) = finished;
        var index = lesson.Cells.IndexOf(cell);
        foreach (var panel in outputs.OfType<DisplayOutput>())
            Add(index, await TryRoundAsync(panel, session, cancellationToken));
        if (_exercises.FirstOrDefault(exercise => exercise.CheckIndex == index) is not { } exercise)
            return;
        Add(index, JudgeBrokenDesign(VerdictIn(outputs)));
        if (exercise.SolutionCode is { } code && LessonExercise.TitleIn(code) is not null)
            Add(index, await TrySolutionAsync(code, session, cancellationToken));
    }

    private static async Task<string?> TryRoundAsync(
        DisplayOutput panel, CSharpSession session, CancellationToken cancellationToken)
    {
        if (ControlBundle.StateOf(panel.Data) is not { } start)
            return null;
        if (ControlBundle.NeedsClicks(start))
            return JudgeAttack(panel, start, await MoveAsync(LikelyMoves.ShowMe()));
        if (start["goal"] is null)
            return null;
        if (IsGoalMet(start))
            return "the round is won before the first move. Start its controls at a setting that misses the goal.";

        var tried = new HashSet<string>(StringComparer.Ordinal);
        var waiting = new Queue<Dictionary<string, string>>(LikelyMoves.After(start));
        while (tried.Count < MaxSettings && waiting.TryDequeue(out var move))
        {
            if (!tried.Add(LikelyMoves.KeyOf(move)))
                continue;
            var state = await MoveAsync(move);
            if (IsGoalMet(state))
                return null;
            foreach (var next in LikelyMoves.After(state))
                waiting.Enqueue(next);
        }

        return $"the round can't be won: none of the {tried.Count} settings that were tried meets its goal.";

        async Task<JsonObject> MoveAsync(Dictionary<string, string> move)
        {
            var result = await session.MoveAsync(panel.DisplayId!, move, cancellationToken);
            return ControlBundle.StateOf(result ?? throw new OperationCanceledException(cancellationToken))!;
        }
    }

    private static bool IsGoalMet(JsonObject state) => (bool?)state["goal"]?["isMet"] == true;

    private static string? JudgeAttack(DisplayOutput panel, JsonObject start, JsonObject answer)
    {
        if (start["attack"]?["board"] is not { } calm || answer["attack"]?["board"] is not { } shown)
            return $"the round's scenario fails:\n{panel.Data.Text}";
        if ($"{calm["status"]}" is "faulty" or "broken")
            return $"a rule breaks without any fault: {calm["finding"]} "
                + "Check the design and the rules, and end the scenario with sim.RunFor.";
        if ($"{shown["status"]}" != "broken")
            return $"the round can't be won. {shown["finding"]}";
        return answer["attack"]!["picks"] is JsonArray { Count: 0 }
            ? $"the round can't be won by clicking, only by a fault that isn't on its menu. {shown["finding"]}"
            : null;
    }

    private static string? JudgeBrokenDesign(string verdict) => verdict switch
    {
        _ when verdict.StartsWith(Solved, StringComparison.Ordinal) =>
            "the exercise is solved as it stands. Put the broken design back, or add the rule that it breaks.",
        _ when verdict.StartsWith(Wrong, StringComparison.Ordinal) => null,
        _ => $"the exercise's design must run and break a rule, but the check says:\n{verdict}",
    };

    private static async Task<string?> TrySolutionAsync(
        string code, CSharpSession session, CancellationToken cancellationToken)
    {
        List<CellOutput> outputs = [];
        var result = await session.RunAsync(code, cellNumber: 0, outputs.Add, cancellationToken);
        if (result.Error is { } error)
            return $"the solution doesn't run:\n{error.Message}";
        var verdict = VerdictIn(outputs);
        return verdict.StartsWith(Solved, StringComparison.Ordinal)
            ? null
            : $"the solution fails. Paste it into the cell to see the run.\n{verdict}";
    }

    private static string VerdictIn(IEnumerable<CellOutput> outputs)
    {
        var texts = outputs.Select(output => ((output as ResultOutput)?.Data ?? (output as DisplayOutput)?.Data)?.Text);
        var verdict = texts.LastOrDefault(text => text?.Contains(": lesson:", StringComparison.Ordinal) == true);
        return verdict is null
            ? "Nothing. Make the check the cell's last line."
            : string.Join('\n', verdict.Split('\n').Take(VerdictLines));
    }

    private void Add(int cell, string? problem)
    {
        if (problem is not null)
            Problems.Add(new(cell, problem));
    }
}
