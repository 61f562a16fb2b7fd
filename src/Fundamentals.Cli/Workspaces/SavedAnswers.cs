using System.Text.Json;
using System.Text.Json.Nodes;
using Fundamentals.Cli.Running;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Workspaces;

/// <summary>The predictions and answers that VS Code saves beside the notebooks. See answers.ts.</summary>
internal static class SavedAnswers
{
    private const string FileName = ".answers.json";
    private const int Version = 1;

    private static readonly JsonSerializerOptions Format = new() { WriteIndented = true };

    /// <summary>Lists the names that have answers in a folder, whether or not those notebooks still exist.</summary>
    /// <exception cref="UserException">The file is damaged or in a newer format.</exception>
    public static List<string> NotebooksIn(string folder) =>
        [.. Read(Path.Combine(folder, FileName)).Select(notebook => notebook.Key)];

    /// <summary>Says whether a notebook has any answers apart from its ticks in rounds.</summary>
    /// <exception cref="UserException">The file is damaged or in a newer format.</exception>
    public static bool HasMoreThanTicks(string notebook) =>
        Read(Path.Combine(Path.GetDirectoryName(notebook)!, FileName))[Path.GetFileName(notebook)] is JsonObject answers
        && !answers.All(IsTick);

    /// <summary>Gives one notebook's answers to a new one in the same folder. Both keep the ticks.</summary>
    /// <exception cref="UserException">The file is damaged or in a newer format.</exception>
    public static void Move(string fromNotebook, string toNotebook)
    {
        var path = Path.Combine(Path.GetDirectoryName(fromNotebook)!, FileName);
        var notebooks = Read(path);
        var name = Path.GetFileName(fromNotebook);
        if (notebooks[name] is not { } answers)
            return;
        notebooks.Remove(name);
        notebooks[Path.GetFileName(toNotebook)] = answers;
        var ticks = (answers as JsonObject ?? []).Where(IsTick)
            .ToDictionary(tick => tick.Key, tick => tick.Value?.DeepClone());
        if (ticks.Count > 0)
            notebooks[name] = new JsonObject(ticks);
        AtomicFile.Write(path, JsonSerializer.SerializeToUtf8Bytes(notebooks.Root, Format));
    }

    private static bool IsTick(KeyValuePair<string, JsonNode?> answer) =>
        answer.Key.StartsWith("round:", StringComparison.Ordinal);

    private static JsonObject Read(string path)
    {
        if (!File.Exists(path))
            return [];
        try
        {
            var file = JsonSerializer.Deserialize<JsonObject>(InputFile.ReadText(path));
            var hasOurVersion = JsonNode.DeepEquals(file?["version"], Version);
            return hasOurVersion && file?["notebooks"] is JsonObject notebooks ? notebooks : throw new JsonException();
        }
        catch (JsonException)
        {
            throw new UserException(
                $"{path} is damaged or from a newer version of the course, so your answers can't move with "
                + "your notebook. Upgrade, or fix or delete that file, then run init again.");
        }
    }
}
