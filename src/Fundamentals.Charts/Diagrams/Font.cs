using System.Buffers;
using System.Globalization;
using System.Text;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Measures, shortens and wraps text without a font engine, so that every host gets the same layout.</summary>
/// <param name="Size">The size in pixels.</param>
/// <param name="IsBold">Whether the text is bold.</param>
internal sealed record Font(int Size, bool IsBold = false)
{
    public static readonly Font Title = new(20, IsBold: true);
    public static readonly Font Verdict = new(15, IsBold: true);
    public static readonly Font Name = new(14, IsBold: true);
    public static readonly Font Value = new(13, IsBold: true);
    public static readonly Font Body = new(14);
    public static readonly Font Small = new(12);

    // The part of a shortened name that follows its ellipsis can have this much of its room.
    private const double ShareOfEnd = 0.6;

    private static readonly SearchValues<char> Separators = SearchValues.Create(" -_./:");

    // The advance widths of the printable ASCII characters in Helvetica and Arial, in hundredths of the size.
    private static ReadOnlySpan<byte> Widths =>
    [
        28, 28, 36, 56, 56, 89, 67, 19, 33, 33, 39, 58, 28, 33, 28, 28, 56, 56, 56, 56, 56, 56, 56, 56, 56, 56, 28, 28,
        58, 58, 58, 56, 102, 67, 67, 72, 72, 67, 61, 78, 72, 28, 50, 67, 56, 83, 72, 78, 67, 78, 72, 67, 61, 72, 67, 94,
        67, 67, 61, 28, 28, 28, 47, 56, 33, 56, 56, 50, 56, 56, 28, 56, 56, 22, 22, 50, 22, 83, 56, 56, 56, 56, 33, 50,
        28, 56, 50, 72, 50, 50, 50, 33, 26, 33, 58,
    ];

    public double LineHeight => Size + 5;

    private double Scale => Size * (IsBold ? 0.0108 : 0.01);

    /// <summary>Makes any text one line of at most so many characters, all of which are valid in XML.</summary>
    public static string Clean(string text, int maxLength)
    {
        if (text.Length <= maxLength && !text.AsSpan().ContainsAnyExceptInRange(' ', '~'))
            return text;
        var clean = new StringBuilder();
        foreach (var rune in text.EnumerateRunes())
        {
            if (clean.Length >= maxLength)
                return $"{clean}…";
            clean.Append(Rune.IsControl(rune) || rune.Value is 0xFFFE or 0xFFFF ? " " : rune.ToString());
        }

        return clean.ToString();
    }

    public double WidthOf(string text)
    {
        // Layout measures a lot of text, and decoding runes is slow in the browser's interpreter.
        var (width, scale) = (0.0, Scale);
        var widths = Widths;
        for (var i = 0; i < text.Length; i++)
        {
            if (text[i] is >= ' ' and <= '~' and var letter)
                width += scale * widths[letter - ' '];
            else if (Rune.TryGetRuneAt(text, i, out var rune))
                width += Advance(rune);
        }

        return Math.Ceiling(width);
    }

    /// <summary>Shortens text to a width in pixels, and ends it with an ellipsis if it didn't fit.</summary>
    public string Fit(string text, double width)
    {
        text = Clean(text, maxLength: (int)width);
        return WidthOf(text) <= width ? text : $"{Prefix(text, width - WidthOf("…")).TrimEnd()}…";
    }

    /// <summary>Shortens a name to a width, but keeps the part that tells it from similar ones.</summary>
    public string FitName(string name, double width, IEnumerable<string> others)
    {
        var cut = Fit(name, width);
        List<string> alike = cut == name ? [] : [.. others.Where(other => other != name && Fit(other, width) == cut)];
        var start = StartOfDifference(name, alike);
        if (start == 0)
            return cut;
        var end = FitName(name[start..], width * ShareOfEnd, alike.Select(other => other[start..]));
        return $"{Prefix(cut, width - WidthOf($"…{end}")).TrimEnd('…')}…{end}";
    }

    /// <summary>Breaks text into lines of at most a width in pixels, between words where it can.</summary>
    public List<string> Wrap(string text, double width)
    {
        var lines = new List<string>();
        for (var rest = text.Trim(); rest.Length > 0; rest = rest[lines[^1].Length..].TrimStart())
        {
            var line = WidthOf(rest) < width ? rest : Prefix(rest, width);
            var space = line.Length == rest.Length ? -1 : rest.LastIndexOf(' ', line.Length);
            lines.Add(space > 0 ? rest[..space] : line);
        }

        return lines;
    }

    // That's where the word starts, unless it's too far back.
    private static int StartOfDifference(string name, List<string> others)
    {
        const int MaxLookBack = 3;
        var same = others.Select(other => name.AsSpan().CommonPrefixLength(other)).DefaultIfEmpty().Min();
        var word = name.AsSpan(0, same).LastIndexOfAny(Separators) + 1;
        if (word > 0 && same - word <= MaxLookBack)
            return word;
        return same > 0 && char.IsHighSurrogate(name[same - 1]) ? same - 1 : same;
    }

    private string Prefix(string text, double width)
    {
        var length = 0;
        foreach (var rune in text.EnumerateRunes())
        {
            if ((width -= Advance(rune)) < 0 && length > 0)
                break;
            length += rune.Utf16SequenceLength;
        }

        return text[..length];
    }

    private double Advance(Rune rune) => Scale * rune.Value switch
    {
        >= ' ' and <= '~' => Widths[rune.Value - ' '],
        '“' or '”' or '’' => 33,
        _ when Rune.GetUnicodeCategory(rune) == UnicodeCategory.NonSpacingMark => 0,
        < 0x2000 => 58,
        _ => 100,
    };
}
