using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests;

/// <summary>Where etcd or Redis is absent, labs run on what .NET has in their place, and <c>verify</c> finds the same.</summary>
[Trait("Runs", "InFull")]
public sealed class LabFallbackTests
{
    // Takes Redis for absent, as it is on many machines.
    private static readonly (string Name, string Value) NoRedis = ("FUNDAMENTALS_ABSENT", "redis-server");

    [Fact]
    public async Task Verify_LabOfALeaderWithoutEtcd_FindsTheSameOnDotNext()
    {
        const string lab = "labs/2-a-leader-is-cut-off.ipynb";
        using var kept = new TemporaryFolder();

        var (exitCode, output) = await VerifyAsync(["--keep", kept.Path, $"notebooks/{lab}"], ("FUNDAMENTALS_ABSENT", "etcd"));

        Assert.True(exitCode == 0, output);
        Assert.Contains("Started 3 DotNext nodes.", kept.Read(lab), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Verify_LabOfRedisWithoutRedis_LosesOrdersOnGarnetAndSaysWhatThatDoesNotKnow()
    {
        LabServers.Require();
        const string lab = "labs/3-acknowledged-and-lost.ipynb";
        using var kept = new TemporaryFolder();

        var (_, output) = await VerifyAsync(["--keep", kept.Path, $"notebooks/{lab}"], NoRedis);

        Assert.True(kept.Has(lab), output);
        var said = NotebookDocument.Load(kept[lab]).Cells.Where(cell => cell.Id != "overview")
            .SelectMany(cell => cell.Outputs).Cast<ResultOutput>().Select(result => result.Data.Text).ToList();
        Assert.Equal(6, said.Count);
        Assert.Equal("This lab runs on Garnet.", said[0]);
        Assert.Matches(@"\n100 +none +none\s*$", said[1]);
        Assert.Matches(@"\n100 +none +\d+\s*$", said[2]);
        Assert.Equal(
            ["Garnet does not support WAIT.", "Garnet does not support WAIT.", "Garnet does not support min-replicas-to-write."],
            said[3..]);
    }

    [Fact]
    public async Task Verify_OwnServiceWithoutRedis_FindsTheSameOnGarnet()
    {
        LabServers.Require();
        var (exitCode, output) = await VerifyAsync(["notebooks/labs/8-your-own-service.ipynb"], NoRedis);

        Assert.True(exitCode == 0, output);
    }

    private static async Task<(int ExitCode, string Output)> VerifyAsync(string[] arguments, params (string Name, string Value)[] environment)
    {
        using var run = new ProgramRun("dotnet", [Path.Combine(AppContext.BaseDirectory, "Fundamentals.Cli.dll"), "verify", .. arguments], Book.Root, environment);
        var (exitCode, output, error) = await run.EndAsync();
        return (exitCode, output + error);
    }
}
