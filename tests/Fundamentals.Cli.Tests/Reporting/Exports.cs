using System.IO.Compression;
using System.Text.Json;

namespace Fundamentals.Cli.Tests.Reporting;

/// <summary>A folder of small exports.</summary>
internal sealed class Exports : IDisposable
{
    public TemporaryFolder Folder { get; } = new();

    public static object Guess(string cell, string guess, string page = "payout.html") =>
        new { page, cell, work = new { guess } };

    public static object Tick(string cell, string feat = "won", string page = "payout.html") =>
        new { page, cell, panel = 0, feat };

    /// <summary>Writes NAME.json. A field that isn't given is left out, as in an earlier release.</summary>
    public string AddBook(
        string name, string[]? solved = null, object[]? cells = null, object[]? answers = null, object[]? rounds = null)
    {
        var export = new Dictionary<string, object?>
        {
            ["format"] = "distributed-systems-fundamentals-work",
            ["version"] = 1,
            ["solved"] = solved ?? [],
            ["cells"] = cells ?? [],
            ["answers"] = answers,
            ["rounds"] = rounds,
            ["bookmark"] = new { page = "payout.html", section = name },
        };
        var fields = export.Where(field => field.Value is not null).ToDictionary();
        return Folder.Write($"{name}.json", JsonSerializer.Serialize(fields));
    }

    /// <summary>Writes NAME.zip, with files by their paths within the workspace.</summary>
    public string AddEditor(string name, params (string Path, string Text)[] files)
    {
        using var archive = ZipFile.Open(Folder[$"{name}.zip"], ZipArchiveMode.Create);
        foreach (var (path, text) in files.Append((".fundamentals/workspace.json", "{}")))
        {
            using var writer = new StreamWriter(archive.CreateEntry($"my-course/{path}").Open());
            writer.Write(text);
        }

        return Folder[$"{name}.zip"];
    }

    public void Dispose() => Folder.Dispose();
}
