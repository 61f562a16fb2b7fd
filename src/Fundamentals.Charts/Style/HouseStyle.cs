using System.Text.Json.Nodes;

namespace Fundamentals.Charts;

/// <summary>
/// The style shared by all charts: a plotly template of about 1 KB, which replaces Plotly.NET's 8 KB default.
/// </summary>
/// <remarks>
/// Charts have a white background rather than a transparent one, because no text color meets WCAG's contrast ratio of
/// 4.5 on both a white page and a dark editor (#1e1e1e). The best gray reaches 4.1. The book's pages detect dark mode
/// and redraw charts with <see cref="DarkPalette"/>.
/// </remarks>
public static class HouseStyle
{
    /// <summary>
    /// The width in pixels at which charts are designed and saved. On a page, they fill the available width.
    /// </summary>
    public const int Width = 760;

    /// <summary>The default height in pixels.</summary>
    public const int Height = 420;

    internal const int TopMargin = 60;

    internal const int LeftMargin = 64;

    internal const int RightMargin = 24;

    internal const int TitlePadding = 16;

    /// <summary>The height in pixels of each line of a title.</summary>
    internal const int TitleLine = 22;

    private const string Fonts = "Arial, Helvetica, 'Liberation Sans', sans-serif";

    // Titles are objects and titlefont is avoided, so that both plotly.js 2 and 3 accept the template.
    private static readonly string Text = new JsonObject
    {
        ["layout"] = new JsonObject
        {
            ["autotypenumbers"] = "strict",
            ["font"] = new JsonObject { ["family"] = Fonts, ["size"] = 13, ["color"] = Palette.Ink },
            ["paper_bgcolor"] = Palette.Paper,
            ["plot_bgcolor"] = Palette.Paper,
            ["colorway"] = new JsonArray([.. Palette.Colors.Select(c => JsonValue.Create(c))]),
            ["title"] = new JsonObject
            {
                ["x"] = 0,
                ["xref"] = "container",
                ["xanchor"] = "left",
                ["y"] = 1,
                ["yref"] = "container",
                ["yanchor"] = "top",
                ["pad"] = new JsonObject { ["l"] = TitlePadding, ["t"] = TitlePadding },
                ["font"] = new JsonObject { ["size"] = 18 },
            },
            ["margin"] = new JsonObject { ["l"] = LeftMargin, ["r"] = RightMargin, ["t"] = TopMargin, ["b"] = 56 },
            ["xaxis"] = Axis(),
            ["yaxis"] = Axis(),
            ["polar"] = new JsonObject { ["bgcolor"] = Palette.Paper },
            ["legend"] = new JsonObject { ["title"] = new JsonObject { ["font"] = new JsonObject { ["size"] = 12 } } },
            ["hoverlabel"] = new JsonObject { ["align"] = "left", ["font"] = new JsonObject { ["size"] = 13 } },
        },
    }.ToJsonString();

    /// <summary>Returns a copy of the template.</summary>
    internal static JsonNode Template() => JsonNode.Parse(Text)!;

    private static JsonObject Axis() => new()
    {
        ["automargin"] = true,
        ["gridcolor"] = Palette.Grid,
        ["linecolor"] = Palette.Reference,
        ["tickcolor"] = Palette.Quiet,
        ["tickfont"] = new JsonObject { ["color"] = Palette.Neutral },
        ["zerolinecolor"] = Palette.Quiet,
        ["zerolinewidth"] = 1,
        ["title"] = new JsonObject { ["standoff"] = 10, ["font"] = new JsonObject { ["size"] = 13 } },
    };
}
