using System.Globalization;
using System.Xml.Linq;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Turns each <see cref="Canvas.Cue"/> of a map into style rules, which play it without a script.</summary>
internal sealed class Loop(int lastBeat)
{
    private const double BeatSeconds = 0.9;
    private const double RestSeconds = 4;

    private static readonly CultureInfo Invariant = CultureInfo.InvariantCulture;

    private double PlaySeconds => lastBeat * BeatSeconds;

    public static string Of(string image)
    {
        var svg = XElement.Parse(image, LoadOptions.PreserveWhitespace);
        svg.Elements().Where(part => part.Name.LocalName == "metadata").Remove();
        var cues = svg.Descendants().Where(shape => shape.Attribute("data-from") is not null).ToList();
        if (cues is [])
        {
            throw new InvalidOperationException(
                "Only a diagram that opens on its map can play. "
                + "Set LifelineOptions.OpensOnMap, and draw a run that fits a map.");
        }

        var loop = new Loop(cues.Max(cue => (int)cue.Attribute("data-from")!));
        var rules = string.Join('\n', cues.Select(loop.Animate));
        var style = $"@media (prefers-reduced-motion: no-preference) {{\n{rules}\n}}";
        svg.Add(new XElement(svg.Name.Namespace + "style", style));
        return svg.ToString(SaveOptions.DisableFormatting).ReplaceLineEndings("\n");
    }

    // The delay makes it start on the still picture, which is what a glance should find.
    private string Animate(XElement cue, int index)
    {
        var name = string.Create(Invariant, $"cue{index}");
        cue.SetAttributeValue("class", name);
        var from = (int)cue.Attribute("data-from")!;
        var timing = string.Create(Invariant, $"{PlaySeconds + RestSeconds:0.##}s {-PlaySeconds:0.##}s infinite");
        var ending = (int?)cue.Attribute("data-until") is { } until
            ? $"{Percent(until)}, to {{ visibility: hidden }}"
            : "to { visibility: visible }";
        var beginning = $"from {{ visibility: hidden }} {Percent(from)} {{ visibility: visible }}";
        return $".{name} {{ display: inline; animation: show-{name} {timing} step-end, move-{name} {timing} linear }}\n"
            + $"@keyframes show-{name} {{ {beginning} {ending} }}"
            + Move(cue, name, from);
    }

    private string Move(XElement cue, string name, int from)
    {
        var growth = cue.Attribute("data-grow");
        if ((growth ?? cue.Attribute("data-slide"))?.Value.Split(' ') is not [var x, var y, var until])
            return "";
        var scale = growth is null ? 1 : 0;
        var start = $"from, {Percent(from)} {{ transform: translate({x}px, {y}px) scale({scale}) }}";
        var end = $"{Percent(double.Parse(until, Invariant))}, to {{ transform: translate(0, 0) scale(1) }}";
        return $"\n@keyframes move-{name} {{ {start} {end} }}";
    }

    private string Percent(double beat) =>
        string.Create(Invariant, $"{100 * beat * BeatSeconds / (PlaySeconds + RestSeconds):0.##}%");
}
