namespace Fundamentals.Charts;

/// <summary>One line of a <see cref="LineChart"/> or a <see cref="DashboardChart"/>.</summary>
/// <param name="Name">The name in the legend.</param>
/// <param name="Points">The points, from left to right.</param>
public sealed record Series(string Name, IReadOnlyList<(double X, double Y)> Points)
{
    /// <summary>
    /// Gets whether the line comes from a formula rather than measurements. If so, it is drawn dashed and without
    /// markers. Default: false.
    /// </summary>
    public bool IsTheory { get; init; }

    /// <summary>Gets the color, such as <see cref="Palette.Harm"/>. By default, the chart chooses one.</summary>
    public string? Color { get; init; }

    /// <summary>Gets whether a dashboard fills the series, on top of the areas before it in its panel.</summary>
    public bool IsArea { get; init; }

    /// <summary>Gets whether the points are separate dots, such as one per request, instead of a line.</summary>
    public bool IsDots { get; init; }

    /// <summary>Creates a series by taking a measurement at each x value.</summary>
    /// <param name="name">The name in the legend.</param>
    /// <param name="xs">The x values, from left to right.</param>
    /// <param name="measure">Measures the y value for an x value.</param>
    public static Series Measured<T>(string name, IEnumerable<T> xs, Func<T, double> measure)
        where T : IConvertible
    {
        ArgumentNullException.ThrowIfNull(xs);
        ArgumentNullException.ThrowIfNull(measure);
        return new Series(name, [.. xs.Select(x => (x.ToDouble(null), measure(x)))]);
    }

    /// <summary>Creates a dashed series by evaluating a formula at each x value.</summary>
    /// <param name="name">The name in the legend.</param>
    /// <param name="xs">The x values, from left to right.</param>
    /// <param name="formula">Computes the y value for an x value.</param>
    public static Series Theory<T>(string name, IEnumerable<T> xs, Func<T, double> formula)
        where T : IConvertible => Measured(name, xs, formula) with { IsTheory = true };
}
