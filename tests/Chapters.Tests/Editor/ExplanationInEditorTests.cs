using System.Text.Json.Nodes;
using Chapters.Tests.Controls;
using Fundamentals.Book.Pages;
using Fundamentals.Cli.Workspaces;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using Microsoft.Playwright;
using static Fundamentals.Tests.Shared.NotebookText;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Editor;

public sealed class ExplanationInEditorTests
{
    private const string Name = "round.ipynb";
    private const string Pacelc = "03-pacelc.ipynb";

    [Fact]
    [Trait("Runs", "InCi")]
    public Task Explanations_OfAChapterWithPicturesInThem_AreHiddenUntilAskedFor() => ReadExplanationsAsync([Pacelc]);

    [Fact]
    [Trait("Runs", "InFull")]
    public Task Explanations_OfEveryOtherChapter_AreHiddenUntilAskedFor() =>
        ReadExplanationsAsync(Book.ChaptersAndTour.Select(row => row.Data).Where(HasExplanations).Except([Pacelc]));

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Win_LeavesTheGameOpenAndOpensOnlyItsOwnExplanation_AlsoAfterReopening()
    {
        await using var server = new CodeServer();
        await server.InstallAsync();
        await WriteNotebookAsync(Path.Combine(server.Workspace, Name));
        var window = await server.OpenAsync(Name);
        await window.TrustAsync(direction: -1, waitsForFolding: false);
        var button = window.Text.GetByRole(AriaRole.Button, new() { Name = Explanation.Label }).And(
            window.Text.Locator("[data-key=cell-2] *"));
        var foldedFix = window.Page.Locator(".input-collapse-container:visible", new() { HasText = "The fix" });

        await ExpectHiddenAsync(window, window.Text.GetByText("Spoiler 1"));
        await window.ScrollToAsync(foldedFix);
        await button.WaitForAsync();
        await Expect(window.Text.GetByText("Reason 2")).ToBeHiddenAsync();

        var panel = window.Text.Locator("control-panel", new() { HasText = "Ann pays twice" });
        await window.ScrollToAsync(panel, direction: -1);
        await window.ScrollToAsync(panel.Locator(".whole .on-arrow circle").Nth(1));
        await AttackedPayment.LoseResponseAsync(panel);
        await panel.Locator("[data-tone=win]").WaitForAsync();
        await ExpectOpenAsync();
        await window.ScrollToAsync(panel, direction: -1);
        await Expect(panel.Locator("[data-tone=win]")).ToBeVisibleAsync();

        await window.CommandAsync("Notebook: Run All");
        await window.SavedAsync(Name, notebook => notebook.Cells[^1].ExecutionCount > 0);
        await ExpectHiddenAsync(window, window.Text.GetByText("Spoiler 2"));
        await window.CommandAsync("View: Close All Editors");
        await window.OpenFileAsync(Name);
        await ExpectOpenAsync();

        async Task ExpectOpenAsync()
        {
            await window.ScrollToAsync(window.Text.GetByText("Reason 2"));
            await window.Line("var isFixed").WaitForAsync();
            await Expect(button).ToHaveCountAsync(0);
            await window.ScrollToAsync(window.Text.GetByText("Spoiler 1"));
            await ExpectHiddenAsync(window, window.Text.GetByText("Spoiler 2"));
        }
    }

    private static bool HasExplanations(string chapter) =>
        Book.Load(chapter).Cells.Any(cell => cell.HasTag(Explanation.Tag));

    private static async Task ReadExplanationsAsync(IEnumerable<string> chapters)
    {
        await using var server = new CodeServer { IsTrusted = true };
        await server.InstallAsync();
        foreach (var chapter in chapters)
            server.KeepUnfolded(chapter);
        var window = await server.OpenAsync(chapters.First());
        await window.Row("Continue").WaitForAsync();
        foreach (var chapter in chapters)
        {
            await window.OpenFileAsync(chapter);
            var explanations = NotebookDocument.Load(Path.Combine(server.Workspace, chapter)).Cells
                .Where(cell => cell.HasTag(Explanation.Tag))
                .GroupBy(cell => (string?)cell.Metadata["explains"]).ToList();
            Assert.NotEmpty(explanations);
            foreach (var explanation in explanations)
                await ReadExplanationAsync(window, [.. explanation]);
        }
    }

