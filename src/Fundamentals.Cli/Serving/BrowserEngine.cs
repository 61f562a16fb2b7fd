using Fundamentals.Book.Pages;
using Fundamentals.Cli.Kernelspecs;
using Fundamentals.Cli.Running;

namespace Fundamentals.Cli.Serving;

/// <summary>The engine that runs cells in browsers, as this checkout makes it: built when it is first needed, and when its sources have changed.</summary>
/// <param name="repository">The checkout.</param>
internal sealed class BrowserEngine(Repository repository)
{
    private readonly DirectoryInfo _folder = new(Path.Combine(repository.Root, "artifacts", BookAssets.EngineFolder));

    /// <summary>Gives the folder with the engine.</summary>
    /// <param name="output">Is told if that takes a while.</param>
    /// <param name="cancellationToken">Gives up.</param>
    /// <returns>The folder; null where the repository has notebooks, but no sources to make an engine of.</returns>
    /// <exception cref="UserException">It cannot be built.</exception>
    public async Task<string?> PrepareAsync(TextWriter output, CancellationToken cancellationToken)
    {
        if (repository == Repository.Packaged)
            return Path.Combine(repository.Root, BookPlanner.DefaultFolderName, BookAssets.EngineFolder);
        if (!File.Exists(repository.BrowserProject))
            return null;
        if (IsNew())
            return _folder.FullName;
        await output.WriteLineAsync("Building the engine that runs cells in the browser. The first build takes a few minutes.");
        var scratch = Directory.CreateTempSubdirectory("fundamentals-live-");
        try
        {
            var (code, said) = await DotnetPublish.RunAsync(repository.BrowserProject, scratch.FullName, [$"-p:LiveFolder={_folder.FullName}/"], onLine: null, cancellationToken);
            return code == 0 ? _folder.FullName : throw DotnetCommand.Failure("The browser engine", "publish", said);
        }
        finally
        {
            scratch.Delete(recursive: true);
        }
    }

    /// <summary>Finds when a file in the folder last changed, ignoring npm packages.</summary>
    internal static DateTime LastChange(DirectoryInfo folder) => folder.EnumerateFileSystemInfos()
        .Where(entry => entry.Name != "node_modules")
        .Select(entry => entry is DirectoryInfo child ? LastChange(child) : entry.LastWriteTimeUtc)
        .DefaultIfEmpty()
        .Max();

    private bool IsNew() => File.Exists(Path.Combine(_folder.FullName, BookAssets.EngineFile))
        && LastChange(_folder) > LastChange(new DirectoryInfo(Path.Combine(repository.Root, "src")))
        && LastChange(_folder) > File.GetLastWriteTimeUtc(Path.Combine(repository.Notebooks, "setup.csx"));
}
