using System.ComponentModel;
using System.Runtime.CompilerServices;
using Fundamentals.Byzantine;

namespace Fundamentals.Charts;

/// <summary>
/// A table of Byzantine generals scenarios, such as every lie that a traitor can tell. Each column shows one scenario's
/// order and the loyal lieutenants' decisions.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static partial class LiesChart
{
    private static readonly string[] Words = ["attack", "retreat", "fail", "pass"];

    /// <summary>Draws the scenarios.</summary>
    /// <param name="scenarios">The scenarios, at least one. Consecutive ones with the same traitors are grouped.</param>
    /// <param name="title">The title. By default, it says how many scenarios have a violation.</param>
    /// <exception cref="ArgumentException">There are no scenarios.</exception>
    [OverloadResolutionPriority(1)] // Over the overload for Campaign, which an empty list also matches.
    public static Picture Of(IEnumerable<GeneralsScenario> scenarios, string? title = null)
    {
        ArgumentNullException.ThrowIfNull(scenarios);
        GeneralsScenario[] all = [.. scenarios];
        if (all.Length == 0)
            throw new ArgumentException("There are no scenarios to draw; give at least one.", nameof(scenarios));
        var broken = all.Count(scenario => !scenario.Succeeds);
        title ??= $"{(broken == 0 ? "None" : broken)} of {all.Length} scenarios {(broken < 2 ? "violates" : "violate")} agreement or validity";
        return GridChart.Of(title, "order or decision", "traitor (one column per scenario)", Words, all.Select(scenario => (string.Join(", ", scenario.Traitors), Cells(scenario))));
    }

    private static IEnumerable<(string Row, string Word)> Cells(GeneralsScenario scenario)
    {
        var commander = scenario.Generals[0];
        yield return (commander, scenario.Traitors.Contains(commander) ? "traitor" : Write(scenario.Order));
        foreach (var general in scenario.Generals.Skip(1))
            yield return (general, scenario.Decisions.TryGetValue(general, out var command) ? Write(command) : "traitor");
        yield return ("result", scenario.Succeeds ? "pass" : "fail");
    }

    private static string Write(Command command) => $"{command}".ToLowerInvariant();
}
