using Fundamentals.Notebooks.Dependencies;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests;

/// <summary>The live book skips cells on the strength of these records. Publishing a notebook renews its record.</summary>
public sealed class MutationRecordTests
{
    [Theory]
    [MemberData(nameof(Book.Notebooks), MemberType = typeof(Book))]
    public void EveryNotebook_HasARecordOfItsCurrentCode(string notebook) =>
        Assert.NotNull(MutationRecord.Read(NotebookDocument.Load(Book.PathOf(notebook))));

    /// <summary>Every cell needs the first one, so each run would start again from the top.</summary>
    [Theory]
    [MemberData(nameof(Book.Notebooks), MemberType = typeof(Book))]
    public void NoCell_MutatesTheFirstOne(string path)
    {
        var notebook = NotebookDocument.Load(Book.PathOf(path));
        var first = notebook.Cells.First(NotebookRunner.IsRunnable).Id;

        var isMutated = MutationRecord.Read(notebook)!.Any(mutated => mutated.Contains(first));

        Assert.False(isMutated, $"Remove the static fields and changing variables of '{first}' and its script.");
    }

    /// <summary>A change to a library can make a cell mutate something without changing its code or output.</summary>
    [Theory]
    [MemberData(nameof(Book.Notebooks), MemberType = typeof(Book))]
    [Trait("Runs", "InFull")]
    public async Task ARun_MutatesNothingThatIsNotRecorded(string notebook) =>
        Assert.Empty(MutationsOf(await ExecutedNotebook.OfAsync(notebook)).Except(MutationsOf(Book.Load(notebook))));

    private static IEnumerable<string> MutationsOf(NotebookDocument notebook) =>
        from cell in MutationRecord.Read(notebook)!
        from mutated in cell
        select $"{Path.GetFileName(notebook.Path)}: {cell.Key} mutates {mutated}";
}
