using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Pages;

/// <summary>Stepping through the chapters' diagrams, and reading them on a phone.</summary>
[Collection(WrittenBook.Collection)]
public sealed class DiagramViewTests(WrittenBook book)
{
    private static readonly View Phone = new() { Width = 390, Height = 844 };

    [Fact]
    public async Task Stepper_ByMouseKeyboardAndPlay_MarksEachEventAndEndsOnTheWholePicture()
    {
        var open = await book.OpenAsync("00-start-here.html");
        var view = open.Cell("versioned-run").Locator("diagram-view");
        var (caption, ring) = (view.GetByRole(AriaRole.Status), view.Locator(".whole .ring"));

        await Button(view, "Step").ClickAsync();
        await Expect(caption).ToContainTextAsync("left receives Write from Ann");
        var first = (await ring.BoundingBoxAsync())!.X;
        await open.Page.Keyboard.PressAsync("End");
        await Expect(ring).ToHaveCountAsync(0);
        await open.Page.Keyboard.PressAsync("ArrowLeft");
        await Expect(caption).ToContainTextAsync("left receives “OK” from right");
        Assert.True((await ring.BoundingBoxAsync())!.X > first);

        await open.Page.Keyboard.PressAsync("ArrowLeft");
        await Button(view, "Play").ClickAsync();
        await Expect(ring).ToHaveCountAsync(0, new() { Timeout = OpenPage.Patience });
        await Expect(Button(view, "Play")).ToBeVisibleAsync();
        Assert.EndsWith("00-start-here.html", open.Page.Url);
        Assert.Empty(open.Problems);
    }

    [Fact]
    public async Task Diagram_OnAPhone_IsWholeWithItsTitleAsTextUntilATapEnlargesIt()
    {
        var open = await book.OpenAsync("00-start-here.html", Phone);
        var view = open.Cell("versioned-run").Locator("diagram-view");
        var frame = view.Locator(".stacked .frame");

        await Expect(view.GetByText("With versions, the old retry does no harm")).ToBeVisibleAsync();
        await Expect(Button(view, "Enlarge")).ToBeVisibleAsync();
        Assert.Equal(0, await HiddenWidthAsync());
        await frame.ClickAsync();
        Assert.InRange(await HiddenWidthAsync(), 400, 800);
        await Button(view, "Fit").ClickAsync();
        Assert.Equal(0, await HiddenWidthAsync());

        Task<int> HiddenWidthAsync() => frame.EvaluateAsync<int>("frame => frame.scrollWidth - frame.clientWidth");
    }

    [Fact]
    public async Task Lifelines_OnAPhone_HaveTheirVerdictUnderTheTitleAndTheirSentencesAsText()
    {
        var open = await book.OpenAsync("06-replication.html", Phone);
        await open.UnfoldAsync();

        await Expect(open.Cell("unfenced").Locator(".heading + .verdict")).ToBeVisibleAsync();
        await Expect(open.Cell("unfenced").Locator(".sentence.harm")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task Map_OnAPhone_HasReadableLabels_AndSteps()
    {
        var open = await book.OpenAsync("00-start-here.html", Phone);
        var panel = open.Cell("cart-attack").Locator("control-panel");
        var label = panel.Locator(".narrow .film text:text-is('cart?')");

        await Expect(label).ToBeVisibleAsync();
        Assert.True(await label.EvaluateAsync<bool>(
            "text => text.getAttribute('font-size') * text.getScreenCTM().a >= 11"));
        await Expect(Button(panel, "Enlarge")).ToHaveCountAsync(0);
        await Button(panel, "Back").PressAsync("Home");
        await Expect(label).ToBeHiddenAsync();
    }

    [Fact]
    public async Task Stepper_OfADiagramThatHasNothingToReveal_IsNotOffered()
    {
        var open = await book.OpenAsync("12-messages.html");
        await open.UnfoldAsync();
        var view = open.Cell("outbox-diagram").Locator("diagram-view");

        await Expect(view.Locator(".whole")).ToBeVisibleAsync();
        await Expect(Button(view, "Step")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task Storyboard_OnAPhone_StacksItsPanels()
    {
        var open = await book.OpenAsync("02-cap.html", Phone);
        await open.UnfoldAsync();

        var panels = await open.Cell("money-story").Locator(".stacked .frame")
            .EvaluateAllAsync<double[][]>(
                "all => all.map(one => one.getBoundingClientRect()).map(box => [box.top, box.bottom, box.width])");

        Assert.Equal(4, panels.Length);
        Assert.All(panels.Zip(panels.Skip(1)), pair => Assert.True(pair.First[1] <= pair.Second[0]));
        Assert.All(panels, panel => Assert.InRange(panel[2], 300, Phone.Width));
    }

    [Fact]
    public async Task Playback_OfAShopThatRecovers_OpensOnItsFullQueueAndPlaysFromTheStart()
    {
        var open = await book.OpenAsync("08-failure-modes.html");
        var view = open.Cell("breaker-attack").Locator("diagram-view");
        var time = view.GetByRole(AriaRole.Slider, new() { Name = "Time" });
        Assert.Matches(@"Queue: \d{2} waiting", await time.GetAttributeAsync("aria-valuetext"));

        // Both clicks are in one task, so no later frame comes between them.
        await Button(view, "Play").EvaluateAsync("button => { button.click(); button.click(); }");

        await Expect(time).ToHaveValueAsync("0");
    }

    private static ILocator Button(ILocator view, string name) => view.GetByRole(AriaRole.Button, new() { Name = name });
}
