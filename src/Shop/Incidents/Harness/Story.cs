using System.Text;

namespace Incidents.Harness;

/// <summary>What happened during a scenario, in the words that a failing test prints.</summary>
internal sealed class Story(Scheduler scheduler)
{
    private const int FirstLines = 32, LastLines = 12;

    private readonly List<(string Text, int? PollTurn)> _lines = [];
    private readonly HashSet<int> _eventfulTurns = [];

    public static string FirstLineOf(Exception error) =>
        $"{error.GetType().Name}: {error.GetBaseException().Message.Split('\n', ';')[0].Trim()}";

    public void Note(string text)
    {
        lock (_lines)
            _lines.Add((text, null));
    }

    /// <summary>Records a finished step. A worker's steps show only if it changed something in that turn.</summary>
    public void Record(Step? step, string? outcome = null, bool hadEffect = true)
    {
        if (step is null)
            return;
        lock (_lines)
        {
            var text = $"    {step.Who}: {step.Text}{(outcome is null ? "" : $" -> {outcome}")}";
            _lines.Add((text, step.IsByWorker ? scheduler.Turn : null));
            if (hadEffect)
                _eventfulTurns.Add(scheduler.Turn);
        }
    }

    public override string ToString()
    {
        var lines = _lines.Where(line => line.PollTurn is not { } turn || _eventfulTurns.Contains(turn)).ToList();
        var text = new StringBuilder();
        for (var index = 0; index < lines.Count; index++)
        {
            if (index < FirstLines || index >= lines.Count - LastLines)
                text.AppendLine($"{index + 1,4}. {lines[index].Text}");
            else if (index == FirstLines)
                text.AppendLine("      ...");
        }

        return text.ToString();
    }
}
