using System.Text.Json.Nodes;
using Fundamentals.Exercises;
using Microsoft.DotNet.Interactive.Formatting;
using static Fundamentals.Tests.Shared.NotebookText;

namespace Chapters.Tests.Pages.ChapterShape;

/// <summary>A small executed chapter with folded scaffolding, questions and "Going deeper".</summary>
internal static class SampleChapter
{
    private const string Figure = """
        { "data": [{ "type": "scatter", "x": [1, 2, 3], "y": [2, 1, 4] }], "layout": { "title": { "text": "Lag" } } }
        """;

    /// <param name="lastOption">Option C of the first question, whose right option is B.</param>
    public static string Text(string lastOption)
    {
        JsonObject[] cells =
        [
            Markdown("# Quorums\n\nA sample.\n\n## Reads\n\nThis cell builds the cluster."),
            Cell("cluster", "var replicas = 3;", output: null, "hide-input"),
            Markdown("This one draws it.<span class=\"editor-only\"> Run it first.</span>"),
            Cell("drawing", "\"Three replicas\"", Output("text/plain", "Three replicas"), "hide-input"),
            Markdown("**Predict.** Is `R < 2` *ever* enough?"),
            Predicted(Cell("enough", "replicas > 5", Output("text/plain", "False"))),
            Markdown("## Check yourself"),
            QuestionText.Cell("q-read", QuestionText.Of('B', "Read one `replica`.", "Read two.", lastOption)),
            QuestionText.Cell("q-write", QuestionText.Of('A', "Write two.", "Write one.", "Write none.")),
            Markdown("## Going deeper\n\nThese sections are optional."),
            Markdown("### Lag\n\nReplicas fall behind."),
            Cell("lag", "var lagMs = 12;", Chart()),
            Markdown("### Repair\n\nAnti-entropy compares replicas.\n\n**Predict.** Does the lag grow?"),
            Cell("repair", "lagMs + 1", Chart()),
            Markdown("It shrinks.\n\n#### Exercise: find the dropped messages\n\nList them."),
            Cell("exercise", "Chapter00.DroppedMessages.Check(Find)", Output("text/html", Verdict()), "exercise"),
            Markdown("### Build it: a store\n\nWrite your own."),
            Markdown("## Solutions and progress\n\nSee [the lag](#lag) again."),
            Cell("last", "replicas + lagMs", Output("text/plain", "15")),
        ];
        foreach (var (index, cell) in cells.Where(cell => cell.ContainsKey("outputs")).Index())
            cell["execution_count"] = index + 1;
        return Of(cells);
    }

    public static JsonObject Cell(string id, string source, JsonObject? output, params string[] tags)
    {
        var cell = Code(source, tags);
        cell["id"] = id;
        if (output is not null)
            cell["outputs"] = new JsonArray(output);
        return cell;
    }

    public static JsonObject Predicted(JsonObject cell)
    {
        cell["metadata"]!["guesses"] = new JsonArray("yes", "no");
        cell["metadata"]!["answer"] = new JsonObject { ["choice"] = "no", ["evidence"] = new JsonArray("False") };
        return cell;
    }

    public static JsonObject Output(string type, JsonNode content) => new()
    {
        ["output_type"] = "display_data",
        ["metadata"] = new JsonObject(),
        ["data"] = new JsonObject { [type] = content },
    };

    private static JsonObject Chart() => Output("application/vnd.plotly.v1+json", JsonNode.Parse(Figure)!);

    // A real verdict, because the stylesheet finds the offer of a hint by its structure.
    private static string Verdict()
    {
        ExerciseFormatter.Register();
        return Chapter00.DroppedMessages.Check(_ => []).ToDisplayString(HtmlFormatter.MimeType);
    }
}
