using Plotly.NET;

namespace Fundamentals.Charts;

/// <summary>Counts values in bins that are equally wide on their axis, and include their upper edge.</summary>
internal static class Histogram
{
    private const int Bins = 70;

    public static Picture Draw(
        string title, Axis axis, string thing, (string Name, double[] Values)[] rows,
        (string Name, double At)[] thresholds, double? harmAbove)
    {
        double[] limits = harmAbove is { } limit ? [limit] : [];
        double[] all = [.. rows.SelectMany(row => row.Values), .. thresholds.Select(one => one.At), .. limits];
        var hasBadValue = all.Any(value => !double.IsFinite(value) || (axis.IsLogarithmic && value <= 0));
        const string Problem = "Give at least one row, each with finite values, which are above 0 on a logarithmic axis.";
        if (rows.Length == 0 || rows.Any(row => row.Values.Length == 0) || hasBadValue)
            throw new ArgumentException(Problem, nameof(rows));
        var span = new Scale(axis, all, padding: 0);
        var step = axis.IsLogarithmic ? (span.To - span.From) / Bins : Numbers.RoundUp((span.To - span.From) / Bins / 1.5);

        // The limit is an edge, so that no bar mixes harmful and harmless values.
        var origin = harmAbove is null ? 0 : span.PlaceOf(harmAbove.Value);
        int BinOf(double value) => (int)Math.Ceiling(((span.PlaceOf(value) - origin) / step) - 1e-9);
        double Edge(int bin) => axis.IsLogarithmic ? Numbers.PowerOfTen(origin + (bin * step)) : origin + (bin * step);
        Bin[][] bins =
        [
            .. rows.Select(row => row.Values.CountBy(BinOf).OrderBy(bin => bin.Key)
                .Select(bin => new Bin(Edge(bin.Key - 1), Edge(bin.Key), bin.Value, harmAbove is not null && bin.Key > 0))
                .ToArray()),
        ];
        var ends = bins.SelectMany(row => new[] { row[0].From, row[^1].To });
        var scale = new Scale(axis, [.. ends, .. thresholds.Select(one => one.At)], 0.01);
        var panels = rows.Select((row, i) => new SheetRow(
            row.Name, thing, rows.Length > 1 ? 100 : 190, new Scale(new(thing), bins[i].Select(bin => (double)bin.Count), 0.02),
            [new Mark(row.Name, Palette.Ink, bins[i].SelectMany(bin => Mark.Box(bin.From, bin.To, 0, bin.Count)))]));
        var sentences = rows.Select(row => Describe(row.Name, row.Values, axis, thresholds));
        var description = $"Histogram of {thing} by {axis.Title}. {string.Join(' ', sentences)}";
        Trace[] traces = [.. bins.Select((row, i) => Bars(row, i, axis))];
        return Picture.From(new Sheet(title, description, traces, scale, [.. panels]) { Thresholds = thresholds });
    }

    // The outline keeps a bar of one value visible next to a bar of thousands.
    private static Trace Bars(Bin[] bins, int row, Axis axis)
    {
        var colors = Array.ConvertAll(bins, bin => bin.IsHarm ? Palette.Harm : Palette.FillOf(Palette.Success));
        string Hover(Bin bin) => $"{Numbers.Count(bin.Count)} from {axis.Format(bin.From)} to {axis.Format(bin.To)}";
        return new Trace("bar").With(
            ("x", Array.ConvertAll(bins, bin => (bin.From + bin.To) / 2)),
            ("width", Array.ConvertAll(bins, bin => bin.To - bin.From)),
            ("y", Array.ConvertAll(bins, bin => bin.Count)),
            ("yaxis", Sheet.AxisName("y", row)),
            ("marker", Attributes.Of(("color", colors), ("line", Attributes.Of(("color", colors), ("width", 2))))),
            ("hoverinfo", "text"),
            ("hovertext", Array.ConvertAll(bins, bin => PlotlyText.Literal(Hover(bin)))));
    }

    private static string Describe(string name, double[] values, Axis axis, (string Name, double At)[] thresholds) =>
        $"{name}: {Numbers.Count(values.Length)} from {axis.Format(values.Min())} to {axis.Format(values.Max())}"
        + string.Concat(thresholds.Select(one =>
            $"; {Numbers.Count(values.Count(value => value > one.At))} above {one.Name} at {axis.Format(one.At)}")) + ".";

    private sealed record Bin(double From, double To, int Count, bool IsHarm);
}
