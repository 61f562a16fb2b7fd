using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests;

/// <summary>
/// The text that a reader can see in a cell: its code, its text output and tables, and the lettering of its pictures.
/// A picture's coordinates, styles, data, hover text and text alternative are left out.
/// </summary>
internal static partial class VisibleText
{
    public static IEnumerable<string> Of(Cell cell) => cell.Outputs.SelectMany(output => output switch
    {
        ResultOutput result => Of(result.Data),
        DisplayOutput display => Of(display.Data),
        StreamOutput stream => [stream.Text],
        _ => [],
    }).Prepend(cell.Source);

    private static IEnumerable<string> Of(MimeBundle bundle)
    {
        if (bundle.TextOf("image/svg+xml") is { } svg)
            return OfDiagram(XElement.Parse(svg));
        if (bundle.Data.TryGetValue(MimeBundle.Plotly, out var chart))
            return LabelsIn(chart, key: "").Select(label => Markup().Replace(label, " "));
        return [bundle.Text ?? ""];
    }

    private static IEnumerable<string> OfDiagram(XElement svg) =>
        svg.Descendants().Where(element => element.Name.LocalName == "text").Select(element => element.Value);

    // A string in x or y is a category, which labels an axis. A frame is a step of a slider.
    private static IEnumerable<string> LabelsIn(JsonNode? node, string key) => node switch
    {
        _ when key is "template" or "meta" or "hovertext" => [],
        JsonObject parts => parts
            .Where(part => part.Key != "name" || (key == "data" && (bool?)parts["showlegend"] != false))
            .SelectMany(part => LabelsIn(part.Value, part.Key)),
        JsonArray items => items.SelectMany(item => LabelsIn(item, key)),
        JsonValue value when key is "text" or "ticktext" or "label" or "name" or "x" or "y"
            && value.GetValueKind() == JsonValueKind.String => [value.GetValue<string>()],
        _ => [],
    };

    [GeneratedRegex("<[^>]*>", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Markup();
}
