namespace Fundamentals.Charts;

/// <summary>
/// Where the columns and panels go. Heights are pixels from the top of the plot, and are the same on a phone.
/// Headings are inside the plot too, because the book replaces a phone's margins.
/// </summary>
internal sealed class RunGrid
{
    public const int HeadingHeight = 30;

    private const int MainHeight = 190;
    private const int PanelHeight = 110;
    private const double ColumnGap = 0.05;

    // What a 390 px phone has left between the axis and the labels.
    private const int PhonePlotWidth = 250;

    private readonly int _columns;
    private readonly int[] _heights;
    private readonly int _firstTop;

    /// <param name="columns">The number of runs.</param>
    /// <param name="firstTop">Where the first panel begins.</param>
    /// <param name="labelHeights">The height that each panel's labels need.</param>
    public RunGrid(int columns, int firstTop, IEnumerable<int> labelHeights)
    {
        (_columns, _firstTop) = (columns, firstTop);
        _heights = [.. labelHeights.Select((needed, row) => Math.Max(needed, MinHeightOf(row)))];
        Height = BottomOf(_heights.Length - 1);
    }

    public int Height { get; }

    public static int MinHeightOf(int row) => row > 0 ? PanelHeight : MainHeight;

    public static double PhoneColumnWidth(int columns) => PhonePlotWidth * ShareOf(columns);

    /// <summary>Names an axis as plotly.js does: x, x2, x3.</summary>
    public static string AxisName(string prefix, int index) => index == 0 ? prefix : $"{prefix}{index + 1}";

    public int HeightOf(int row) => _heights[row];

    public int TopOf(int row) => _firstTop + _heights.Take(row).Sum() + (row * HeadingHeight);

    public int BottomOf(int row) => TopOf(row) + HeightOf(row);

    /// <summary>Converts a fraction of a column's width to plotly.js's paper coordinates.</summary>
    public double X(int column, double fraction) =>
        Round((column * (ShareOf(_columns) + ColumnGap)) + (fraction * ShareOf(_columns)));

    /// <summary>Converts pixels from the top to plotly.js's paper coordinates.</summary>
    public double Y(double pixels) => Round(1 - (pixels / Height));

    /// <summary>Makes an annotation that hangs from a height.</summary>
    public DynamicObj.DynamicObj Label(string text, double x, int top, string color, string anchor = "left") =>
        Attributes.Of(
            ("text", text),
            ("font", Attributes.Of(("color", color))),
            ("align", anchor),
            ("xref", "paper"),
            ("x", x),
            ("xanchor", anchor),
            ("yref", "paper"),
            ("y", Y(top)),
            ("yanchor", "top"),
            ("borderpad", 0),
            ("showarrow", false));

    // Math.Round with a number of digits settles ties differently in .NET 10 and 11.
    private static double Round(double place) => Math.Round(place * 10_000) / 10_000;

    private static double ShareOf(int columns) => (1 - ((columns - 1) * ColumnGap)) / columns;
}
