using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests.Documents;

public sealed class ReadmeTests
{
    [Theory]
    [MemberData(nameof(Book.Labs), MemberType = typeof(Book))]
    public void LabTable_MentionsNuGet_ExactlyForLabsThatDownloadPackages(string lab)
    {
        var row = File.ReadLines(Path.Combine(Book.Root, "docs", "labs.md"))
            .Single(line => line.StartsWith('|') && line.Contains($"(../notebooks/{lab})", StringComparison.Ordinal));

        var downloads = NotebookDocument.Load(Book.PathOf(lab)).Cells
            .Where(NotebookRunner.IsRunnable)
            .Any(cell => cell.Source.Contains("#r \"nuget:") || cell.Source.Contains("#:package "));

        Assert.Equal(downloads, row.Contains("NuGet", StringComparison.Ordinal));
    }
}
