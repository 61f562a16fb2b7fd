using System.Text.Json.Nodes;
using Fundamentals.Cli.Workspaces;
using Fundamentals.Notebooks.Documents;
using Microsoft.Playwright;

namespace Chapters.Tests.Editor;

/// <summary>Our extension beside Jupyter's, and after Polyglot Notebooks.</summary>
[Trait("Runs", "InFull")]
public sealed class OtherExtensionsTests
{
    private const string Name = "mine.ipynb";

    [Fact]
    public async Task Keys_BesideJupytersKeymap_StayInTheCodeAndFollowTheSelection()
    {
        await using var server = new CodeServer();
        server.AddJupyterStandIn();
        await server.InstallAsync();
        var tallOutput = NotebookText.Code("Console.Write(string.Concat(Enumerable.Repeat(\"line\\n\", 25)));");
        JsonObject[] above = [.. Enumerable.Range(1, 5).Select(n => NotebookText.Code($"var above{n} = {n};"))];
        Save(server, Course([NotebookText.Code("#!import \"setup.csx\""), .. above, tallOutput, NotebookText.Code("1")]));
        var window = await server.OpenAsync(Name);
        await window.TrustAsync(direction: -1, waitsForFolding: false);

        await window.PressAtAsync("var above2", "Control+Enter");
        await window.SavedAsync(Name, saved => saved.Cells[2].ExecutionCount > 0);
        await window.Page.Keyboard.TypeAsync("//x");
        await window.SavedAsync(Name, saved => saved.Cells[2].Source.StartsWith("//x", StringComparison.Ordinal));

        await window.PressAtAsync("Console.Write", "Shift+Enter");
        await window.Line("#!import").WaitForAsync(new() { State = WaitForSelectorState.Hidden });
    }

    [Fact]
    public async Task Notebook_SavedByPolyglot_RunsItsCSharpAndKeepsItsMarkers()
    {
        await using var server = new CodeServer();
        await server.InstallAsync();
        JsonObject[] cells = [PolyglotCell("6 * 7", "csharp"), PolyglotCell("printfn \"F#\"", "fsharp")];
        var kernel = new JsonObject { ["name"] = ".net-csharp", ["language"] = "C#", ["display_name"] = ".NET (C#)" };
        Save(server, Course(cells)
            .WithMetadata("kernelspec", kernel)
            .WithMetadata("language_info", new JsonObject { ["name"] = "polyglot-notebook" }));
        var window = await server.OpenAsync(Name);
        await window.Page.GetByLabel("Restart C#").First.WaitForAsync();

        await window.Button("Run All").ClickAsync();
        await window.Button("Trust Folder & Continue").ClickAsync();

        await window.Page.GetByText("skipped the cells in fsharp").First.WaitForAsync();
        var saved = await window.SavedAsync(Name, notebook => notebook.Cells[0].ExecutionCount > 0);
        Assert.Equal("42", saved.Cells[0].Bundles().Single().Text);
        Assert.Equal(["marked"], saved.Cells[0].Tags);
        Assert.Empty(saved.Cells[1].Outputs);
        Assert.Equal("fundamentals-csharp", (string?)saved.Metadata["kernelspec"]!["name"]);
    }

    private static JsonObject PolyglotCell(string code, string kernel)
    {
        var cell = NotebookText.Code(code, "marked");
        cell["metadata"]!["vscode"] = new JsonObject { ["languageId"] = "polyglot-notebook" };
        cell["metadata"]!["polyglot_notebook"] = new JsonObject { ["kernelName"] = kernel };
        return cell;
    }

    private static NotebookDocument Course(JsonObject[] cells)
    {
        var published = NotebookDocument.Parse(NotebookText.Of(cells), Name)
            .WithMetadata("kernelspec", Book.Load(Book.Tour).Metadata["kernelspec"]!.DeepClone())
            .WithMetadata("language_info", new JsonObject { ["name"] = "C#" })
            .WithMetadata("mutations", new JsonObject());
        return LearnerNotebook.From(published, Name, new WorkspaceLinks(new Dictionary<string, string>()));
    }

    private static void Save(CodeServer server, NotebookDocument notebook) =>
        notebook.Save(Path.Combine(server.Workspace, Name));
}
