using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Fundamentals.Notebooks.Display;

namespace Fundamentals.Notebooks.Documents;

/// <summary>Outputs of a cell to and from the notebook format (nbformat 4, "Code cell outputs").</summary>
internal static class NotebookOutputs
{
    /// <summary>Reads one output. An output of an unknown type becomes a warning, so it cannot go unnoticed.</summary>
    public static CellOutput Read(JsonObject json) => MultilineText.Read(json["output_type"]) switch
    {
        "stream" => new StreamOutput(
            MultilineText.Read(json["name"]) == "stderr" ? StreamName.Stderr : StreamName.Stdout,
            MultilineText.Read(json["text"]) ?? string.Empty),
        "display_data" => new DisplayOutput(ReadBundle(json["data"], json["metadata"])),
        "execute_result" => new ResultOutput(ReadBundle(json["data"], json["metadata"])),
        "error" => new ErrorOutput(
            MultilineText.Read(json["ename"]) ?? string.Empty,
            MultilineText.Read(json["evalue"]) ?? string.Empty,
            json["traceback"] is JsonArray lines ? [.. lines.Select(line => MultilineText.Read(line) ?? string.Empty)] : []),
        null => Unreadable("it has no \"output_type\""),
        var type => Unreadable($"its output_type \"{type}\" is unknown"),
    };

    private static StreamOutput Unreadable(string reason) => new(
        StreamName.Stderr, $"A saved output of this cell cannot be shown: {reason}. Run the cell to replace it.\n");

    public static JsonNode Write(CellOutput output, int? executionCount) => output switch
    {
        StreamOutput stream => new JsonObject
        {
            ["output_type"] = "stream",
            ["name"] = stream.Name == StreamName.Stderr ? "stderr" : "stdout",
            ["text"] = MultilineText.Write(stream.Text),
        },
        DisplayOutput display => WriteData("display_data", display.Data),
        ResultOutput result => WriteResult(result, executionCount),
        ErrorOutput error => new JsonObject
        {
            ["output_type"] = "error",
            ["ename"] = error.Name,
            ["evalue"] = error.Message,
            ["traceback"] = new JsonArray([.. error.Traceback.Select(line => JsonValue.Create(line))]),
        },
        ClearOutput => throw new ArgumentException("A notebook file can't store a ClearOutput.", nameof(output)),
    };

    private static JsonObject WriteResult(ResultOutput result, int? executionCount)
    {
        var json = WriteData("execute_result", result.Data);
        json["execution_count"] = executionCount;
        return json;
    }

    private static JsonObject WriteData(string type, MimeBundle bundle)
    {
        var data = new JsonObject();
        foreach (var (mimeType, content) in bundle.Data)
            data[mimeType] = IsLines(mimeType) ? MultilineText.Write(content.GetValue<string>()) : content.DeepClone();
        return new JsonObject { ["output_type"] = type, ["data"] = data, ["metadata"] = new JsonObject(bundle.Metadata.Select(pair => KeyValuePair.Create<string, JsonNode?>(pair.Key, pair.Value.DeepClone()))) };
    }

    // VS Code decodes base64 only from one string. It takes an array for text, and encodes that again when it saves.
    private static bool IsLines(string mimeType)
    {
        var isBinaryImage = mimeType.StartsWith("image/", StringComparison.Ordinal) && mimeType != "image/svg+xml";
        return !isBinaryImage && !MimeBundle.IsJson(mimeType);
    }

    /// <summary>Reads a MIME bundle; an empty one where the node is not an object.</summary>
    public static MimeBundle ReadBundle(JsonNode? node, JsonNode? metadata = null) => new(Read(node, (mimeType, content) =>
        MimeBundle.IsJson(mimeType) ? content?.DeepClone() : MultilineText.Read(content)))
    {
        Metadata = Read(metadata, static (_, content) => content?.DeepClone()),
    };

    private static ImmutableSortedDictionary<string, JsonNode> Read(JsonNode? node, Func<string, JsonNode?, JsonNode?> read)
    {
        var members = ImmutableSortedDictionary.CreateBuilder<string, JsonNode>(StringComparer.Ordinal);
        foreach (var (name, content) in node as JsonObject ?? [])
        {
            if (read(name, content) is { } value)
                members[name] = value;
        }

        return members.ToImmutable();
    }
}
