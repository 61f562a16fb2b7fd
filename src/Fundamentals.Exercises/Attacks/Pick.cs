using System.Text.Json;
using System.Text.Json.Nodes;
using Fundamentals.Faults;

namespace Fundamentals.Exercises.Attacks;

/// <summary>A fault as the reader chose it. It names a message and no time, so it still applies after an edit.</summary>
/// <param name="Kind">What happens.</param>
/// <param name="Message">The <see cref="NamedMessage.Name"/> that it strikes, or after which its node crashes.</param>
/// <param name="Node">The node that crashes after the message. Empty if the sender crashes before sending it.</param>
/// <param name="IsLong">Whether a delay or crash outlasts the design's timeouts and retries.</param>
internal sealed record Pick(FaultKind Kind, string Message, string Node = "", bool IsLong = false)
{
    /// <summary>Gets the one line by which the front end knows it.</summary>
    public string Token => new JsonArray($"{Kind}", Message, Node, IsLong).ToJsonString();

    public bool ArrivesLate => Kind is FaultKind.Delay or FaultKind.Duplicate;

    public bool CrashesAfterStep => Node is not "";

    /// <summary>Reads picks in the order in which they were made, and ignores any other line.</summary>
    public static List<Pick> Parse(IEnumerable<string> tokens) =>
        tokens.Select(Read).OfType<Pick>().Aggregate(new List<Pick>(), (picks, pick) => pick.AddTo(picks));

    /// <summary>Returns a longer list, without the earlier picks that this one replaces.</summary>
    public List<Pick> AddTo(List<Pick> picks) => [.. picks.Where(earlier => !Replaces(earlier)), this];

    private static Pick? Read(string token)
    {
        try
        {
            if (JsonNode.Parse(token) is not JsonArray { Count: 4 } parts)
                return null;
            return Enum.TryParse<FaultKind>($"{parts[0]}", out var kind)
                ? new Pick(kind, $"{parts[1]}", $"{parts[2]}", parts[3]?.GetValueKind() is JsonValueKind.True)
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private bool Replaces(Pick earlier)
    {
        var isLateAndRepeated = ArrivesLate && earlier.ArrivesLate && Kind != earlier.Kind;
        return earlier.Message == Message && earlier.Node == Node && !isLateAndRepeated;
    }
}
