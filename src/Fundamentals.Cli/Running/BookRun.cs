using System.Diagnostics;
using Fundamentals.Book;
using Fundamentals.Book.Pages;
using Fundamentals.Exercises;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Running;

/// <summary>Runs notebooks and writes their pages. The learner's progress is neither read nor written.</summary>
/// <param name="folder">The current folder; paths are shown as seen from it.</param>
/// <param name="report">Shows progress.</param>
/// <param name="output">Where results are said.</param>
/// <param name="error">Where failures and warnings are said.</param>
internal sealed class BookRun(string folder, IRunReport report, TextWriter output, TextWriter error)
{
    private readonly List<string> _failures = [];
    private readonly List<string> _warnings = [];

    /// <summary>Gets a value indicating whether the notebooks run; otherwise their pages show the outputs in the files.</summary>
    public bool Executes { get; init; } = true;

    /// <summary>Gets the folder of the engine with which readers run the cells on the pages, as typed, or null for pages to read.</summary>
    public string? Engine { get; init; }

    /// <summary>Gets the address at which the book will be hosted, or null if that isn't known.</summary>
    public Uri? SiteUrl { get; init; }

    /// <summary>Gets the course to use if no notebook is named, or null for the current folder's default.</summary>
    public Repository? Course { get; init; }

    /// <summary>Gets the build of <see cref="Engine"/> that runs while the pages are written, if any.</summary>
    public Task? EngineBuild { get; init; }

    /// <summary>Gets what to call with each file's path within the book, as soon as a reader can load it.</summary>
    public Action<string>? OnWritten { get; init; }

    /// <summary>Gets the results of an earlier run's slow steps. Default: none.</summary>
    public RenderCache Cache { get; init; } = new();

    /// <summary>Gets an earlier run's pages, as paths within the book, to delete unless written again.</summary>
    public IReadOnlyList<string> EarlierPages { get; init; } = [];

    /// <summary>Gets the pages that the run has written, as paths within the book.</summary>
    public IReadOnlyCollection<string> WrittenPages { get; private set; } = [];

    /// <summary>Runs the notebooks, writes the book, and says where it is.</summary>
    /// <param name="named">The notebooks as typed; empty for all of the repository.</param>
    /// <param name="outputFolder">The folder to write to as typed, or null for the default.</param>
    /// <param name="cancellationToken">Stops after the page that is being written.</param>
    /// <returns>The program's exit code.</returns>
    /// <exception cref="UserException">A notebook or a file it needs is missing or broken.</exception>
    public async Task<int> RunAsync(IReadOnlyList<string> named, string? outputFolder, CancellationToken cancellationToken)
    {
        var selection = NotebookSelection.Read(named, folder, willRun: Executes || Engine is not null, Course);
        var target = BookPlanner.OutputFolder(outputFolder, selection.Repository, folder);
        var isWholeBook = named.Count == 0;
        var plan = BookPlanner.Plan(selection, target, isWholeBook)
            with { Engine = EngineFolder(), IsEngineBuilding = EngineBuild is not null, SiteUrl = SiteUrl };
        foreach (var file in selection.Documents.Select(document => plan.PageOf(document.Path)!.File).Prepend(BookPlan.IndexFile))
            OwnFile.Require("--output", plan.FullPath(file));
        var failed = new HashSet<PlannedPage>();
        using var writer = new BookWriter(plan, Cache) { OnWritten = OnWritten };
        writer.WriteAssets();
        writer.WriteDefinitions();
        // The front page lets readers in, so it comes first unless it has to list the notebooks that fail.
        var indexComesFirst = plan.IsEngineBuilding && !Executes;
        if (indexComesFirst)
            writer.WriteIndex(Summaries(plan, selection), failed);
        string[] names = [.. selection.Documents.Select(document => DisplayPath.Of(document.Path, folder))];
        await report.DuringAsync(names, async () =>
        {
            foreach (var document in selection.Documents)
            {
                var page = plan.PageOf(document.Path)!;
                if (!await RunOneAsync(document, page, plan, writer, cancellationToken))
                    failed.Add(page);
            }
        });
        cancellationToken.ThrowIfCancellationRequested();
        if (isWholeBook)
            await WriteSavedPagesAndApiAsync(selection.Repository!, plan, writer, cancellationToken);
        await writer.WriteDocumentsAsync();
        writer.WriteRedirects();
        writer.WritePlayground();
        writer.WriteReview();
        if (!indexComesFirst)
            writer.WriteIndex(Summaries(plan, selection), failed);
        foreach (var page in EarlierPages.Except(writer.Written).Select(plan.FullPath).Where(OwnFile.IsOurs))
            File.Delete(page);
        writer.WriteSearchIndex();
        WrittenPages = writer.Written;
        await (EngineBuild ?? Task.CompletedTask);
        BookAssets.CopyEngine(plan);
        Edition.Write(plan);
        foreach (var line in _warnings.Concat(_failures))
            await error.WriteLineAsync(TerminalText.Lines(line), CancellationToken.None);
        await output.WriteLineAsync($"Open: {plan.FullPath(BookPlan.IndexFile)}", CancellationToken.None);
        return _failures.Count == 0 ? ExitCodes.Success : ExitCodes.CellFailed;
    }

