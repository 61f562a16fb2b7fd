using System.Text.Json;
using System.Text.Json.Nodes;
using Fundamentals.Faults;

namespace Fundamentals.Exercises.Attacks;

/// <summary>How long a fault lasts, compared with the design's own waits.</summary>
internal enum PickLength
{
    /// <summary>A message comes when everything else is over, a node restarts at once, or a link is cut a while.</summary>
    Usual,

    /// <summary>A message is late, but no call times out because of it.</summary>
    Short,

    /// <summary>It outlasts the design's timeouts and retries.</summary>
    Long,

    /// <summary>The node or link never comes back.</summary>
    Permanent,
}

/// <summary>A fault as the reader chose it. It names a message and no time, so it still applies after an edit.</summary>
/// <param name="Kind">What happens.</param>
/// <param name="Message">The <see cref="NamedMessage.Name"/> that it strikes, or after which its node crashes.</param>
/// <param name="Node">
/// The node that crashes after the message. If it's empty, the sender crashes before sending it, or for a permanent
/// crash, the receiver before getting it.
/// </param>
/// <param name="Length">How long it lasts.</param>
internal sealed record Pick(FaultKind Kind, string Message, string Node = "", PickLength Length = PickLength.Usual)
{
    /// <summary>Gets the text by which the front end knows it.</summary>
    public string Token => new JsonArray($"{Kind}", Message, Node, $"{Length}").ToJsonString();

    public bool IsLong => Length is PickLength.Long;

    public bool IsPermanent => Length is PickLength.Permanent;

    public bool ArrivesLate => Kind is FaultKind.Delay or FaultKind.Duplicate;

    public bool CrashesAfterStep => Node is not "";

    /// <summary>Reads picks in the order in which they were made, and ignores any other text.</summary>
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
                ? new Pick(kind, $"{parts[1]}", $"{parts[2]}", ReadLength(parts[3]))
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    // The menus in saved outputs of version 1 have true for a long fault, and false for the usual one.
    private static PickLength ReadLength(JsonNode? length)
    {
        if (length?.GetValueKind() is JsonValueKind.True)
            return PickLength.Long;
        return Enum.TryParse<PickLength>($"{length}", out var known) ? known : PickLength.Usual;
    }

    private bool Replaces(Pick earlier)
    {
        var isLateAndRepeated = ArrivesLate && earlier.ArrivesLate && Kind != earlier.Kind;
        return earlier.Message == Message && earlier.Node == Node && !isLateAndRepeated;
    }
}
