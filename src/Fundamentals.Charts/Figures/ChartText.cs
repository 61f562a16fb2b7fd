using System.Collections;
using System.Globalization;
using Plotly.NET;

namespace Fundamentals.Charts;

/// <summary>What can be said in words of a chart about whose meaning nothing is known.</summary>
internal static class ChartText
{
    // A listener can't follow a longer list.
    private const int MaxListedPoints = 12;

    public static string Of(GenericChart chart)
    {
        var traces = GenericChart.getTraces(chart).Select(Describe).ToList();
        var title = FigureJson.TitleOf(chart);
        var count = traces.Count == 1 ? "1 trace" : $"{traces.Count} traces";
        return $"Chart{(title is null ? string.Empty : $" \"{title}\"")} with {count}: {string.Join("; ", traces)}.";
    }

    private static string Describe(Trace trace)
    {
        var name = ValueOf(trace, "name") is string text ? $"{trace.type} \"{text}\"" : trace.type;
        var points = ValueOf(trace, "y") ?? ValueOf(trace, "x") ?? ValueOf(trace, "values");
        return points is IEnumerable values and not string
            ? $"{name} of {values.Cast<object>().Count()} points{ListPoints(trace)}"
            : name;
    }

    private static string ListPoints(Trace trace)
    {
        if (trace.type is not ("scatter" or "bar"))
            return "";
        if (ValueOf(trace, "x") is not IEnumerable xs || ValueOf(trace, "y") is not IEnumerable ys)
            return "";
        var points = xs.Cast<object>().Zip(ys.Cast<object>(), (x, y) => $"{Format(y)} at {Format(x)}")
            .Take(MaxListedPoints + 1)
            .ToList();
        return points.Count is 0 or > MaxListedPoints ? "" : $" ({string.Join(", ", points)})";
    }

    private static string Format(object? value) => value is double or float or decimal
        ? string.Create(CultureInfo.InvariantCulture, $"{value:0.###}")
        : string.Create(CultureInfo.InvariantCulture, $"{value}");

    private static object? ValueOf(Trace trace, string attribute) => trace.TryGetPropertyValue(attribute)?.Value;
}
