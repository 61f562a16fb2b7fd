namespace Fundamentals.Notebooks.Documents;

/// <summary>Lets a notebook import the course's <c>setup.csx</c> from any folder of a workspace.</summary>
internal static class SetupScript
{
    private const string Name = "setup.csx";
    private const string WorkspaceMark = ".fundamentals";

    /// <summary>Returns the path of an import, or of the workspace's script if it names a missing setup.csx.</summary>
    /// <param name="imported">The full path that the directive names.</param>
    /// <param name="folder">The folder of the notebook or script that has the directive.</param>
    public static string Resolve(string imported, string folder)
    {
        if (Path.GetFileName(imported) != Name || File.Exists(imported))
            return imported;
        for (var above = new DirectoryInfo(folder); above is not null; above = above.Parent)
        {
            if (Directory.Exists(Path.Combine(above.FullName, WorkspaceMark)))
                return Path.Combine(above.FullName, Name);
        }

        return imported;
    }
}
