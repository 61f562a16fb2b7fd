using Fundamentals.Book.Pages;
using Fundamentals.Cli.Running;

namespace Fundamentals.Cli.Serving;

/// <summary>The book that <c>serve</c> was asked for: where it is, whether it's current, and how to build it.</summary>
/// <param name="currentFolder">The folder that the other paths start from.</param>
/// <param name="notebooks">The notebooks as typed, or none for the whole book.</param>
/// <param name="output">The value of <c>--output</c>, if any.</param>
/// <param name="live">The value of <c>--live</c>, if any.</param>
internal sealed class ServedBook(string currentFolder, string[] notebooks, string? output, string? live)
{
    // A workspace has neither an engine nor the saved outputs that the book shows.
    private readonly Repository? _course =
        Repository.DefaultFor(currentFolder) switch { { IsWorkspace: true } => Repository.Own, var found => found };

    /// <summary>Gets whether the notebooks run first, as for <c>publish</c>. Default: false.</summary>
    public bool Executes { get; init; }

    /// <summary>Gets the command-line arguments that ask for this book.</summary>
    public IEnumerable<string> Arguments =>
    [
        .. notebooks,
        .. output is null ? [] : (string[])["--output", output],
        .. live is null ? [] : (string[])["--live", live],
    ];

    /// <summary>Gets the full path of the book's folder.</summary>
    public string Folder => IsPrebuilt ? PackagedBook! : BookPlanner.OutputFolder(output, Home, currentFolder);

    private Repository? Home => NotebookSelection.RepositoryOf(notebooks, currentFolder, _course);

    private bool IsDefaultBook => notebooks.Length == 0 && output is null;

    private bool IsPrebuilt => IsDefaultBook && live is null && PackagedBook is not null;

    private string? PackagedBook =>
        _course is not null && _course == Repository.Packaged
            ? Path.Combine(_course.Root, BookPlanner.DefaultFolderName)
            : null;

    private BrowserEngine? OwnEngine =>
        live is null && PackagedBook is null && File.Exists(_course?.BrowserProject) ? new(_course) : null;

    private string? EngineFolder => live
        ?? (PackagedBook is { } book ? Path.Combine(book, BookAssets.EngineFolder) : OwnEngine?.Folder);

    /// <summary>Says whether the book can be served without building it.</summary>
    public bool IsUpToDate() =>
        IsPrebuilt || (OwnEngine?.IsUpToDate() != false && OpenCache()?.IsUpToDate() == true);

    /// <summary>Writes the pages, and builds the engine at the same time if its sources have changed.</summary>
    /// <param name="log">Receives the progress and, if the engine is being built, each file that readers can load.</param>
    /// <param name="error">Receives the warnings.</param>
    /// <param name="cancellationToken">Stops the build.</param>
    /// <returns>The exit code.</returns>
    /// <exception cref="UserException">A notebook is broken, or the engine can't be built.</exception>
    public async Task<int> BuildAsync(TextWriter log, TextWriter error, CancellationToken cancellationToken)
    {
        var cache = OpenCache();
        cache?.StartJitProfile();
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var engineBuild = OwnEngine is { } engine && !engine.IsUpToDate() ? engine.BuildAsync(stop.Token) : null;
        using var progress = new BuildProgress(log, engineBuild, TimeProvider.System);
        var run = new BookRun(currentFolder, progress, TextWriter.Null, error)
        {
            Executes = Executes,
            Course = _course,
            Engine = EngineFolder,
            EngineBuild = engineBuild,
            // Any other build takes seconds, so readers wait for the finished book.
            OnWritten = engineBuild is null || Executes ? null : file => log.WriteLine(BuildProcess.LineFor(file)),
            Cache = cache?.ReadRendered() ?? new(),
            EarlierPages = cache?.ReadPages() ?? [],
        };
        try
        {
            var exitCode = await run.RunAsync(notebooks, output, cancellationToken);
            cache?.Save(run);
            return exitCode;
        }
        finally
        {
            // If a page failed, the engine's build must not outlive this process.
            await stop.CancelAsync();
            await (engineBuild ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    // Other notebooks can be anywhere and link to anything, so their pages are always written again.
    private BookCache? OpenCache() => IsDefaultBook && _course is { IsCheckout: true }
        ? new(_course, EngineFolder is { } engine ? Path.GetFullPath(engine, currentFolder) : null)
        : null;
}
