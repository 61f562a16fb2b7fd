using Microsoft.Playwright;

namespace Chapters.Tests.Live.Episodes;

/// <summary>One way to use a page, and no other.</summary>
internal abstract class Hand(IPage page)
{
    protected IPage Page => page;

    protected ILocator Menu => page.Locator(".screen .menu");

    public abstract Task PressAsync(ILocator button);

    /// <summary>Opens the menu of what can be done to a message or a moment.</summary>
    public abstract Task OpenMenuAsync(string spot, string? group);

    public abstract Task SlideAsync(ILocator slider, int position, int count);

    public virtual Task ChooseAsync(ILocator radios, int position) => PressAsync(radios.Nth(position));

    public virtual async Task RunAsync(string code)
    {
        await PressAsync(page.Locator(".screen .cm-scroller"));
        await TypeOverAsync(code);
        await PressAsync(page.Locator(".screen .editable .run"));
    }

    public ILocator MenuItem(string text) => Menu.GetByRole(AriaRole.Button, new() { Name = text, Exact = true });

    protected async Task TypeOverAsync(string code)
    {
        await page.Keyboard.PressAsync("Control+a");
        await page.Keyboard.InsertTextAsync(code);
    }
}

/// <summary>A mouse or a finger, which picks its faults in the picture.</summary>
internal sealed class Pointer(IPage page, bool isFinger) : Hand(page)
{
    public override Task PressAsync(ILocator button) => isFinger ? button.TapAsync() : button.ClickAsync();

    public override async Task OpenMenuAsync(string spot, string? group)
    {
        var marks = Page.Locator(".screen .frame:visible .spots > g > :is(circle, rect):last-child");
        await marks.First.WaitForAsync(new() { State = WaitForSelectorState.Attached });
        foreach (var mark in await marks.AllAsync())
        {
            await TouchAsync(mark, share: 0.5f);
            if (await MenuItem(spot).IsVisibleAsync())
                await PressAsync(MenuItem(spot));
            if (await Menu.IsVisibleAsync() && await Menu.GetAttributeAsync("aria-label") == spot)
                return;
            await PressAsync(Page.Locator(".screen h1"));
        }

        Assert.Fail($"Nothing in the picture leads to {spot}.");
    }

    // The thumb's center stays a little inside the track.
    public override Task SlideAsync(ILocator slider, int position, int count) =>
        TouchAsync(slider, (float)position / (count - 1), inset: 8);

    private async Task TouchAsync(ILocator target, float share, float inset = 0)
    {
        await target.EvaluateAsync("(target) => target.scrollIntoView({ block: 'center' })");
        var box = (await target.BoundingBoxAsync())!;
        var (x, y) = (box.X + inset + (share * (box.Width - (2 * inset))), box.Y + (box.Height / 2));
        await (isFinger ? Page.Touchscreen.TapAsync(x, y) : Page.Mouse.ClickAsync(x, y));
    }
}

/// <summary>Reaches everything with Tab, and picks its faults from the list.</summary>
internal sealed class Keys(IPage page) : Hand(page)
{
    private const int MaxTabs = 80;

    public override async Task PressAsync(ILocator button)
    {
        await TabToAsync(button);
        await Page.Keyboard.PressAsync("Space");
    }

    public override async Task OpenMenuAsync(string spot, string? group)
    {
        await PressAsync(Page.Locator(".screen").GetByRole(AriaRole.Button, new() { Name = "Add a fault" }));
        foreach (var entry in new[] { group ?? spot, spot })
        {
            if (await MenuItem(entry).IsVisibleAsync())
                await PressAsync(MenuItem(entry));
        }
    }

    public override async Task SlideAsync(ILocator slider, int position, int count)
    {
        await TabToAsync(slider);
        await Page.Keyboard.PressAsync("Home");
        for (var step = 0; step < position; step++)
            await Page.Keyboard.PressAsync("ArrowRight");
    }

    public override async Task ChooseAsync(ILocator radios, int position)
    {
        await TabToAsync(radios.And(Page.Locator(":checked")));
        while (!await radios.Nth(position).IsCheckedAsync())
            await Page.Keyboard.PressAsync("ArrowDown");
    }

    public override async Task RunAsync(string code)
    {
        await TabToAsync(Page.Locator(".screen .cm-content"));
        await TypeOverAsync(code);
        await Page.Keyboard.PressAsync("Control+Enter");
    }

    private async Task TabToAsync(ILocator target)
    {
        for (var tabs = 0; !await target.EvaluateAsync<bool>("(target) => target.matches(':focus')"); tabs++)
        {
            Assert.True(tabs < MaxTabs, $"Tab never reaches {target}.");
            if (await Page.Locator(".cm-content:focus").CountAsync() > 0)
                await Page.Keyboard.PressAsync("Escape");
            await Page.Keyboard.PressAsync("Tab");
        }
    }
}
