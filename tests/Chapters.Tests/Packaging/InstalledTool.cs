using Fundamentals.Exercises;

namespace Chapters.Tests.Packaging;

/// <summary>
/// The tool as a user gets it: packed in a clone of the last commit and installed from a local feed, after which the clone
/// is deleted. It's set up when the first test asks for it.
/// </summary>
public sealed class InstalledTool : IDisposable
{
    public const string Collection = "The installed tool";

    private readonly TemporaryFolder _folder = new();
    private readonly Lazy<Task> _installed;

    public InstalledTool() => _installed = new(InstallAsync);

    public string Feed => _folder["feed"];

    /// <summary>Gets the folder in which the packages were built.</summary>
    public string Clone => _folder[$"{TemporaryFolder.Awkward}clone"];

    public string Program => _folder["tools/fundamentals"];

    /// <summary>Gets variables that keep Jupyter's files out of the real home folder.</summary>
    public (string Name, string Value)[] Variables =>
    [
        ("JUPYTER_DATA_DIR", _folder["jupyter/data"]),
        ("JUPYTER_CONFIG_DIR", _folder["jupyter/config"]),
        ("JUPYTER_RUNTIME_DIR", _folder["jupyter/runtime"]),
        (ProgressFile.FolderVariable, ""),
        // The CI scripts turn the analyzers on, but a user's build skips them.
        ("RunAnalyzersDuringBuild", "false"),
    ];

    public Task ReadyAsync()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "These tests use Unix paths.");
        return _installed.Value;
    }

    /// <summary>Runs the tool, which must succeed, and returns its output.</summary>
    public async Task<string> RunAsync(string folder, params string[] arguments)
    {
        await ReadyAsync();
        return await SucceedAsync(Program, folder, arguments);
    }

    /// <summary>Runs any program, which must succeed, and returns its output.</summary>
    public async Task<string> SucceedAsync(string program, string folder, params string[] arguments)
    {
        using var run = new ProgramRun(program, arguments, folder, Variables);
        var (exitCode, output, error) = await run.EndAsync(TimeSpan.FromMinutes(30));
        Assert.True(exitCode == 0, output + error);
        return output;
    }

    public void Dispose() => _folder.Dispose();

    private async Task InstallAsync()
    {
        await SucceedAsync("git", _folder.Path, "clone", "--quiet", new Uri(Book.Root).AbsoluteUri, Clone);
        await SucceedAsync("dotnet", Clone, "pack", "-c", "Release");
        Directory.Move(Path.Combine(Clone, "artifacts", "packages"), Feed);
        Directory.Delete(Clone, recursive: true);
        await SucceedAsync("dotnet", _folder.Path, "tool", "install", "Fundamentals.Cli", "--source", Feed, "--tool-path", _folder["tools"]);
    }
}

[CollectionDefinition(InstalledTool.Collection)]
public sealed class InstalledToolDefinition : ICollectionFixture<InstalledTool>;
