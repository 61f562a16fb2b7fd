namespace Fundamentals.Book.Pages;

/// <summary>The files that pages may show: those that really are in the repository, and are not hidden, as .git and .env are.</summary>
internal static class RepositoryFiles
{
    /// <summary>Follows all links on the way to a file, and gives a path without any; null where pages may not show the file.</summary>
    /// <param name="root">The folder of the repository.</param>
    /// <param name="path">The full path of a file that is there.</param>
    public static string? Find(string root, string path)
    {
        // A name that begins with a dot is hidden, and ".." leads out of the repository.
        var inside = Path.GetRelativePath(Real(root), Real(path));
        return Path.IsPathRooted(inside) || inside.Split(Path.DirectorySeparatorChar).Any(name => name.StartsWith('.'))
            ? null
            : Path.Combine(root, inside);
    }

    private static string Real(string path)
    {
        if (Path.GetDirectoryName(path) is not { } folder)
            return path;
        var here = new FileInfo(Path.Combine(Real(folder), Path.GetFileName(path)));
        return here.ResolveLinkTarget(returnFinalTarget: false) is { } target ? Real(target.FullName) : here.FullName;
    }
}
