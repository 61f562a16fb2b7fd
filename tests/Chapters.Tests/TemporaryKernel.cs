using System.Text.Json.Nodes;
using Fundamentals.Exercises;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests;

/// <summary>A kernel that is registered in a temporary folder and executes notebooks through Jupyter's nbclient.</summary>
internal sealed class TemporaryKernel : IDisposable
{
    private const string Name = "under-test";

    // .NET Interactive was built for .NET 10, which can't load our libraries.
    private static readonly (string, string) RollForward = ("DOTNET_ROLL_FORWARD", "LatestMajor");

    private readonly TemporaryFolder _folder = new();
    private readonly string _python;

    private TemporaryKernel(string python, params string[] command)
    {
        _python = python;
        _folder.Write($"kernels/{Name}/kernel.json", new JsonObject
        {
            ["argv"] = new JsonArray([.. command.Select(argument => JsonValue.Create(argument)), "{connection_file}"]),
            ["display_name"] = Name,
            ["language"] = "C#",
        }.ToJsonString());
    }

    /// <summary>Registers the kernel that was built with these tests.</summary>
    public static async Task<TemporaryKernel> OursAsync(string host = "dotnet") => new(
        await RequirePythonAsync(),
        host,
        Path.Combine(AppContext.BaseDirectory, "..", "Fundamentals.Kernel", "Fundamentals.Kernel.dll"));

    /// <summary>Registers this repository's .NET Interactive tool, or skips the test if it isn't restored.</summary>
    public static async Task<TemporaryKernel> DotNetInteractiveAsync()
    {
        const string tool = "dotnet-interactive";
        var python = await RequirePythonAsync();
        using var version = new ProgramRun("dotnet", ["tool", "run", tool, "--version"], Book.Root, RollForward);
        Assert.SkipUnless((await version.EndAsync()).ExitCode == 0, $"The tool {tool} is missing. Run: dotnet tool restore");
        return new(python, "dotnet", "tool", "run", tool, "jupyter", "--default-kernel", "csharp");
    }

    /// <summary>Executes the notebook at <paramref name="path"/> in the working directory <paramref name="folder"/>.</summary>
    public async Task<NotebookDocument> ExecuteAsync(string path, string folder)
    {
        var result = _folder[Path.GetFileName(path)];
        using var run = new ProgramRun(
            _python,
            [Path.Combine(AppContext.BaseDirectory, "jupyter", "execute.py"), path, folder, result, Name],
            ("JUPYTER_PATH", _folder.Path),
            ("JUPYTER_RUNTIME_DIR", _folder["runtime"]),
            RollForward,
            ("DOTNET_INTERACTIVE_CLI_TELEMETRY_OPTOUT", "1"),
            // A notebook must show the same output in a culture with a decimal comma.
            ("LANG", "de_DE.UTF-8"),
            (ProgressFile.FolderVariable, _folder.Path));
        var (exitCode, output, error) = await run.EndAsync();
        Assert.True(exitCode == 0, output + error);
        return NotebookDocument.Load(result);
    }

    public void Dispose() => _folder.Dispose();

    private static Task<string> RequirePythonAsync() => Jupyter.RequirePythonAsync("jupyter_client", "nbclient");
}
