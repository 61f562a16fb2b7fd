using System.Numerics;
using System.Text.Json.Nodes;

namespace Chapters.Tests.Controls;

/// <summary>Compares the circles on an attack's timeline with the arrows and bars that are drawn.</summary>
internal sealed class ShownHandles(ShownAttack run)
{
    private const float Radius = 6;
    private const float BarHeight = 22;

    // The board's coordinates are whole pixels.
    private const float Rounding = 1.5f;

    private readonly List<JsonNode> _arrows =
        [.. run.Spots.OfType<JsonNode>().Where(spot => $"{spot["kind"]}" == "arrow")];

    // A label is a box of the same height, and a circle mustn't cover that either.
    private readonly List<(Vector2 Min, Vector2 Max)> _bars =
    [
        .. from shape in run.Timeline.Elements()
           where shape.Name.LocalName == "rect" && (float?)shape.Attribute("height") == BarHeight
           let corner = new Vector2((float)shape.Attribute("x")!, (float)shape.Attribute("y")!)
           select (corner, corner + new Vector2((float)shape.Attribute("width")!, BarHeight)),
    ];

    public IEnumerable<string> Mistakes()
    {
        var withHandle = _arrows.FindAll(arrow => arrow["handle"] is not null);
        if (withHandle.Count < _arrows.Count * 2 / 3)
            yield return $"only {withHandle.Count} of {_arrows.Count} arrows have a circle";
        foreach (var arrow in withHandle)
        {
            var center = new Vector2((int)arrow["handle"]!["x"]!, (int)arrow["handle"]!["y"]!);
            if (_bars.Exists(bar => (center - Vector2.Clamp(center, bar.Min, bar.Max)).Length() < Radius - Rounding))
                yield return $"the circle of {arrow["text"]} is on a bar";
            var others = _arrows.Where(other => !JsonNode.DeepEquals(other["line"], arrow["line"]));
            if (others.Any(other => Distance(center, other) < Distance(center, arrow) + Rounding))
                yield return $"the circle of {arrow["text"]} is as near to another arrow";
        }
    }

    private static float Distance(Vector2 place, JsonNode arrow)
    {
        var line = arrow["line"]!;
        var (from, to) = (new Vector2((int)line[0]!, (int)line[1]!), new Vector2((int)line[2]!, (int)line[3]!));
        var share = Vector2.Dot(place - from, to - from) / Vector2.DistanceSquared(from, to);
        return Vector2.Distance(place, Vector2.Lerp(from, to, Math.Clamp(share, 0, 1)));
    }
}
