namespace Fundamentals.Notebooks.Documents;

/// <summary>Files that are replaced as a whole: a reader, or the next run after a crash, never sees half of one.</summary>
public static class AtomicFile
{
    private const int MaxAttempts = 100;
    private const int PauseMs = 20;
    private const int SharingViolation = unchecked((int)0x80070020);

    private static readonly Lock Moving = new();

    /// <summary>Writes a file beside its destination, then moves it there.</summary>
    /// <param name="path">
    /// The destination; its folder is made where it is missing, and an existing file is replaced. Its permissions stay, and
    /// so does a link: what it leads to is replaced.
    /// </param>
    /// <param name="content">The whole content.</param>
    /// <exception cref="IOException">The file cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">The file may not be written.</exception>
    public static void Write(string path, ReadOnlySpan<byte> content)
    {
        ArgumentException.ThrowIfNullOrEmpty(path);
        var target = Destination(path);
        Directory.CreateDirectory(Path.GetDirectoryName(target)!);
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write, BufferSize = 0 };
        if (!OperatingSystem.IsWindows() && File.Exists(target))
            options.UnixCreateMode = File.GetUnixFileMode(target);

        // A name of its own for each, since two may write the same file at once.
        var temporary = $"{target}.{Path.GetRandomFileName()}.tmp";
        try
        {
            using (var file = new FileStream(temporary, options))
                file.Write(content);
            Move(temporary, target, overwrite: true);
        }
        finally
        {
            File.Delete(temporary);
        }
    }

    /// <summary>Gives the full path of the file that is written to under a path: the end of the links, where it is one.</summary>
    /// <param name="path">The path; there need not be a file.</param>
    /// <exception cref="IOException">It is a link that leads back to itself.</exception>
    public static string Destination(string path)
    {
        // The links of a path that is not rooted are followed from the wrong folder.
        var full = Path.GetFullPath(path);
        return Path.Exists(full) && File.ResolveLinkTarget(full, returnFinalTarget: true) is { } end ? end.FullName : full;
    }

    // Windows can't replace a file while a reader, another writer or a virus scanner has it open.
    internal static void Move(string source, string target, bool overwrite)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                // This process's writers take turns, or they could use up each other's attempts.
                lock (Moving)
                    File.Move(source, target, overwrite);
                return;
            }
            catch (Exception e) when (attempt < MaxAttempts && MayBeInUse(e))
            {
                Thread.Sleep(PauseMs);
            }
        }
    }

    private static bool MayBeInUse(Exception error) =>
        OperatingSystem.IsWindows()
        && error is UnauthorizedAccessException or IOException { HResult: SharingViolation };
}
