using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Fundamentals.Cli.Running;

namespace Fundamentals.Cli.Reporting;

/// <summary>
/// Reads the archive that VS Code exports, without unpacking it or opening its notebooks. See export.ts and answers.ts
/// in FrontEnd/vscode/extension.
/// </summary>
internal static class EditorExport
{
    private const string Manifest = $"{Repository.WorkspaceFolderName}/workspace.json";
    private const string ProgressName = ".progress.json";
    private const string AnswersName = ".answers.json";

    /// <summary>Adds a file's work to a person, and returns a hash that a copy of the file shares.</summary>
    /// <exception cref="ExportException">The file isn't an export, or is damaged.</exception>
    public static byte[] Read(string path, Person person)
    {
        try
        {
            using var archive = ZipFile.OpenRead(path);
            AddWork(archive, person);
            var listing = archive.Entries.Select(entry => $"{entry.FullName} {entry.Crc32}");
            return SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', listing)));
        }
        catch (InvalidDataException)
        {
            throw ExportException.Damaged("it can't be unzipped");
        }
    }

    private static void AddWork(ZipArchive archive, Person person)
    {
        if (!archive.Entries.Any(entry => entry.FullName.EndsWith(Manifest, StringComparison.Ordinal)))
            throw ExportException.NotAnExport();
        var saved = archive.Entries
            .Where(entry => entry.Name is ProgressName or AnswersName && !Person.IsInSolutions(entry.FullName))
            .ToList();
        SavedJson.RequireSize(saved.Sum(entry => (double)entry.Length));
        foreach (var entry in saved)
        {
            using var reader = new StreamReader(entry.Open());
            SavedJson.Read(reader.ReadToEnd(), entry.FullName, file =>
            {
                file.RequireVersion();
                if (entry.Name == ProgressName)
                    person.Solved.UnionWith(file.Solved());
                else
                    AddAnswers(file, person);
            });
        }
    }

    private static void AddAnswers(JsonElement file, Person person)
    {
        // A kept copy, such as 02-cap-mine.ipynb, has the first attempts, and sorts before its chapter.
        var notebooks = file.GetProperty("notebooks").EnumerateObject();
        foreach (var notebook in notebooks.OrderBy(each => each.Name, StringComparer.Ordinal))
        {
            foreach (var cell in notebook.Value.EnumerateObject())
                AddCell(cell.Name, cell.Value, person.Open(Person.KeyOf(notebook.Name)));
        }
    }

    private static void AddCell(string key, JsonElement saved, NotebookWork work)
    {
        if (saved.TryGetProperty("guess", out var guess))
            work.AddGuess(key, guess.Text());
        if (saved.TryGetProperty("picks", out var revisions))
        {
            foreach (var revision in revisions.EnumerateObject())
                work.AddAnswer(key, revision.Name, revision.Value.Picks());
        }

        if (key.Split(':') is not ["round", var round, _])
            return;
        if (IsSet(saved, "won"))
            work.Won.Add(round);
        if (IsSet(saved, "fixed"))
            work.Fixed.Add(round);
    }

    private static bool IsSet(JsonElement tick, string feat) =>
        tick.TryGetProperty(feat, out var value) && value.GetBoolean();
}
