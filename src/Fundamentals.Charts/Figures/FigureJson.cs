using System.Text.Json.Nodes;
using Newtonsoft.Json;
using Plotly.NET;

namespace Fundamentals.Charts;

/// <summary>Turns a chart of Plotly.NET into the JSON that plotly.js draws, in the house style.</summary>
internal static class FigureJson
{
    private static readonly Lazy<string> DefaultTemplate = new(() => Write(ChartTemplates.plotly));

    private static readonly Type[] PlainTypes =
        [typeof(DynamicObj.DynamicObj), typeof(Trace), typeof(Layout), typeof(Config),
         typeof(Plotly.NET.LayoutObjects.LinearAxis)];

    public const int DefaultSize = 600;

    /// <summary>Writes <c>{data, layout, config}</c>.</summary>
    /// <param name="chart">The chart.</param>
    /// <param name="title">What to put above it, or null to keep the chart's own.</param>
    /// <param name="altText">What the picture shows, in words.</param>
    /// <param name="subtitle">Smaller text under the title.</param>
    public static JsonObject Of(GenericChart chart, string? title, string altText, string subtitle = "")
    {
        var layout = JsonNode.Parse(Write(GenericChart.getLayout(chart)))!.AsObject();
        ApplyHouseStyle(layout);
        if (title is not null)
            SetTitle(layout, title, subtitle);
        layout["meta"] = new JsonObject { ["alt"] = altText };
        var config = JsonNode.Parse(Write(GenericChart.getConfig(chart)))!.AsObject();
        config["displaylogo"] = false;

        // Plotly.NET leaves this out of a chart that is made with UseDefaults: false.
        config["responsive"] ??= true;

        // The buttons lie over the title; a double click resets the view without them.
        if (title is not null)
            config["displayModeBar"] = false;
        return new JsonObject
        {
            ["data"] = JsonNode.Parse(Write(GenericChart.getTraces(chart))),
            ["layout"] = layout,
            ["config"] = config,
        };
    }

    /// <summary>Finds the title a chart has of its own, or null.</summary>
    public static string? TitleOf(GenericChart chart) =>
        JsonNode.Parse(Write(GenericChart.getLayout(chart)))?["title"] is JsonObject title ? title["text"]?.GetValue<string>() : null;

    private static void ApplyHouseStyle(JsonObject layout)
    {
        // A template that the author chose stays; the one Plotly.NET puts everywhere goes.
        if (layout["template"] is not { } template || template.ToJsonString() == JsonNode.Parse(DefaultTemplate.Value)!.ToJsonString())
            layout["template"] = HouseStyle.Template();

        // 600 by 600 is what Plotly.NET sets when nobody chose.
        if (IsDefault(layout["width"]) && IsDefault(layout["height"]))
        {
            layout.Remove("width");
            layout.Remove("height");
        }

        if (layout["width"] is null)
            layout["autosize"] = true;
        layout["height"] ??= (double)HouseStyle.Height;
    }

    private static bool IsDefault(JsonNode? size) => size is null || size.GetValue<double>() == DefaultSize;

    /// <summary>Replaces a layout's title, and makes the figure as much higher as that needs.</summary>
    private static void SetTitle(JsonObject layout, string title, string subtitle)
    {
        string[] lines =
        [
            .. PlotlyText.Lines(title, PlotlyText.TitleLine).Select(line => $"<b>{PlotlyText.Literal(line)}</b>"),
            .. PlotlyText.Lines(subtitle, PlotlyText.WideLine).Where(line => line.Length > 0)
                .Select(line => $"<span style=\"font-size:14px;color:{Palette.Neutral}\">{PlotlyText.Literal(line)}</span>"),
        ];
        var before = layout["title"]?["pad"] is null ? 1 : layout["title"]!["text"]!.GetValue<string>().Split("<br>").Length;
        var (margin, growth) = (layout["margin"] as JsonObject ?? [], (lines.Length - before) * HouseStyle.TitleLine);
        margin["t"] = (margin["t"]?.GetValue<double>() ?? HouseStyle.TopMargin) + growth;
        (layout["title"], layout["height"]) = (Title(lines), layout["height"]!.GetValue<double>() + growth);
        layout["margin"] = margin;
    }

    private static JsonObject Title(string[] lines) => new()
    {
        ["text"] = string.Join("<br>", lines),

        // plotly draws the first of several lines half a line higher than a single one, however many they are.
        ["pad"] = new JsonObject
        {
            ["l"] = HouseStyle.TitlePadding,
            ["t"] = HouseStyle.TitlePadding + (lines.Length > 1 ? HouseStyle.TitleLine / 2 : 0),
        },
    };

    /// <summary>Writes the same text as Plotly.NET's serializer.</summary>
    internal static string Write(object value)
    {
        using var text = new StringWriter(System.Globalization.CultureInfo.InvariantCulture);
        using var writer = new JsonTextWriter(text);
        Write(writer, value);
        return text.ToString();
    }

    // That serializer binds every attribute dynamically, which takes most of a chart's time, so the common kinds skip it.
    private static void Write(JsonTextWriter writer, object? value)
    {
        if (value is null or string or double or int or bool)
        {
            writer.WriteValue(value);
        }
        else if (value is Array { Rank: 1 } and not byte[] or IEnumerable<Trace>)
        {
            writer.WriteStartArray();
            foreach (var item in (System.Collections.IEnumerable)value)
                Write(writer, item);
            writer.WriteEndArray();
        }
        else if (Array.IndexOf(PlainTypes, value.GetType()) >= 0)
        {
            writer.WriteStartObject();
            var attributes = ((DynamicObj.DynamicObj)value).Properties.AsEnumerable();
            foreach (var (name, item) in value is Trace trace ? attributes.Prepend(new("type", trace.type)) : attributes)
            {
                writer.WritePropertyName(name);
                Write(writer, item);
            }

            writer.WriteEndObject();
        }
        else
        {
            writer.WriteRawValue(JsonConvert.SerializeObject(value, Globals.JSON_CONFIG));
        }
    }
}
