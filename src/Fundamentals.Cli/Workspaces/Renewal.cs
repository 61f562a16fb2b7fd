using Fundamentals.Cli.Running;

namespace Fundamentals.Cli.Workspaces;

/// <summary>Makes room for the course's version of a notebook or script, by keeping the learner's beside it.</summary>
internal static class Renewal
{
    public const string Option = "--renew";

    /// <summary>Tells whether a file can be renewed. A copy of a shop's file would break its build.</summary>
    public static bool AppliesTo(string name) => Path.GetExtension(name) is ".ipynb" or ".csx";

    /// <summary>Explains why a kept file may not compile, and what to do. The engine adds this to the errors.</summary>
    /// <param name="name">The file's path within the workspace.</param>
    /// <param name="initCommand">What to type in the workspace's folder to run <c>init</c>.</param>
    public static string AdviceFor(string name, string initCommand) =>
        $"Your {name} is from an earlier version of the course, so it may name something that has been removed.\n"
        + "To get the new version beside yours, close the notebook and run this in your workspace's folder:\n"
        + $"{initCommand} {Option} {name}";

    /// <summary>
    /// Renames the learner's versions, with their answers, as kept-versions.ts does, and returns the new names.
    /// </summary>
    /// <param name="names">The files to renew, by their paths within the workspace.</param>
    /// <param name="changes">What the update would do otherwise.</param>
    /// <param name="root">The workspace's full path.</param>
    /// <exception cref="UserException">A name isn't the course's, or the answers can't be read.</exception>
    public static List<string> SetAside(IReadOnlyList<string> names, List<FileChange> changes, string root)
    {
        var chosen = names.Select(name => Find(name, changes, root)).Distinct().ToList();
        var renames = chosen
            .Where(change => HoldsWork(change, root))
            .ToDictionary(change => change.Name, change => UnusedNameFor(change.Name, root));
        foreach (var (name, copy) in renames)
        {
            File.Move(Path.Combine(root, name), Path.Combine(root, copy));
            SavedAnswers.Move(Path.Combine(root, name), Path.Combine(root, copy));
        }

        return [.. renames.Values];
    }

    // Answering a question leaves the notebook itself untouched.
    private static bool HoldsWork(FileChange change, string root)
    {
        var path = Path.Combine(root, change.Name);
        return change.Kind is ChangeKind.Keep or ChangeKind.KeepOutdated
            || (File.Exists(path) && SavedAnswers.HasMoreThanTicks(path));
    }

    private static bool HasAnswers(string path) =>
        SavedAnswers.NotebooksIn(Path.GetDirectoryName(path)!).Contains(Path.GetFileName(path));

    private static FileChange Find(string typed, List<FileChange> changes, string root)
    {
        var name = Path.GetRelativePath(root, Path.Combine(root, typed)).Replace('\\', '/');
        return changes.Find(change => change.Name == name && change.File is not null && AppliesTo(name))
            ?? throw new UserException($"{Option}: '{typed}' isn't one of the course's notebooks or scripts. "
                + "Give its path within the workspace, such as 02-cap.ipynb or setup.csx.");
    }

    private static string UnusedNameFor(string name, string root)
    {
        var (stem, extension) = (Path.ChangeExtension(name, null), Path.GetExtension(name));
        var copy = $"{stem}-mine{extension}";
        for (var number = 2; IsTaken(Path.Combine(root, copy)); number++)
            copy = $"{stem}-mine-{number}{extension}";
        return copy;
    }

    // The answers of a deleted copy wait for it to come back from the trash.
    private static bool IsTaken(string path) => Path.Exists(path) || HasAnswers(path);
}
