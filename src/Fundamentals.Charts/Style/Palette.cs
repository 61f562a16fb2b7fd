namespace Fundamentals.Charts;

/// <summary>
/// The chart colors, from Okabe and Ito, "Color Universal Design" (2008). Readers with any common form of color
/// blindness can tell them apart. Those that stand out best on white come first.
/// </summary>
public static class Palette
{
    /// <summary>The background color.</summary>
    public const string Paper = "#ffffff";

    /// <summary>The text color.</summary>
    public const string Ink = "#1f2933";

    /// <summary>A muted gray for context, such as unchanged or earlier values.</summary>
    public const string Quiet = "#c3cad1";

    /// <summary>The color of grid lines.</summary>
    public const string Grid = "#e3e8ed";

    /// <summary>The color of reference lines, such as a mean.</summary>
    public const string Reference = "#52606d";

    /// <summary>A plain text background, also used for the low end of color scales.</summary>
    public const string FaintGrey = "#f5f7f9";

    /// <summary>A text background for a neutral item.</summary>
    public const string FaintBlue = "#d6e6f2";

    /// <summary>A text background for a satisfied guarantee.</summary>
    public const string FaintGreen = "#cfe8df";

    /// <summary>A text background for a violated guarantee.</summary>
    public const string FaintRed = "#f7d9c4";

    /// <summary>The color of fault labels, because vermilion is too light for small text.</summary>
    public const string FaultText = "#a3370a";

    /// <summary>The high end of color scales that start at <see cref="FaintGrey"/>.</summary>
    public const string DeepBlue = "#001f33";

    /// <summary>Light text on a colored fill. Unlike <see cref="Paper"/>, it doesn't change in dark mode.</summary>
    public const string LightText = "#fefefe";

    /// <summary>Dark text on a colored fill. Unlike <see cref="Ink"/>, it doesn't change in dark mode.</summary>
    public const string DarkText = "#111111";

    // Okabe and Ito's purple, green and amber are too light for small text.
    internal const string PurpleText = "#9c3d8f";
    internal const string GreenText = "#00805d";
    internal const string AmberText = "#9e6a00";

    private static readonly string[] All =
        ["#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#000000", "#f0e442"];

    /// <summary>Gets the eight series colors as <c>#rrggbb</c>, in the order they are assigned.</summary>
    public static IReadOnlyList<string> Colors => All;

    /// <summary>Returns the color for a series. The colors repeat after eight.</summary>
    /// <param name="index">The zero-based index of the series.</param>
    public static string ColorOf(int index)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(index);
        return All[index % All.Length];
    }

    /// <summary>
    /// Returns <see cref="LightText"/> or <see cref="DarkText"/>, whichever has more contrast with a background.
    /// </summary>
    /// <param name="background">As <c>#rrggbb</c>.</param>
    public static string TextOn(string background) =>
        ContrastOf(LightText, background) >= ContrastOf(DarkText, background) ? LightText : DarkText;

    /// <summary>Returns the WCAG 2.2 contrast ratio of two colors, from 1 (none) to 21 (black on white).</summary>
    /// <param name="first">As <c>#rrggbb</c>.</param>
    /// <param name="second">As <c>#rrggbb</c>.</param>
    /// <exception cref="FormatException">A color isn't in the form <c>#rrggbb</c>.</exception>
    public static double ContrastOf(string first, string second)
    {
        var (one, other) = (LuminanceOf(first), LuminanceOf(second));
        return (Math.Max(one, other) + 0.05) / (Math.Min(one, other) + 0.05);
    }

    private static double LuminanceOf(string color)
    {
        ArgumentNullException.ThrowIfNull(color);
        if (color.Length != 7 || color[0] != '#' || !color.AsSpan(1).ContainsOnlyHex())
            throw new FormatException($"'{color}' is not a colour of the form #rrggbb.");
        return (0.2126 * Linear(color, 1)) + (0.7152 * Linear(color, 3)) + (0.0722 * Linear(color, 5));
    }

    private static bool ContainsOnlyHex(this ReadOnlySpan<char> text)
    {
        foreach (var c in text)
        {
            if (!char.IsAsciiHexDigit(c))
                return false;
        }

        return true;
    }

    private static double Linear(string color, int start)
    {
        var channel = Convert.ToInt32(color.Substring(start, 2), 16) / 255.0;
        return channel <= 0.04045 ? channel / 12.92 : Math.Pow((channel + 0.055) / 1.055, 2.4);
    }
}
