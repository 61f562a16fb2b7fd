namespace Fundamentals.Charts;

/// <summary>An axis with a fixed range, so that labels can be placed before plotly.js draws it.</summary>
internal sealed class Scale
{
    private readonly Axis _axis;
    private readonly double[] _values;

    /// <param name="axis">The axis.</param>
    /// <param name="values">The values that must fit.</param>
    /// <param name="padding">The room beyond the outermost values, as a fraction of the distance between them.</param>
    /// <param name="headroom">More room beyond the highest value, in the same unit.</param>
    public Scale(Axis axis, IEnumerable<double> values, double padding, double headroom = 0)
    {
        (_axis, _values) = (axis, [.. values]);
        double[] zero = axis.StartsAtZero && !axis.IsLogarithmic ? [0] : [];
        double[] places = [.. _values.Concat(axis.Covers).Concat(zero).Select(PlaceOf)];
        var (least, most) = (places.Min(), places.Max());
        if (least == most)
            most += Math.Max(1, Math.Abs(most));
        (From, To) = (least - ((most - least) * padding), most + ((most - least) * (padding + headroom)));
    }

    public double From { get; }

    public double To { get; }

    /// <summary>Converts a value to the unit of plotly.js's ranges and annotations.</summary>
    public double PlaceOf(double value) => _axis.IsLogarithmic ? Math.Round(Math.Log10(value), 6) : value;

    /// <summary>Finds how far along the axis a value lies, from 0 to 1.</summary>
    public double FractionOf(double value) => Math.Clamp((PlaceOf(value) - From) / (To - From), 0, 1);

    public Plotly.NET.LayoutObjects.LinearAxis Draw() =>
        LineChart.Draw(_axis, _values).With(("range", new[] { From, To }));
}
