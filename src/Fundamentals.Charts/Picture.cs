using Microsoft.FSharp.Collections;
using Plotly.NET;

namespace Fundamentals.Charts;

/// <summary>
/// A Plotly.NET chart with a title and alt text. A notebook displays it as figure JSON, HTML and plain text.
/// </summary>
/// <remarks>It is called Picture because Plotly.NET already has types named Chart and Figure.</remarks>
public sealed class Picture
{
    private readonly Lazy<GenericChart> _chart;
    private readonly Lazy<string> _json;
    private readonly Sheet? _sheet;

    // A sheet is laid out only when it's shown, so that adding notes to it costs nothing.
    private Picture(Func<GenericChart> chart, string? title, string altText, Sheet? sheet = null)
    {
        _chart = new(chart);
        _sheet = sheet;
        Title = title ?? string.Empty;
        AltText = altText;
        _json = new(() => FigureJson.Of(Chart, title, altText, sheet?.FullSubtitle ?? "").ToJsonString());
    }

    /// <summary>
    /// Gets the underlying chart, for use with Plotly.NET's functions. It doesn't include <see cref="Title"/>.
    /// </summary>
    public GenericChart Chart => _chart.Value;

    /// <summary>Gets the title as one line of plain text. A long title wraps when drawn.</summary>
    public string Title { get; }

    /// <summary>Gets the alt text, which describes the chart and its key numbers.</summary>
    public string AltText { get; }

    /// <summary>
    /// Gets the figure as <c>application/vnd.plotly.v1+json</c>: <c>{data, layout, config}</c>. The characters
    /// &lt;, &gt; and &amp; are escaped, so it is safe inside a script element. The alt text is in
    /// <c>layout.meta.alt</c>.
    /// </summary>
    public string Json => _json.Value;

    /// <summary>
    /// Gets an HTML fragment that draws the figure with the page's plotly.js. If the page has none, it loads the copy
    /// of an installed Jupyter kernel (<see cref="PlotlyJs.KernelspecKey"/>), or else
    /// <see cref="PlotlyJs.CdnAddress"/>. It shows <see cref="AltText"/> until the figure is drawn.
    /// </summary>
    public string Html => FigureHtml.Of(Json, AltText);

    /// <summary>Wraps a Plotly.NET chart.</summary>
    /// <param name="chart">The chart.</param>
    /// <param name="title">The title as plain text. It replaces the chart's own.</param>
    /// <param name="altText">A description for readers who can't see the chart, including its key numbers.</param>
    /// <exception cref="ArgumentException">The title or alt text is blank.</exception>
    public static Picture Of(GenericChart chart, string title, string altText)
    {
        ArgumentNullException.ThrowIfNull(chart);
        ArgumentException.ThrowIfNullOrWhiteSpace(title);
        ArgumentException.ThrowIfNullOrWhiteSpace(altText);
        return new Picture(() => chart, title, altText);
    }

    /// <summary>Wraps a Plotly.NET chart, keeping its title and generating alt text from its traces.</summary>
    /// <param name="chart">The chart.</param>
    public static Picture Of(GenericChart chart)
    {
        ArgumentNullException.ThrowIfNull(chart);
        return new Picture(() => chart, title: null, ChartText.Of(chart));
    }

    /// <summary>Returns the chart with a line under its title, such as how to read it.</summary>
    /// <exception cref="InvalidOperationException">
    /// The chart isn't a dashboard, or a line, column, dot, grid or movement chart.
    /// </exception>
    public Picture WithSubtitle(string subtitle) =>
        From(Sheet with { Subtitle = subtitle ?? throw new ArgumentNullException(nameof(subtitle)) });

    /// <summary>Returns the chart with more sentences and labels. Of several runs, the last gets them.</summary>
    /// <exception cref="ArgumentException">A note is on a line, layer or row that the chart doesn't have.</exception>
    /// <inheritdoc cref="WithSubtitle" path="/exception"/>
    public Picture WithNotes(params IEnumerable<ChartNote> notes)
    {
        var noted = Sheet.Columns[^1] with { Notes = [.. Sheet.Columns[^1].Notes, .. notes] };
        return From(Sheet with { Columns = [.. Sheet.Columns.SkipLast(1), noted] });
    }

    /// <summary>Returns the chart with named red bands. Among columns, the nth reaches from n - 0.5 to n + 0.5.</summary>
    /// <exception cref="ArgumentException">A fault ends before it begins.</exception>
    /// <inheritdoc cref="WithSubtitle" path="/exception"/>
    public Picture WithFaults(params IReadOnlyList<FaultPeriod> faults)
    {
        if (RunChecks.ProblemWith(faults) is { } problem)
            throw new ArgumentException($"The chart {problem}.", nameof(faults));
        var sentences = faults.Select(fault => DashboardChart.Describe(fault, Sheet.X.Format));
        return From(Sheet with
        {
            Columns = [.. Sheet.Columns.Select(run => run with { Faults = [.. run.Faults, .. faults] })],
            Description = string.Join(' ', [Sheet.Description, .. sentences]),
        });
    }

    /// <inheritdoc/>
    public override string ToString() => AltText;

    private Sheet Sheet => _sheet ?? throw new InvalidOperationException(
        "Only a dashboard, or a line, column, dot, grid or movement chart, takes a subtitle, notes or faults.");

    internal static Picture Of(IEnumerable<Trace> traces, Layout layout, string title, string altText)
    {
        var chart = ChartOf(traces, layout);
        return new(() => chart, title, altText);
    }

    internal static Picture From(Sheet sheet) =>
        new(() => ChartOf(sheet.Traces, new SheetLayout(sheet).Draw()), sheet.Title, sheet.Describe(), sheet);

    private static GenericChart ChartOf(IEnumerable<Trace> traces, Layout layout) => GenericChart.NewMultiChart(
        ListModule.OfSeq(traces), layout, Defaults.DefaultConfig, Defaults.DefaultDisplayOptions);
}
