using System.Numerics;
using System.Text.RegularExpressions;

namespace Fundamentals.Histories;

/// <summary>Reads numbers without rounding, which could make a wrong value equal to the right one.</summary>
internal static partial class ExactNumber
{
    // More than any double has. Without a limit, a few characters could ask for a billion digits.
    private const int MaxExponent = 1000;

    /// <summary>Returns a number in the first type that keeps all its digits, or null if none does.</summary>
    /// <param name="text">The number, in decimal notation with an optional exponent.</param>
    public static object? Parse(string text)
    {
        if (BigInteger.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var whole))
            return ValueList.Normalize(whole);
        return Split(text) switch
        {
            null or { Exponent: > MaxExponent } => null,
            { Exponent: >= 0 } number => ValueList.Normalize(
                BigInteger.Parse(number.Digits, CultureInfo.InvariantCulture) * BigInteger.Pow(10, number.Exponent)),
            { } fraction => ExactlyAs<double>(fraction) ?? ExactlyAs<decimal>(fraction),
        };
    }

    /// <summary>Says why <see cref="Parse"/> returned null, as the problem of a format error.</summary>
    public static string Explain(string text) =>
        $"has {text}, which can't be compared without rounding it. Record such numbers as strings.";

    private static object? ExactlyAs<T>(Scientific number)
        where T : struct, INumber<T>
    {
        var text = Invariant($"{number.Digits}e{number.Exponent}");
        var isExact = T.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var value)
            && Split(Invariant($"{value}")) == number;
        return isExact ? value : null;
    }

    private static Scientific? Split(string text)
    {
        if (Notation().Match(text) is not { Success: true, Groups: var parts })
            return null;
        var fraction = parts["fraction"].Value;
        var digits = (parts["whole"].Value + fraction).TrimStart('0');
        var significant = digits.TrimEnd('0');
        if (significant is "")
            return new("0", Exponent: 0);
        var exponent = parts["exponent"].Success ? int.Parse(parts["exponent"].Value, CultureInfo.InvariantCulture) : 0;
        var trailingZeros = digits.Length - significant.Length;
        return new(parts["minus"].Value + significant, exponent - fraction.Length + trailingZeros);
    }

    [GeneratedRegex(
        @"^(\+|(?<minus>-))?(?<whole>[0-9]+)(\.(?<fraction>[0-9]*))?([eE](?<exponent>[+-]?[0-9]{1,9}))?$",
        RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant,
        1000)]
    private static partial Regex Notation();

    /// <summary>Signed digits times a power of ten. Without zeros at their ends, each number has one form.</summary>
    private readonly record struct Scientific(string Digits, int Exponent);
}
