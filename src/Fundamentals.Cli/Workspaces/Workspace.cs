using Fundamentals.Cli.Running;
using Fundamentals.Exercises;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Workspaces;

/// <summary>
/// Creates or upgrades a learner's copy of the course. An update can stop at any point without losing anything:
/// <list type="number">
/// <item>New content is written to a staging folder first, so a full disk leaves the visible files unchanged.</item>
/// <item>The manifest then accepts both the old and the new version of each file as untouched.</item>
/// <item>Each file is renamed into place, and finally the manifest forgets the old versions.</item>
/// </list>
/// </summary>
/// <param name="root">The workspace's full path.</param>
internal sealed class Workspace(string root)
{
    // A kernel saves progress in its notebook's folder. Running the solutions doesn't count.
    private static readonly string[] ProgressSubfolders = ["", Repository.ChallengesFolderName];

    private readonly string _internal = Path.Combine(root, Repository.WorkspaceFolderName);

    /// <summary>Gets a callback that runs before each write, with the file's name. Tests use it to inject failures.</summary>
    public Action<string>? BeforeWrite { get; init; }

    /// <summary>Gets the paths within the workspace of the files to replace with the course's version.</summary>
    public IReadOnlyList<string> ToRenew { get; init; } = [];

    /// <summary>Gets what the learner types in the workspace's folder to update it.</summary>
    public string InitCommand { get; init; } = "fundamentals init";

    /// <summary>Gets a value indicating whether an update has begun to put files here.</summary>
    public bool Exists => File.Exists(ManifestPath);

    private string ManifestPath => Path.Combine(_internal, "workspace.json");

    private string Staging => Path.Combine(_internal, "staging");

    /// <summary>Brings the workspace up to date without overwriting the learner's work.</summary>
    /// <param name="files">The course's files.</param>
    /// <param name="progressFolders">Folders whose solved exercises carry over.</param>
    /// <param name="cancellationToken">Stops the update, unless it's already moving files into place.</param>
    /// <exception cref="UserException">The manifest can't be used, another update is running, or a write failed.</exception>
    public WorkspaceReport Update(
        IReadOnlyList<WorkspaceFile> files, IEnumerable<string> progressFolders, CancellationToken cancellationToken)
    {
        try
        {
            Directory.CreateDirectory(_internal);
            using var exclusive = new FileStream(
                Path.Combine(_internal, "lock"), FileMode.OpenOrCreate, FileAccess.Write, FileShare.None);
            GitGuard.Protect(root);
            var manifest = WorkspaceManifest.Load(ManifestPath);
            files = SharedWorkspace.Adapt(files, root);
            var copies = ToRenew.Count > 0 ? Renewal.SetAside(ToRenew, Plan(files, manifest), root) : [];
            var changes = KeptSolutions.HoldBack(Plan(files, manifest), root);
            Apply(changes, manifest, cancellationToken);

            var warnings = new List<string>();
            var imported = ImportProgress(progressFolders, manifest, warnings);
            string[] allImported = [.. manifest.ImportedProgress, .. imported];
            var advice = changes.Where(change => change.MayNotRun)
                .ToDictionary(change => change.Name, change => Renewal.AdviceFor(change.Name, InitCommand));
            Save(manifest with { Files = Settled(changes, manifest), ImportedProgress = allImported, Advice = advice });
            return new WorkspaceReport(manifest.Files.Count == 0, changes, copies, imported.Count, warnings);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Windows says only that access is denied when a kernel has loaded the file.
            var remedy = OperatingSystem.IsWindows() && e is UnauthorizedAccessException
                ? "Close VS Code or Jupyter if it's using this folder"
                : "Fix the problem";
            throw new UserException(
                [$"Could not update {root}: {e.Message}", $"Your work is safe. {remedy}, then run init again."]);
        }
    }

    // A file that the learner has changed keeps the record of the version that they started from.
    private static Dictionary<string, string[]> Settled(List<FileChange> changes, WorkspaceManifest manifest) => changes
        .Where(change => change.File is not null)
        .ToDictionary(
            change => change.Name,
            change => change.Kind is ChangeKind.Keep or ChangeKind.KeepOutdated or ChangeKind.KeepWithChapter
                ? manifest.FingerprintsOf(change.Name)
                : [change.File!.Fingerprint]);

