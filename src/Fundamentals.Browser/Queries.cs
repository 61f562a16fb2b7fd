using System.Text.Json;
using System.Text.Json.Serialization;
using Fundamentals.Notebooks.Dependencies;

namespace Fundamentals.Browser;

/// <summary>Answers the questions that are listed under <c>Queries</c> in the book's contract.ts.</summary>
internal static class Queries
{
    /// <summary>Answers one. Both the input and the result are JSON.</summary>
    /// <exception cref="ArgumentException">There is no query with this name.</exception>
    public static string Answer(string name, string input)
    {
        using var document = JsonDocument.Parse(input);
        var code = document.RootElement.GetProperty("code").GetString()!;
        return name switch
        {
            "analyze" => JsonSerializer.Serialize(CellAnalyzer.Analyze(code), ContractJson.Default.CellAnalysis),
            _ => throw new ArgumentException($"The engine has no query named {name}.", nameof(name)),
        };
    }
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(CellAnalysis))]
internal sealed partial class ContractJson : JsonSerializerContext;
