using Fundamentals.Cli.Running;

namespace Fundamentals.Cli.Tests.Serving;

/// <summary>Evaluates the engine's project with the properties that other SDK installations set.</summary>
[Trait("Runs", "InCi")]
public sealed class BrowserProjectTests
{
    [Fact]
    public async Task Workload_WhenInstalled_IsNotUsed()
    {
        string[] options = ["-p:WasmNativeWorkload11=true", "-getProperty:UsingBrowserRuntimeWorkload"];
        using var run = new ProgramRun("dotnet", ["msbuild", Repository.Own!.BrowserProject, .. options]);

        var (exitCode, output, error) = await run.EndAsync();

        Assert.True(exitCode == 0, output + error);
        Assert.Equal("false", output.Trim());
    }
}
