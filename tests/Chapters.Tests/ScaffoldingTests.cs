using System.Text;
using System.Text.Json.Nodes;
using Fundamentals.Book.Pages;
using Fundamentals.Cli.Running;
using Fundamentals.Cli.Workspaces;
using Fundamentals.Notebooks.Documents;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Chapters.Tests;

/// <summary>The book folds a cell by its tag and JupyterLab by its metadata, so a cell needs both.</summary>
public sealed class ScaffoldingTests
{
    [Theory]
    [MemberData(nameof(Book.Notebooks), MemberType = typeof(Book))]
    public void Cells_HaveBothTheTagAndTheMetadataOrNeither(string notebook) => Assert.Empty(
        from cell in NotebookDocument.Load(Book.PathOf(notebook)).Cells
        let isFolded = cell.HasTag(CodeCell.HideInputTag) || cell.HasTag(CodeCell.OutputFirstTag)
        where isFolded != IsSourceHidden(cell)
        select cell.Id);

    // VS Code shows a folded cell's first line, which is all that the setup cell has. It folds an explanation's code.
    [Theory]
    [MemberData(nameof(Book.Notebooks), MemberType = typeof(Book))]
    public void FoldedCells_StartWithAComment(string notebook) => Assert.Empty(
        from cell in NotebookDocument.Load(Book.PathOf(notebook)).Cells
        let isInExplanation = cell.Kind == CellKind.Code && cell.HasTag(Explanation.Tag)
        where (IsSourceHidden(cell) || isInExplanation) && !CodeCell.IsSetup(cell.Source)
        where !cell.Source.StartsWith("// ", StringComparison.Ordinal)
        select cell.Id);

    // GitHub's preview folds nothing.
    [Theory]
    [MemberData(nameof(Book.ChaptersAndTour), MemberType = typeof(Book))]
    public void FirstCodeCell_InTheRepository_IsOnlyImports(string chapter)
    {
        var stored = NotebookDocument.Parse(File.ReadAllText(Book.PathOf(chapter)), chapter);

        Assert.InRange(stored.Cells.First(cell => cell.Kind == CellKind.Code).Source.Split('\n').Length, 1, 3);
    }

    // A learner meets these names in the visible cells, and hovers over them.
    [Fact]
    public void Scripts_DocumentEachOfTheirNames()
    {
        var options = new CSharpParseOptions(LanguageVersion.Preview, kind: SourceCodeKind.Script);
        var declarations = (
            from path in Directory.GetFiles(Book.PathOf(Scaffolding.FolderName))
            from member in SyntaxFactory.ParseCompilationUnit(File.ReadAllText(path), options: options).Members
            where member is not GlobalStatementSyntax
            select (File: Path.GetFileName(path), Member: member)).ToList();

        Assert.NotEmpty(declarations);
        Assert.Empty(
            from each in declarations
            where !each.Member.GetLeadingTrivia().ToFullString().Contains("/// <summary>", StringComparison.Ordinal)
            select $"{each.File}: {each.Member.ToString().Split('\n')[0]}");
    }

    // A chapter that the reader keeps must not meet the scripts of a later release.
    [Fact]
    public void Workspace_HasTheScaffoldingInsideItsChapter()
    {
        using var course = new TemporaryFolder();
        course.Write("notebooks/scaffolding/00-shop.csx", "var one = 1;");
        course.Write("notebooks/00.ipynb", NotebookText.Of(NotebookText.Code("#!import \"scaffolding/00-shop.csx\"")));

        var files = WorkspaceContents.Of(new Repository(course.Path));

        Assert.Contains("var one = 1;", Encoding.UTF8.GetString(files.Single(file => file.Name == "00.ipynb").Content));
        Assert.DoesNotContain(files, file => file.Name.EndsWith(".csx", StringComparison.Ordinal));
    }

    [Fact]
    public void Workspace_KeepsTheMetadata()
    {
        using var course = new TemporaryFolder();
        var cell = NotebookText.Code("1", CodeCell.HideInputTag);
        cell["metadata"]!["jupyter"] = new JsonObject { ["source_hidden"] = true };
        course.Write("notebooks/00.ipynb", NotebookText.Of(cell));

        var copy = WorkspaceContents.Of(new Repository(course.Path)).Single(file => file.Name == "00.ipynb");

        Assert.True(IsSourceHidden(NotebookDocument.Parse(Encoding.UTF8.GetString(copy.Content), copy.Name).Cells[0]));
    }

    private static bool IsSourceHidden(Cell cell) => (bool?)cell.Metadata["jupyter"]?["source_hidden"] == true;
}