    private List<FileChange> Plan(IReadOnlyList<WorkspaceFile> files, WorkspaceManifest manifest)
    {
        var wanted = files.ToDictionary(file => file.Name);
        return [.. wanted.Keys.Union(manifest.Files.Keys).Select(name =>
            FileChange.Decide(name, PathOf(name), wanted.GetValueOrDefault(name), manifest.FingerprintsOf(name)))];
    }

    private void Apply(List<FileChange> changes, WorkspaceManifest manifest, CancellationToken cancellationToken)
    {
        var writes = changes.FindAll(change => change.Writes);
        var accepted = new Dictionary<string, string[]>(manifest.Files);
        Directory.CreateDirectory(Staging);
        try
        {
            foreach (var change in writes)
            {
                cancellationToken.ThrowIfCancellationRequested();
                Stage(change.File!);
                accepted[change.Name] = [.. manifest.FingerprintsOf(change.Name), change.File!.Fingerprint];
            }

            Save(manifest with { Files = accepted });
            foreach (var change in writes.Concat(changes.Where(change => change.Kind == ChangeKind.Remove)))
                Commit(change);
        }
        finally
        {
            Directory.Delete(Staging, recursive: true);
        }
    }

    private void Stage(WorkspaceFile file)
    {
        BeforeWrite?.Invoke(file.Name);
        var path = Path.Combine(Staging, file.Name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllBytes(path, file.Content);
    }

    private void Commit(FileChange change)
    {
        BeforeWrite?.Invoke(change.Name);
        var (staged, target) = (Path.Combine(Staging, change.Name), PathOf(change.Name));
        if (change.Kind != ChangeKind.Add && WorkspaceFile.IsNotebook(change.Name))
            BackUp(change.Name);
        if (change.Kind == ChangeKind.Remove)
        {
            File.Delete(target);
            DeleteEmptyFolders(new FileInfo(target).Directory!);
            return;
        }

        Directory.CreateDirectory(Path.GetDirectoryName(target)!);
        AtomicFile.Move(staged, target, overwrite: change.Kind == ChangeKind.Refresh);
    }

    // This stops at the workspace's root at the latest, which holds the manifest's folder.
    private static void DeleteEmptyFolders(DirectoryInfo folder)
    {
        for (; folder.LinkTarget is null && !folder.EnumerateFileSystemInfos().Any(); folder = folder.Parent!)
            folder.Delete();
    }

    // A notebook that is untouched here can still hold work, if it was copied from a checkout that the learner had edited.
    private void BackUp(string name)
    {
        var file = new WorkspaceFile(name, File.ReadAllBytes(PathOf(name)));
        var backup = Path.Combine(_internal, "replaced", Path.ChangeExtension(name, $"{file.Fingerprint[..8]}.ipynb"));
        AtomicFile.Write(backup, file.Content);
    }

    private List<string> ImportProgress(IEnumerable<string> folders, WorkspaceManifest manifest, List<string> warnings)
    {
        var imported = new List<string>();
        var files =
            from folder in folders.Distinct()
            from subfolder in ProgressSubfolders
            select (ProgressFile.In(Path.Combine(folder, subfolder)), ProgressFile.In(Path.Combine(root, subfolder)));
        foreach (var (source, target) in files)
        {
            var (solved, problem) = source.Read();
            if (problem is not null)
                warnings.Add($"{source.Path}: {problem}");
            foreach (var exercise in solved.Except([.. manifest.ImportedProgress, .. imported]).Order(StringComparer.Ordinal))
            {
                if (target.MarkSolved(exercise) is { } failure)
                {
                    warnings.Add($"{target.Path}: {failure}");
                    return imported;
                }

                imported.Add(exercise);
            }
        }

        return imported;
    }

    private void Save(WorkspaceManifest manifest)
    {
        BeforeWrite?.Invoke(Path.GetFileName(ManifestPath));
        manifest.Save(ManifestPath);
    }

    private string PathOf(string name) => Path.GetFullPath(name, root);
}
