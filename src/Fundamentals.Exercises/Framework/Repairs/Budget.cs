namespace Fundamentals.Exercises.Repairs;

/// <summary>A measured figure of a design, and the most that an exercise allows.</summary>
/// <param name="Name">What was measured, in a few words, such as "slowest page".</param>
/// <param name="Value">The measurement, which isn't negative.</param>
/// <param name="Limit">The highest value that passes. It may be zero, as for errors.</param>
/// <param name="Unit">The unit of both, such as "ms" or "%". A count has none.</param>
internal sealed record Budget(string Name, double Value, double Limit, string Unit = "")
{
    public bool IsMet => Value <= Limit;

    /// <summary>Writes a figure with this budget's unit.</summary>
    public string Format(double figure)
    {
        var number = figure.ToString("#,0.##", System.Globalization.CultureInfo.InvariantCulture);
        return Unit is "" or "%" ? number + Unit : $"{number} {Unit}";
    }
}
