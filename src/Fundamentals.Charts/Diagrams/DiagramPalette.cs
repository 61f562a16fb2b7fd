namespace Fundamentals.Charts.Diagrams;

/// <summary>A color, and its replacement on a dark page.</summary>
internal sealed record Ink(string Light, string Dark)
{
    public static readonly Ink Paper = new("#ffffff", "#17191b");
    public static readonly Ink Text = new("#1f2933", "#e4e1da");
    public static readonly Ink Quiet = new("#52606d", "#a9b1b9");
    public static readonly Ink Faint = new("#c4cad1", "#4b525a");
    public static readonly Ink Card = new("#f0f2f5", "#262a2e");
    public static readonly Ink Period = new("#e3e7eb", "#30363c");
    public static readonly Ink Transaction = new("#eaf3fb", "#152530");
}

/// <summary>The inks for one meaning: a line, the area inside it, and stripes on that area.</summary>
internal sealed record Hue(Ink Line, Ink Fill, Ink Stripe)
{
    public static readonly Hue Empty = new(Ink.Faint, new("#f5f7f9", "#222629"), Ink.Faint);
    public static readonly Hue Variable = new(Ink.Quiet, Ink.Paper, Ink.Faint);
    public static readonly Hue Neutral = new(Ink.Text, Ink.Paper, Ink.Faint);

    /// <summary>Red is reserved for faults and wrong results.</summary>
    public static readonly Hue Fault = new(new("#b9241a", "#ff9084"), new("#fdeae8", "#3a1f1d"), Ink.Faint);

    private static readonly Hue[] Versions =
    [
        new(new("#9a6400", "#e0ad4f"), new("#fbe6b0", "#43350f"), new("#f0c566", "#6f561a")),
        new(new("#0072b2", "#6cb9ea"), new("#cde4f5", "#143447"), new("#95c5e8", "#225675")),
        new(new("#00795a", "#56c9a3"), new("#ccecdf", "#123b2f"), new("#8fd4ba", "#1d604c")),
        new(new("#8f4a96", "#d7a0dd"), new("#ecd9ef", "#3c2540"), new("#d6addc", "#623c69")),
        new(new("#5f6b1a", "#b9c66a"), new("#e5eac4", "#30360f"), new("#c8d186", "#505a1c")),
    ];

    /// <summary>Gets the hue of the nth value or term, counted from 0. Hues repeat after five.</summary>
    public static Hue OfVersion(long number) => number < 0 ? Empty : Versions[number % Versions.Length];
}
