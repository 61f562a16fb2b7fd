using System.Text.Json.Nodes;
using Fundamentals.Kernel.Tests.Processes;

namespace Fundamentals.Kernel.Tests.Startup;

public sealed class RegistrationTests : IDisposable
{
    private const string Kernels = "kernels/fundamentals-csharp";
    private readonly TemporaryFolder _folder = new();

    [Fact]
    public async Task Install_ThenUninstall_LeavesNothing()
    {
        var (exitCode, output, _) = await RunAsync("install");

        Assert.Equal((0, $"Jupyter and VS Code now offer the kernel \"C# (Fundamentals)\": {_folder[$"{Kernels}/kernel.json"]}"), (exitCode, output.Trim()));
        var program = JsonNode.Parse(_folder.Read($"{Kernels}/kernel.json"))!["argv"]!.AsArray().Select(part => part!.GetValue<string>()).ToList();
        Assert.Equal([BuiltKernel.ProgramPath, "--connection-file", "{connection_file}"], program.Skip(1));
        Assert.True(Path.IsPathRooted(program[0]) && File.Exists(program[0]), program[0]);

        Assert.Equal(0, (await RunAsync("uninstall")).ExitCode);
        Assert.Empty(Directory.GetFileSystemEntries(_folder["kernels"]));
        Assert.Equal($"Nothing to remove: there is no {_folder[$"{Kernels}/kernel.json"]}.", (await RunAsync("uninstall")).Output.Trim());
    }

    [Theory]
    [InlineData("install", "kernel.json", "belongs to another product and was left unchanged.")]
    [InlineData("uninstall", "kernel.json", "belongs to another product and was left unchanged.")]
    [InlineData("install", "kernel-1/Fundamentals.Kernel.dll", "holds the kernel that a clone of the course installed, and was left unchanged. The clone's uninstall removes it.")]
    public async Task Verb_OverAnothersKernel_LeavesIt(string verb, string file, string reason)
    {
        _folder.Write($"{Kernels}/{file}", "theirs");

        var (exitCode, _, error) = await RunAsync(verb);

        Assert.Equal((2, $"{_folder[Kernels]} {reason}"), (exitCode, error.Trim()));
        Assert.Equal("theirs", _folder.Read($"{Kernels}/{file}"));
        Assert.Single(Directory.GetFileSystemEntries(_folder[Kernels]));
    }

    public void Dispose() => _folder.Dispose();

    private async Task<(int ExitCode, string Output, string Error)> RunAsync(string verb)
    {
        using var run = new ProgramRun("dotnet", [BuiltKernel.ProgramPath, verb], ("JUPYTER_DATA_DIR", _folder.Path));
        return await run.EndAsync();
    }
}
