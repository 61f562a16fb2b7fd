namespace Fundamentals.Kernel.Tests.Processes;

/// <summary>The kernel without the course: packed, installed as a .NET tool, and told to Jupyter by itself.</summary>
public sealed class ToolTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Install_FromALocalPackage_GivesJupyterAKernel()
    {
        var python = await Jupyter.RequirePythonAsync("jupyter_client");
        var project = Path.GetFullPath(Path.Combine(AppContext.BaseDirectory, "../../../src/Tools/Fundamentals.Kernel"));
        var tool = _folder["tools/fundamentals-csharp"];

        // Not compiled ahead, which takes minutes and changes nothing here.
        await RunAsync(
            "dotnet", "pack", project, "-c", "Release", "--use-current-runtime", "-o", _folder["packages"],
            "-p:PublishReadyToRun=false", "-p:RunAnalyzers=false", $"-p:BuildRoot={_folder["build"]}/");
        await RunAsync("dotnet", "tool", "install", "Fundamentals.Kernel", "--source", _folder["packages"], "--tool-path", _folder["tools"]);
        await RunAsync(tool, "install");

        Assert.Equal("2", (await RunAsync(python, Path.Combine(AppContext.BaseDirectory, "jupyter", "evaluate.py"), "fundamentals-csharp", "1 + 1")).Trim());

        await RunAsync(tool, "uninstall");
        await RunAsync("dotnet", "tool", "uninstall", "Fundamentals.Kernel", "--tool-path", _folder["tools"]);
        Assert.Empty(Directory.GetFileSystemEntries(_folder["jupyter/kernels"]));
        Assert.False(File.Exists(tool));
    }

    public void Dispose() => _folder.Dispose();

    private async Task<string> RunAsync(string program, params string[] arguments)
    {
        using var run = new ProgramRun(program, arguments, ("JUPYTER_DATA_DIR", _folder["jupyter"]), ("JUPYTER_RUNTIME_DIR", _folder["runtime"]));
        var (exitCode, output, error) = await run.EndAsync();
        Assert.True(exitCode == 0, output + error);
        return output;
    }
}
