using Fundamentals.Notebooks.Documents;
using Microsoft.Playwright;

namespace Chapters.Tests.Editor;

/// <summary>The help that a reader gets while editing an exercise in a real VS Code.</summary>
[Trait("Runs", "InFull")]
public sealed class LanguageFeatureTests
{
    private const string Chapter = "01-fallacies.ipynb";

    [Fact]
    public async Task Exercise_WhileItIsEdited_HasLineNumbersHelpAndFixes()
    {
        await using var server = new CodeServer();
        await server.InstallAsync();
        var path = Path.Combine(server.Workspace, Chapter);
        var notebook = NotebookDocument.Load(path);
        var needed = notebook.Cells.Where(cell => cell.Id is "title" or "setup" or "cluster-messages" or "ex5-stub");
        notebook.WithCells(needed).Save(path);
        var window = await server.OpenAsync(Chapter);
        var page = window.Page;
        await window.TrustAsync();

        await window.PressAtAsync("app.Map(async", "Control+ArrowRight");
        await page.Locator(".monaco-editor.focused .line-numbers").First.WaitForAsync();
        await page.Keyboard.PressAsync("ArrowRight");
        await window.CommandAsync("Show or Focus Hover");
        await page.Locator(".monaco-hover:not(.hidden)", new() { HasText = "Handles" }).WaitForAsync();

        await window.Line("app.Map(async").ClickAsync();
        await page.Keyboard.PressAsync("Home");
        await page.Keyboard.InsertTextAsync("ConcurrentDictionary<string,int> seen=[];\n");
        await page.Locator(".squiggly-error").First.WaitForAsync(new() { State = WaitForSelectorState.Attached });
        await window.PressAtAsync("ConcurrentDictionary", "ArrowRight");
        // Moving the cursor starts a search for fixes, which could cancel the one that Ctrl+. starts.
        await page.Locator(".lightBulbWidget:visible").ClickAsync();
        await page.Locator(".action-widget", new() { HasText = "using System.Collections.Concurrent;" }).WaitForAsync();
        await page.Keyboard.PressAsync("Enter");
        await SavedWithAsync("using System.Collections.Concurrent;\n");
        await window.CommandAsync("Format Cell");
        await SavedWithAsync("\n    ConcurrentDictionary<string, int> seen = [];\n    app.Map(");

        await window.PressAtAsync("ConcurrentDictionary", "End");
        await page.Keyboard.InsertTextAsync("\nnew Simulation(1).Faults");
        await page.Keyboard.TypeAsync(".");
        var suggestions = page.Locator(".suggest-widget .monaco-list-row");
        await suggestions.Filter(new() { HasText = "Crash(node)" }).GetByText("Crashes a node").WaitForAsync();
        Assert.Equal(0, await suggestions.Filter(new() { HasText = "Equals" }).CountAsync());
        await page.Keyboard.PressAsync("Control+Space");
        await page.Locator(".suggest-details", new() { HasText = "the active faults" }).WaitForAsync();
        await page.Keyboard.TypeAsync("GetHash");
        await page.Locator(".suggest-details", new() { HasText = "int object.GetHashCode()" }).WaitForAsync();

        Task SavedWithAsync(string code) =>
            window.SavedAsync(Chapter, saved => saved.Cells.Any(cell => cell.Source.Contains(code)));
    }
}
