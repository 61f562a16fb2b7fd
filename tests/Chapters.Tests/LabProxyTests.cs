using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests;

/// <summary>The labs that use HTTP, on a machine whose environment names a proxy.</summary>
[Trait("Runs", "InFull")]
public sealed class LabProxyTests
{
    [Theory]
    [InlineData("labs/2-a-leader-is-cut-off.ipynb")]
    [InlineData("labs/8-your-own-service.ipynb")]
    public async Task Verify_WithProxyVariablesSet_SendsNothingToTheProxy(string lab)
    {
        LabServers.Require();
        await CachePackagesAsync(lab);
        using var proxy = new MockProxy();

        var (exitCode, output) = await RunCliAsync(["verify", Book.PathOf(lab)], proxy.Variables);

        Assert.Empty(proxy.Requests);
        Assert.True(exitCode == 0, output);
    }

    // Downloads are supposed to use the proxy, and the mock can't serve them.
    private static async Task CachePackagesAsync(string lab)
    {
        var references = NotebookDocument.Load(Book.PathOf(lab)).Cells
            .SelectMany(cell => cell.Source.Split('\n'))
            .Where(line => line.StartsWith("#r \"nuget:", StringComparison.Ordinal));
        using var folder = new TemporaryFolder();
        var notebook = folder.Write("a.ipynb", NotebookText.Of(NotebookText.Code(string.Join('\n', references))));

        var (exitCode, output) = await RunCliAsync(["run", notebook, "--output", folder["book"]]);

        Assert.True(exitCode == 0, output);
    }

    private static async Task<(int ExitCode, string Output)> RunCliAsync(
        string[] arguments, params (string Name, string Value)[] environment)
    {
        using var folder = new TemporaryFolder();
        var cli = Path.Combine(AppContext.BaseDirectory, "Fundamentals.Cli.dll");
        using var run = new ProgramRun("dotnet", [cli, .. arguments], folder.Path, environment);
        var (exitCode, output, error) = await run.EndAsync();
        return (exitCode, output + error);
    }
}
