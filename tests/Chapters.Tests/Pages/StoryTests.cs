using Microsoft.Playwright;

namespace Chapters.Tests.Pages;

/// <summary>The stepper of the retired <c>SpaceTimeChart</c>, which readers still see in released chapters.</summary>
[Collection(WrittenBook.Collection)]
public sealed class StoryTests(FrozenBook book)
{
    // Which messages are marked, and where the cover begins, in the picture's own units.
    private const string Drawn = """
        chart => {
          const { xaxis } = chart.querySelector(".plot")._fullLayout;
          const time = (pixels) => Math.round(xaxis.p2d(pixels - xaxis._offset));
          const marks = [...chart.querySelector(".told path").getAttribute("d").matchAll(/M([\d.]+)/g)].map(([, x]) => time(x));
          return `${marks.sort().join()} until ${time(parseFloat(chart.querySelector(".future").style.left) - 7)}`;
        }
        """;

    // What is drawn over a plot is neither cut off nor makes it scroll.
    private const string Covers = """
        chart => {
          const [marks, plot] = [".told svg", ".svg-container"].map((part) => chart.querySelector(part).getBoundingClientRect());
          const frame = chart.querySelector(".frame");
          return marks.width === plot.width && marks.height === plot.height && frame.scrollHeight === frame.clientHeight;
        }
        """;

    [Fact]
    public async Task Steps_OfADiagram_TellWhoDoesWhatAndMarkWhatItCanKnow()
    {
        var open = await book.OpenAsync("00-start-here.html");
        var chart = open.Page.Locator("figure.chart").First;
        var text = chart.Locator(".story p");
        await chart.GetByRole(AriaRole.Button, new() { Name = "Forward" }).FocusAsync();

        await open.Page.Keyboard.PressAsync("Enter");
        await Assertions.Expect(text).ToHaveTextAsync("0 ms ann → left: Write { Key = cart, Value = 1 book }. Highlighted: the messages that could have influenced ann.");
        for (var i = 0; i < 4; i++)
            await open.Page.Keyboard.PressAsync("ArrowRight");

        // At 3 ms right has the read, which ann sent after the answer to her write, and the copy.
        await Assertions.Expect(text).ToHaveTextAsync("3 ms right receives Read { Key = cart } from ann; right → ann: 1 book. Highlighted: the messages that could have influenced right.");
        Assert.Equal("0,1,1,2 until 3", await chart.EvaluateAsync<string>(Drawn));
        Assert.True(await chart.EvaluateAsync<bool>(Covers));
        await open.Page.Keyboard.PressAsync("ArrowLeft");
        await Assertions.Expect(text).ToHaveTextAsync("2 ms right receives Copy { Key = cart, Value = 1 book } from left. Highlighted: the messages that could have influenced right.");
        Assert.Equal("0,1 until 2", await chart.EvaluateAsync<string>(Drawn));
        Assert.EndsWith("00-start-here.html", open.Page.Url, StringComparison.Ordinal);
        Assert.Empty(open.Problems);
    }

    [Fact]
    public async Task Diagram_SavedByAnEarlierRelease_IsDrawnWithoutAStepper()
    {
        var open = await book.OpenAsync("00-start-here.html");
        var html = await File.ReadAllTextAsync(Path.Combine(book.Folder, "00-start-here.html"), TestContext.Current.CancellationToken);

        await open.Page.EvaluateAsync(
            """
            async html => {
              const chart = new DOMParser().parseFromString(html, "text/html").querySelector("figure.chart");
              const script = chart.querySelector("script");
              const figure = JSON.parse(script.textContent);
              delete figure.layout.meta.spaceTime;
              script.textContent = JSON.stringify(figure);
              chart.id = "earlier";
              await book.adopt(document.querySelector("article").appendChild(chart));
            }
            """,
            html);

        Assert.Equal(1, await open.CountAsync("#earlier[data-drawn=true]"));
        Assert.Equal(0, await open.CountAsync("#earlier .story"));
        Assert.Empty(open.Problems);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Play_OfADiagram_GoesOnToTheWholePicture()
    {
        var open = await book.OpenAsync("00-start-here.html");
        var chart = open.Page.Locator("figure.chart").First;
        await chart.GetByLabel("Speed").SelectOptionAsync("fast");

        await chart.GetByRole(AriaRole.Button, new() { Name = "Play" }).ClickAsync();

        await Assertions.Expect(chart.GetByRole(AriaRole.Button, new() { Name = "Pause" })).ToBeVisibleAsync();
        await Assertions.Expect(chart.Locator(".story p")).ToHaveTextAsync("Showing all events.");
        await Assertions.Expect(chart.GetByRole(AriaRole.Button, new() { Name = "Play" })).ToBeVisibleAsync();
        await Assertions.Expect(chart.Locator(".told")).ToBeHiddenAsync();
    }
}
