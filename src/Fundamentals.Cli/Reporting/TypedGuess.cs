using System.Globalization;
using System.Text.RegularExpressions;

namespace Fundamentals.Cli.Reporting;

/// <summary>Understands the same spellings of a guess as FrontEnd/shared/verdict.ts.</summary>
internal static partial class TypedGuess
{
    private const RegexOptions Linear = RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking;

    /// <summary>Says whether two texts differ only in case, spaces and a final period or exclamation mark.</summary>
    public static bool IsSame(string first, string second) => Normalize(first) == Normalize(second);

    /// <summary>Reads "about 5,000 ms". Returns null for anything but one number, in the unit or in none.</summary>
    public static double? NumberIn(string text, string? unit)
    {
        var match = Number().Match(text.Trim().ToLowerInvariant());
        var rest = match.Groups["rest"].Value;
        var hasOtherWords = Normalize(rest) != "" && UnitOf(rest) != UnitOf(unit ?? "");
        var isNumber = double.TryParse(match.Groups["digits"].Value, CultureInfo.InvariantCulture, out var number);
        return isNumber && !hasOtherWords ? number : null;
    }

    private static string Normalize(string text)
    {
        var letters = string.Concat(text.ToLowerInvariant().Where(letter => !char.IsWhiteSpace(letter)));
        return letters is [.. var start, '.' or '!'] ? start : letters;
    }

    private static string UnitOf(string text)
    {
        var words = Per().Replace(Percent().Replace(text.ToLowerInvariant(), "%"), "/");
        return Normalize(Word().Replace(words, word => SymbolOf(word.Value)));
    }

    private static string SymbolOf(string word) => (word is [.. var singular, 's'] ? singular : word) switch
    {
        "millisecond" => "ms",
        "second" or "sec" => "s",
        "minute" or "min" => "min",
        "euro" or "eur" => "€",
        _ => word,
    };

    [GeneratedRegex(
        @"\A(about|around|roughly|[~≈])?\s*(?<digits>-?([1-9][0-9]{0,2}(,[0-9]{3})+|[0-9]*)(\.[0-9]+)?)(?<rest>.*)\z",
        Linear)]
    private static partial Regex Number();

    [GeneratedRegex(@"per\s?cent", Linear)]
    private static partial Regex Percent();

    [GeneratedRegex(@"\b(per|a)\s", Linear)]
    private static partial Regex Per();

    [GeneratedRegex("[a-z€]+", Linear)]
    private static partial Regex Word();
}
