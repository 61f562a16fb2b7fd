using System.Globalization;
using System.Text.RegularExpressions;

namespace Chapters.Tests;

/// <summary>A number that is written in digits, with its unit if that is <c>ms</c>, <c>s</c> or <c>%</c>.</summary>
/// <param name="Digits">The number as written.</param>
/// <param name="Unit">The unit, or an empty string.</param>
/// <param name="Index">Where the number starts in its text.</param>
internal sealed partial record Quantity(string Digits, string Unit, int Index)
{
    private readonly double _value = double.Parse(Digits.Replace('_', ','), CultureInfo.InvariantCulture);
    private readonly int _decimals = Digits.Contains('.') ? Digits.Length - Digits.IndexOf('.') - 1 : 0;

    public static IEnumerable<Quantity> AllIn(string text) => Pattern().Matches(text)
        .Select(match => new Quantity(match.Groups["digits"].Value, match.Groups["unit"].Value, match.Index));

    /// <summary>Tells whether this number in the prose could be a rounding of one that a cell shows.</summary>
    public bool Matches(Quantity shown) =>
        ScaleFrom(shown.Unit) is { } scale && Math.Abs(shown._value * scale - _value) <= Tolerance + 1e-9;

    /// <summary>Returns a wrong number to put in this one's place: twice as much, or 1 instead of 0.</summary>
    public Quantity Doubled() =>
        new((_value > 0 ? 2 * _value : 1).ToString($"F{_decimals}", CultureInfo.InvariantCulture), Unit, Index);

    public override string ToString() => Unit is "" or "%" ? Digits + Unit : $"{Digits} {Unit}";

    // A small whole number without a unit counts something, so it's exact. "2,000" may stand for 1,936.
    private double Tolerance => _decimals > 0 ? 0.5 * Math.Pow(10, -_decimals)
        : _value < 10 && Unit is "" ? 0
        : _value >= 1000 && _value % 1000 == 0 ? 0.05 * _value
        : 0.5;

    // Code and tables keep their units in names and headers, so a bare number may have any unit.
    private double? ScaleFrom(string unit) => (unit, Unit) switch
    {
        ("ms", "s") => 0.001,
        ("s", "ms") => 1000,
        _ => unit == Unit || unit is "" || Unit is "" ? 1 : null,
    };

    [GeneratedRegex(@"(?<![\w.])(?<digits>[0-9]+([,_][0-9]{3})*(\.[0-9]+)?)( ?(?<unit>%)| (?<unit>m?s)\b)?",
        RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Pattern();
}
