using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Notebooks.Dependencies;

/// <summary>
/// Which cells mutated the variables of which earlier cells in a run from top to bottom. It is kept in the notebook's
/// metadata, so that the live book can skip cells that only read.
/// </summary>
internal static class MutationRecord
{
    private const string Key = "mutations";
    private const int Version = 1;

    /// <summary>Gets a short hash that changes with a cell's code.</summary>
    public static string HashOf(string code) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(code.ReplaceLineEndings("\n"))).AsSpan(0, 8));

    /// <summary>Reads the record, or returns null if there is none for the notebook's current code.</summary>
    /// <returns>For each mutating cell's ID, the IDs of the cells that it mutated.</returns>
    public static ILookup<string, string>? Read(NotebookDocument notebook)
    {
        if (notebook.Metadata[Key] is not JsonObject record || record["cells"] is not JsonObject cells
            || !JsonNode.DeepEquals(record["version"], Version) || !JsonNode.DeepEquals(record["code"], HashOf(notebook))
            || cells.Any(cell => cell.Value is not JsonArray))
            return null;
        return cells.SelectMany(cell => cell.Value!.AsArray().Select(mutated => (cell.Key, Mutated: $"{mutated}")))
            .ToLookup(pair => pair.Key, pair => pair.Mutated, StringComparer.Ordinal);
    }

    /// <summary>Returns the notebook with a new record. One whose cells have no IDs is returned as it is.</summary>
    /// <param name="notebook">The notebook that ran.</param>
    /// <param name="mutations">For each cell that ran, the positions in that order of the cells that it mutated.</param>
    public static NotebookDocument Write(NotebookDocument notebook, IReadOnlyList<int[]> mutations)
    {
        var ids = notebook.Cells.Where(NotebookRunner.IsRunnable).Select(cell => cell.Id).ToList();
        if (ids.Contains(null))
            return notebook;
        var cells = new JsonObject();
        foreach (var (id, mutated) in ids.Zip(mutations).Where(pair => pair.Second.Length > 0))
            cells[id!] = new JsonArray([.. mutated.Select(position => JsonValue.Create(ids[position]))]);
        return notebook.WithMetadata(Key, new JsonObject { ["version"] = Version, ["code"] = HashOf(notebook), ["cells"] = cells });
    }

    private static string HashOf(NotebookDocument notebook) =>
        HashOf(string.Concat(notebook.Cells.Where(NotebookRunner.IsRunnable).Select(cell => $"{cell.Id} {HashOf(cell.Source)}\n")));
}
