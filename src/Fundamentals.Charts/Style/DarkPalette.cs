using System.Collections.Immutable;

namespace Fundamentals.Charts;

/// <summary>
/// The dark-mode counterparts of the chart colors. A page that can redraw its charts swaps each color for its
/// counterpart, and colors without one work on both backgrounds. Without scripts, charts keep a white background.
/// </summary>
public static class DarkPalette
{
    /// <summary>The background color in dark mode.</summary>
    public const string Paper = "#17191b";

    /// <summary>The text color in dark mode.</summary>
    public const string Ink = "#e3e6e9";

    // Blue and black are too dark for this background. Light text stays readable on the gray, and tints keep their hue.
    private static readonly ImmutableArray<KeyValuePair<string, string>> All =
    [
        new(Palette.Paper, Paper),
        new(Palette.Ink, Ink),
        new(Palette.Quiet, "#7c858d"),
        new(Palette.Grid, "#2c3136"),
        new(Palette.Reference, "#98a3ae"),
        new("#0072b2", "#1f86cc"),
        new("#000000", "#7d8790"),
        new(Palette.FaintBlue, "#1d3345"),
        new(Palette.FaintGreen, "#17382e"),
        new(Palette.FaintRed, "#47291a"),
        new(Palette.FaintGrey, "#24292e"),
        new(Palette.DeepBlue, "#cfe8ff"),
        new(Palette.FaultText, "#ff9d6b"),
        new(Palette.PurpleText, "#d98fce"),
        new(Palette.GreenText, "#2fbf96"),
        new(Palette.AmberText, "#e8a91c"),
    ];

    /// <summary>Gets the colors that change and their counterparts, both as lowercase <c>#rrggbb</c>.</summary>
    public static IReadOnlyList<KeyValuePair<string, string>> Counterparts => All;

    /// <summary>Returns a color's dark-mode counterpart, or the color itself if it has none.</summary>
    /// <param name="color">As <c>#rrggbb</c>.</param>
    public static string Of(string color)
    {
        ArgumentNullException.ThrowIfNull(color);
        foreach (var (light, dark) in All)
        {
            if (light.Equals(color, StringComparison.OrdinalIgnoreCase))
                return dark;
        }

        return color;
    }
}
