using System.Text.Json.Nodes;
using Fundamentals.Cli.Kernelspecs;
using Fundamentals.Exercises;
using Fundamentals.Notebooks.Documents;
using Fundamentals.Notebooks.Kernelspecs;

namespace Chapters.Tests;

/// <summary>
/// What a new dev container is: a clean copy of the repository in which its setup scripts have run, with a home of its
/// own. That takes minutes, so that only a whole run does it; otherwise the copy is given what was built beside these tests.
/// Made once, when a test first asks for it.
/// </summary>
public class NewContainer : IDisposable
{
    public const string Collection = "The new container";

    private readonly TemporaryFolder _folder = new(TemporaryFolder.Awkward);
    private readonly Lazy<Task> _created;
    private readonly bool _runsSetup;

    public NewContainer()
        : this(runsSetup: Sweep.IsWhole)
    {
    }

    private protected NewContainer(bool runsSetup)
    {
        _runsSetup = runsSetup;
        _created = new(CreateAsync);
    }

    public static JsonNode Configuration { get; } = JsonNode.Parse(File.ReadAllText(Path.Combine(Book.Root, ".devcontainer", "devcontainer.json")))!;

    public string Repository => _folder["repository"];

    /// <summary>Runs a program there, which must end well, and gives what it said.</summary>
    public async Task<string> RunAsync(string program, string[] arguments, params (string Name, string Value)[] environment)
    {
        await _created.Value;
        return await EndWellAsync(program, arguments, environment);
    }

    /// <summary>Executes a notebook there with the Jupyter project's own client, and gives it with its new outputs.</summary>
    public async Task<NotebookDocument> ExecuteAsync(string python, string notebook)
    {
        var (source, result) = (Path.Combine(Repository, "notebooks", notebook), PathOf(notebook));
        await RunAsync(
            python,
            [Path.Combine(AppContext.BaseDirectory, "jupyter", "execute.py"), source, Path.GetDirectoryName(source)!, result],
            (ProgressFile.FolderVariable, Path.GetDirectoryName(PathOf($"progress/{notebook}/.progress.json"))!));
        return NotebookDocument.Load(result);
    }

    /// <summary>Gives the variables with which a program is at home there.</summary>
    public async Task<IReadOnlyList<(string Name, string Value)>> EnvironmentAsync()
    {
        await _created.Value;
        return Home;
    }

    /// <summary>Gives the path of a file that is none of the repository's, in a folder that is there.</summary>
    public string PathOf(string file)
    {
        var path = _folder[$"files/{file}"];
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        return path;
    }

    public void Dispose()
    {
        _folder.Dispose();
        GC.SuppressFinalize(this);
    }

    private (string Name, string Value)[] Home =>
    [
        ("HOME", _folder["home"]),
        ("JUPYTER_RUNTIME_DIR", _folder["runtime"]),
        ("NUGET_PACKAGES", Environment.GetEnvironmentVariable("NUGET_PACKAGES") ?? Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".nuget", "packages")),
        ("JUPYTER_PATH", _runsSetup ? "" : _folder["jupyter"]),
        ("JUPYTER_DATA_DIR", ""),
        ("XDG_DATA_HOME", ""),
        ("RunAnalyzersDuringBuild", "false"),
    ];

    private async Task CreateAsync()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The container runs Linux.");
        await WorkingTree.CopyToAsync(Repository);
        CopyNuGetConfiguration();
        if (!_runsSetup)
        {
            Directory.CreateSymbolicLink(_folder["repository/artifacts"], Path.Combine(Book.Root, "artifacts"));
            var kernel = new PrebuiltKernel(Path.Combine(Book.Root, "artifacts", "bin", "Fundamentals.Kernel"));
            await new KernelInstaller(kernel).InstallAsync(_folder["jupyter/kernels"], KernelSpec.DefaultName, force: false, CancellationToken.None);
            return;
        }

        await EndWellAsync("sh", ["-c", (string)Configuration["onCreateCommand"]!]);
        Assert.True(_folder.Has("home/course.vsix"), "The editor may look for the extension as soon as the container exists.");
        await EndWellAsync("sh", ["-c", (string)Configuration["updateContentCommand"]!], DisableNice());
    }

    // The scripts build the kernel at a low priority. Beside other tests, that build would starve and time out.
    private (string Name, string Value) DisableNice()
    {
        _folder.WriteScript("bin/nice", "#!/bin/sh\nexec \"$@\"\n");
        return ("PATH", $"{_folder["bin"]}:{Environment.GetEnvironmentVariable("PATH")}");
    }

    // Where packages come from belongs to the machine, not to the home.
    private void CopyNuGetConfiguration()
    {
        var folder = Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".nuget", "NuGet");
        Directory.CreateDirectory(_folder["home/.nuget/NuGet"]);
        foreach (var file in Directory.Exists(folder) ? Directory.EnumerateFiles(folder) : [])
            File.Copy(file, Path.Combine(_folder["home/.nuget/NuGet"], Path.GetFileName(file)));
    }

    private async Task<string> EndWellAsync(string program, string[] arguments, params (string Name, string Value)[] environment)
    {
        using var run = new ProgramRun(program, arguments, Repository, [.. Home, .. environment]);
        var (exitCode, output, error) = await run.EndAsync();
        Assert.True(exitCode == 0, output + error);
        return output;
    }
}

/// <summary>The copy with what was built beside these tests, even in a whole run.</summary>
public sealed class PrebuiltContainer() : NewContainer(runsSetup: false);

[CollectionDefinition(NewContainer.Collection)]
public sealed class NewContainerDefinition : ICollectionFixture<NewContainer>;
