using System.Text;
using System.Text.Json.Nodes;
using Fundamentals.Cli.Running;
using Fundamentals.Cli.Workspaces;
using Fundamentals.Notebooks.Documents;
using static Fundamentals.Tests.Shared.NotebookText;

namespace Fundamentals.Cli.Tests.Workspaces;

public sealed class WorkspaceContentsTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    [Fact]
    public void Of_Chapter_FoldsEachAnswerUpToTheNextHeadingOrPrediction()
    {
        _folder.Write("notebooks/00.ipynb", Of(
            Markdown("**Predict.** One?"),
            Executed(hasOutput: false),
            Markdown("Still setting up."),
            Executed(),
            Markdown("First answer.\n\n```\n# Not a heading\n```"),
            Executed(),
            Markdown("More of it.\n\n**Predict.** Two?"),
            Executed(),
            Markdown("Second answer.\n\n## Next\n\nIntroduction."),
            Executed(),
            Markdown("Nothing was predicted here.")));

        var cells = NotebookDocument.Parse(Text("00.ipynb"), "00.ipynb").Cells;

        Assert.Equal(
            [
                "**Predict.** One?",
                "Still setting up.",
                Folded("First answer.\n\n```\n# Not a heading\n```"),
                $"{Folded("More of it.")}\n\n**Predict.** Two?",
                $"{Folded("Second answer.")}\n\n## Next\n\nIntroduction.",
                "Nothing was predicted here.",
            ],
            cells.Where(cell => cell.Kind == CellKind.Markdown).Select(cell => cell.Source));
        Assert.All(cells, cell => Assert.Equal((null, 0), (cell.ExecutionCount, cell.Outputs.Length)));
    }

    [Fact]
    public void Of_ChapterWhoseScaffoldingIsMissing_NamesTheScript()
    {
        _folder.Write("notebooks/00.ipynb", Of(Code("#!import \"scaffolding/00-shop.csx\"")));

        Assert.Contains("scaffolding/00-shop.csx", Assert.Throws<UserException>(() => Text("00.ipynb")).Message);
    }

    [Fact]
    public void Of_FoldedCell_KeepsItsOutputUnlessThatAnswersAPrediction()
    {
        JsonObject[] folded = [Executed(), Executed()];
        foreach (var cell in folded)
            cell["metadata"] = new JsonObject { ["tags"] = new JsonArray("hide-input") };
        _folder.Write("notebooks/00.ipynb", Of(folded[0], Markdown("**Predict.** One?"), folded[1]));

        Assert.Equal([1, 0, 0], NotebookDocument.Parse(Text("00.ipynb"), "00.ipynb").Cells.Select(cell => cell.Outputs.Length));
    }

    [Fact]
    public void Of_ChapterWhoseOutputsWereCleared_StillFoldsTheAnswer()
    {
        _folder.Write("notebooks/00.ipynb", Of(Markdown("**Predict.** One?"), Code("Run()"), Markdown("The answer.")));

        Assert.Equal(Folded("The answer."), NotebookDocument.Parse(Text("00.ipynb"), "00.ipynb").Cells[^1].Source);
    }

    [Fact]
    public void Of_Explanation_IsFoldedAndTiedToTheGameAbove()
    {
        var game = Executed();
        game["id"] = "game";
        game["outputs"] = JsonNode.Parse("""
            [{ "output_type": "display_data", "metadata": {}, "data": {
              "application/vnd.fundamentals.controls+json": { "version": 1, "inputs": [], "outputs": [] } } }]
            """);
        var reason = Markdown("The reason.");
        reason["metadata"]!["tags"] = new JsonArray("explanation");
        _folder.Write("notebooks/00.ipynb", Of(game, Executed(), reason, Code("Fix()", "explanation"), Markdown("Next")));

        var cells = NotebookDocument.Parse(Text("00.ipynb"), "00.ipynb").Cells;

        Assert.Equal([null, null, "game", "game", null], cells.Select(cell => (string?)cell.Metadata["explains"]));
        Assert.Matches("(?s)^<details.*The reason.*</details>$", cells[2].Source);
        Assert.True((bool?)cells[3].Metadata["jupyter"]?["source_hidden"]);
    }

    [Theory]
    [InlineData("[a](../notebooks/00.ipynb)", "[a](../00.ipynb)")]
    [InlineData("| x |\n|---|\n| é [`a`](../notebooks/labs/a%20b.ipynb#L1) |", "| x |\n|---|\n| é [`a`](../labs/a%20b.ipynb#L1) |")]
    [InlineData("> See [the *tests*](../tests/A.cs) and [b](../notebooks/00.ipynb).", "> See the *tests* and [b](../00.ipynb).")]
    [InlineData("[a](https://example.com/a) [b](#b) `[c](../notebooks/00.ipynb)`", "[a](https://example.com/a) [b](#b) `[c](../notebooks/00.ipynb)`")]
    public void Of_Links_PointIntoTheWorkspaceOrBecomeText(string written, string expected)
    {
        _folder.Write("notebooks/00.ipynb", Of());
        _folder.Write("notebooks/labs/a b.ipynb", Of());
        _folder.Write("docs/guide.md", written);

        Assert.Equal(expected, Text("docs/guide.md"));
    }

    [Fact]
    public void Of_SetupScript_ReferencesTheWorkspacesLibraries()
    {
        _folder.Write("artifacts/bin/Fundamentals.Labs/Npgsql.dll", "");
        _folder.Write("notebooks/labs/setup.csx", "#r \"../../artifacts/bin/Fundamentals.Labs/Npgsql.dll\"\n#r \"System.Net.Http.Json\"\n");

        Assert.Equal("#r \"../.fundamentals/lib/labs/Npgsql.dll\"\n#r \"System.Net.Http.Json\"\n", Text("labs/setup.csx"));
    }

    [Fact]
    public void Of_ShopProject_HasTheSameLineEndingsOnEverySystem()
    {
        _folder.Write("Directory.Packages.props", "<Project />");
        _folder.Write("src/Shop/Shop.csproj", "<Project>\n  <ItemGroup />\n</Project>\n");

        Assert.Equal("<Project>\n  <ItemGroup />\n</Project>\n", Text("shop/Shop.csproj"));
    }

    [Fact]
    public void Of_Checkout_LeavesOutHiddenFiles()
    {
        _folder.Write("notebooks/.ipynb_checkpoints/00-checkpoint.ipynb", Of());
        _folder.Write("notebooks/00.ipynb", Of());

        var notebooks = WorkspaceContents.Of(new Repository(_folder.Path)).Select(file => file.Name).Where(WorkspaceFile.IsNotebook);

        Assert.Equal(["00.ipynb"], notebooks);
    }

    [Theory]
    [InlineData(".", true)]
    [InlineData("notebooks", true)]
    [InlineData("docs/mine", true)]
    [InlineData("src/Fundamentals/mine", true)]
    [InlineData("notebooks-of-mine", false)]
    [InlineData("my-course", false)]
    public void Overlaps_Folder_IsTrueAmongTheCoursesOwnFiles(string folder, bool overlaps) =>
        Assert.Equal(overlaps, WorkspaceContents.Overlaps(new Repository(_folder.Path), Path.GetFullPath(folder, _folder.Path)));

    public void Dispose() => _folder.Dispose();

    private static string Folded(string text) =>
        $"<details>\n<summary>Run the cell above, then open the explanation</summary>\n\n{text}\n\n</details>";

    private static JsonObject Executed(bool hasOutput = true)
    {
        var cell = Code("Run()");
        cell["execution_count"] = 1;
        if (hasOutput)
            cell["outputs"] = new JsonArray(new JsonObject { ["output_type"] = "stream", ["name"] = "stdout", ["text"] = "42" });
        return cell;
    }

    private string Text(string name) =>
        Encoding.UTF8.GetString(WorkspaceContents.Of(new Repository(_folder.Path)).Single(file => file.Name == name).Content);
}
