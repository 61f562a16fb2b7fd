using Fundamentals.Notebooks.Controls;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests;

/// <summary>Chapters on the kernel of .NET Interactive, which <c>dotnet tool restore</c> brings.</summary>
public sealed class DotNetInteractiveTests
{
    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Execute_OnDotNetInteractive_ShowsTheCommittedChartsAndTexts()
    {
        using var kernel = await TemporaryKernel.DotNetInteractiveAsync();

        foreach (var chapter in Rotation.Chapters.Select(row => row.Data))
        {
            var committed = NotebookDocument.Load(Book.PathOf(chapter));
            var executed = await kernel.ExecuteAsync(Book.PathOf(chapter), Book.FolderOf(chapter));
            Assert.Equal(committed.Cells.Length, executed.Cells.Length);
            foreach (var (expected, actual) in committed.Cells.Zip(executed.Cells).Where(pair => !pair.First.HasTag("measures")))
            {
                Assert.Equal(expected.Charts(), actual.Charts());
                // Where it gives text at all: a table is HTML alone there.
                Assert.All(Texts(actual), text => Assert.Contains(text, Texts(expected).Concat(StillsOf(expected))));
                Assert.DoesNotContain(actual.Outputs, output => output is StreamOutput { Name: StreamName.Stderr });
                // It adds a hidden script of its own to the first cell.
                Assert.Equal(expected.Results().Any() || expected.Id == "setup", actual.Results().Any());
            }

            Assert.True(executed.Cells.Any(cell => cell.HasPicture()), $"{chapter} showed no chart or diagram.");
        }
    }

    private static IEnumerable<string> Texts(Cell cell) =>
        cell.Results().Select(bundle => bundle.Text).OfType<string>().Select(WithLogAsMessages);

    // An attack can't be clicked there, so it shows a failing run.
    private static IEnumerable<string> StillsOf(Cell cell) => cell.Bundles().Select(ControlBundle.StateOf)
        .Select(state => state is null ? null : ControlBundle.StillOf(state)?.Text).OfType<string>();

    // That kernel's logs have no source lines, but they must have as many messages.
    private static string WithLogAsMessages(string text) => string.Join("\n\n", text.Split("\n\n").Select(paragraph =>
        paragraph.Split('\n')[0] is "What your code did:" or "What happened:"
            ? $"A log with {paragraph.AsSpan().Count(" sends ")} messages"
            : paragraph));
}
