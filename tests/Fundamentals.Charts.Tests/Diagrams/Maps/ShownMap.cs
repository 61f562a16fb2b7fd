using System.Globalization;
using System.Xml.Linq;
using Fundamentals.Charts.Diagrams;

namespace Fundamentals.Charts.Tests.Diagrams.Maps;

/// <summary>Reads what a map shows at one beat back from its SVG.</summary>
internal sealed class ShownMap
{
    private readonly List<XElement> _cues;

    /// <param name="diagram">A diagram that opens on its map.</param>
    /// <param name="beat">The beat, or null for the still picture.</param>
    /// <param name="onPhone">Whether to read its layout for phones.</param>
    public ShownMap(Diagram diagram, int? beat = null, bool onPhone = false)
    {
        var svg = XElement.Parse(diagram.Svg);
        var film = FilmOf(onPhone ? svg.Elements().Single(part => part.Attribute("data-narrow") is not null) : svg);
        Assert.NotNull(film);
        _cues = [.. film.Elements().Where(cue => cue.Name.LocalName == "g" && IsVisible(cue, beat))];
    }

    public TimeSpan Time =>
        TimeSpan.FromMilliseconds(Parse(Texts.Single(text => text.StartsWith("At ", StringComparison.Ordinal))[3..^3]));

    public List<string> Texts => [.. _cues.SelectMany(TextsOf)];

    /// <summary>Gets each box, label and sentence, with its texts from the top.</summary>
    public List<(Box Box, List<string> Texts)> Tiles =>
    [
        .. from cue in _cues
           let frame = cue.Elements().FirstOrDefault(shape => shape.Name.LocalName == "rect")
           where frame is not null && TextsOf(cue).Any()
           select (BoxOf(frame), TextsOf(cue).ToList()),
    ];

    /// <summary>Gets the lines of the arrows, in the order in which their messages were sent.</summary>
    public List<Leg> Arrows =>
    [
        .. from cue in _cues
           where cue.Elements().All(shape => shape.Name.LocalName == "path")
           let ends = Array.ConvertAll(cue.Elements().First().Attribute("d")!.Value[1..].Split(' ', 'L'), Parse)
           select new Leg(new(ends[0], ends[1]), new(ends[2], ends[3])),
    ];

    public (Box Box, List<string> Texts) this[string actor] => Tiles.Single(tile => tile.Texts[0] == actor);

    public static bool OpensOnMap(Diagram diagram) => FilmOf(XElement.Parse(diagram.Svg)) is not null;

    public static List<string> BeatsOf(Diagram diagram) =>
    [
        .. XElement.Parse(diagram.Svg).Descendants().Where(marker => marker.Name.LocalName == "beat")
            .Select(marker => marker.Attribute("says")!.Value),
    ];

    /// <summary>Gives the view behind the other tab, or null if there are no tabs.</summary>
    public static Diagram? OtherViewOf(Diagram diagram) =>
        XElement.Parse(diagram.Svg).Elements().SingleOrDefault(part => part.Attribute("data-other-view") is not null)
            is { } other ? new(other.Value, diagram.AltText) : null;

    private static XElement? FilmOf(XElement svg) =>
        svg.Elements().SingleOrDefault(part => (string?)part.Attribute("class") == "film");

    private static bool IsVisible(XElement cue, int? beat) => beat is null
        ? cue.Attribute("display") is null
        : (int)cue.Attribute("data-from")! <= beat && !((int?)cue.Attribute("data-until") <= beat);

    private static IEnumerable<string> TextsOf(XElement cue) =>
        cue.Elements().Where(shape => shape.Name.LocalName == "text").Select(text => text.Value);

    private static double Parse(string number) => double.Parse(number, CultureInfo.InvariantCulture);

    private static Box BoxOf(XElement rect) => new(
        (double)rect.Attribute("x")!,
        (double)rect.Attribute("y")!,
        (double)rect.Attribute("width")!,
        (double)rect.Attribute("height")!);
}
