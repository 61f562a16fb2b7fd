using Fundamentals.Book;
using Fundamentals.Book.Episodes;
using Fundamentals.Book.Pages;
using Fundamentals.Book.Reference;
using Fundamentals.Book.Review;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Running;

/// <summary>Decides which page each notebook becomes.</summary>
internal static class BookPlanner
{
    /// <summary>The folder that the book goes to unless the user names another.</summary>
    public const string DefaultFolderName = "book";

    /// <summary>Gets the full path of the book's folder.</summary>
    /// <param name="typed">The value of <c>--output</c>, or null for the default.</param>
    /// <param name="repository">The repository of the notebooks, if any.</param>
    /// <param name="folder">The current folder.</param>
    /// <exception cref="UserException">The path can't be a folder.</exception>
    public static string OutputFolder(string? typed, Repository? repository, string folder)
    {
        var home = repository is not null && repository != Repository.Packaged ? repository.Root : folder;
        var target = OutputPath.Check("--output", typed ?? Path.Combine(home, DefaultFolderName), folder);
        return File.Exists(target)
            ? throw new UserException($"{DisplayPath.Of(target, folder)} is a file; --output needs a folder.")
            : target;
    }

    /// <summary>
    /// Plans the pages of the notebooks to run, and of those of the repository whose page an earlier run has written:
    /// running one chapter leaves the others in the table of contents.
    /// </summary>
    /// <param name="selection">The notebooks to run.</param>
    /// <param name="outputFolder">The book's folder.</param>
    /// <param name="isWholeBook">Whether this run also writes the labs, the extras and the API reference.</param>
    /// <exception cref="UserException">Two notebooks would become the same page.</exception>
    public static BookPlan Plan(NotebookSelection selection, string outputFolder, bool isWholeBook)
    {
        var pages = selection.Documents.Select(document => PageOf(document, selection.Repository)).ToList();
        foreach (var path in EarlierNotebooks(selection))
        {
            if (TryLoad(path) is { } document && PageOf(document, selection.Repository) is var page && OwnFile.IsOurs(Path.Combine(outputFolder, page.File)))
                pages.Add(page);
        }

        pages.AddRange(SavedPagesOf(selection).Where(page => IsIncluded(page.File)));
        RequireDistinct(pages);
        var ordered = pages.OrderBy(page => page.Role).ThenBy(page => page.File, StringComparer.Ordinal);
        var root = selection.Repository?.Root;
        return new BookPlan(outputFolder, root, [.. ordered])
        {
            CourseNotebooks = Repository.Own?.Notebooks,
            HasApiReference = root is not null && CourseLibraries.AreIn(root) && IsIncluded(BookPlan.ApiFile),
        };

        bool IsIncluded(string file) => isWholeBook || OwnFile.IsOurs(Path.Combine(outputFolder, file));
    }

    // A lab or an extra that the user named is run and becomes an ordinary page, like any other notebook.
    private static IEnumerable<PlannedPage> SavedPagesOf(NotebookSelection selection)
    {
        var paths = selection.Repository?.SavedFolders.SelectMany(NotebookSelection.NotebooksIn) ?? [];
        return paths.Except(selection.Documents.Select(document => document.Path), StringComparer.Ordinal)
            .Select(TryLoad).OfType<NotebookDocument>()
            .Select(notebook => Path.GetDirectoryName(notebook.Path) == selection.Repository!.Labs
                ? PageIn("labs/", PageRole.Lab, notebook)
                : PageIn("extras/", PageRole.Extra, notebook));
    }

    private static IEnumerable<string> EarlierNotebooks(NotebookSelection selection) => selection.Repository is { } repository
        ? NotebookSelection.NotebooksOf(repository).Except(selection.Documents.Select(document => document.Path), StringComparer.Ordinal)
        : [];

    // A broken notebook that nobody asked to run is no reason to stop.
    private static NotebookDocument? TryLoad(string path)
    {
        try
        {
            return NotebookDocument.Load(path);
        }
        catch (Exception e) when (e is NotebookFormatException or IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static PlannedPage PageOf(NotebookDocument document, Repository? repository)
    {
        var folder = Path.GetDirectoryName(document.Path)!;
        var (prefix, role) = folder switch
        {
            _ when folder == repository?.Solutions => ("solutions/", PageRole.Solution),
            _ when folder == repository?.Challenges => ("challenges/", PageRole.Challenge),
            _ when folder == repository?.ChallengeSolutions => ("challenges/solutions/", PageRole.Solution),
            _ => (string.Empty, PageRole.Chapter),
        };
        return PageIn(prefix, role, document);
    }

    private static PlannedPage PageIn(string prefix, PageRole role, NotebookDocument document)
    {
        var file = $"{prefix}{Path.GetFileNameWithoutExtension(document.Path)}.html";
        return new PlannedPage(document.Path, file, role, ChapterSummary.Of(document).Title)
        {
            Sections = ChapterSummary.SectionsOf(document),
            Recap = role == PageRole.Chapter ? ChapterRecap.Of(document) : ChapterRecap.None,
            Episode = role == PageRole.Chapter ? Episode.Of(document, problems: []) : null,
        };
    }

    private static void RequireDistinct(IReadOnlyList<PlannedPage> pages)
    {
        foreach (var same in pages.GroupBy(page => page.File, StringComparer.OrdinalIgnoreCase).Where(group => group.Count() > 1))
            throw new UserException($"{string.Join(" and ", same.Select(page => page.Notebook))} would both become {same.Key}. Run them with different --output folders, or rename one.");
        if (pages.FirstOrDefault(page => page.File.Equals(BookPlan.IndexFile, StringComparison.OrdinalIgnoreCase)) is { } index)
            throw new UserException($"{index.Notebook} would become {BookPlan.IndexFile}, which is the table of contents. Rename it.");
    }
}
