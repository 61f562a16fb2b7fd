namespace Fundamentals.Charts;

/// <summary>An axis with a fixed range, so that labels can be placed before plotly.js draws it.</summary>
internal sealed class Scale
{
    private readonly Axis _axis;
    private readonly double[] _values;

    /// <param name="axis">The axis.</param>
    /// <param name="values">The values that must fit.</param>
    /// <param name="padding">The room beyond the outermost values, as a fraction of the distance between them.</param>
    public Scale(Axis axis, IEnumerable<double> values, double padding)
    {
        (_axis, _values) = (axis, [.. values]);
        double[] zero = axis.StartsAtZero && !axis.IsLogarithmic ? [0] : [];
        double[] all = [.. _values, .. axis.Covers, .. zero];
        var (least, most) = (PlaceOf(all.Min()), PlaceOf(all.Max()));
        if (least == most)
            most += Math.Max(1, Math.Abs(most));
        (From, To) = (least - ((most - least) * padding), most + ((most - least) * padding));
    }

    public double From { get; private init; }

    public double To { get; private init; }

    public double Lowest => ValueAt(0);

    public double Highest => ValueAt(1);

    /// <summary>Gets whether the axis needs no title, because it has no label or its ticks read "10 s".</summary>
    public bool IsNamedByTicks => _axis is { Label: "" } or { Label: "time", Unit.Length: <= 3 };

    /// <summary>Makes a scale for the positions of columns or lanes.</summary>
    public static Scale Between(double from, double to, string label = "") =>
        new(new Axis(label), [from], padding: 0) { From = from, To = to };

    /// <summary>Converts a value to the unit of plotly.js's ranges and annotations.</summary>
    public double PlaceOf(double value) =>
        _axis.IsLogarithmic ? Math.Round(Math.Log10(Math.Max(value, double.Epsilon)), 6) : value;

    /// <summary>Finds how far along the axis a value lies, from 0 to 1.</summary>
    public double FractionOf(double value) => Math.Clamp((PlaceOf(value) - From) / (To - From), 0, 1);

    public string Format(double value) => _axis.Format(value);

    public double ValueAt(double fraction)
    {
        var place = (From * (1 - fraction)) + (To * fraction);
        return _axis.IsLogarithmic ? Numbers.PowerOfTen(place) : place;
    }

    // The revision says what the axis measures, even where it has no title.
    public Plotly.NET.LayoutObjects.LinearAxis Draw(bool isFixed)
    {
        var drawn = LineChart.Draw(_axis, _values)
            .With(("exponentformat", "none"), ("uirevision", PlotlyText.Literal(_axis.Title)));
        if (isFixed)
            drawn.With(("range", new[] { From, To }));
        var suffix = PlotlyText.Literal($" {_axis.Unit}".TrimEnd());
        return IsNamedByTicks ? drawn.With(("title", Attributes.Of(("text", ""))), ("ticksuffix", suffix)) : drawn;
    }
}
