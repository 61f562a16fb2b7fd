using System.Text;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Workspaces;

/// <summary>What an update does with a file.</summary>
internal enum ChangeKind
{
    /// <summary>The file already matches the course.</summary>
    None,

    /// <summary>The file is missing and will be written.</summary>
    Add,

    /// <summary>The file is untouched, and the course has a different version.</summary>
    Refresh,

    /// <summary>The file is untouched and no longer part of the course.</summary>
    Remove,

    /// <summary>The learner has worked in the file, and the course has nothing newer.</summary>
    Keep,

    /// <summary>The learner has worked in the file, so it misses the course's newer version.</summary>
    KeepOutdated,

    /// <summary>The file has the solutions to a chapter that is kept, so it stays at that chapter's edition.</summary>
    KeepWithChapter,
}

/// <summary>The decision for one file.</summary>
/// <param name="Name">Its path within the workspace.</param>
/// <param name="Kind">What happens to it.</param>
/// <param name="File">The course's version, or null if the course no longer has one.</param>
internal sealed record FileChange(string Name, ChangeKind Kind, WorkspaceFile? File)
{
    /// <summary>Gets a value indicating whether the course's version is written.</summary>
    public bool Writes => Kind is ChangeKind.Add or ChangeKind.Refresh;

    /// <summary>Gets a value indicating whether an earlier version of a notebook or script is kept.</summary>
    public bool MayNotRun => Kind == ChangeKind.KeepOutdated && Renewal.AppliesTo(Name);

    /// <summary>Compares the file on disk with the course's version and with what was written earlier.</summary>
    /// <param name="name">Its path within the workspace.</param>
    /// <param name="path">Its full path.</param>
    /// <param name="wanted">The course's version, or null.</param>
    /// <param name="recorded">The fingerprints that mark it as untouched.</param>
    public static FileChange Decide(string name, string path, WorkspaceFile? wanted, string[] recorded)
    {
        if (!Path.Exists(path))
            return new(name, wanted is null ? ChangeKind.None : ChangeKind.Add, wanted);
        var onDisk = Read(name, path);
        var current = onDisk is null ? [] : FingerprintsOf(onDisk);
        var isUntouched = WorkspaceFile.IsInternal(name) ? onDisk is not null : current.Intersect(recorded).Any();
        if (wanted is null)
            return new(name, isUntouched ? ChangeKind.Remove : ChangeKind.Keep, wanted);

        var edition = wanted.ReadEdition();
        var hasEdition = edition is not null && edition == onDisk?.ReadEdition();
        if (current.Contains(wanted.Fingerprint))
            return new(name, edition is null || hasEdition ? ChangeKind.None : ChangeKind.Refresh, wanted);
        if (isUntouched)
            return new(name, ChangeKind.Refresh, wanted);

        // A notebook's edition stays true when VS Code or the learner replaces the file, unlike the manifest.
        var startedFromWanted = edition is null ? recorded.Contains(wanted.Fingerprint) : hasEdition;
        return new(name, startedFromWanted ? ChangeKind.Keep : ChangeKind.KeepOutdated, wanted);
    }

    // Null for anything that init can't have written: a folder, a link or a file that can't be read.
    private static WorkspaceFile? Read(string name, string path)
    {
        try
        {
            return new FileInfo(path) switch
            {
                { Exists: false } or { LinkTarget: not null } => null,
                { Length: 0 } => new WorkspaceFile(name, []),
                _ => new WorkspaceFile(name, InputFile.ReadBytes(path)),
            };
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    // The course writes UTF-8 with LF. Git on Windows turns that into CRLF, and some editors add a byte order mark,
    // neither of which counts as work.
    private static string[] FingerprintsOf(WorkspaceFile file)
    {
        if (WorkspaceFile.IsInternal(file.Name))
            return [file.Fingerprint];
        try
        {
            var text = InputFile.Decode(file.Content, file.Name).Replace("\r\n", "\n", StringComparison.Ordinal);
            var plain = Encoding.UTF8.GetBytes(text);
            return plain.SequenceEqual(file.Content)
                ? [file.Fingerprint]
                : [file.Fingerprint, new WorkspaceFile(file.Name, plain).Fingerprint];
        }
        catch (IOException)
        {
            // It isn't text, as with a picture.
            return [file.Fingerprint];
        }
    }
}
