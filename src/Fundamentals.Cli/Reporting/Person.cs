using System.Text.RegularExpressions;

namespace Fundamentals.Cli.Reporting;

/// <summary>What one person has done, according to their exports.</summary>
/// <param name="name">The name of their file, without its extension.</param>
internal sealed partial class Person(string name)
{
    public string Name => name;

    /// <summary>Gets the IDs of the exercises that they have solved.</summary>
    public HashSet<string> Solved { get; } = [];

    /// <summary>Gets their work in each notebook, by <see cref="KeyOf"/>.</summary>
    public Dictionary<string, NotebookWork> Notebooks { get; } = [];

    /// <summary>Gets or sets a value indicating whether they count in rounds, which older books didn't save.</summary>
    public bool SavesRounds { get; set; } = true;

    /// <summary>
    /// Identifies a notebook by the path of its file, its page or a kept copy. The folder doesn't matter, because a
    /// lesson can be copied anywhere.
    /// </summary>
    public static string KeyOf(string path) => KeptCopy().Replace(Path.GetFileNameWithoutExtension(path), "");

    /// <summary>Says whether a path is among the solutions, where work doesn't count.</summary>
    public static bool IsInSolutions(string path) => path.Split('/', '\\').Contains("solutions");

    /// <summary>Gets their work in a notebook, and adds it if it's new.</summary>
    public NotebookWork Open(string key)
    {
        Notebooks.TryAdd(key, new NotebookWork());
        return Notebooks[key];
    }

    /// <summary>Adds the work from another of their exports.</summary>
    public void Add(Person other)
    {
        Solved.UnionWith(other.Solved);
        SavesRounds |= other.SavesRounds;
        foreach (var (key, work) in other.Notebooks)
            Open(key).Add(work);
    }

    [GeneratedRegex(@"-mine(-[0-9]+)?\z", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex KeptCopy();
}
