using System.Text.Json;
using Fundamentals.Notebooks.Language.Editing;

namespace Fundamentals.Kernel.Editor;

/// <summary>Answers <c>EditorQueries</c> in FrontEnd/vscode/contract.ts.</summary>
/// <remarks>The browser downloads all the code that <see cref="Queries"/> can reach, so these are kept apart.</remarks>
internal static class EditorQueries
{
    /// <summary>Answers one of VS Code's own queries, or else one that it shares with the book.</summary>
    public static JsonElement Answer(string name, JsonElement input, Lazy<CellEditor> editor)
    {
        return name switch
        {
            "format" => ToJson(CellFormatter.Format(Code())),
            "findUsings" => ToJson(editor.Value.FindUsings(Above(), Code(), Position())),
            _ => JsonElement.Parse(Queries.Answer(name, input.GetRawText(), editor)),
        };

        string[] Above() => input.GetProperty("above").Deserialize<string[]>()!;
        string Code() => input.GetProperty("code").GetString()!;
        int Position() => input.GetProperty("position").GetInt32();
    }

    private static JsonElement ToJson<T>(T answer) =>
        JsonSerializer.SerializeToElement(answer, JsonSerializerOptions.Web);
}
