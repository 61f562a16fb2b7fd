using Plotly.NET;

namespace Fundamentals.Charts;

/// <summary>A table of categorical values, with each cell colored by its value so that differences stand out.</summary>
public static class GridChart
{
    private const int RowHeight = 36;

    /// <summary>With more columns than this, the cells are too narrow for text, so a legend is shown instead.</summary>
    private const int MaxColumnsWithWords = 10;

    private static readonly string[] Colors =
        [Palette.FaintGrey, Palette.FillOf(Palette.Success), Palette.FillOf(Palette.Waiting), Palette.Harm, Palette.Quiet];

    /// <summary>Draws the table.</summary>
    /// <param name="title">The title.</param>
    /// <param name="rows">The label of the row axis.</param>
    /// <param name="columns">The label of the column axis.</param>
    /// <param name="words">
    /// Up to four values to color: blue for success, amber for a degraded result, red for harm, and gray.
    /// </param>
    /// <param name="table">
    /// The columns from left to right, with their cells. Adjacent columns with the same name share a label.
    /// </param>
    /// <param name="lastIsResult">Whether to separate the last column with a line, as the result of the others.</param>
    /// <exception cref="ArgumentException">There are no cells, or more than four words.</exception>
    public static Picture Of(
        string title,
        string rows,
        string columns,
        IReadOnlyList<string> words,
        IEnumerable<(string Column, IEnumerable<(string Row, string Word)> Cells)> table,
        bool lastIsResult = false)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(title);
        ArgumentNullException.ThrowIfNull(words);
        ArgumentNullException.ThrowIfNull(table);
        if (words.Count >= Colors.Length)
            throw new ArgumentException($"There are {words.Count} categories, but only enough colors for {Colors.Length - 1}.", nameof(words));
        Column[] all = [.. table.Select(column => new Column(column.Column, column.Cells.ToDictionary(cell => cell.Row, cell => cell.Word, StringComparer.Ordinal)))];
        string[] names = [.. all.SelectMany(column => column.Cells.Keys).Distinct(StringComparer.Ordinal)];
        if (names.Length == 0)
            throw new ArgumentException("There is nothing to draw; give at least one column with a cell.", nameof(table));

        var hasWords = all.Length <= MaxColumnsWithWords;
        Trace[] traces = [Cells(all, names, words), .. hasWords ? [] : words.Select((word, i) => Key(word, Colors[i + 1]))];
        var groups = GroupsOf(all);
        var marks = names.Select((row, y) => new Mark(row, Palette.Ink, Mark.Box(-0.5, all.Length - 0.5, y + 0.4, y - 0.4)));
        var texts = all.Select(column =>
            $"{column.Name}: {string.Join(", ", column.Cells.Select(cell => $"{cell.Key} {cell.Value}"))}");
        var description = $"Table with {names.Length} rows ({rows}) and {all.Length} columns ({columns}). "
            + $"{string.Join("; ", texts)}.";
        var lanes = SheetRow.OfLanes(rows, RowHeight, [.. marks]);
        return Picture.From(new Sheet(title, description, traces, Scale.Between(-0.5, all.Length - 0.5, columns), lanes)
        {
            HasLegend = !hasWords,
            XAxis =
            [
                ("tickvals", groups.Select(group => (group.First + group.Last) / 2.0).ToArray()),
                ("ticktext", groups.Select(group => PlotlyText.Literal(all[group.First].Name)).ToArray()),
                ("ticks", ""),
            ],
            Shapes = groups.Skip(1).Where(group => groups.Count < all.Length || (lastIsResult && group == groups[^1]))
                .Select(group => Border(group.First, names.Length)),
            Annotations = hasWords
                ? all.SelectMany((column, x) => names.Select((row, y) => Word(column[row], x, y, words))) : [],
        });
    }

    private static Trace Cells(Column[] all, string[] names, IReadOnlyList<string> words) => new Trace("heatmap").With(
        ("y", names.Select(PlotlyText.Literal).ToArray()),
        ("z", names.Select(row => all.Select(column => Index(column[row], words)).ToArray()).ToArray()),
        ("zmin", 0),
        ("zmax", words.Count),
        ("colorscale", Enumerable.Range(0, words.Count + 1).Select(i => new object[] { (double)i / words.Count, Colors[i] }).ToArray()),
        ("showscale", false),
        ("showlegend", false),
        ("xgap", 2),
        ("ygap", 2),
        ("hoverinfo", "text"),
        ("hovertext", names.Select(row => all.Select(column => $"{PlotlyText.Literal(column.Name)}, {PlotlyText.Literal(row)}:<br>{PlotlyText.Literal(column[row])}").ToArray()).ToArray()));

    private static int Index(string word, IReadOnlyList<string> words) => words.ToList().IndexOf(word) + 1;

    private static Trace Key(string word, string color) => new Trace("scatter").With(
        ("name", PlotlyText.Literal(word)),
        ("mode", "markers"),
        ("x", new double?[] { null }),
        ("y", new double?[] { null }),
        ("marker", Attributes.Of(("color", color), ("symbol", "square"), ("size", 12))),
        ("hoverinfo", "skip"));

    private static List<(int First, int Last)> GroupsOf(Column[] all)
    {
        List<(int First, int Last)> groups = [];
        for (var i = 0; i < all.Length; i++)
        {
            if (i > 0 && all[i].Name == all[i - 1].Name)
                groups[^1] = (groups[^1].First, i);
            else
                groups.Add((i, i));
        }

        return groups;
    }

    private static DynamicObj.DynamicObj Border(int column, int rows) => Attributes.Of(
        ("type", "line"),
        ("x0", column - 0.5),
        ("x1", column - 0.5),
        ("y0", -0.5),
        ("y1", rows - 0.5),
        ("line", Attributes.Of(("color", Palette.Ink), ("width", 2))));

    private static DynamicObj.DynamicObj Word(string word, int x, int y, IReadOnlyList<string> words) => Attributes.Of(
        ("text", PlotlyText.Literal(word)),
        ("x", x),
        ("y", y),
        ("showarrow", false),
        ("font", Attributes.Of(("color", Index(word, words) is > 0 and var i ? Palette.TextOn(Colors[i]) : Palette.Ink))));

    private sealed record Column(string Name, Dictionary<string, string> Cells)
    {
        public string this[string row] => Cells.GetValueOrDefault(row, string.Empty);
    }
}
