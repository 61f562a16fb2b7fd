using Chapters.Tests.Controls;
using Chapters.Tests.SavedWork;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Editor;

/// <summary>Playing a chapter's rounds one after another in a real VS Code.</summary>
[Trait("Runs", "InFull")]
public sealed class RoundsInEditorTests
{
    [Fact]
    public async Task Round_OnceWon_LeadsToTheNext_AndKeepsItsTickThroughStartingOver()
    {
        await using var server = new CodeServer { IsTrusted = true };
        await server.InstallAsync();
        EditCell(server, Book.Tour, "title", text => $"{text} Mine.");
        var window = await server.OpenAsync(notebook: null);
        await window.Row("Continue").WaitForAsync();
        await window.Row("the tour").Locator(".monaco-tl-twistie").ClickAsync();
        var rounds = window.Row("Round: ");
        await rounds.First.Locator(".codicon-star-empty").WaitForAsync();
        await Expect(rounds).ToHaveCountAsync(PlayedRound.AllIn(Book.Tour).Count());
        await Expect(window.Row("Play the episode"))
            .ToHaveCountAsync(Book.Load(Book.Tour).Metadata.ContainsKey("episode") ? 1 : 0);
        var panel = window.Text.Locator("control-panel", new() { HasText = PlayedRound.AllIn(Book.Tour).First().Goal });

        await AttackedPayment.LoseResponseAsync(panel);
        await rounds.First.Locator(".codicon-star-full").WaitForAsync();
        await panel.GetByRole(AriaRole.Button, new() { Name = "Next round" }).ClickAsync();
        await WaitForHeadingAtTopAsync(window, "2. Failure modes");

        await window.CommandAsync("Course: Start This Chapter Over");
        await window.Page.GetByText("The chapter is as new").First.WaitForAsync();
        await panel.Locator(".earlier").GetByText("You won this earlier").WaitForAsync();
        await rounds.Nth(2).ClickAsync();
        await WaitForHeadingAtTopAsync(window, "3. CAP");
        await Expect(window.Row(", won")).ToHaveCountAsync(1);
    }

    // Every cell may have changed a static field, so a redraw between the run and the move would ask for another run.
    [Theory]
    [InlineData("")]
    [InlineData("class Visits { public static int Count; }")]
    public async Task Move_ThatRunsItsCellFirst_KeepsTheKeyboardsFocus(string addedToSetup)
    {
        const string chapter = "08-failure-modes.ipynb";
        await using var server = new CodeServer { IsTrusted = true };
        await server.InstallAsync();
        // An edited cell never runs ahead of the reader.
        EditCell(server, chapter, "breaker-attack", code => $"var mine = 1;\n{code}");
        EditCell(server, chapter, "setup", code => $"{code}\n{addedToSetup}");
        var window = await server.OpenAsync(chapter);
        await window.Row("Continue").WaitForAsync();
        await window.WaitForKernelAsync();
        var panel = window.Text.Locator("control-panel", new() { HasText = PlayedRound.AllIn(chapter).First().Goal });
        var slider = panel.GetByRole(AriaRole.Slider).First;

        await slider.PressAsync("Home");
        await window.SavedAsync(chapter, saved =>
            saved.Cells.Any(cell => cell is { Id: "breaker-attack", ExecutionCount: > 0 }));
        await panel.And(window.Text.Locator(":not([aria-busy])")).WaitForAsync();
        await window.Page.Keyboard.PressAsync("ArrowRight");

        await Expect(slider).ToHaveValueAsync("1");
    }

    [Fact]
    public async Task Round_BelowAFailingCellThatItDoesNotUse_CanBeWon()
    {
        const string chapter = "03-pacelc.ipynb";
        await using var server = new CodeServer { IsTrusted = true };
        await server.InstallAsync();
        EditCell(server, chapter, "quorum-store", code => code.Edit("replicas.Length", "replicas[9].Length"));
        var window = await server.OpenAsync(chapter);
        await window.Row("Continue").Filter(new() { HasText = "03 PACELC" }).WaitForAsync();
        await window.Row("03 PACELC").Locator(".collapsible").ClickAsync();
        await window.Row("Round: ").Nth(2).ClickAsync();
        await WaitForHeadingAtTopAsync(window, "What a strict quorum doesn't guarantee");
        var (cell, goal) = PlayedRound.AllIn(chapter).Single(game => game.Cell.Id == "strict-attack");

        var panel = await window.ScrollToAsync(window.Text.Locator("control-panel", new() { HasText = goal }));

        Assert.True(await PlayedRound.TryToWinAsync(panel, cell));
        await window.SavedAsync(chapter, saved =>
            saved.Cells.Any(each => each is { Id: "many-runs", Outputs: [ErrorOutput] }));
    }

    [Fact]
    public async Task KeptChapter_WithoutAnyError_OffersItsNewVersion()
    {
        const string chapter = "00-start-here.ipynb";
        await using var server = new CodeServer { IsTrusted = true };
        await server.InstallAsync();
        var earlier = Release.ReadFile("88bc5118", $"workspace/{chapter}");
        File.WriteAllText(Path.Combine(server.Workspace, chapter), earlier);
        var window = await server.OpenAsync(chapter);
        var button = window.Page.Locator(".notebook-toolbar-container").GetByText("New Version Available");
        await button.WaitForAsync();
        await window.Row("Continue").Filter(new() { HasText = "00 Start here" }).WaitForAsync();
        await window.Row("00 Start here").Locator(".collapsible").ClickAsync();
        await window.Row("New version available").WaitForAsync();

        await button.ClickAsync();
        await window.Button("Use the New Version").ClickAsync();

        await window.Page.GetByText("Yours is kept as 00-start-here-mine.ipynb").First.WaitForAsync();
        await window.Row("Your earlier version").WaitForAsync();
        await Expect(window.Row("New version available")).ToHaveCountAsync(0);
        await Expect(button).ToBeHiddenAsync();
    }

    private static void EditCell(CodeServer server, string chapter, string id, Func<string, string> edit)
    {
        var notebook = NotebookDocument.Load(Path.Combine(server.Workspace, chapter));
        notebook.WithCells(notebook.Cells.Select(cell => cell.Id == id ? cell.WithSource(edit(cell.Source)) : cell))
            .Save(notebook.Path);
    }

    private static Task WaitForHeadingAtTopAsync(EditorWindow window, string heading) => window.UntilAsync(async () =>
        await window.Text.Locator("h2", new() { HasText = heading }).BoundingBoxAsync() is { Y: > 90 and < 250 });
}
