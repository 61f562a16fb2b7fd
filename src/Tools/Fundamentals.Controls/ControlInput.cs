using System.Globalization;

namespace Fundamentals.Controls;

/// <summary>One control. Front ends see only its labels, and report the chosen one.</summary>
/// <param name="Name">Its name, which is unique in its panel.</param>
/// <param name="Kind"><c>slider</c>, <c>choice</c>, <c>toggle</c> or <c>order</c>.</param>
/// <param name="Options">A different label for each position, with the unit.</param>
/// <param name="Start">The position that the code starts with.</param>
/// <param name="Value">The position in this run.</param>
internal sealed record ControlInput(string Name, string Kind, string[] Options, int Start, int Value)
{
    public string Label => Options[Value];

    /// <summary>Moves it to a label. If that is gone, to the nearest number or else the start.</summary>
    public ControlInput MoveTo(string? label)
    {
        var position = Array.IndexOf(Options, label);
        if (position < 0 && NumberIn(label) is { } wanted && Array.TrueForAll(Options, o => NumberIn(o) is not null))
            position = Options.Index().MinBy(option => Math.Abs(NumberIn(option.Item)!.Value - wanted)).Index;
        return this with { Value = position < 0 ? Start : position };
    }

    private static double? NumberIn(string? label) =>
        double.TryParse(label?.Split(' ', '%')[0], CultureInfo.InvariantCulture, out var number) ? number : null;
}
