using Microsoft.Playwright;

namespace Chapters.Tests.Pages;

/// <summary>What a reader can click and press.</summary>
[Collection(WrittenBook.Collection)]
public sealed class InteractionTests(FrozenBook book, WrittenBook current)
{
    private const string PaperOfFirstChart = "getComputedStyle(document.querySelector('.chart .main-svg .bg, .chart .main-svg')).backgroundColor";

    // The data are others than before, and each point stands on the page where the axes have its value, to half a pixel.
    private const string IsDrawnAgain = """
        ({ id, before }) => {
          const plot = document.querySelector(`#${id} .frame > .plot`), box = plot.getBoundingClientRect();
          if (JSON.stringify(plot.data.map(t => [t.x, t.y])) === before) return false;
          const distances = [...plot.querySelectorAll(".scatterlayer .trace")].flatMap((drawn) => {
            const { xaxis, yaxis } = drawn.__data__[0].trace;
            const [x, y] = [xaxis, yaxis].map((name) => plot._fullLayout[name[0] + "axis" + name.slice(1)]);
            return [...drawn.querySelectorAll(".point")].map((mark) => {
              const place = mark.getBoundingClientRect(), point = mark.__data__;
              const [left, top] = [box.x + x._offset + x.c2p(point.x), box.y + y._offset + y.c2p(point.y)];
              return Math.hypot(place.x + place.width / 2 - left, place.y + place.height / 2 - top);
            });
          });
          return distances.length > 0 && distances.every((distance) => distance < 0.5);
        }
        """;

