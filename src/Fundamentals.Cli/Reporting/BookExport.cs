using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Reporting;

/// <summary>Reads the JSON file that the book exports. See FrontEnd/saved-work/data/backup.ts.</summary>
internal static partial class BookExport
{
    private const string Format = "distributed-systems-fundamentals-work";

    /// <summary>Adds a file's work to a person, and returns a hash that a copy of the file shares.</summary>
    /// <exception cref="ExportException">The file isn't an export, or is damaged.</exception>
    public static byte[] Read(string path, Person person)
    {
        SavedJson.RequireSize(new FileInfo(path).Length);
        var text = InputFile.ReadText(path);
        SavedJson.Read(text, "it", export => AddWork(export, person));
        return SHA256.HashData(Encoding.UTF8.GetBytes(text));
    }

    private static void AddWork(JsonElement export, Person person)
    {
        if (!HasOurFormat(export))
            throw ExportException.NotAnExport();
        export.RequireVersion();
        person.Solved.UnionWith(export.Solved());
        person.SavesRounds = export.TryGetProperty("rounds", out _);
        foreach (var cell in export.Items("cells"))
        {
            if (cell.GetProperty("work").TryGetProperty("guess", out var guess))
                WorkOn(cell, person)?.AddGuess(cell.Text("cell"), guess.Text());
        }

        foreach (var answer in export.Items("answers"))
        {
            var picks = answer.GetProperty("picks").Picks();
            WorkOn(answer, person)?.AddAnswer(answer.Text("key"), answer.Text("revision"), picks);
        }

        foreach (var tick in export.Items("rounds"))
        {
            var work = WorkOn(tick, person);
            var rounds = tick.Text("feat") switch
            {
                "won" => work?.Won,
                "fixed" => work?.Fixed,
                _ => throw new FormatException(),
            };
            rounds?.Add(tick.Text("cell"));
        }
    }

    private static bool HasOurFormat(JsonElement json) =>
        json.ValueKind == JsonValueKind.Object
        && json.TryGetProperty("format", out var format)
        && format.ToString() == Format;

    private static NotebookWork? WorkOn(JsonElement entry, Person person)
    {
        var page = DatedPage().Replace(entry.Text("page"), "${chapter}.html");
        return Person.IsInSolutions(page) ? null : person.Open(Person.KeyOf(page));
    }

    // See FrontEnd/saved-work/data/dated-pages.ts.
    [GeneratedRegex(@"\Areleases/(?<chapter>[^/]+)-\d{4}-\d\d-\d\d\.html\z", RegexOptions.NonBacktracking)]
    private static partial Regex DatedPage();
}
