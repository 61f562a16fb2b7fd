using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Notebooks.Tests.Documents;

public sealed class ScaffoldingTests : IDisposable
{
    private const string Cell = "// Draws.\n#!import \"scaffolding/01-shop.csx\"";

    private readonly TemporaryFolder _folder = new();

    [Fact]
    public void Load_CellThatImportsScaffolding_HasTheScript_AndIsSavedWithItsImport()
    {
        _folder.Write("scaffolding/01-shop.csx", "var one = 1;\r\nvar two = 2;\r\n");
        _folder.Write("a.ipynb", NotebookText.Of(NotebookText.Code(Cell), NotebookText.Markdown(Cell)));

        var notebook = NotebookDocument.Load(_folder["a.ipynb"]);

        Assert.Equal(["// Draws.\nvar one = 1;\nvar two = 2;", Cell], notebook.Cells.Select(cell => cell.Source));
        Assert.Equal([Cell, Cell], Scaffolding.WithImports(notebook).Cells.Select(cell => cell.Source));
    }

    [Theory]
    [InlineData("\n", "\n")]
    [InlineData(" \r\nvar two = 2;", "\nvar two = 2;")]
    public void Load_LineAfterTheImport_FollowsTheScript(string typed, string kept)
    {
        _folder.Write("scaffolding/01-shop.csx", "var one = 1;\n");
        _folder.Write("a.ipynb", NotebookText.Of(NotebookText.Code(Cell + typed)));

        Assert.Equal($"// Draws.\nvar one = 1;{kept}", NotebookDocument.Load(_folder["a.ipynb"]).Cells[0].Source);
    }

    [Theory]
    [InlineData("#!import \"scaffolding/02-missing.csx\"")]
    [InlineData("#!import \"scaffolding/../01-shop.csx\"")]
    public void Load_AnyOtherImport_StaysAsItIs(string code)
    {
        _folder.Write("01-shop.csx", "var one = 1;");
        _folder.Write("a.ipynb", NotebookText.Of(NotebookText.Code(code)));

        Assert.Equal(code, NotebookDocument.Load(_folder["a.ipynb"]).Cells[0].Source);
    }

    public void Dispose() => _folder.Dispose();
}
