namespace Fundamentals.Notebooks.Kernelspecs;

/// <summary>The files that an installation wrote to a folder. A list in the folder names them, so that these go again and nothing else.</summary>
public static class InstalledFiles
{
    private const string ListName = "installed-files.txt";

    private static readonly EnumerationOptions All = new() { RecurseSubdirectories = true, AttributesToSkip = FileAttributes.ReparsePoint };

    /// <summary>Tells whether an installation made a folder.</summary>
    public static bool AreIn(string folder) => File.Exists(Path.Combine(folder, ListName));

    /// <summary>Makes a folder to install to, with an empty list; false where another installation has it.</summary>
    public static bool TryBegin(string folder)
    {
        Directory.CreateDirectory(folder);
        try
        {
            using var list = File.Open(Path.Combine(folder, ListName), FileMode.CreateNew);
            return true;
        }
        catch (IOException) when (AreIn(folder))
        {
            return false;
        }
    }

    /// <summary>Lists all that is in a folder now.</summary>
    public static void Record(string folder) => File.WriteAllLines(Path.Combine(folder, ListName), FilesIn(folder));

    /// <summary>
    /// Removes what is on the list, and the folders that are empty then. Where nothing is on it, the installation was broken
    /// off, and where there is none, it was one of an earlier version: then all of the folder goes.
    /// </summary>
    public static void Remove(string folder)
    {
        var list = new FileInfo(Path.Combine(folder, ListName));
        if (!list.Exists || list.Length == 0)
        {
            Directory.Delete(folder, recursive: true);
            return;
        }

        // The list goes last: what cannot be deleted now can be the next time.
        var recorded = File.ReadAllLines(list.FullName).ToHashSet(StringComparer.Ordinal);
        foreach (var file in FilesIn(folder).Where(recorded.Contains).OrderBy(file => file == ListName))
            File.Delete(Path.Combine(folder, file));
        foreach (var inner in Directory.GetDirectories(folder, "*", All).Append(folder).OrderByDescending(path => path.Length))
        {
            if (Directory.GetFileSystemEntries(inner).Length == 0)
                Directory.Delete(inner);
        }
    }

    private static string[] FilesIn(string folder) =>
        [.. Directory.GetFiles(folder, "*", All).Select(file => Path.GetRelativePath(folder, file))];
}