    // Opening it afterwards shows that these locators find what the reader would see.
    private static async Task ReadExplanationAsync(EditorWindow window, Cell[] cells)
    {
        var texts = cells.Where(cell => cell.Kind == CellKind.Markdown)
            .Select(cell => window.Text.Locator($"course-text[data-key='{cell.Id}']")).ToList();
        var pictures = cells.SelectMany(cell => cell.Outputs).Select(output => PictureOf(window, output)).ToList();
        var button = texts[0].GetByRole(AriaRole.Button, new() { Name = Explanation.Label });
        await window.ScrollToAsync(button);
        foreach (var text in texts)
            await Expect(text.Locator("p:visible, li:visible")).ToHaveCountAsync(0);
        foreach (var picture in pictures)
            await ExpectHiddenAsync(window, picture);

        await (await window.ScrollToAsync(button, direction: -1)).ClickAsync();

        await texts[0].Locator("p:visible, li:visible").First.WaitForAsync();
        foreach (var picture in pictures)
            await window.ScrollToAsync(picture);
    }

    private static ILocator PictureOf(EditorWindow window, CellOutput output)
    {
        var data = (output as DisplayOutput)?.Data ?? ((ResultOutput)output).Data;
        var description = data.Text!.Split('\n')[0];
        return window.Text.GetByAltText(description).Or(window.Text.GetByLabel(description)).First;
    }

    /// <summary>Scrolls to its output first, because VS Code hides everything outside the window.</summary>
    private static async Task ExpectHiddenAsync(EditorWindow window, ILocator content)
    {
        await window.ScrollToAsync(content.Locator("xpath=ancestor::*[contains(@class, 'output_container')]"));
        await Expect(content).ToBeHiddenAsync();
    }

    private static async Task WriteNotebookAsync(string path)
    {
        JsonObject[] cells =
        [
            Code("#!import \"setup.csx\""),
            Game(customer: "Ann"),
            Explaining(Markdown("Reason 1")),
            Explaining(Code("// The fix.\nvar isFixed = true;")),
            Explaining(Markdown("Reason 2")),
            Result("Spoiler 1"),
            Game(customer: "Bob"),
            Explaining(Markdown("Reason 3")),
            Result("Spoiler 2"),
        ];
        foreach (var (index, cell) in cells.Index())
            cell["id"] = $"cell-{index}";
        var notebook = NotebookDocument.Parse(Of(cells), path)
            .WithMetadata("kernelspec", Book.Load(Book.Tour).Metadata["kernelspec"]!.DeepClone())
            .WithMetadata("language_info", Book.Load(Book.Tour).Metadata["language_info"]!.DeepClone())
            .WithMetadata("mutations", new JsonObject());
        var run = await NotebookRunner.RunAsync(notebook, new(), TestContext.Current.CancellationToken);
        LearnerNotebook.From(run.Document, Name, new WorkspaceLinks(new Dictionary<string, string>())).Save(path);
    }

    private static JsonObject Game(string customer)
    {
        var attack = AttackedPayment.Attack.Replace("Ann", customer);
        var game = Code($"// The game.\n{AttackedPayment.Design}\n{attack}", "hide-input");
        game["metadata"]!["jupyter"] = new JsonObject { ["source_hidden"] = true };
        return game;
    }

    private static JsonObject Result(string text) => Explaining(Code($"// A result.\n\"{text}\""), "hide-input");

    private static JsonObject Explaining(JsonObject cell, params string[] otherTags)
    {
        cell["metadata"]!["tags"] = new JsonArray([Explanation.Tag, .. otherTags.Select(tag => (JsonNode)tag)]);
        return cell;
    }
}