    [Fact]
    public async Task Slider_OneStepByKeyboard_ChangesTheChartItsTitleAndItsText()
    {
        var open = await book.OpenAsync("02-cap.html");
        var chart = open.Page.Locator("figure.chart:has(.slider)").First;
        var (title, text, data) = await StateAsync(chart);

        await chart.Locator("input[type=range]").FocusAsync();
        await open.Page.Keyboard.PressAsync("ArrowRight");
        await Assertions.Expect(chart.Locator("figcaption")).Not.ToHaveTextAsync(title);

        var (titleNow, textNow, dataNow) = await StateAsync(chart);
        Assert.NotEqual(title, titleNow);
        Assert.NotEqual(text, textNow);
        Assert.NotEqual(data, dataNow);
        Assert.Equal(await chart.Locator("output").TextContentAsync(), await chart.Locator("input").GetAttributeAsync("aria-valuetext"));
        Assert.EndsWith("02-cap.html", open.Page.Url, StringComparison.Ordinal);

        await open.Page.Keyboard.PressAsync("ArrowLeft");
        await Assertions.Expect(chart.Locator("figcaption")).ToHaveTextAsync(title);
        Assert.Equal(data, (await StateAsync(chart)).Data);
        Assert.Empty(open.Problems);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Slider_WhenThePageTurnsDark_StaysWhereItIs()
    {
        var open = await book.OpenAsync("02-cap.html", new() { ColorScheme = ColorScheme.Light });
        var chart = open.Page.Locator("figure.chart:has(.slider)").First;
        await chart.Locator("input[type=range]").FocusAsync();
        await open.Page.Keyboard.PressAsync("End");
        var (title, _, data) = await StateAsync(chart);

        await open.Page.Locator(".theme").ClickAsync();
        await open.UntilAsync($"() => {PaperOfFirstChart} === 'rgb(23, 25, 27)'");

        await Assertions.Expect(chart.Locator("figcaption")).ToHaveTextAsync(title);
        await open.UntilAsync("data => JSON.stringify(document.querySelector('.chart:has(.slider) .plot').data.map(t => [t.x, t.y])) === data", data);
        Assert.Empty(open.Problems);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Slider_OnAPhone_LeavesEveryPointWhereItsAxesSay()
    {
        // There the legend has more rows at some steps than at others, and moves the axes.
        var open = await book.OpenAsync("02-cap.html", new() { Width = 390, Height = 844 });
        var charts = await open.Page.Locator("figure.chart:has(.slider)").AllAsync();
        Assert.NotEmpty(charts);
        foreach (var chart in charts)
        {
            await chart.Locator("input[type=range]").FocusAsync();
            foreach (var key in new[] { "End", "Home" })
            {
                var (_, _, before) = await StateAsync(chart);
                await open.Page.Keyboard.PressAsync(key);
                var id = await chart.GetAttributeAsync("id");
                await open.UntilAsync(IsDrawnAgain, new { id, before });
            }
        }

        Assert.Empty(open.Problems);
    }

    [Fact]
    public async Task Charts_OnAPhone_FitWithTheirLegendBelowAndNoLabelsOverlapping()
    {
        var open = await book.OpenAsync("00-start-here.html", new() { Width = 390, Height = 844 });

        var verdicts = await open.Page.EvaluateAsync<string[]>("""
            [...document.querySelectorAll(".frame > .plot")].map(plot => {
              const boxes = selector => [...plot.querySelectorAll(selector)]
                .filter(text => getComputedStyle(text).visibility === "visible")
                  .map(text => text.getBoundingClientRect());
              const labels = boxes(".annotation-text");
              const overlap = (a, b) =>
                a !== b && a.left < b.right - 1 && b.left < a.right - 1 && Math.abs(a.top - b.top) < 8;
              if (labels.length < 5) return "too few labels";
              if (boxes("text").some(box => box.right > 390)) return "too wide";
              if (labels.some(a => labels.some(b => overlap(a, b)))) return "overlapping labels";
              return boxes(".legendtext")[0].top > boxes(".xtitle")[0].bottom ? "fits" : "legend not below";
            })
            """);

        Assert.Equal(["fits", "fits", "fits"], verdicts);
        Assert.Empty(open.Problems);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Chart_AtFullSizeOnAPhone_ScrollsAndShowsWhereThereIsMoreToSee()
    {
        var open = await book.OpenAsync("00-start-here.html", new() { Width = 390, Height = 844 });
        var chart = open.Page.Locator("figure.chart").First;
        var frame = chart.Locator(".frame");
        await Assertions.Expect(frame).ToHaveAttributeAsync("data-more", "");

        await chart.GetByRole(AriaRole.Button, new() { Name = "Full size" }).PressAsync("Enter");

        await Assertions.Expect(frame).ToHaveAttributeAsync("data-more", "right");
        await frame.EvaluateAsync("frame => { frame.scrollLeft = 100; }");
        await Assertions.Expect(frame).ToHaveAttributeAsync("data-more", "left right");
        await chart.GetByRole(AriaRole.Button, new() { Name = "Fit to screen" }).PressAsync("Enter");
        await Assertions.Expect(frame).ToHaveAttributeAsync("data-more", "");
        Assert.Empty(open.Problems);
    }

    [Fact]
    public async Task WideTable_OnAPhone_ShowsAnArrowUntilItIsScrolledToItsEnd()
    {
        const string HasArrow = "table => getComputedStyle(table, '::before').content !== 'none'";
        var open = await current.OpenAsync("source/docs/protocols.md.html", new() { Width = 390, Height = 844 });
        var table = open.Page.Locator(".scroll[tabindex]").First;
        Assert.True(await table.EvaluateAsync<bool>(HasArrow));

        await table.EvaluateAsync("table => { table.scrollLeft = table.scrollWidth; }");

        await Assertions.Expect(table).ToHaveAttributeAsync("data-more", "left");
        Assert.False(await table.EvaluateAsync<bool>(HasArrow));
        Assert.Null(await open.Page.Locator("html").GetAttributeAsync("data-errors"));
    }

    [Fact]
    public async Task Header_OnAPhone_IsOneRow()
    {
        var open = await current.OpenAsync("labs/4-a-standby-that-lags.html", new() { Width = 390, Height = 844 });

        var home = await open.Page.Locator(".bar .home").BoundingBoxAsync();
        var theme = await open.Page.Locator(".bar .theme").BoundingBoxAsync();

        Assert.True(theme!.Y < home!.Y + home.Height, "The theme button has wrapped to a second row.");
    }

    [Fact]
    public async Task ModelMap_ButtonOfAModel_ShowsItsPromise()
    {
        var open = await book.OpenAsync("04-consistency-models.html");
        var map = open.Page.Locator("figure.chart:has(.choices)").First;
        var panel = map.Locator(".chosen");
        await Assertions.Expect(panel).ToContainTextAsync("linearizable:");

        await map.GetByRole(AriaRole.Button, new() { Name = "sequential", Exact = true }).ClickAsync();
        await Assertions.Expect(panel).ToContainTextAsync("sequential:");
        await Assertions.Expect(map.Locator("button[aria-pressed=true]")).ToHaveTextAsync("sequential");

        Assert.Empty(open.Problems);
    }

    [Fact]
    public async Task ModelMap_ClickOnAModel_ShowsItsPromise()
    {
        var open = await book.OpenAsync("04-consistency-models.html");
        var map = open.Page.Locator("figure.chart:has(.choices)").First;
        var place = await map.Locator(".frame > .plot").EvaluateAsync<float[]>("""
            plot => {
              plot.scrollIntoView({ block: "center", behavior: "instant" });
              const { xaxis, yaxis } = plot._fullLayout, box = plot.getBoundingClientRect();
              return [box.x + xaxis._offset + xaxis.d2p(1.5), box.y + yaxis._offset + yaxis.d2p(1)];
            }
            """);

        // plotly.js knows what is clicked by what is hovered, and forgets it if the mouse has moved within 50 ms before.
        await open.Page.Mouse.MoveAsync(place[0], place[1]);
        await Assertions.Expect(map.Locator(".hoverlayer .hovertext")).ToContainTextAsync("causal:");
        await open.Page.Mouse.DownAsync();
        await open.Page.Mouse.UpAsync();

        await Assertions.Expect(map.Locator(".chosen")).ToContainTextAsync("causal:");
        await Assertions.Expect(map.Locator("button[aria-pressed=true]")).ToHaveTextAsync("causal");
        Assert.Empty(open.Problems);
    }

    [Fact]
    public async Task CopyButton_Pressed_PutsTheCodeOnTheClipboard()
    {
        var open = await book.OpenAsync("00-start-here.html");
        var block = open.Page.Locator("#cell-2 .code");

        await block.Locator(".copy").FocusAsync();
        await open.Page.Keyboard.PressAsync("Enter");
        await Assertions.Expect(block.Locator(".copy")).ToHaveTextAsync("Copied");

        var copied = await open.Page.EvaluateAsync<string>("navigator.clipboard.readText()");
        Assert.Equal(await block.Locator("code").TextContentAsync(), copied);
        Assert.Contains("record Write(string Key, string Value);", copied, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Theme_Chosen_IsKeptOnTheNextPageAndDrawnInCharts()
    {
        var open = await book.OpenAsync("00-start-here.html", new() { ColorScheme = ColorScheme.Light });
        Assert.Equal("rgb(255, 255, 255)", await open.Page.EvaluateAsync<string>(PaperOfFirstChart));

        await open.Page.Locator(".theme").ClickAsync();
        await open.UntilAsync($"() => {PaperOfFirstChart} === 'rgb(23, 25, 27)'");
        Assert.Equal("rgb(23, 25, 27)", await open.Page.EvaluateAsync<string>("getComputedStyle(document.body).backgroundColor"));
        await Assertions.Expect(open.Page.Locator(".theme")).ToHaveTextAsync("Light");

        await open.GoAsync(book.Address("02-cap.html"));
        Assert.Equal("rgb(23, 25, 27)", await open.Page.EvaluateAsync<string>(PaperOfFirstChart));

        await open.Page.EmulateMediaAsync(new() { Media = Media.Print });
        await open.UntilAsync($"() => {PaperOfFirstChart} === 'rgb(255, 255, 255)'");
        Assert.Equal("rgb(255, 255, 255)", await open.Page.EvaluateAsync<string>("getComputedStyle(document.body).backgroundColor"));
        Assert.Empty(open.Problems);
    }

    [Fact]
    public async Task Charts_ManyAtOnce_LetThePageRespondBeforeAllAreDrawn()
    {
        var open = await book.OpenAsync("00-start-here.html");

        var drawnBeforeNextTask = await open.Page.EvaluateAsync<int>("""
            () => new Promise(done => {
              const place = document.createElement("div");
              place.innerHTML = `<figure class="chart"><div class="frame"><div class="plot"></div></div>
                <script type="application/json">{"data": [{"y": [1, 2]}], "layout": {}}</script></figure>`.repeat(12);
              document.querySelector("main").append(place);
              for (const chart of place.children) window.book.adopt(chart);
              setTimeout(() => done(place.querySelectorAll("[data-drawn]").length));
            })
            """);

        Assert.InRange(drawnBeforeNextTask, 0, 5);
        await Assertions.Expect(open.Page.Locator("main > div:last-child > [data-drawn]")).ToHaveCountAsync(12);
    }

    [Fact]
    public async Task ArrowKeys_OnAPage_LeadToTheNextAndBack()
    {
        var open = await book.OpenAsync("02-cap.html");

        await open.Page.Keyboard.PressAsync("ArrowRight");
        await Assertions.Expect(open.Page).ToHaveURLAsync(book.Address("04-consistency-models.html"));
        await open.ReadyAsync();
        await open.Page.Keyboard.PressAsync("ArrowLeft");
        await Assertions.Expect(open.Page).ToHaveURLAsync(book.Address("02-cap.html"));
        Assert.Empty(open.Problems);
    }

    [Fact]
    public async Task Keyboard_FromTheTop_SkipsToTheTextFirst()
    {
        var open = await book.OpenAsync("02-cap.html");

        await open.Page.Keyboard.PressAsync("Tab");
        Assert.Equal("Skip to content", await open.Page.EvaluateAsync<string>("document.activeElement.textContent"));
        await open.Page.Keyboard.PressAsync("Enter");

        Assert.EndsWith("#main", open.Page.Url, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Contents_WhileReading_MarkTheSection()
    {
        var open = await book.OpenAsync("02-cap.html", new() { Width = 1400, Height = 900, ReducedMotion = ReducedMotion.Reduce });
        var links = open.Page.Locator(".contents a");
        var third = await links.Nth(2).TextContentAsync();

        await links.Nth(2).ClickAsync();

        await Assertions.Expect(open.Page.Locator(".contents a[aria-current]")).ToHaveTextAsync(third!);
    }

    private static async Task<(string Title, string Text, string Data)> StateAsync(ILocator chart) => (
        (await chart.Locator("figcaption").TextContentAsync())!,
        (await chart.Locator(".frame > .plot").GetAttributeAsync("aria-label"))!,
        await chart.Locator(".frame > .plot").EvaluateAsync<string>("plot => JSON.stringify(plot.data.map(t => [t.x, t.y]))"));
}
