using System.Runtime.InteropServices.JavaScript;
using System.Runtime.Versioning;
using Fundamentals.Notebooks.Language.Editing;

[assembly: SupportedOSPlatform("browser")]

namespace Fundamentals.Browser;

/// <summary>What the worker of a page calls, and what it is told.</summary>
internal static partial class Engine
{
    private static BrowserSession? Session;

    /// <summary>Starts the session.</summary>
    /// <param name="libraries">The files of all libraries that were loaded.</param>
    /// <param name="name">What tells this session from others that the page had before: ids on the page begin with it.</param>
    /// <param name="progress">Which exercises are solved, as <see cref="Progress"/> gave it; null if nobody knows.</param>
    [JSExport]
    public static async Task StartAsync(string[] libraries, string name, string? progress) =>
        Session = await BrowserSession.StartAsync(libraries, name, progress);

    /// <summary>Runs a cell. To be called once the one before has ended.</summary>
    /// <param name="run">The number of this run, under which its outputs go out.</param>
    /// <param name="cell">What the cell is called in errors.</param>
    /// <param name="code">Its text.</param>
    /// <param name="keep">How many of the cells so far to keep, or -1 for all.</param>
    /// <param name="usings">The namespaces that the cells above import.</param>
    /// <param name="watch">The positions of the cells to check for mutations.</param>
    /// <returns>Whether it ran to its end.</returns>
    [JSExport]
    public static Task<bool> RunAsync(int run, string cell, string code, int keep, string[] usings, int[] watch) =>
        Session!.RunAsync(new RunRequest(run, cell, code, keep, usings, watch));

    /// <summary>Calls the function behind a cell's controls. To be called while no cell runs.</summary>
    /// <param name="control">The ID that <see cref="Controls"/> reported.</param>
    /// <param name="names">The controls' names.</param>
    /// <param name="positions">The label that each is at.</param>
    /// <returns>The new panel, as HTML.</returns>
    [JSExport]
    public static string Move(string control, string[] names, string[] positions) =>
        Session!.Move(control, names.Zip(positions).ToDictionary(StringComparer.Ordinal));

    /// <summary>Answers a question about code without running it.</summary>
    /// <param name="name">The kind of question.</param>
    /// <param name="input">Its details, as JSON.</param>
    /// <returns>The answer, as JSON.</returns>
    [JSExport]
    public static string Query(string name, string input) => Queries.Answer(name, input, Session!.Editor);

    [JSImport("output", "worker")]
    internal static partial void Output(int run, string html, string? id);

    [JSImport("update", "worker")]
    internal static partial void Update(string id, string html);

    [JSImport("clear", "worker")]
    internal static partial void Clear();

    [JSImport("status", "worker")]
    internal static partial void Status(string? text);

    [JSImport("unsupported", "worker")]
    internal static partial void Unsupported(string reason);

    [JSImport("mutated", "worker")]
    internal static partial void Mutated(int position);

    [JSImport("controls", "worker")]
    internal static partial void Controls(string id);

    [JSImport("progress", "worker")]
    internal static partial void Progress(string text);

    private static void Main()
    {
        // The worker calls.
    }
}
