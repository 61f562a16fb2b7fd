using Fundamentals.Notebooks.Documents;
using Fundamentals.Notebooks.Language.Editing;
using Fundamentals.Notebooks.Session;

namespace Chapters.Tests.Live;

/// <summary>The editor must not underline code that runs.</summary>
public sealed class EditorDiagnosticsTests
{
    [Fact]
    [Trait("Runs", "InCi")]
    public void Diagnose_EveryCellOfTheFirstChapter_FindsNothing() => AssertNoDiagnostics("00-start-here.ipynb");

    [Theory]
    [MemberData(nameof(Rotation.Notebooks), MemberType = typeof(Rotation))]
    [Trait("Runs", "InFull")]
    public void Diagnose_EveryCellOfANotebook_FindsNothing(string notebook) => AssertNoDiagnostics(notebook);

    private static void AssertNoDiagnostics(string notebook)
    {
        var (folder, loadContext) = (Book.FolderOf(notebook), new SessionLoadContext());
        var references = new DirectiveResolver(folder, loadContext);
        var chain = new ScriptChain(references, new CellSourceResolver(folder), loadContext);
        var editor = new CellEditor(references, chain.Options(scriptClassName: null));
        string[] cells = [.. NotebookDocument.Load(Book.PathOf(notebook)).Cells
            .Where(NotebookRunner.IsRunnable).Select(cell => cell.Source)];

        var found = cells.SelectMany((code, index) =>
            editor.Diagnose(cells[..index], code).Select(diagnostic => $"Cell {index + 1}: {diagnostic}"));

        Assert.Empty(found);
        Assert.Equal("CS0103", Assert.Single(editor.Diagnose(cells, "undeclared + 1")).Id);
    }
}
