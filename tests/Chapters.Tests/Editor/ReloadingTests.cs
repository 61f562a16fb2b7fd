using System.Text.Json.Nodes;
using Fundamentals.Notebooks.Documents;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Editor;

/// <summary>What a chapter shows after its window, its file or its renderer's files have been loaded again.</summary>
[Trait("Runs", "InFull")]
public sealed class ReloadingTests
{
    private const string Chapter = "02-cap.ipynb";
    private const string Check = "BreakHeartbeatStore.Check";

    [Fact]
    public async Task Exercise_SolvedBelowAnEdit_IsStillSolvedAndCurrentAfterAReload()
    {
        await using var server = new CodeServer { IsTrusted = true };
        await server.InstallAsync();
        var window = await server.OpenAsync(Chapter);
        await window.Row("Continue").WaitForAsync();
        await window.PressAtAsync("Copy Stamp", "Control+Home");
        await window.Page.Keyboard.InsertTextAsync("using System.Text;\n");
        await SolveAsync(window);
        await window.SavedAsync(Chapter, saved => saved.Cells.Any(cell => cell.ExecutionCount > 0 && IsExercise(cell)));

        await ReloadAsync(window);

        var result = window.Text.Locator(".output:has([role=status])", new() { HasText = "Solved" });
        await window.Row("The CAP theorem, 1 of 1 solved").WaitForAsync();
        await result.WaitForAsync(new() { State = WaitForSelectorState.Attached });
        await window.ScrollToAsync(result);
        // A mark that comes and goes with an edit shows that the result has been judged.
        var mark = result.Locator(".course-stale");
        await window.PressAtAsync(Check, "Home", direction: -1);
        await window.Page.Keyboard.InsertTextAsync("x");
        await mark.WaitForAsync(new() { State = WaitForSelectorState.Attached });
        await window.Page.Keyboard.PressAsync("Backspace");
        await mark.WaitForAsync(new() { State = WaitForSelectorState.Detached });

        static bool IsExercise(Cell cell) => cell.Source.Contains(Check);
    }

    [Fact]
    public async Task Result_SavedBeforeALaterEditWasAnalyzed_IsCurrentAfterAReload()
    {
        const string name = "stock.ipynb";
        await using var server = new CodeServer { IsTrusted = true };
        await server.InstallAsync();
        // Only a run shows that the second cell leaves the list alone, and so that the third doesn't depend on it.
        string[] code = ["List<int> stock = [1];", "var size = stock.Count;", "$\"{stock[0]} left\"", "6 * 7"];
        var cells = code.Select((source, index) => WithId(NotebookText.Code(source), $"cell-{index}"));
        NotebookDocument.Parse(NotebookText.Of([.. cells]), name)
            .WithMetadata("kernelspec", Book.Load(Book.Tour).Metadata["kernelspec"]!.DeepClone())
            .WithMetadata("mutations", new JsonObject())
            .Save(Path.Combine(server.Workspace, name));
        var window = await server.OpenAsync(name);
        await window.WaitForKernelAsync();
        await window.Line("6 * 7").ClickAsync();
        await window.Button("Run All").First.ClickAsync();
        await window.SavedAsync(name, saved => !saved.Cells[^1].Outputs.IsEmpty);
        await window.PressAtAsync("6 * 7", "End");
        await window.Page.Keyboard.InsertTextAsync(" + 1");
        await window.Page.Keyboard.PressAsync("Control+s");
        await window.SavedAsync(name, saved => saved.Cells[^1].Source.Contains("+ 1"));

        await ReloadAsync(window);

        await window.PressAtAsync("6 * 7", "End");
        await window.Page.Keyboard.InsertTextAsync(" + 2");
        await window.Page.Locator(".code-cell-row.focused").GetByText("Out of date").WaitForAsync();
        await Expect(window.Page.Locator(".code-cell-row", new() { HasText = "Out of date" })).ToHaveCountAsync(1);

        static JsonObject WithId(JsonObject cell, string id)
        {
            cell["id"] = id;
            return cell;
        }
    }

    [Fact]
    public async Task Game_WhoseFileFailedToLoad_SaysWhatToDoAndWorksOnceItsCellRuns()
    {
        await using var server = new CodeServer { IsTrusted = true };
        await server.InstallAsync();
        var colors = Path.Combine(server.Extension, "dark-colors.json");
        File.Move(colors, $"{colors}.away");
        var window = await server.OpenAsync(Chapter);
        await window.Row("Continue").WaitForAsync();
        var error = await window.ScrollToAsync(window.Text.GetByText("Run the cell again").First);

        File.Move($"{colors}.away", colors);
        await error.ClickAsync();
        await window.Page.Locator(".code-cell-row.focused .run-button-container .action-label").First.ClickAsync();

        await window.Text.Locator("control-panel img").First.WaitForAsync();
    }

    private static async Task ReloadAsync(EditorWindow window)
    {
        var reloaded = new TaskCompletionSource();
        window.Page.Load += (_, _) => reloaded.TrySetResult();
        await window.CommandAsync("Developer: Reload Window");
        await reloaded.Task.WaitAsync(Patience.Limit);
        await window.WaitForKernelAsync();
    }

    private static async Task SolveAsync(EditorWindow window)
    {
        var text = window.Text.Locator("course-text", new() { HasText = "Ann buys in Paris at" });
        var help = await window.ScrollToAsync(text.Locator(".exercise-help"));
        await help.GetByRole(AriaRole.Button, new() { Name = "Show solution" }).ClickAsync();
        var solution = await help.Locator(".solution pre").InnerTextAsync();
        await window.RunInsteadAsync(await window.ScrollToAsync(window.Line(Check)), solution);
    }
}
