namespace Fundamentals.Charts;

/// <summary>
/// The colors of every chart and diagram, as <c>#rrggbb</c>. Red means a fault or harm, and nothing else.
/// </summary>
public static class Palette
{
    /// <summary>The background color.</summary>
    public const string Paper = "#ffffff";

    /// <summary>The text color.</summary>
    public const string Ink = "#1f2933";

    /// <summary>Black, for the load that a system is offered.</summary>
    public const string Demand = Ink;

    /// <summary>Blue, for work that succeeds.</summary>
    public const string Success = "#0072b2";

    /// <summary>Amber, for waiting, a backlog or a degraded result.</summary>
    public const string Waiting = "#9a6400";

    /// <summary>Red, for a fault or harm.</summary>
    public const string Harm = "#b9241a";

    /// <summary>Gray, for what is neither good nor bad.</summary>
    public const string Neutral = "#52606d";

    /// <summary>A muted gray for context, such as unchanged or earlier values.</summary>
    public const string Quiet = "#c4cad1";

    /// <summary>The color of grid lines.</summary>
    public const string Grid = "#e3e7eb";

    /// <summary>The color of reference lines, such as a mean.</summary>
    public const string Reference = Neutral;

    /// <summary>A plain text background, also used for the low end of color scales.</summary>
    public const string FaintGrey = "#f5f7f9";

    /// <summary>A text background for a neutral item.</summary>
    public const string FaintBlue = "#cde4f5";

    /// <summary>A text background for a satisfied guarantee.</summary>
    public const string FaintGreen = "#ccecdf";

    /// <summary>The background of a fault or a violated guarantee.</summary>
    public const string FaintRed = "#fdeae8";

    /// <summary>The color of fault labels.</summary>
    public const string FaultText = Harm;

    /// <summary>The high end of color scales that start at <see cref="FaintGrey"/>.</summary>
    public const string DeepBlue = "#001f33";

    /// <summary>Light text on a colored fill. Unlike <see cref="Paper"/>, it doesn't change in dark mode.</summary>
    public const string LightText = "#fefefe";

    /// <summary>Dark text on a colored fill. Unlike <see cref="Ink"/>, it doesn't change in dark mode.</summary>
    public const string DarkText = "#111111";

    private const string SkyBlue = "#56b4e9";

    private static readonly string[] All =
        [Success, Hue.Purple.Line.Light, Hue.Green.Line.Light, Neutral, Waiting, SkyBlue, Hue.Olive.Line.Light, Ink];

    /// <summary>Gets the eight series colors, in the order they are assigned. None of them is red.</summary>
    public static IReadOnlyList<string> Colors => All;

    /// <summary>Returns the color for a series. The colors repeat after eight.</summary>
    /// <param name="index">The zero-based index of the series.</param>
    public static string ColorOf(int index)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(index);
        return All[index % All.Length];
    }

    /// <summary>Returns a text color that is readable on a background, in light and in dark mode.</summary>
    /// <param name="background">As <c>#rrggbb</c>.</param>
    internal static string TextOn(string background)
    {
        var isDark = ContrastOf(LightText, background) >= ContrastOf(DarkText, background);

        // A color with a counterpart is dark in one mode and light in the other, so its text has to flip too.
        if (DarkPalette.Of(background) != background)
            return isDark ? Paper : Ink;
        return isDark ? LightText : DarkText;
    }

    /// <summary>Returns the lighter shade in which a line's color fills an area. Harm stays strong.</summary>
    internal static string FillOf(string color) => color == Neutral
        ? Quiet
        : Array.Find(Hue.Versions, hue => hue.Line.Light == color)?.Stripe.Light ?? color;

    internal static string Translucent(string color, double opacity) => FormattableString.Invariant(
        $"rgba({string.Join(", ", Convert.FromHexString(color.AsSpan(1)))}, {opacity})");

    /// <summary>Returns the WCAG 2.2 contrast ratio of two colors, from 1 (none) to 21 (black on white).</summary>
    /// <param name="first">As <c>#rrggbb</c>.</param>
    /// <param name="second">As <c>#rrggbb</c>.</param>
    /// <exception cref="FormatException">A color isn't in the form <c>#rrggbb</c>.</exception>
    internal static double ContrastOf(string first, string second)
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

/// <summary>A color, and its replacement on a dark page.</summary>
internal sealed record Ink(string Light, string Dark)
{
    public static readonly Ink Paper = new(Palette.Paper, DarkPalette.Paper);
    public static readonly Ink Text = new(Palette.Ink, DarkPalette.Ink);
    public static readonly Ink Quiet = new(Palette.Neutral, "#a9b1b9");
    public static readonly Ink Faint = new(Palette.Quiet, "#4b525a");
    public static readonly Ink Card = new("#f0f2f5", "#262a2e");
    public static readonly Ink Period = new(Palette.Grid, "#30363c");
    public static readonly Ink Transaction = new("#eaf3fb", "#152530");
    public static readonly Ink ScaleEnd = new(Palette.DeepBlue, "#cfe8ff");
}

/// <summary>The inks for one meaning: a line, the area inside it, and stripes on that area.</summary>
internal sealed record Hue(Ink Line, Ink Fill, Ink Stripe)
{
    public static readonly Hue Empty = new(Ink.Faint, new(Palette.FaintGrey, "#222629"), Ink.Faint);
    public static readonly Hue Variable = new(Ink.Quiet, Ink.Paper, Ink.Faint);
    public static readonly Hue Neutral = new(Ink.Text, Ink.Paper, Ink.Faint);
    public static readonly Hue Fault = new(new(Palette.Harm, "#ff9084"), new(Palette.FaintRed, "#3a1f1d"), Ink.Faint);

    public static readonly Hue Amber =
        new(new(Palette.Waiting, "#e0ad4f"), new("#fbe6b0", "#43350f"), new("#f0c566", "#6f561a"));

    public static readonly Hue Blue =
        new(new(Palette.Success, "#6cb9ea"), new(Palette.FaintBlue, "#143447"), new("#95c5e8", "#225675"));

    public static readonly Hue Green =
        new(new("#00795a", "#56c9a3"), new(Palette.FaintGreen, "#123b2f"), new("#8fd4ba", "#1d604c"));

    public static readonly Hue Purple =
        new(new("#8f4a96", "#d7a0dd"), new("#ecd9ef", "#3c2540"), new("#d6addc", "#623c69"));

    public static readonly Hue Olive =
        new(new("#5f6b1a", "#b9c66a"), new("#e5eac4", "#30360f"), new("#c8d186", "#505a1c"));

    public static readonly Hue[] Versions = [Amber, Blue, Green, Purple, Olive];

    /// <summary>Gets the hue of the nth value or term, counted from 0. Hues repeat after five.</summary>
    public static Hue OfVersion(long number) =>
        number == CaseValue.Red ? Fault : number < 0 ? Empty : Versions[number % Versions.Length];
}
