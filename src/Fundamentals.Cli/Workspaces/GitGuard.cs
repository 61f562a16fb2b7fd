using System.Text;
using Fundamentals.Cli.Commands;
using Fundamentals.Cli.Running;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Workspaces;

/// <summary>
/// Protects a workspace inside a clone from <c>git clean -xfd</c>, by giving it an empty repository of its own.
/// The clone's Git skips a nested repository, and within the workspace, Git refuses to clean a bare one.
/// </summary>
internal static class GitGuard
{
    private const string Wildcards = @"*?[\";

    private const string Config = """
        # This empty repository keeps "git clean" from deleting your work, here or from the clone around it.
        # To put your work under version control, run "git init" in the workspace's folder.
        [core]
            repositoryformatversion = 0
            bare = true

        """;

    /// <summary>Protects a workspace that is inside a clone, unless it already has a repository.</summary>
    /// <param name="root">The workspace's full path.</param>
    public static void Protect(string root)
    {
        var repository = Path.Combine(root, ".git");
        var isLinkedRepository = File.Exists(repository);
        if (isLinkedRepository || CloneAround(root) is not { } clone)
            return;
        Exclude(root, clone);

        // Git takes any folder with these three entries for a repository. Some tools don't copy empty folders.
        Directory.CreateDirectory(Path.Combine(repository, "objects"));
        Directory.CreateDirectory(Path.Combine(repository, "refs"));
        WriteIfMissing(Path.Combine(repository, "config"), Config);
        WriteIfMissing(Path.Combine(repository, "HEAD"), "ref: refs/heads/main\n");
    }

    private static string? CloneAround(string folder) => Path.GetDirectoryName(folder) switch
    {
        null => null,
        var parent => new Repository(parent).IsCheckout ? parent : CloneAround(parent),
    };

    // "git add -A" fails on a nested repository without a commit, and .gitignore has only the default workspace.
    private static void Exclude(string root, string clone)
    {
        var name = Path.GetRelativePath(clone, root).Replace(Path.DirectorySeparatorChar, '/');
        if (name == InitCommand.DefaultFolderName || !Directory.Exists(Path.Combine(clone, ".git")))
            return;
        var list = Path.Combine(Directory.CreateDirectory(Path.Combine(clone, ".git", "info")).FullName, "exclude");
        var escaped = name.Select(letter => Wildcards.Contains(letter) ? $@"\{letter}" : $"{letter}");
        var pattern = $"/{string.Concat(escaped)}/";
        if (!File.Exists(list) || !File.ReadLines(list).Contains(pattern))
            File.AppendAllText(list, $"\n{pattern}\n");
    }

    private static void WriteIfMissing(string path, string text)
    {
        if (!File.Exists(path))
            AtomicFile.Write(path, Encoding.UTF8.GetBytes(text));
    }
}
