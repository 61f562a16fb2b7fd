using Chapters.Tests.Controls;
using Fundamentals.Exercises;
using Microsoft.Playwright;

namespace Chapters.Tests.Editor;

/// <summary>Where a real VS Code puts the reader when a workspace or a notebook opens.</summary>
[Trait("Runs", "InFull")]
public sealed class OpeningTests
{
    [Fact]
    public async Task Workspace_WhenNew_OpensTheTourAndContinuesWithTheFirstChapter()
    {
        await using var server = new CodeServer();
        await server.InstallAsync();

        var window = await server.OpenAsync(notebook: null);

        await window.Row("Continue").Filter(new() { HasText = "One evening" }).WaitForAsync();
        await window.Row("The full course").WaitForAsync();
        await RunTheFirstExperimentAsync(window);
        var heading = await window.ScrollToAsync(window.Text.Locator("h2", new() { HasText = "1. Idempotency" }), -1);
        await heading.ClickAsync(new() { Position = new() { X = 5, Y = 5 } });
        var headingCell = Book.Load(Book.Tour).Cells.TakeWhile(cell => cell.Id != "retries-question").Count() + 1;
        await window.Page.Locator(".statusbar").GetByText($"Cell {headingCell} of").WaitForAsync();
        await window.Page.Keyboard.PressAsync("Control+End");
        await window.Row("Continue").Filter(new() { HasText = "00 Start here" }).ClickAsync();
        await window.Page.Locator(".tab.active", new() { HasText = "00-start-here" }).WaitForAsync();
    }

    [Fact]
    public async Task Workspace_WithProgressFromElsewhere_OpensTheFirstUnfinishedChapter()
    {
        await using var server = new CodeServer();
        await server.InstallAsync();
        ProgressFile.In(server.Workspace).MarkSolved(Chapter00.RepairCart.Id);

        var window = await server.OpenAsync(notebook: null);

        await window.Page.Locator(".tab.active", new() { HasText = "01-fallacies" }).WaitForAsync();
    }

    [Fact]
    public async Task Chapter_EnteredBeforeItIsFolded_KeepsTheReadersSelection()
    {
        await using var server = new CodeServer();
        await server.InstallAsync();
        var window = await server.OpenAsync(notebook: null);
        await window.Row("Continue").WaitForAsync();
        await HoldBackFoldingAsync(window.Page);
        await window.Row("03 PACELC").ClickAsync();
        await window.UntilAsync(() => window.Page.EvaluateAsync<bool>("'resume' in window"));

        await window.Page.Keyboard.PressAsync("Control+1");
        await window.Page.Keyboard.PressAsync("ArrowDown");
        var secondCell = window.Page.Locator(".statusbar").GetByText("Cell 2 of");
        await secondCell.WaitForAsync();
        await window.Page.EvaluateAsync("resume()");

        await window.Row("Continue").Filter(new() { HasText = "03 PACELC" }).WaitForAsync();
        await Assertions.Expect(secondCell).ToBeVisibleAsync();
    }

    private static async Task RunTheFirstExperimentAsync(EditorWindow window)
    {
        var panel = window.Text.Locator("control-panel").First;
        await window.ScrollToAsync(panel.Locator("diagram-view"));
        await AttackedPayment.LoseResponseAsync(panel);
        await window.Button("Trust Folder & Continue").ClickAsync();

        // The saved picture may be in view before trust has reopened the tab and run the cell.
        await window.SavedAsync(Book.Tour, tour => tour.Cells.Any(cell => cell is { Id: "payment", ExecutionCount: > 0 }));
        await Assertions.Expect(panel.Locator("diagram-view"))
            .ToBeInViewportAsync(new() { Ratio = 0.9f, Timeout = (float)Patience.Limit.TotalMilliseconds });
        await AttackedPayment.LoseResponseAsync(panel);
        await panel.Locator("[data-tone=win]").WaitForAsync();
    }

    // As on a slow machine, the extension's request to fold and its later messages wait, until resume() is called.
    private static async Task HoldBackFoldingAsync(IPage page)
    {
        await page.AddInitScriptAsync("""
            WebSocket.prototype.addEventListener = function (type, listener) {
              let queue = Promise.resolve();
              EventTarget.prototype.addEventListener.call(this, type, event => {
                queue = queue.then(async () => {
                  const text = await new Blob([event.data]).text();
                  if (text.includes('"notebook.fold"')) await new Promise(resolve => window.resume = resolve);
                  listener(event);
                });
              });
            };
            """);
        await page.ReloadAsync();
    }
}
