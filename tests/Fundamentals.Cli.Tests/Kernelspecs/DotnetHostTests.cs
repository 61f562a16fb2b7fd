using Fundamentals.Cli.Kernelspecs;

namespace Fundamentals.Cli.Tests.Kernelspecs;

[Trait("Runs", "InCi")]
public sealed class DotnetHostTests
{
    [Fact]
    public async Task WithFallback_OnceAnUpgradeHasDeletedTheProgram_RunsTheOneOnThePath()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows upgrades .NET in place.");
        using var folder = new TemporaryFolder(TemporaryFolder.Awkward);
        var original = folder.WriteScript("10.0.112/dotnet", "#!/bin/sh\necho original runs $1\n");
        folder.WriteScript("bin/dotnet", "#!/bin/sh\necho upgrade runs $1\n");
        string[] command = [.. DotnetHost.WithFallback(original), "my kernel.dll"];
        Assert.Equal("original runs my kernel.dll", await RunAsync());

        File.Delete(original);

        Assert.Equal("upgrade runs my kernel.dll", await RunAsync());

        async Task<string> RunAsync()
        {
            using var run = new ProgramRun(command[0], command[1..], folder.Path, ("PATH", folder["bin"]));
            var (_, output, error) = await run.EndAsync();
            return (output + error).Trim();
        }
    }
}
