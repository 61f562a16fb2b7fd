namespace Fundamentals.Notebooks.Session;

/// <summary>What a C# session starts with.</summary>
public sealed record SessionOptions
{
    /// <summary>
    /// Gets the folder that relative paths in <c>#r</c>, <c>#load</c> and <c>#!import</c> start from, and the process's
    /// current folder while a cell runs. Default: the current folder.
    /// </summary>
    public string WorkingDirectory { get; init; } = Environment.CurrentDirectory;

    /// <summary>
    /// Gets what answers <c>Console.ReadLine</c>: given a prompt, and whether what is typed must not be seen, it returns the
    /// line typed. Default: null, and reading
    /// fails with an error that says input is not available here.
    /// </summary>
    public Func<string, bool, string>? ReadLine { get; init; }

    /// <summary>
    /// Gets a value indicating whether the user can run a cell without running the ones above it, as in Jupyter. If so,
    /// an error about an unknown name suggests running them. Default: false.
    /// </summary>
    public bool CellsCanBeSkipped { get; init; }

    /// <summary>Gets the notebook's full path, if it's known, for finding its <see cref="FileAdvice"/>.</summary>
    internal string? NotebookPath { get; init; }

    /// <summary>Gets what selects the library files to load even if the host has its own copy.</summary>
    internal Predicate<string>? PrefersFile { get; init; }

    /// <summary>Gets whether the front end can play an attack, which then needs no still picture.</summary>
    internal bool TakesClicks { get; init; }
}
