namespace Fundamentals.Book.Pages;

/// <summary>The source files of the project that a file belongs to.</summary>
internal static class ProjectFiles
{
    private static readonly string[] NotSource = ["bin", "obj"];

    // A link may lead out of the project, or in a circle.
    private static readonly EnumerationOptions WithoutLinks = new() { RecurseSubdirectories = true, AttributesToSkip = FileAttributes.ReparsePoint };

    /// <summary>Finds the nearest folder above a file that holds a project, or null if there is none.</summary>
    /// <param name="path">The file's full path.</param>
    public static string? FolderOf(string path)
    {
        var folder = new FileInfo(path).Directory;
        while (folder is not null && folder.GetFiles("*.csproj").Length == 0)
            folder = folder.Parent;
        return folder?.FullName;
    }

    /// <summary>Lists the source files below a project's folder.</summary>
    public static IEnumerable<string> In(string folder) => Directory.GetFiles(folder, "*.cs", WithoutLinks)
        .Where(file => !Path.GetRelativePath(folder, file).Split(Path.DirectorySeparatorChar).Any(NotSource.Contains))
        .Order(StringComparer.Ordinal);
}
