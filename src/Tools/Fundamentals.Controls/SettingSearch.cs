using Setting = System.Collections.Generic.Dictionary<string, string>;

namespace Fundamentals.Controls;

/// <summary>Looks for a setting of a panel's controls that meets its goal, or else does other harm.</summary>
internal sealed class SettingSearch
{
    // As many as an outcome map holds.
    private const int MaxSettings = 256;

    private readonly List<ControlPanel> _runs;
    private readonly Queue<(Setting Setting, int NextInput)> _untried;

    /// <param name="show">The panel's function.</param>
    /// <param name="first">Its run for the reader's own setting.</param>
    public SettingSearch(Func<ControlPanel, object?> show, ControlPanel first)
    {
        // One control's range may depend on an earlier one, so each run says which settings follow from it.
        _runs = [first];
        _untried = new(Vary(first, firstInput: 0));
        while (!MeetsGoal(_runs[^1]) && _runs.Count < MaxSettings && _untried.TryDequeue(out var next))
        {
            var panel = new ControlPanel(next.Setting);
            panel.Call(show, isShown: false);
            _runs.Add(panel);
            foreach (var variation in Vary(panel, next.NextInput).Take(MaxSettings - _untried.Count))
                _untried.Enqueue(variation);
        }
    }

    /// <summary>Gets the verdict that names a harmful setting, or null if there is none.</summary>
    public Verdict? Objection => (_runs.Find(MeetsGoal) ?? _runs.Find(DoesHarm)) is { } harmful
        ? new(VerdictKind.Breakable, Describe(harmful)) { Setting = SettingOf(harmful) }
        : null;

    /// <summary>Gets a sentence for a search that has no objection.</summary>
    public string Coverage => _untried.Count > 0
        ? $"No setting in a sample of {_runs.Count} meets the goal any more."
        : $"None of the {_runs.Count} settings meets the goal any more.";

    /// <summary>Names a run's setting and its harm.</summary>
    public static string Describe(ControlPanel run)
    {
        var values = string.Join(" and ", run.Inputs.Select(input => $"“{input.Name}” set to “{input.Label}”"));
        var harm = run.Ending switch
        {
            null => "the goal is met",
            { Detail: "" } ending => $"the outcome is “{ending.Label}”",
            { } ending => $"the outcome is “{ending.Label} ({ending.Detail})”",
        };
        var sentence = values is "" ? $"As it stands, {harm}." : $"With {values}, {harm}.";
        return run.Target is { IsMet: true, Success: not "" and var success } ? $"{sentence} {success}" : sentence;
    }

    private static bool MeetsGoal(ControlPanel run) => run.Target is { IsMet: true };

    private static bool DoesHarm(ControlPanel run) => run.Ending is { Kind: OutcomeKind.Harm };

    private static Setting SettingOf(ControlPanel run) =>
        run.Inputs.ToDictionary(input => input.Name, input => input.Label, StringComparer.Ordinal);

    // The ends of each range come first, so that a sample includes them.
    private static IEnumerable<(Setting, int)> Vary(ControlPanel panel, int firstInput)
    {
        var setting = SettingOf(panel);
        return
            from input in panel.Inputs.Index().Skip(firstInput)
            from option in input.Item.Options.Index()
            where option.Index != input.Item.Value
            orderby Math.Min(option.Index, input.Item.Options.Length - 1 - option.Index)
            select (new Setting(setting, StringComparer.Ordinal) { [input.Item.Name] = option.Item }, input.Index + 1);
    }
}
