using Fundamentals.Cli.Running;
using Fundamentals.Cli.Tests.Reporting;

namespace Fundamentals.Cli.Tests.Commands;

[Collection(CliInProcess.Collection)]
public sealed class ReportCommandTests : IDisposable
{
    private readonly Exports _exports = new();

    [Theory]
    [InlineData("'nowhere' does not exist", "nowhere")]
    [InlineData("Ann.json is a file", "Ann.json")]
    [InlineData("notes.txt isn't an export", "other")]
    [InlineData("lost.ipynb does not exist", ".", "--lesson", "lost.ipynb")]
    public async Task WrongCall_IsExplainedAndExitsWith2(string message, params string[] arguments)
    {
        _exports.AddBook("Ann");
        _exports.Folder.Write("other/notes.txt", "Bring cake");

        var result = await CliInProcess.RunAsync(_exports.Folder.Path, ["report", .. arguments]);

        Assert.Equal((ExitCodes.BadInput, ""), (result.ExitCode, result.Output));
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public async Task Lesson_IsReportedLikeAChapter_WithoutRunningIt()
    {
        using var home = new TemporaryFolder();
        var text = NotebookText.Markdown("# Paid twice\n\n## Exercise 90.1: repair it");
        home.Write("payout.ipynb", NotebookText.Of(text, NotebookText.Code("""File.Create("ran");""")));
        _exports.AddBook("Ann", solved: ["90.1"]);
        _exports.Folder.Write("Bob.json", "{");

        var result = await CliProcess.RunAsync(home.Path, "report", _exports.Folder.Path, "--lesson", "payout.ipynb");

        Assert.Equal(ExitCodes.Success, result.ExitCode);
        Assert.Contains("Paid twice (payout): 1 of 1 finished", result.Output, StringComparison.Ordinal);
        Assert.Contains("Bob.json is damaged", result.Output, StringComparison.Ordinal);
        Assert.False(home.Has("ran"));
    }

    public void Dispose() => _exports.Dispose();
}
