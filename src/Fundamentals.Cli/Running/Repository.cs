namespace Fundamentals.Cli.Running;

/// <summary>The folders of a checkout of this project, a course laid out like it, or a learner's workspace.</summary>
/// <param name="Root">The folder that holds <c>Fundamentals.sln</c>, <c>notebooks</c> or a workspace, as a full path.</param>
internal sealed record Repository(string Root)
{
    /// <summary>The name of the folder of notebooks.</summary>
    public const string NotebooksFolderName = "notebooks";

    /// <summary>The name of the challenges' folder within the folder of notebooks.</summary>
    public const string ChallengesFolderName = "challenges";

    /// <summary>The hidden folder in which <c>init</c> keeps a workspace's libraries and records.</summary>
    public const string WorkspaceFolderName = ".fundamentals";

    /// <summary>Gets the course that the installed tool carries, or null if this program was built in a checkout.</summary>
    public static Repository? Packaged { get; } =
        Path.Combine(AppContext.BaseDirectory, "course") is var course && Directory.Exists(course) ? new(course) : null;

    /// <summary>Gets the course that this program belongs to: the packaged one, or the checkout that built it.</summary>
    public static Repository? Own => Packaged ?? Find(AppContext.BaseDirectory);

    /// <summary>Gets a value indicating whether this is a clone of the project.</summary>
    public bool IsCheckout => File.Exists(Path.Combine(Root, "Fundamentals.sln"));

    /// <summary>Gets a value indicating whether <c>init</c> wrote this folder.</summary>
    public bool IsWorkspace => Directory.Exists(Path.Combine(Root, WorkspaceFolderName));

    /// <summary>Gets the folder of notebooks.</summary>
    public string Notebooks => IsWorkspace ? Root : Path.Combine(Root, NotebooksFolderName);

    /// <summary>Gets the folder of the notebooks that hold solutions.</summary>
    public string Solutions => Path.Combine(Notebooks, "solutions");

    /// <summary>Gets the folder of the challenges.</summary>
    public string Challenges => Path.Combine(Notebooks, ChallengesFolderName);

    /// <summary>Gets the folder of the challenges' solutions.</summary>
    public string ChallengeSolutions => Path.Combine(Challenges, "solutions");

    /// <summary>Gets the folders whose notebooks run in the book, in the order in which commands process them.</summary>
    public IReadOnlyList<string> LiveFolders => [Notebooks, Solutions, Challenges, ChallengeSolutions];

    /// <summary>Gets the folder of the labs.</summary>
    public string Labs => Path.Combine(Notebooks, "labs");

    /// <summary>Gets the folders whose notebooks go into the book with their saved outputs.</summary>
    public IReadOnlyList<string> SavedFolders => [Labs, Path.Combine(Notebooks, "extras")];

    /// <summary>Gets the project of the kernel program.</summary>
    public string KernelProject => ProjectFile("Tools/Fundamentals.Kernel");

    /// <summary>Gets the project of the engine that runs cells in browsers.</summary>
    public string BrowserProject => ProjectFile("Tools/Fundamentals.Browser");

    /// <summary>Gets the folder in which <c>serve</c> keeps what speeds up its next start.</summary>
    public string ServeCache => Path.Combine(Root, "artifacts", "serve");

    /// <summary>Looks for the repository that a folder belongs to, from the folder itself upward; null where there is none.</summary>
    public static Repository? Find(string folder)
    {
        for (var at = new DirectoryInfo(folder); at is not null; at = at.Parent)
        {
            var candidate = new Repository(at.FullName);
            if (candidate.IsCheckout || Directory.Exists(candidate.Notebooks))
                return candidate;
        }

        return null;
    }

    /// <summary>
    /// Chooses the notebooks for a command that names none. The installed tool runs anywhere, so it doesn't take an
    /// unrelated folder named "notebooks" for the course.
    /// </summary>
    public static Repository? DefaultFor(string folder) => Find(folder) switch
    {
        { IsCheckout: true } checkout => checkout,
        { IsWorkspace: true } workspace => workspace,
        var other => Packaged ?? other,
    };

    /// <summary>Gets the path of a project, given its folder within <c>src</c>.</summary>
    public string ProjectFile(string folder) =>
        Path.Combine([Root, "src", .. folder.Split('/'), $"{Path.GetFileName(folder)}.csproj"]);

    /// <summary>Gets the folder that a project is built into.</summary>
    public string BuildFolder(string project) => Path.Combine(Root, "artifacts", "bin", project);
}
