using System.Text.Json;
using System.Text.Json.Serialization;
using Fundamentals.Notebooks.Dependencies;

namespace Fundamentals.Notebooks.Language.Editing;

/// <summary>Answers the questions that are listed under <c>Queries</c> in FrontEnd/contract.ts.</summary>
internal static class Queries
{
    /// <summary>Answers one. Both the input and the result are JSON.</summary>
    /// <exception cref="ArgumentException">There is no query with this name.</exception>
    public static string Answer(string name, string input, Lazy<CellEditor> editor)
    {
        using var document = JsonDocument.Parse(input);
        var query = document.RootElement;
        var json = ContractJson.Default;
        return name switch
        {
            "analyze" => JsonSerializer.Serialize(CellAnalyzer.Analyze(Code()), json.CellAnalysis),
            "prepare" => editor.Value.Prepare(Above(), IsSet("forDiagnostics")) ? "true" : "false",
            "diagnose" => JsonSerializer.Serialize(
                editor.Value.Diagnose(Above(), Code()), json.IReadOnlyListEditorDiagnostic),
            "complete" => JsonSerializer.Serialize(
                editor.Value.Complete(Above(), Code(), Position(), IsSet("withHelp"))!, json.Suggestions),
            "hover" => JsonSerializer.Serialize(
                editor.Value.Hover(Above(), Code(), Position())!, json.HoverHelp),
            "define" => JsonSerializer.Serialize(
                editor.Value.Define(Above(), Code(), Position(), query.GetProperty("sources").GetString())!, json.Definition),
            "signatures" => JsonSerializer.Serialize(
                editor.Value.Signatures(Above(), Code(), Position())!, json.SignatureHelp),
            _ => throw new ArgumentException($"The engine has no query named {name}.", nameof(name)),
        };

        string Code() => query.GetProperty("code").GetString()!;
        bool IsSet(string flag) => query.TryGetProperty(flag, out var value) && value.GetBoolean();
        int Position() => query.GetProperty("position").GetInt32();
        string[] Above() => [.. query.GetProperty("above").EnumerateArray().Select(cell => cell.GetString()!)];
    }
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(CellAnalysis))]
[JsonSerializable(typeof(IReadOnlyList<EditorDiagnostic>))]
[JsonSerializable(typeof(Suggestions))]
[JsonSerializable(typeof(Definition))]
[JsonSerializable(typeof(HoverHelp))]
[JsonSerializable(typeof(SignatureHelp))]
internal sealed partial class ContractJson : JsonSerializerContext;
