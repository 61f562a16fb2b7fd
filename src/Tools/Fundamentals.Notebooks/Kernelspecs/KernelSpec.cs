using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Notebooks.Kernelspecs;

/// <summary>The folder that tells Jupyter of a kernel: <c>kernel.json</c>, and here the program itself beside it.</summary>
/// <param name="Folder">The folder's full path.</param>
public sealed record KernelSpec(string Folder)
{
    /// <summary>The name that the notebooks of this project ask for, which is that of the folder.</summary>
    public const string DefaultName = "fundamentals-csharp";

    /// <summary>The name shown where kernels are chosen.</summary>
    public const string DisplayName = "C# (Fundamentals)";

    private const string Product = "Fundamentals";
    private const string ProgramPrefix = "kernel-";
    private const string ProgramFile = "Fundamentals.Kernel.dll";

    // Without this, a name that is there twice is noticed later, by another exception.
    private static readonly JsonDocumentOptions Strict = new() { AllowDuplicateProperties = false };

    /// <summary>Gets the file that Jupyter reads.</summary>
    public string File => Path.Combine(Folder, "kernel.json");

    /// <summary>Gets a value indicating whether there is a kernelspec.</summary>
    public bool Exists => System.IO.File.Exists(File);

    /// <summary>
    /// Gets a value indicating whether the folder may be written to: there is none, or it is empty, or it is of this
    /// product, be it an installation that was broken off.
    /// </summary>
    public bool IsOurs => Exists
        ? ProductOf(File) == Product
        : !Directory.Exists(Folder) || Directory.GetFileSystemEntries(Folder).All(IsProgram);

    /// <summary>
    /// Gets the folders of installed programs, the newest last. A folder of somebody's own may have a name like theirs, but
    /// neither the program in it nor its list of files.
    /// </summary>
    public IReadOnlyList<string> Programs => Directory.Exists(Folder)
        ? [.. Directory.GetDirectories(Folder, ProgramPrefix + "*").Where(IsProgram).OrderBy(Number)]
        : [];

    /// <summary>Gets the folder for the next program: its number is above all that are there.</summary>
    public string NextProgram
    {
        get
        {
            var taken = Directory.Exists(Folder) ? Directory.GetFileSystemEntries(Folder, ProgramPrefix + "*").Select(Number) : [];
            return Path.Combine(Folder, $"{ProgramPrefix}{taken.DefaultIfEmpty(0).Max() + 1}");
        }
    }

    /// <summary>Gets the file of the program in one of their folders.</summary>
    public static string FileOf(string program) => Path.Combine(program, ProgramFile);

    /// <summary>Makes the content of <c>kernel.json</c> (Jupyter client documentation, "Kernel specs").</summary>
    /// <param name="program">How the kernel is started: a program's full path, and its arguments if any.</param>
    /// <param name="files">Files in the folder, which Jupyter's server hands out to its pages, each with the name under which they look for it.</param>
    public string Json(IEnumerable<string> program, params IEnumerable<(string Name, string Path)> files)
    {
        var spec = new JsonObject
        {
            ["argv"] = new JsonArray([.. program, "--connection-file", "{connection_file}"]),
            ["display_name"] = DisplayName,
            ["language"] = "C#",
            ["interrupt_mode"] = "message",
            ["env"] = new JsonObject
            {
                // A kernel that is killed would leave the pipes of debuggers and profilers in the temporary folder.
                ["DOTNET_EnableDiagnostics"] = "0",
                // As much memory (4 MiB, in hexadecimal) for new objects as on a processor with a small cache; with a large
                // one .NET would take 10 MiB more. A project has no setting for it.
                ["DOTNET_GCgen0size"] = "400000",
            },
            ["metadata"] = new JsonObject { ["product"] = Product },
        };
        foreach (var (name, path) in files)
            spec["metadata"]![name] = Path.GetRelativePath(Folder, path).Replace('\\', '/');
        return spec.ToJsonString(new JsonSerializerOptions { WriteIndented = true, IndentSize = 1, Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping }) + "\n";
    }

    private static bool IsProgram(string folder) => Number(folder) > 0 && (InstalledFiles.AreIn(folder) || System.IO.File.Exists(FileOf(folder)));

    private static int Number(string folder) => Path.GetFileName(folder) is var name
        && name.StartsWith(ProgramPrefix, StringComparison.Ordinal)
        && int.TryParse(name.AsSpan(ProgramPrefix.Length), NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0;

    private static string? ProductOf(string file)
    {
        try
        {
            return (JsonNode.Parse(InputFile.ReadText(file), documentOptions: Strict) as JsonObject)?["metadata"] is JsonObject metadata
                && metadata["product"] is JsonValue product && product.TryGetValue<string>(out var name) ? name : null;
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            return null;
        }
    }
}
