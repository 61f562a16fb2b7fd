using System.Text.Json.Nodes;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests;

/// <summary>Small executed notebooks, for testing the checks on the chapters' prose.</summary>
internal static class SampleCells
{
    public static NotebookDocument Notebook(params JsonObject[] cells) =>
        NotebookDocument.Parse(NotebookText.Of(cells), "sample.ipynb");

    public static JsonObject Prose(string markdown)
    {
        var cell = NotebookText.Markdown(markdown);
        cell["id"] = "why";
        return cell;
    }

    /// <summary>Creates a code cell whose output has a text form and, optionally, a richer one.</summary>
    public static JsonObject Run(string text, string metadata = "{}", (string Type, JsonNode Content)? picture = null)
    {
        var data = new JsonObject { [MimeBundle.PlainText] = text };
        if (picture is var (type, content))
            data[type] = content;
        var cell = NotebookText.Code("Run()");
        (cell["id"], cell["metadata"]) = ("run", JsonNode.Parse(metadata));
        cell["outputs"] = new JsonArray(
            new JsonObject { ["output_type"] = "display_data", ["metadata"] = new JsonObject(), ["data"] = data });
        return cell;
    }
}
