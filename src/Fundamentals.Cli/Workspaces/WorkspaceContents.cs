using System.Text;
using Fundamentals.Book.Pages;
using Fundamentals.Cli.Running;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Workspaces;

/// <summary>Decides which of the course's files a workspace gets, where they go and how they change on the way.</summary>
internal static class WorkspaceContents
{
    /// <summary>The folder of the libraries within a workspace.</summary>
    public const string Libraries = $"{Repository.WorkspaceFolderName}/lib";

    private static readonly string[] LibraryExtensions = [".dll", ".pdb", ".xml"];

    private const string Changelog = "CHANGELOG.md";

    // Each course folder, its place in the workspace and the files that are taken from it.
    private static readonly (string From, string To, string[] Extensions)[] Folders =
    [
        (Repository.NotebooksFolderName, "", [".ipynb", ".csx"]),
        ("docs", "docs", [".md", ".png", ".svg"]),
        ("src/Fundamentals.Core", "src/Fundamentals.Core", [".cs", ".md"]),
        ("src/Fundamentals", "src/Fundamentals", [".cs"]),
        // The rest of this project is the graders, which give away the answers.
        ("src/Fundamentals.Exercises/Scenarios", "src/Fundamentals.Exercises/Scenarios", [".cs"]),
        ("src/Fundamentals.Charts", "src/Fundamentals.Charts", [".cs"]),
        ("src/Fundamentals.Integrations", "src/Fundamentals.Integrations", [".cs"]),
        ("src/Fundamentals.Labs", "src/Fundamentals.Labs", [".cs"]),
        ("src/Tools/Fundamentals.Kernel", "src/Tools/Fundamentals.Kernel", [".md"]),
        ("src/Shop", "shop", [".cs", ".csproj", ".http", ".json", ".md"]),
        ("artifacts/bin/Fundamentals.Exercises", $"{Libraries}/course", LibraryExtensions),
        ("artifacts/bin/Fundamentals.Labs", $"{Libraries}/labs", LibraryExtensions),
    ];

    private static readonly string[] SkippedNames = ["runtimes", "Shop.Repaired.csproj", Scaffolding.FolderName];

    private static readonly string[] ContributorPages =
        ["docs/architecture.md", "docs/releasing.md", "docs/testing.md", "docs/writing-a-chapter.md"];

    private static readonly (string Resource, string Name)[] Templates =
    [
        ("workspace-readme.txt", "README.md"),
        ("workspace-settings.json", ".vscode/settings.json"),
        ("workspace-extensions.json", ".vscode/extensions.json"),
        ("shop-build.xml", "shop/Directory.Build.props"),
        ("Directory.Solution.props", "shop/Directory.Solution.props"),
        ("shop-editorconfig.txt", "shop/.editorconfig"),
        ("shop-gitignore.txt", "shop/.gitignore"),
        ("shop-global.json", "shop/global.json"),
        ("shop-solution.xml", "shop/Shop.slnx"),
    ];

    /// <summary>Gets the notebook that a new workspace opens with.</summary>
    public static string Tour => CoursePart.Tour.Chapters[0];

    /// <summary>Prepares every file of a workspace.</summary>
    /// <param name="course">A built checkout, or the course that the tool carries.</param>
    /// <exception cref="UserException">One of the course's notebooks is damaged.</exception>
    public static IReadOnlyList<WorkspaceFile> Of(Repository course)
    {
        var names = Folders.SelectMany(folder => FilesIn(course, folder)).ToDictionary(StringComparer.Ordinal);
        var changelog = Path.GetFullPath(Changelog, course.Root);
        if (File.Exists(changelog))
            names.Add(changelog, Changelog);
        var links = new WorkspaceLinks(names);
        IEnumerable<WorkspaceFile> files =
        [
            .. NativeLibraries().Select(path =>
                new WorkspaceFile($"{Libraries}/course/{Path.GetFileName(path)}", File.ReadAllBytes(path))),
            .. names.Select(file => new WorkspaceFile(file.Value, Convert(file.Key, file.Value, links, course))),
            .. Templates.Select(template =>
                new WorkspaceFile(template.Name, ReadResource(template.Resource))),
            new($"{Libraries}/.gitignore", "*\n"u8.ToArray()),
        ];
        return [.. files.DistinctBy(file => file.Name).OrderBy(file => file.Name, StringComparer.Ordinal)];
    }

    /// <summary>Reads a file that is embedded in this program.</summary>
    public static byte[] ReadResource(string name)
    {
        using var resource = typeof(WorkspaceContents).Assembly.GetManifestResourceStream(name)!;
        var bytes = new byte[resource.Length];
        resource.ReadExactly(bytes);
        return bytes;
    }

    /// <summary>Tells whether a workspace in a folder would be mixed up with the files that it's copied from.</summary>
    public static bool Overlaps(Repository course, string target) => target == course.Root
        || Folders.Select(folder => folder.From).Append("src").Any(folder =>
            (target + Path.DirectorySeparatorChar).StartsWith(
                Path.GetFullPath(folder, course.Root) + Path.DirectorySeparatorChar, StringComparison.Ordinal));

    private static IEnumerable<(string Path, string Name)> FilesIn(
        Repository course, (string From, string To, string[] Extensions) folder)
    {
        var source = Path.GetFullPath(folder.From, course.Root);
        return from path in Directory.Exists(source) ? Directory.GetFiles(source, "*", SearchOption.AllDirectories) : []
               let parts = Path.GetRelativePath(source, path).Split(Path.DirectorySeparatorChar)
               where folder.Extensions.Contains(Path.GetExtension(path))
               where !parts.Any(part => part.StartsWith('.') || SkippedNames.Contains(part))
               let name = $"{folder.To}/{string.Join('/', parts)}".TrimStart('/')
               where !ContributorPages.Contains(name)
               select (path, name);
    }

    // This program carries SQLite for every platform, and the runtime has already picked the right folder.
    private static IEnumerable<string> NativeLibraries() => ((string?)AppContext.GetData("NATIVE_DLL_SEARCH_DIRECTORIES") ?? "")
        .Split(Path.PathSeparator)
        .Where(folder => Path.GetFileName(Path.TrimEndingDirectorySeparator(folder)) == "native")
        .SelectMany(folder => Directory.GetFiles(folder, "*sqlite*"));

    private static byte[] Convert(string path, string name, WorkspaceLinks links, Repository course) => Path.GetExtension(path) switch
    {
        ".ipynb" => Encoding.UTF8.GetBytes(LearnerNotebook.From(Load(path), name, links).ToJson()),
        ".md" => Encoding.UTF8.GetBytes(links.RewriteMarkdown(InputFile.ReadText(path), path)),
        ".csx" => Encoding.UTF8.GetBytes(links.RewriteReferences(InputFile.ReadText(path), path)),
        ".csproj" => ShopProjects.Convert(path, course),
        _ => File.ReadAllBytes(path),
    };

    private static NotebookDocument Load(string path)
    {
        try
        {
            var notebook = NotebookDocument.Load(path);
            return Scaffolding.MissingIn(notebook).FirstOrDefault() is { } script
                ? throw new UserException($"{path} imports {script}, which is missing. Restore it and run init again.")
                : notebook;
        }
        catch (NotebookFormatException e)
        {
            throw new UserException($"{e.Message} Restore or remove that file, then run init again.");
        }
    }
}
