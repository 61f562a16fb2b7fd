using System.Text.Json;
using System.Text.Json.Nodes;

namespace Fundamentals.Controls;

/// <summary>What the reader has clicked in an attack's picture. See <c>AttackRequest</c> in state.ts.</summary>
/// <param name="Picks">The faults, in the order in which they were chosen. Only the attack can read one.</param>
/// <param name="WantsAnswer">Whether the reader has pressed "Show me".</param>
internal sealed record AttackInput(IReadOnlyList<string> Picks, bool WantsAnswer = false)
{
    /// <summary>Its key among a move's positions.</summary>
    public const string Key = "attack";

    /// <summary>Gets what can be picked in this run's picture. See <c>Board</c> in board.ts.</summary>
    public JsonObject? Board { get; init; }

    /// <summary>Reads a front end's request. Without one, nothing has been clicked.</summary>
    /// <exception cref="JsonException">The text isn't JSON.</exception>
    public static AttackInput Parse(string? json)
    {
        var request = json is null ? null : JsonNode.Parse(json);
        var picks = request?["picks"]?.AsArray().Select(pick => $"{pick}") ?? [];
        return new([.. picks], WantsAnswer: request?["wantsAnswer"]?.GetValueKind() is JsonValueKind.True);
    }
}
