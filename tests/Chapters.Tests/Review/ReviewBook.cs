using System.Text.Json.Nodes;
using Fundamentals.Cli.Running;
using static Fundamentals.Tests.Shared.NotebookText;

namespace Chapters.Tests.Review;

/// <summary>Writes live books of small chapters with two core questions and an optional one. B is always right.</summary>
internal static class ReviewBook
{
    private const string AtWork = """
        ## 3. In your service: pools

        Background. In a code review, ask *why?* Then look:

        | Ask | Look for |
        |---|---|
        | How long? | A [timeout](02-b.ipynb) |

        An aside.

        ## Three things to remember

        1. Slow is worse than down.

        ## Check yourself
        """;

    /// <summary>Writes a chapter for each name, and returns the book's folder.</summary>
    public static async Task<string> WriteAsync(TemporaryFolder folder, params string[] names)
    {
        foreach (var name in names)
            folder.Write($"{name}.ipynb", Chapter(name));
        var run = new BookRun(folder.Path, new PlainRunReport(TextWriter.Null), TextWriter.Null, TextWriter.Null)
        {
            Executes = false,
            Engine = Path.Combine(AppContext.BaseDirectory, "Pages", "engine"),
        };
        await run.RunAsync([.. names.Select(name => $"{name}.ipynb")], "book", CancellationToken.None);
        return folder["book"];
    }

    private static string Chapter(string name)
    {
        var experiment = Code("1 + 1");
        (experiment["id"], experiment["execution_count"]) = ("retry-run", 1);
        return Of(
            Markdown($"# Title {name[^1]}\n\n## 1. Timeouts\n\nText.\n\n## 2. Retries\n\n### Exercise 1.1: try"),
            experiment,
            Markdown(AtWork),
            Question("q-first", "retry-run"),
            Question("q-second", "removed-cell"),
            Markdown("## Going deeper\n\n### Jitter"),
            Question("q-optional", "retry-run"));
    }

    private static JsonObject Question(string id, string experiment)
    {
        var cell = QuestionText.Cell(id, QuestionText.Of('B', $"No {id}", $"Yes {id}", "Maybe"));
        cell["metadata"] = new JsonObject { ["experiment"] = experiment };
        return cell;
    }
}
