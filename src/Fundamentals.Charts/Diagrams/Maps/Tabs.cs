namespace Fundamentals.Charts.Diagrams;

/// <summary>Makes one diagram of a run's timeline and its map.</summary>
/// <remarks>
/// The view that opens is the image, so a host without scripts shows that. The other is text in its metadata, which
/// FrontEnd/shared/diagram/markers.ts reads.
/// </remarks>
internal static class Tabs
{
    private const string End = "</svg>";

    public static Diagram Join(Diagram timeline, Diagram map, bool opensOnMap)
    {
        var (open, other) = opensOnMap ? (map, timeline) : (timeline, map);
        var svg = $"{open.Svg[..^End.Length]}<metadata data-other-view=\"1\"><![CDATA[{other.Svg}]]></metadata>\n{End}";

        // The timeline's text tells the whole run, and both begin with the title.
        var stateOfMap = map.AltText[map.AltText.IndexOf('\n', StringComparison.Ordinal)..];
        return new(svg, opensOnMap ? timeline.AltText + stateOfMap : timeline.AltText)
        {
            Map = timeline.Map,
            MapLayout = map.MapLayout,
        };
    }
}
