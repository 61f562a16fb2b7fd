using System.Text.Json.Nodes;
using Chapters.Tests.Controls;
using Fundamentals.Notebooks.Documents;
using Microsoft.Playwright;

namespace Chapters.Tests.Editor;

[Trait("Runs", "InFull")]
public sealed class AttackInEditorTests
{
    private const string Name = "attack.ipynb";

    [Fact]
    public async Task Attack_ClickedAndThenFixed_KeepsItsFaultsAndFollowsTheReadersRole()
    {
        await using var server = new CodeServer();
        await server.InstallAsync();
        await WriteNotebookAsync(Path.Combine(server.Workspace, Name), AttackedPayment.Attack);
        var window = await server.OpenAsync(Name);
        await window.TrustAsync(direction: -1, waitsForFolding: false);

        await AttackedPayment.BreakAndFixAsync(window.Text.Locator("control-panel"), async code =>
        {
            await window.LeaveOutputAsync(window.Line("void Charge"));
            await window.RunInsteadAsync(window.Line("void Charge"), code);
            await window.SavedAsync(Name, notebook => notebook.Cells[1].Source == code);

            // VS Code ignores Ctrl+Enter in a cell that is still running.
            await window.UntilAsync(() => window.Page.GetByLabel("Interrupt").First.IsHiddenAsync());
        });
    }

    [Fact]
    public async Task Round_FixedInADesignTallerThanTheWindow_ShowsItsVerdictAndStaysTicked()
    {
        await using var server = new CodeServer();
        await server.InstallAsync();
        await WriteNotebookAsync(Path.Combine(server.Workspace, Name), AttackedPayment.Attack);
        var window = await server.OpenAsync(Name);
        await window.TrustAsync(direction: -1, waitsForFolding: false);
        var panel = window.Text.Locator("control-panel");
        await AttackedPayment.LoseResponseAsync(panel);
        await panel.Locator("[data-tone=win]").WaitForAsync();
        await Assertions.Expect(panel.GetByRole(AriaRole.Button, new() { Name = "Next round" })).ToHaveCountAsync(0);
        await window.Page.SetViewportSizeAsync(1280, 800);
        var fix = AttackedPayment.Design.Edit("ledger.Add(id);", "if (!ledger.Contains(id)) ledger.Add(id);");

        await window.LeaveOutputAsync(window.Line("void Charge"));
        await window.Page.Keyboard.InsertTextAsync(fix + string.Concat(Enumerable.Repeat("\n// design", 50)));
        await window.Page.Keyboard.PressAsync("Control+Home");
        await window.Page.Keyboard.PressAsync("Control+Enter");

        await Assertions.Expect(panel.Locator("[data-tone=safe]"))
            .ToBeInViewportAsync(new() { Ratio = 0.9f, Timeout = (float)Patience.Limit.TotalMilliseconds });
        await window.SavedAsync(Name, notebook => notebook.Cells[1].Source.Contains(fix, StringComparison.Ordinal));
        await window.Page.ReloadAsync();
        await window.WaitForKernelAsync();
        await window.ScrollToAsync(panel.Locator(".earlier").GetByText("won and fixed"));
    }

    [Fact]
    public async Task Map_TakesClicks_PlaysTheFirstWin_AndKeepsTheReadersTab()
    {
        await using var server = new CodeServer();
        await server.InstallAsync();
        await WriteNotebookAsync(Path.Combine(server.Workspace, Name), AttackedQuorum.Attack);
        var window = await server.OpenAsync(Name);
        await window.TrustAsync(direction: -1, waitsForFolding: false);

        await AttackedQuorum.WinAndWatchAsync(window.Text.Locator("control-panel"));
    }

    [Theory]
    [MemberData(nameof(PlayedRound.Chapters), MemberType = typeof(PlayedRound))]
    public async Task Rounds_OfAChapter_CanEachBeWon(string chapter)
    {
        await using var server = new CodeServer { IsTrusted = true };
        await server.InstallAsync();
        server.KeepUnfolded(chapter);
        var window = await server.OpenAsync(chapter);
        await window.Row("Continue").WaitForAsync();
        await window.WaitForKernelAsync();

        // A game that answers a prediction has no output until its cell has run.
        await window.CommandAsync("Notebook: Run All");
        await window.SavedAsync(chapter, notebook => notebook.Cells.Last(NotebookRunner.IsRunnable).ExecutionCount > 0);
        foreach (var (cell, goal) in PlayedRound.AllIn(chapter))
        {
            var found = await window.ScrollToAsync(window.Text.Locator("control-panel", new() { HasText = goal }));
            await found.EvaluateAsync("(panel, id) => panel.dataset.round = id", cell.Id);
            Assert.True(await PlayedRound.TryToWinAsync(window.Text.Locator($"[data-round={cell.Id}]"), cell));
        }
    }

    private static async Task WriteNotebookAsync(string path, string game)
    {
        var attack = NotebookText.Code(game, "hide-input");
        attack["id"] = "attack";
        attack["metadata"]!["jupyter"] = new JsonObject { ["source_hidden"] = true };
        var cells = NotebookText.Of(NotebookText.Code("#!import \"setup.csx\""), NotebookText.Code(AttackedPayment.Design), attack);
        var notebook = NotebookDocument.Parse(cells, path)
            .WithMetadata("kernelspec", Book.Load(Book.Tour).Metadata["kernelspec"]!.DeepClone())
            .WithMetadata("mutations", new JsonObject());
        var run = await NotebookRunner.RunAsync(notebook, new(), TestContext.Current.CancellationToken);
        run.Document.Save(path);
    }
}
