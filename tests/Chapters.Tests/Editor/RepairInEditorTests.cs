using Fundamentals.Exercises;
using Fundamentals.Notebooks.Documents;
using Microsoft.Playwright;

namespace Chapters.Tests.Editor;

[Trait("Runs", "InFull")]
public sealed class RepairInEditorTests
{
    private const string Chapter = "08-failure-modes.ipynb";

    [Fact]
    public async Task Overload_InAChapterFinishedEarlier_KeepsItsTickAndShowsEachResult()
    {
        await using var server = new CodeServer();
        await server.InstallAsync();
        ProgressFile.In(server.Workspace).MarkSolved("8.2");
        ProgressFile.In(server.Workspace).MarkSolved("8.3");

        // Without the other cells, the only chart is the verdict's.
        var path = Path.Combine(server.Workspace, Chapter);
        var notebook = NotebookDocument.Load(path);
        var needed = notebook.Cells.Where(cell => cell.Id is "title" or "setup" or "service" or "ex4-stub");
        notebook.WithCells(needed).Save(path);
        var window = await server.OpenAsync(Chapter);
        await window.Page.SetViewportSizeAsync(1366, 768);
        await window.TrustAsync();
        await window.Row("08 Failure modes, 0 of 1 solved, Finished in an earlier edition").Locator(".codicon-pass-filled").WaitForAsync();

        await (await window.ScrollToAsync(window.Line("throw new NotSolvedException"))).ClickAsync();
        await window.Page.Keyboard.PressAsync("Home");
        await window.Page.Keyboard.InsertTextAsync("// ");
        await ExpectResultInViewAsync(window, "Control+Enter", "keeps losing customers");
        await ExpectInViewAsync(window.Text.Locator(".js-plotly-plot:has(.scatterlayer path)"));

        await ExpectOnlyAVisibleChartToTakeClicksAsync(window);
        await window.PressAtAsync("Chapter08.", "Home", direction: -1);
        await window.Page.Keyboard.InsertTextAsync("Misspelled");
        await ExpectResultInViewAsync(window, "Shift+Enter", "error CS0103");
        await InterruptAndRestartAsync(window, server);
    }

    [Fact]
    public async Task Search_InANewNotebook_ShowsTheTopOfItsResult()
    {
        await using var server = new CodeServer();
        await server.InstallAsync();
        var window = await server.OpenAsync("00-start-here.ipynb");
        await window.TrustAsync();
        await window.CommandAsync("View: Close All Editors");
        // The result is taller than this window.
        await window.Page.SetViewportSizeAsync(1366, 550);
        await window.CommandAsync("Course: New Notebook");
        await window.Line("record Order").ClickAsync();
        await window.WaitForKernelAsync();

        await window.Page.Keyboard.PressAsync("Control+Enter");

        var verdict = window.Text.Locator(".output [role=status]", new() { HasText = "placed twice" }).First;
        await window.UntilAsync(async () => await verdict.BoundingBoxAsync() is { Y: > 100 and < 180 });
        await ExpectInViewAsync(verdict);
    }

    private static async Task ExpectResultInViewAsync(EditorWindow window, string runKey, string result)
    {
        // From the first line of the code, the result is below the window.
        await window.Page.Keyboard.PressAsync("Control+Home");
        await window.Page.Keyboard.PressAsync(runKey);
        await ExpectInViewAsync(window.Text.GetByText(result).First);
    }

    private static Task ExpectInViewAsync(ILocator result) => Assertions.Expect(result)
        .ToBeInViewportAsync(new() { Ratio = 0.9f, Timeout = (float)Patience.Limit.TotalMilliseconds });

    // Where VS Code leaves a hidden output varies, so this hides one in the same two ways.
    private static async Task ExpectOnlyAVisibleChartToTakeClicksAsync(EditorWindow window)
    {
        var takesClicks = await window.Text.Locator(".output:has(.js-plotly-plot)").EvaluateAsync<bool[]>("""
            output => [null, output, output.closest(".cell_container")].map(hidden => {
              const { x, y, width, height } = output.getBoundingClientRect();
              hidden?.style.setProperty("visibility", "hidden");
              const target = document.elementFromPoint(x + width / 2, y + height / 2);
              hidden?.style.removeProperty("visibility");
              return output.parentElement.contains(target);
            })
            """);
        Assert.Equal([true, false, false], takesClicks);
    }

    private static async Task InterruptAndRestartAsync(EditorWindow window, CodeServer server)
    {
        const string code = """await Task.Run(() => { Console.WriteLine("Stuck here"); Thread.Sleep(-1); });""";
        await window.RunInsteadAsync(await window.ScrollToAsync(window.Line("Misspelled"), direction: -1), code);
        await window.Text.GetByText("Stuck here").WaitForAsync(new() { State = WaitForSelectorState.Attached });
        var engine = Assert.Single(server.Engines);

        await window.Page.GetByLabel("Interrupt").First.ClickAsync();
        var offer = window.Page.Locator(".notification-toast", new() { HasText = "is still running" });
        await offer.GetByRole(AriaRole.Button, new() { Name = "Restart" }).ClickAsync();

        await window.UntilAsync(() => !server.Engines.Contains(engine));
    }
}