    // Labs need real servers and an extra needs NuGet, so these show their saved outputs even when the chapters run.
    private async Task WriteSavedPagesAndApiAsync(
        Repository repository, BookPlan plan, BookWriter writer, CancellationToken cancellationToken)
    {
        var notebooks = repository.SavedFolders.SelectMany(NotebookSelection.NotebooksIn);
        foreach (var unread in notebooks.Where(path => plan.PageOf(path) is null))
            Warn(DisplayPath.Of(unread, folder), ["isn't a readable notebook, so it has no page. Run it for details"]);
        foreach (var page in plan.Labs.Concat(plan.Extras))
        {
            var problems =
                await writer.WriteAsync(page, new NotebookRun(NotebookDocument.Load(page.Notebook), Failure: null));
            Warn(DisplayPath.Of(page.Notebook, folder), problems);
            cancellationToken.ThrowIfCancellationRequested();
        }

        if (plan.HasApiReference)
            writer.WriteApiReference();
    }

    private void Warn(string name, IEnumerable<string> problems) =>
        _warnings.AddRange(problems.Select(problem => $"warning: {name} {TerminalText.Line(problem)}."));

    private string? EngineFolder()
    {
        if (Engine is null)
            return null;
        var path = Path.GetFullPath(Engine, folder);
        return EngineBuild is not null || File.Exists(Path.Combine(path, BookAssets.EngineFile))
            ? path
            : throw new UserException($"--live: {Engine} does not contain {BookAssets.EngineFile}; specify the folder that the engine was published to.");
    }

    private static Dictionary<PlannedPage, ChapterSummary> Summaries(BookPlan plan, NotebookSelection selection) => plan.Pages.ToDictionary(
        page => page,
        page => ChapterSummary.Of(selection.Documents.FirstOrDefault(document => document.Path == page.Notebook) ?? NotebookDocument.Load(page.Notebook)));

    // With a folder of its own, where its exercises find no progress yet.
    private static async Task<NotebookRun> ExecuteAsync(NotebookDocument document, NotebookRunOptions options, CancellationToken cancellationToken)
    {
        var progress = Directory.CreateTempSubdirectory("fundamentals-progress-");
        Environment.SetEnvironmentVariable(ProgressFile.FolderVariable, progress.FullName);
        try
        {
            return await NotebookRunner.RunAsync(document, options, cancellationToken);
        }
        finally
        {
            progress.Delete(recursive: true);
        }
    }

    private async Task<bool> RunOneAsync(
        NotebookDocument document, PlannedPage page, BookPlan plan, BookWriter writer, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var name = DisplayPath.Of(document.Path, folder);
        var watch = Stopwatch.StartNew();
        var options = new NotebookRunOptions { Progress = progress => report.Progress(name, progress) };
        var run = Executes ? await ExecuteAsync(document, options, cancellationToken) : new NotebookRun(document, Failure: null);
        Warn(name, await writer.WriteAsync(page, run));
        if (run.Failure is { } failure)
            _failures.Add(failure.Describe(name));
        report.Finished(name, run.Succeeded, watch.Elapsed, DisplayPath.Of(plan.FullPath(page.File), folder));
        return run.Succeeded;
    }
}
