using System.Text.RegularExpressions;
using Fundamentals.Notebooks.Documents;
using Microsoft.Playwright;

namespace Chapters.Tests.Editor;

/// <summary>What a learner does in a VS Code window. It saves files by itself, so tests read results from them.</summary>
internal sealed class EditorWindow(IPage page, string workspace)
{
    public IPage Page => page;

    /// <summary>Gets the frame with the visible notebook's Markdown cells and outputs.</summary>
    public IFrameLocator Text => page.Locator("iframe.webview:visible").Last.ContentFrame.FrameLocator("#active-frame");

    public ILocator Button(string name) => page.GetByRole(AriaRole.Button, new() { Name = name });

    public ILocator Row(string name) => page.GetByRole(AriaRole.Treeitem, new() { Name = name });

    /// <summary>Finds a line of code. The editor shows spaces as non-breaking ones.</summary>
    public ILocator Line(string code) => page.Locator(".view-line", new()
    {
        HasTextRegex = new(Regex.Escape(code).Replace(@"\ ", @"\s"), RegexOptions.None, TimeSpan.FromSeconds(1)),
    }).First;

    /// <summary>Trusts the folder as the notebook says to, by running its first code cell.</summary>
    /// <param name="addition">What to type at the end of that line first, if the cell isn't folded.</param>
    /// <param name="direction">-1 if the notebook starts with that cell, because a search below could pass it.</param>
    /// <param name="waitsForFolding">False if the test has seen the folds, or if Continue ignores the notebook.</param>
    public async Task TrustAsync(string addition = "", int direction = 1, bool waitsForFolding = true)
    {
        // Folding a chapter moves the selection, and Start becomes Continue once that is done.
        if (waitsForFolding)
            await Row("Continue").WaitForAsync();
        await page.GetByLabel("Restart C#").First.WaitForAsync();
        var foldedSetup = page.Locator(".cell-collapse-preview:visible", new() { HasText = "libraries" });
        await (await ScrollToAsync(Line("#!import").Or(foldedSetup).First, direction)).ClickAsync();
        if (addition.Length > 0)
        {
            if (await foldedSetup.IsVisibleAsync())
            {
                await foldedSetup.DblClickAsync();
                await Line("#!import").First.ClickAsync();
            }

            await page.Keyboard.PressAsync("End");
            await page.Keyboard.InsertTextAsync(addition);
        }

        await page.Keyboard.PressAsync("Control+Enter");
        await Button("Trust Folder & Continue").ClickAsync();
        await UntilAsync(() => page.Locator(".codicon-notebook-state-success").First.IsVisibleAsync());
    }

    /// <summary>Presses a key with the cursor at the start of a line.</summary>
    public async Task PressAtAsync(string code, string key, int direction = 1)
    {
        await (await ScrollToAsync(Line(code), direction)).ClickAsync();
        await page.Keyboard.PressAsync("Home");
        await page.Keyboard.PressAsync(key);
    }

    public Task WaitForKernelAsync() => page.Locator(".kernel-label:visible", new() { HasText = "C# (Course)" }).WaitForAsync();

    public async Task CommandAsync(string name)
    {
        await page.Keyboard.PressAsync("F1");
        await page.Locator(".quick-input-box input").FillAsync($">{name}");
        await page.Locator(".quick-input-list .monaco-list-row", new() { HasText = name }).First.ClickAsync();
    }

    public async Task OpenFileAsync(string name)
    {
        await CommandAsync("Go to File...");
        await page.Locator(".quick-input-box input").FillAsync(name);
        await page.Locator(".quick-input-list .monaco-list-row", new() { HasText = Path.GetFileName(name) }).First.ClickAsync();
        await page.Locator(".tab.active", new() { HasText = Path.GetFileName(name) }).WaitForAsync();
    }

    public async Task AnswerAsync(string prompt, string text)
    {
        await page.Locator(".quick-input-widget", new() { HasText = prompt }).Locator("input").FillAsync(text);
        await page.Keyboard.PressAsync("Enter");
    }

    /// <summary>Turns the mouse wheel until something is in view, because the editor renders only what is near.</summary>
    /// <param name="target">What to look for.</param>
    /// <param name="direction">1 to look below, or -1 to look above.</param>
    public async Task<ILocator> ScrollToAsync(ILocator target, int direction = 1)
    {
        await UntilAsync(async () =>
        {
            var box = await target.IsVisibleAsync() ? await target.BoundingBoxAsync() : null;
            if (box is { Y: > 150 and < 700 })
                return true;
            await page.Mouse.MoveAsync(375, 500);
            for (var turn = 0; turn < 6; turn++)
                await page.Mouse.WheelAsync(0, 120 * (box is { Y: > -3000 } ? Math.Sign(box.Y - 400) : direction));
            return false;
        });
        return target;
    }

    /// <summary>Scrolls up until something that is in view is at the bottom of the window.</summary>
    public async Task MoveToBottomAsync(ILocator target)
    {
        await page.Mouse.MoveAsync(375, 500);
        await UntilAsync(async () =>
        {
            if (await target.BoundingBoxAsync() is { Y: > 780 })
                return true;
            await page.Mouse.WheelAsync(0, -120);
            return false;
        });
    }

    /// <summary>Replaces the code of the cell that has a line, and runs it.</summary>
    public async Task RunInsteadAsync(ILocator line, string code)
    {
        await line.ClickAsync();
        await page.Keyboard.PressAsync("Control+a");
        await page.Keyboard.InsertTextAsync(code);
        await page.Keyboard.PressAsync("Control+Enter");
    }

    /// <summary>Moves the focus to a line. VS Code sends Ctrl+A to an output until it hears that the focus has left.</summary>
    public async Task LeaveOutputAsync(ILocator line)
    {
        await line.ClickAsync();
        await UntilAsync(async () =>
        {
            await page.Keyboard.PressAsync("Control+a");
            return await page.Locator(".monaco-editor.focused .selected-text").CountAsync() > 0;
        });
    }

    /// <summary>Waits until the saved notebook satisfies a condition, and returns it.</summary>
    public async Task<NotebookDocument> SavedAsync(string name, Func<NotebookDocument, bool> condition)
    {
        NotebookDocument? notebook = null;
        await UntilAsync(() =>
        {
            try
            {
                return Task.FromResult(condition(notebook = NotebookDocument.Load(Path.Combine(workspace, name))));
            }
            catch (NotebookFormatException)
            {
                // The editor is still writing it.
                return Task.FromResult(false);
            }
        });
        return notebook!;
    }

    public Task UntilAsync(Func<bool> condition) => UntilAsync(() => Task.FromResult(condition()));

    public async Task UntilAsync(Func<Task<bool>> condition)
    {
        using var patience = new CancellationTokenSource(Patience.Limit);
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(250));
        while (!await condition())
        {
            if (patience.IsCancellationRequested)
                throw new TimeoutException($"The editor shows: {await page.Locator(".monaco-workbench").InnerTextAsync()}");
            await poll.WaitForNextTickAsync();
        }
    }
}
