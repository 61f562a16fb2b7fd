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
    public const string Ink = "#e4e1da";

    private static readonly KeyValuePair<string, string>[] All =
    [
        .. Hue.Versions.Concat([Hue.Fault, Hue.Empty, Hue.Neutral, Hue.Variable])
            .SelectMany(hue => new[] { hue.Line, hue.Fill, hue.Stripe })
            .Concat([Charts.Ink.Period, Charts.Ink.ScaleEnd])
            .Distinct().Select(ink => KeyValuePair.Create(ink.Light, ink.Dark)),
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
