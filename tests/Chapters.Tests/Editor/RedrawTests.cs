using System.Text.Json.Nodes;
using Fundamentals.Notebooks.Documents;
using Microsoft.Playwright;

namespace Chapters.Tests.Editor;

/// <summary>What happens to the other results when the reader runs an edited cell in VS Code.</summary>
[Trait("Runs", "InFull")]
public sealed class RedrawTests
{
    private const string Name = "redraws.ipynb";

    [Fact]
    public async Task Run_OfAnEditedCell_RedrawsControlsAtTheirValuesAndMarksASlowResult()
    {
        await using var server = new CodeServer();
        var window = await OpenAsync(server, isSimulation: true);
        var panel = window.Text.Locator("control-panel");
        var slider = panel.GetByRole(AriaRole.Slider, new() { Name = "People" });
        var mark = window.Text.Locator(".output", new() { HasText = "slowly" }).Locator(".course-stale");
        await slider.PressAsync("ArrowRight");
        await panel.Locator("pre").GetByText("6 each").WaitForAsync();

        await RunRuleAsync(window, "int Share(int n) => 30 / n;");
        await panel.Locator("pre").GetByText("15 each").WaitForAsync();
        await mark.WaitForAsync();

        await RunRuleAsync(window, "int Share(int n) => 30 /;");
        await panel.Locator("xpath=../*[@class='course-stale']").WaitForAsync();
        await slider.PressAsync("ArrowRight");
        await window.Text.GetByText("This cell needs one above it").WaitForAsync();
        await RunRuleAsync(window, "int Share(int n) => 30 / n;");
        await panel.Locator("pre").GetByText("10 each").WaitForAsync();

        await window.Text.GetByText("12 slowly").WaitForAsync();
        await mark.GetByRole(AriaRole.Button).ClickAsync();
        var saved = await window.SavedAsync(Name, notebook => notebook.ToJson().Contains("30 slowly"));
        Assert.Empty(saved.Cells[^1].Outputs);
        await window.UntilAsync(async () => await window.Text.Locator(".course-stale").CountAsync() == 0);
    }

    [Fact]
    public async Task Run_OfAnEditedCellInALab_OnlyMarksTheResults()
    {
        await using var server = new CodeServer();
        var window = await OpenAsync(server, isSimulation: false);

        await RunRuleAsync(window, "int Share(int n) => 30 / n; 6 * 7");
        await window.Text.GetByText("42", new() { Exact = true }).WaitForAsync();
        await RunRuleAsync(window, "int Share(int n) => 30 / n; 6 * 8");
        await window.Text.GetByText("48", new() { Exact = true }).WaitForAsync();

        await window.UntilAsync(async () => await window.Text.Locator(".course-stale:visible").CountAsync() == 2);
        await window.Text.Locator("control-panel pre").GetByText("12 each").WaitForAsync();
    }

    private static async Task RunRuleAsync(EditorWindow window, string code)
    {
        await window.LeaveOutputAsync(window.Line("int Share"));
        await window.RunInsteadAsync(window.Line("int Share"), code);
    }

    private static async Task<EditorWindow> OpenAsync(CodeServer server, bool isSimulation)
    {
        await server.InstallAsync();
        var path = Path.Combine(server.Workspace, Name);
        var cells = NotebookText.Of(
            NotebookText.Markdown("Shares"),
            NotebookText.Code("#!import \"setup.csx\""),
            NotebookText.Code("int Share(int n) => 12 / n;"),
            Folded("""Interact(ui => $"{Share(ui.Slider("People", 1, 4, start: 1))} each");"""),
            Folded("""$"{Share(1)} slowly" """, "takes-20-s"),
            NotebookText.Code("""$"{Share(1)} is the answer to a prediction" """));
        var notebook = NotebookDocument.Parse(cells, path);
        if (isSimulation)
            notebook = notebook.WithMetadata("mutations", new JsonObject());
        var ran = (await NotebookRunner.RunAsync(notebook, new(), TestContext.Current.CancellationToken)).Document;
        ran.WithCells([.. ran.Cells.SkipLast(1), ran.Cells[^1].WithOutputs([], executionCount: null)]).Save(path);
        var window = await server.OpenAsync(Name);
        await window.TrustAsync(direction: -1, waitsForFolding: false);
        return window;
    }

    private static JsonObject Folded(string code, params string[] tags)
    {
        var cell = NotebookText.Code(code, ["hide-input", .. tags]);
        cell["metadata"]!["jupyter"] = new JsonObject { ["source_hidden"] = true };
        return cell;
    }
}
