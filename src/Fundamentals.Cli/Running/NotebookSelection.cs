using System.Collections.Immutable;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Running;

/// <summary>The notebooks that a user asked to run, read and found fit to run.</summary>
/// <param name="Repository">The repository they are in, or null.</param>
/// <param name="Documents">The notebooks in the order to run them.</param>
internal sealed record NotebookSelection(Repository? Repository, ImmutableArray<NotebookDocument> Documents)
{
    /// <summary>Reads the notebooks that were named, or all of the repository where none was.</summary>
    /// <param name="named">Paths as typed.</param>
    /// <param name="folder">The current folder.</param>
    /// <param name="willRun">Whether cells will run, and so need the files that they import.</param>
    /// <param name="course">The course to use if no notebook is named, instead of the folder's default.</param>
    /// <exception cref="UserException">A notebook is not there or not fit to run, or there is none.</exception>
    public static NotebookSelection Read(
        IReadOnlyList<string> named, string folder, bool willRun = true, Repository? course = null)
    {
        var repository = RepositoryOf(named, folder, course);
        if (named.Count > 0)
        {
            var paths = named.Select(path => Path.GetFullPath(path, folder)).Distinct(StringComparer.Ordinal).ToArray();
            return new NotebookSelection(repository, ReadAll(paths, folder, willRun));
        }

        if (repository is null)
            throw new UserException($"No notebooks found: neither {folder} nor any parent contains a folder named {Repository.NotebooksFolderName}. Run this inside the repository, or pass a notebook's path.");
        var all = NotebooksOf(repository);
        if (all.Length == 0)
            throw new UserException($"No notebooks found in {DisplayPath.Of(repository.Notebooks, folder)}.");
        return new NotebookSelection(repository, ReadAll(all, folder, willRun));
    }

    /// <summary>Finds the repository that <see cref="Read"/> uses for the same arguments, or null.</summary>
    public static Repository? RepositoryOf(IReadOnlyList<string> named, string folder, Repository? course) =>
        named is [var first, ..]
            ? Repository.Find(folder) ?? Repository.Find(Path.GetDirectoryName(Path.GetFullPath(first, folder))!)
            : course ?? Repository.DefaultFor(folder);

    /// <summary>Lists the notebooks of a repository: chapters, then challenges, each followed by the solutions.</summary>
    public static ImmutableArray<string> NotebooksOf(Repository repository) =>
        [.. repository.LiveFolders.SelectMany(NotebooksIn)];

    /// <summary>Lists the notebooks directly in a folder, sorted by name.</summary>
    public static IEnumerable<string> NotebooksIn(string folder) => Directory.Exists(folder)
        ? Directory.GetFiles(folder).Where(IsNotebook).Order(StringComparer.Ordinal)
        : [];

    private static bool IsNotebook(string path) => path.EndsWith(".ipynb", StringComparison.OrdinalIgnoreCase);

    private static ImmutableArray<NotebookDocument> ReadAll(IEnumerable<string> paths, string folder, bool willRun)
    {
        var documents = ImmutableArray.CreateBuilder<NotebookDocument>();
        var problems = new List<string>();
        foreach (var path in paths)
        {
            try
            {
                var document = ReadOne(path, folder);
                problems.AddRange(Prerequisites.Missing(document, folder, willRun));
                documents.Add(document);
            }
            catch (UserException e)
            {
                problems.Add(e.Message);
            }
        }

        return problems.Count == 0 ? documents.ToImmutable() : throw new UserException(problems.Distinct(StringComparer.Ordinal));
    }

    private static NotebookDocument ReadOne(string path, string folder)
    {
        var name = DisplayPath.Of(path, folder);
        if (Directory.Exists(path))
            throw new UserException($"{name} is a folder; specify the notebooks in it.");
        if (!File.Exists(path))
            throw new UserException($"{name} does not exist.");
        if (!IsNotebook(path))
            throw new UserException($"{name} is not a notebook: its name does not end in .ipynb.");
        try
        {
            var document = NotebookDocument.Load(path);
            document.RequireCSharp();
            return document;
        }
        catch (NotebookFormatException e)
        {
            throw new UserException(e.Message.Replace(e.Path, name));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new UserException($"{name} cannot be read: {e.Message}");
        }
    }
}
