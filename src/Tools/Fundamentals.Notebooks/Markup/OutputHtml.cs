using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Fundamentals.Notebooks.Controls;
using Fundamentals.Notebooks.Display;

namespace Fundamentals.Notebooks.Markup;

/// <summary>The outputs of the cells of one page as HTML: of each value, the richest form that works without a network and without scripts of its own.</summary>
/// <param name="clean">Takes out of HTML what may not stand on the page.</param>
/// <param name="markdown">Renders text in Markdown. Default: null, and it is shown as it was written.</param>
/// <param name="prefix">What the ids of the page's charts begin with. Default: <c>chart</c>.</param>
public sealed class OutputHtml(Func<string, string> clean, Func<string, string>? markdown = null, string prefix = "chart")
{
    // As short as JSON can be; Html.EscapeJson sees to what a script element cannot hold.
    private static readonly JsonSerializerOptions Compact = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    // The kinds of traces for which plotly.js makes code while the page is open.
    private static readonly string[] CompiledTraces = ["scattergl", "scatterpolargl", "splom", "parcoords"];

    /// <summary>Gets how many charts the page has so far.</summary>
    public int ChartCount { get; private set; }

    /// <summary>Gets a value indicating whether a chart so far can be drawn only where scripts may make code of text.</summary>
    public bool HasCompiledCharts { get; private set; }

    /// <summary>Renders one output.</summary>
    /// <param name="output">The output.</param>
    /// <exception cref="ArgumentException">It is none that shows something by itself, such as that what was shown is to be cleared.</exception>
    public string Render(CellOutput output) => output switch
    {
        StreamOutput { Name: StreamName.Stderr } stream => $"<pre class=\"stream stderr\">{AnsiHtml.Render(stream.Text)}</pre>\n",
        StreamOutput stream => $"<pre class=\"stream\">{AnsiHtml.Render(stream.Text)}</pre>\n",
        DisplayOutput display => Render(display.Data),
        ResultOutput result => Render(result.Data),
        ErrorOutput error => Render(error),
        ClearOutput => throw new ArgumentException("A ClearOutput shows nothing.", nameof(output)),
    };

    private static string Render(ErrorOutput error)
    {
        var traceback = error.Traceback.IsDefaultOrEmpty ? $"{error.Name}: {error.Message}" : string.Join('\n', error.Traceback);
        return $"<div class=\"error\" role=\"note\" aria-label=\"Error\"><pre>{AnsiHtml.Render(traceback)}</pre></div>\n";
    }

    private string Render(MimeBundle bundle)
    {
        if (ControlBundle.StateOf(bundle) is { } controls)
            return Panel(controls);
        if (bundle.Data.TryGetValue(MimeBundle.Plotly, out var figure))
            return Chart(figure, bundle.Text ?? string.Empty);
        if (bundle.TextOf("image/svg+xml") is { } svg)
            return Diagram(svg, bundle.Text);
        if (bundle.TextOf(MimeBundle.Html) is { } html && clean(html) is var safe && !string.IsNullOrWhiteSpace(safe))
            return $"<div class=\"out-html\">{safe}</div>\n";
        if (bundle.TextOf(MimeBundle.Png) is { } png && EmbeddedPicture.Address(MimeBundle.Png, png) is { } picture)
            return Picture(picture, bundle.Text);
        if (markdown is not null && bundle.TextOf("text/markdown") is { } text)
            return $"<div class=\"out-markdown\">{markdown(text)}</div>\n";
        return bundle.Text is { } plain ? $"<pre class=\"value\">{AnsiHtml.Render(plain)}</pre>\n" : string.Empty;
    }

    // The page's script adds the controls.
    private string Panel(JsonObject state)
    {
        var controls = Html.Escape(ControlBundle.WithoutOutputs(state).ToJsonString(Compact));
        var outputs = string.Concat(ControlBundle.OutputsOf(state).Select(Render));
        return $"<control-panel data-state=\"{controls}\">{outputs}</control-panel>\n";
    }

    private static string Picture(string address, string? text) =>
        $"<figure class=\"picture\"><img src=\"{address}\" alt=\"{Html.Escape(text ?? string.Empty)}\"></figure>\n";

    // The page's script fits a diagram-view to a phone and adds a stepper. The browser can find and translate the
    // description.
    private static string Diagram(string svg, string? text)
    {
        var address = EmbeddedPicture.Address("image/svg+xml", Convert.ToBase64String(Encoding.UTF8.GetBytes(svg)))!;
        var description = text?.Contains('\n') == true
            ? $"<details class=\"description\"><summary>Diagram description</summary><pre>{Html.Escape(text)}</pre></details>"
            : string.Empty;
        var view = $"<diagram-view><img src=\"{address}\" alt=\"{Html.Escape(text ?? string.Empty)}\"></diagram-view>";
        return $"<div><div class=\"diagram\"><figure class=\"picture\">{view}</figure></div>{description}</div>\n";
    }

    // A screen reader is told the first line, and finds the rest in the text below the chart.
    private string Chart(JsonNode figure, string text)
    {
        HasCompiledCharts |= figure is JsonObject && figure["data"] is JsonArray traces && traces.OfType<JsonObject>().Any(trace => CompiledTraces.Contains(trace["type"]?.ToString()));
        var id = string.Create(CultureInfo.InvariantCulture, $"{prefix}-{++ChartCount}");
        var name = text.Trim().Split('\n')[0].Trim();
        var description = text.Trim().Length == 0
            ? string.Empty
            : $"<details class=\"description\"><summary>Chart description</summary><pre id=\"{id}-text\">{Html.Escape(text.Trim())}</pre></details>";
        var described = description.Length == 0 ? string.Empty : $" aria-describedby=\"{id}-text\"";
        return $"""
            <figure class="chart" id="{id}">
            <div class="frame"><div class="plot" role="img" aria-label="{Html.Escape(name.Length == 0 ? "Chart" : name)}"{described}></div></div>
            <script type="application/json">{Html.EscapeJson(figure.ToJsonString(Compact))}</script>
            {description}</figure>

            """;
    }
}
