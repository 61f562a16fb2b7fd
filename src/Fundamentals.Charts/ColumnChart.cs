using Plotly.NET;

namespace Fundamentals.Charts;

/// <summary>One layer of a <see cref="ColumnChart"/>.</summary>
/// <param name="Name">Its name in the legend.</param>
/// <param name="Color">Its color, such as <see cref="Palette.Harm"/>, or any other as <c>#rrggbb</c>.</param>
/// <param name="Counts">One count for each column.</param>
public sealed record ColumnLayer(string Name, string Color, IEnumerable<int> Counts);

/// <summary>Counts as stacked columns, or as a histogram.</summary>
/// <remarks>Plotly.NET's own <c>Chart.StackedColumn</c> draws the same, but takes seconds in the browser.</remarks>
public static class ColumnChart
{
    /// <summary>Draws the layers from the bottom up.</summary>
    /// <param name="title">What the chart shows.</param>
    /// <param name="axis">What is counted.</param>
    /// <param name="thing">What each column is, such as "node".</param>
    /// <param name="columns">The columns' names.</param>
    /// <param name="layers">At least one layer.</param>
    /// <param name="limit">A level to mark with a dashed line, such as a capacity.</param>
    /// <exception cref="ArgumentException">There is no layer, or one has too few or too many counts.</exception>
    public static Picture Of(
        string title, Axis axis, string thing, IReadOnlyList<string> columns, IEnumerable<ColumnLayer> layers,
        (string Name, int Count)? limit = null)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(title);
        ArgumentNullException.ThrowIfNull(axis);
        ArgumentNullException.ThrowIfNull(columns);
        var all = layers.Select(layer => (layer.Name, layer.Color, Counts: layer.Counts.ToArray())).ToList();
        if (all.Count == 0 || all.Exists(layer => layer.Counts.Length != columns.Count))
            throw new ArgumentException($"Give one or more layers of {columns.Count} counts each.", nameof(layers));

        string[] names = [.. columns.Select(PlotlyText.Literal)];
        var traces = all.ConvertAll(layer => new Trace("bar").With(
            ("name", PlotlyText.Literal(layer.Name)),
            ("x", names),
            ("y", layer.Counts),
            ("marker", Attributes.Of(("color", Palette.FillOf(layer.Color)))),
            ("hoverinfo", "text"),
            ("hovertext", names.Zip(layer.Counts, (name, n) => $"{name}: {Numbers.Count(n)}").ToArray())));
        var (marks, tops, end) = (new List<Mark>(), new double[names.Length], names.Length - 0.5);
        foreach (var (name, color, counts) in all)
        {
            var outline = counts.SelectMany((count, i) => Mark.Box(i - 0.4, i + 0.4, tops[i], tops[i] += count)).ToList();
            marks.Add(new(name, color == Palette.Harm ? color : Palette.Ink, outline) { Fill = Palette.FillOf(color) });
        }

        var sentences = all.ConvertAll(layer =>
            $"{layer.Name}: {string.Join(", ", columns.Zip(layer.Counts, (column, n) => $"{column} {n}"))}.");
        if (limit is var (label, level))
        {
            marks.Add(new(label, Palette.Ink, Mark.Box(-0.5, end, level, level)) { Label = label });
            sentences.Add($"{label}: {level}.");
            traces.Add(new Trace("scatter").With(
                ("x", names), ("y", Array.ConvertAll(names, _ => level)),
                ("mode", "markers"), ("opacity", 0), ("showlegend", false),
                ("hoverinfo", "text"), ("hovertext", $"{PlotlyText.Literal(label)}: {Numbers.Count(level)}")));
        }

        var row = SheetRow.Of(axis, height: 230, new Scale(axis, tops.Append(limit?.Count ?? 0), padding: 0.01), [[.. marks]]);
        var description = $"Stacked columns of {axis.Title} by {thing}. {string.Join(' ', sentences)}";
        return Picture.From(new Sheet(title, description, traces, Scale.Between(-0.5, end, thing), row)
        {
            HasLegend = all.Count > 1,
            XAxis = [("type", "category"), ("ticks", "")],
            Shapes = limit is null ? [] : [LimitLine(limit.Value.Count)],
        });
    }

    /// <summary>Draws how values are distributed, in one row of bars for each group.</summary>
    /// <param name="title">What the chart shows.</param>
    /// <param name="axis">What is measured, such as latency. A logarithmic axis suits a long tail.</param>
    /// <param name="thing">What is counted, such as "calls".</param>
    /// <param name="rows">Each group's name and values.</param>
    /// <param name="thresholds">Values to mark with a named line, such as timeouts or percentiles.</param>
    /// <param name="harmAbove">The value beyond which the bars are red. Default: none are.</param>
    /// <exception cref="ArgumentException">There is no row, a row is empty, or a value can't be plotted.</exception>
    public static Picture Histogram(
        string title, Axis axis, string thing, IEnumerable<(string Name, IEnumerable<double> Values)> rows,
        IEnumerable<(string Name, double At)>? thresholds = null, double? harmAbove = null)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(title);
        ArgumentNullException.ThrowIfNull(axis);
        return Charts.Histogram.Draw(
            title, axis, thing, [.. rows.Select(row => (row.Name, row.Values.ToArray()))], [.. thresholds ?? []], harmAbove);
    }

    private static DynamicObj.DynamicObj LimitLine(int level) => Attributes.Of(
        ("type", "line"), ("xref", "paper"), ("x0", 0), ("x1", 1), ("y0", level), ("y1", level),
        ("line", Attributes.Of(("color", Palette.Ink), ("width", 1.5), ("dash", "dash"))));
}
