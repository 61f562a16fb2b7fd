using Fundamentals.Notebooks.Markup;
using Fundamentals.Notebooks.Display;

namespace Fundamentals.Notebooks.Tests.Markup;

public sealed class OutputHtmlTests
{
    private static readonly KeyValuePair<string, string> Figure = new(MimeBundle.Plotly, """{"data":[],"layout":{"title":{"text":"</script>"}}}""");
    private static readonly KeyValuePair<string, string> Svg = new("image/svg+xml", "<svg/>");
    private static readonly KeyValuePair<string, string> Png = new("image/png", "AQ\nID\n");
    private static readonly KeyValuePair<string, string> Markup = new(MimeBundle.Html, "<b>x</b>");
    private static readonly KeyValuePair<string, string> Markdown = new("text/markdown", "*x*");
    private static readonly KeyValuePair<string, string> Plain = new(MimeBundle.PlainText, "a \"<b>\"\nand more");

    [Fact]
    public void Render_Chart_IsJsonThatCannotEndItsScriptWithItsTextBelow()
    {
        var outputs = NewOutputs();

        var html = outputs.Render(Display(Figure, Markup, Png, Plain));

        Assert.Equal("""
            <figure class="chart" id="chart-1">
            <div class="frame"><div class="plot" role="img" aria-label="a &quot;&lt;b&gt;&quot;" aria-describedby="chart-1-text"></div></div>
            <script type="application/json">{"data":[],"layout":{"title":{"text":"\u003c/script>"}}}</script>
            <details class="description"><summary>Chart description</summary><pre id="chart-1-text">a &quot;&lt;b&gt;&quot;
            and more</pre></details></figure>

            """.ReplaceLineEndings("\n"), html);
        Assert.Equal(1, outputs.ChartCount);
    }

    [Fact]
    public void Render_ChartWithoutText_SaysThatItIsOne()
    {
        var html = NewOutputs().Render(Display(Figure));

        Assert.Contains("aria-label=\"Chart\"></div>", html, StringComparison.Ordinal);
        Assert.DoesNotContain("<details", html, StringComparison.Ordinal);
    }

    [Fact]
    public void Render_Value_TakesTheRichestFormThereIs()
    {
        var outputs = NewOutputs();

        Assert.Equal("<div class=\"out-html\"><b>x</b></div>\n", outputs.Render(Display(Markup, Png, Markdown, Plain)));
        var diagram = outputs.Render(Display(Markup, Svg, Png, Markdown, Plain));
        Assert.Contains("svg+xml;base64,PHN2Zy8+\" alt=\"a &quot;&lt;b&gt;&quot;\nand more\">", diagram);
        Assert.Contains("<pre>a &quot;&lt;b&gt;&quot;\nand more</pre></details>", diagram);
        Assert.Equal("<figure class=\"picture\"><img src=\"data:image/png;base64,AQID\" alt=\"\"></figure>\n", outputs.Render(Display(Png, Markdown)));
        Assert.Equal("<div class=\"out-markdown\"><em>x</em></div>\n", outputs.Render(Display(Markdown, Plain)));
        Assert.Equal("<pre class=\"value\">a &quot;&lt;b&gt;&quot;\nand more</pre>\n", outputs.Render(Display(Plain)));
        Assert.Empty(outputs.Render(Display(new KeyValuePair<string, string>("application/x-unknown", "?"))));
    }

    [Fact]
    public void Render_MarkdownWhereNothingRendersIt_IsItsText() =>
        Assert.Equal("<pre class=\"value\">*x*</pre>\n", new OutputHtml(html => html).Render(new ResultOutput(As.Markdown("*x*"))));

    [Fact]
    public void Render_ChartUnderAnotherPrefix_HasItInItsIds() =>
        Assert.StartsWith("<figure class=\"chart\" id=\"run-7-1\">", new OutputHtml(html => html, prefix: "run-7").Render(Display(Figure)), StringComparison.Ordinal);

    [Fact]
    public void Render_FormThatMayNotStandOnAPage_GivesWayToTheNext()
    {
        var script = new KeyValuePair<string, string>(MimeBundle.Html, "<script>f()</script>\n");
        var broken = new KeyValuePair<string, string>(MimeBundle.Png, "AQID\" onerror=\"f()");

        Assert.Equal("<div class=\"out-markdown\"><em>x</em></div>\n", NewOutputs().Render(Display(script, broken, Markdown, Plain)));
    }

    [Theory]
    [InlineData("scatter", false)]
    [InlineData("scattergl", true)]
    public void HasCompiledCharts_AfterAChart_TellsWhetherItNeedsThem(string type, bool compiled)
    {
        var outputs = NewOutputs();

        outputs.Render(Display(new KeyValuePair<string, string>(MimeBundle.Plotly, $$"""{"data":[{"type":"{{type}}"}]}""")));

        Assert.Equal(compiled, outputs.HasCompiledCharts);
    }

    [Fact]
    public void Render_StreamsAndErrors_AreEscapedAndColoured()
    {
        var outputs = NewOutputs();

        Assert.Equal("<pre class=\"stream\">&lt;1&gt;</pre>\n", outputs.Render(new StreamOutput(StreamName.Stdout, "<1>")));
        Assert.Equal("<pre class=\"stream stderr\">2</pre>\n", outputs.Render(new StreamOutput(StreamName.Stderr, "2")));
        Assert.Equal(
            "<div class=\"error\" role=\"note\" aria-label=\"Error\"><pre><span class=\"ansi-red\">E</span>: &lt;m&gt;\n at 1</pre></div>\n",
            outputs.Render(new ErrorOutput("E", "<m>", ["\u001b[31mE\u001b[0m: <m>", " at 1"])));
        Assert.Contains("<pre>E: &lt;m&gt;</pre>", outputs.Render(new ErrorOutput("E", "<m>", [])), StringComparison.Ordinal);
    }

    private static DisplayOutput Display(params KeyValuePair<string, string>[] forms) => new(MimeBundle.From(forms));

    private static OutputHtml NewOutputs() => new(
        html => html.Replace("<script>f()</script>", "", StringComparison.Ordinal), text => text.Replace("*x*", "<em>x</em>", StringComparison.Ordinal));
}
