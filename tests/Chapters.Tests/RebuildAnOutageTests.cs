using Chapters.Tests.Determinism;
using Fundamentals.Notebooks.Documents;
using Fundamentals.Notebooks.Session;

namespace Chapters.Tests;

/// <summary>The notebook about <c>FaultSearch</c>. <c>verify</c> runs it only when it is named.</summary>
public sealed class RebuildAnOutageTests
{
    private const string Notebook = "extras/rebuild-an-outage.ipynb";

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Verify_TheNotebook_IsAsCommitted()
    {
        var cli = Path.Combine(AppContext.BaseDirectory, "Fundamentals.Cli.dll");
        using var run = new ProgramRun("dotnet", [cli, "verify", Book.PathOf(Notebook)], Book.Root);

        var (exitCode, output, error) = await run.EndAsync();

        Assert.True(exitCode == 0, output + error);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task RegressionTest_PastedAsItIs_FailsUntilTheFixIsOn()
    {
        using var session = new CSharpSession(new() { WorkingDirectory = Book.FolderOf(Notebook) });
        foreach (var cell in NotebookDocument.Load(Book.PathOf(Notebook)).Cells
            .TakeWhile(cell => cell.Id != "search").Where(NotebookRunner.IsRunnable))
            await session.TextOfAsync(cell.Source);
        await session.TextOfAsync("""
            class FactAttribute : Attribute;
            static class Assert { public static void Null(string? failure) => Console.Write(failure ?? "passes"); }
            """);
        var test = await session.TextOfAsync(
            "Console.Write(FaultSearch.Run(sim => RunDns(sim, rejectsOldPlans: false)).ToTest(\"Test\"));");

        Assert.Contains("DNS is empty", await session.TextOfAsync($"{test}\nTest();"));
        Assert.Equal("passes", await session.TextOfAsync($"{test.Edit("Plans: false", "Plans: true")}\nTest();"));
    }
}
