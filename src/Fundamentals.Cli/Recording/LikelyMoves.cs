using System.Text.Json;
using System.Text.Json.Nodes;
using Fundamentals.Notebooks.Controls;

namespace Fundamentals.Cli.Recording;

/// <summary>Lists what a reader is likely to try in a game. A move is the positions that a page would send.</summary>
internal static class LikelyMoves
{
    private const string AttackKey = "attack";

    // A reader whose first fault hasn't won usually adds a second, and seldom a third.
    private const int MaxFaults = 2;

    /// <summary>Lists the moves that Reset and Show me make.</summary>
    public static IEnumerable<Dictionary<string, string>> AtStart(JsonObject state) => ControlBundle.NeedsClicks(state)
        ? [Attack([]), ShowMe()]
        : [[], SettingOf(state)];

    /// <summary>Gets the move that asks an attack for a winning run.</summary>
    public static Dictionary<string, string> ShowMe() => Attack([], wantsAnswer: true);

    /// <summary>Lists the moves that are one click or one control away from a result.</summary>
    public static IEnumerable<Dictionary<string, string>> After(JsonObject state) =>
        state[AttackKey] is { } attack ? WithOneMoreFault(attack) : WithOneChange(state);

    /// <summary>Names a move as <c>keyOf</c> does in FrontEnd/live/recordings.ts.</summary>
    public static string KeyOf(Dictionary<string, string> move)
    {
        if (!move.TryGetValue(AttackKey, out var attack))
            return string.Join('\n', move.Select(input => $"{input.Key}={input.Value}").Order(StringComparer.Ordinal));
        var request = JsonNode.Parse(attack)!;
        return (bool)request["wantsAnswer"]! ? "answer" : string.Join('\n', TextsIn(request["picks"]));
    }

    private static IEnumerable<Dictionary<string, string>> WithOneMoreFault(JsonNode attack)
    {
        var picks = TextsIn(attack["picks"]);
        if (attack["board"] is not { } board || $"{board["status"]}" == "broken" || picks.Length >= MaxFaults)
            return [];
        var offers = board["spots"]!.AsArray().SelectMany(spot => spot!["offers"]!.AsArray());
        return offers.Select(offer => Attack([.. picks, $"{offer!["pick"]}"]));
    }

    private static IEnumerable<Dictionary<string, string>> WithOneChange(JsonObject state) =>
        from input in state["inputs"]!.AsArray()
        from option in TextsIn(input["options"])
        select new Dictionary<string, string>(SettingOf(state)) { [$"{input["name"]}"] = option };

    private static Dictionary<string, string> SettingOf(JsonObject state) => state["inputs"]!.AsArray()
        .ToDictionary(input => $"{input!["name"]}", input => $"{input!["options"]![(int)input["value"]!]}");

    private static Dictionary<string, string> Attack(string[] picks, bool wantsAnswer = false) =>
        new() { [AttackKey] = JsonSerializer.Serialize(new { picks, wantsAnswer }) };

    private static string[] TextsIn(JsonNode? list) => [.. list!.AsArray().Select(text => $"{text}")];
}
