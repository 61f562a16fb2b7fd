using System.Net;
using System.Text;
using Fundamentals.Charts;
using Fundamentals.Exercises.Challenges;

namespace Fundamentals.Exercises;

/// <summary>
/// The HTML of what checks, hints and progress say. Text takes the page's own colour, so that it is readable on light
/// and dark pages; a status has a sign and a word beside its colour.
/// </summary>
internal static class ExerciseHtml
{
    // Traces are aligned with spaces, and VS Code's output area doesn't give <code> a monospaced font by itself.
    private const string CodeStyle = "white-space:pre-wrap;font-family:ui-monospace,Menlo,Consolas,monospace";

    public static string Of(CheckResult result)
    {
        var html = new StringBuilder()
            .Append($"""<div role="status" style="border-left:4px solid {Color(result.Status)};padding:4px 12px">""")
            .Append($"<strong>{StatusText.Icon(result.Status)} {StatusText.Word(result.Status)}</strong>: ")
            .Append(Name(result.ExerciseId, result.Title))
            .Append($"""<div style="margin:4px 0">{Message(result)}</div>""");
        List<Row> rows = [new("tried", result.Tried)];
        if (result.Harm is null)
            rows.AddRange(new Row("expected", result.Expected), new Row("got", result.Got));
        if (result.Log is null)
            rows.Add(new("printed", result.Printed));
        rows.RemoveAll(row => row.Value is null);
        if (rows.Count > 0)
            html.Append($"<table>{string.Concat(rows.Select(TableRow))}</table>");

        html.Append(result.Costs is { } costs ? Table(costs) : "");
        html.Append(Note(result.Note)).Append(OfferHints(result.HintCall)).Append("</div>");
        var log = result.Log is null ? "" : LogHtml.Of(result.Log) + FoldPrinted(result.Printed);
        var diagram = result.Diagram is null ? "" : DiagramHtml.Of(result.Diagram);
        html.Append(diagram).Append(log);
        return html.Append(result.Failure?.Replay is { } replay ? ReplayHtml.Of(replay) : "").ToString();
    }

    public static string Of(Hint hint) =>
        $"<details><summary>Hint {hint.Level} of {Hint.Levels} for {Name(hint.ExerciseId, hint.Title)}</summary>"
        + $"<p>{Encode(hint.Text)}</p></details>";

    public static string Of(ChapterProgress progress)
    {
        var optional = progress.Optional.Any() ? StatusText.OptionalHeading + List(progress.Optional) : "";
        var lists = List(progress.CorePath) + optional;
        return $"<div><strong>{Encode(progress.Summary)}</strong>{lists}{Note(progress.Problem)}</div>";
    }

    private static string Message(CheckResult result)
    {
        var message = Encode(result.Message);
        if (result.Harm is null)
            return message;
        if (result.BrokenRule is { } rule)
            message = message.Replace(Encode(rule), "", StringComparison.Ordinal);
        var damage = Encode(result.Harm.Sentence);
        return message.Replace(damage, $"<div><b>{damage}</b></div>", StringComparison.Ordinal);
    }

    // The log has the prints too, but shortens them.
    private static string FoldPrinted(string? printed) => printed is null
        ? ""
        : "<details><summary>What this run printed</summary>"
            + $"""<div style="{CodeStyle}">{Encode(printed)}</div></details>""";

    private static string TableRow(Row row) =>
        $"""<tr><th scope="row" style="text-align:left;vertical-align:top;padding-right:12px">{row.Name}</th>"""
        + $"""<td style="text-align:left"><code style="{CodeStyle}">{Encode(row.Value!)}</code></td></tr>""";

    private static string Table(IReadOnlyList<string[]> rows)
    {
        var body = rows.Skip(1).Select(row => $"<tr>{Cells("td", row)}</tr>");
        return $"<table><thead><tr>{Cells("th", rows[0])}</tr></thead><tbody>{string.Concat(body)}</tbody></table>";

        static string Cells(string tag, string[] row) =>
            string.Concat(row.Select(text => $"""<{tag} style="text-align:left">{Encode(text)}</{tag}>"""));
    }

    private static string List(IEnumerable<ExerciseProgress> exercises)
    {
        var items =
            from exercise in exercises
            let word = StatusText.Word(exercise.Status).ToLowerInvariant()
            select $"<li>{StatusText.Icon(exercise.Status)} {Name(exercise.Id, exercise.Title)} ({word})</li>";
        return $"<ul>{string.Concat(items)}</ul>";
    }

    // A challenge's stages are numbered in order. An exercise's number is only an ID, which the plain text keeps.
    private static string Name(string id, string title) => Encode(id.StartsWith('C') ? $"{id} {title}" : title);

    private static string Note(string? note) => note is null ? string.Empty : $"<p><em>Note: {Encode(note)}</em></p>";

    private static string OfferHints(string? call) => call is null
        ? string.Empty
        : $"""<div style="margin:4px 0">{StatusText.OfferHints($"<code>{Encode(call)}</code>")}</div>""";

    private static string Encode(string text) => WebUtility.HtmlEncode(text);

    // The palette of the pictures: green, vermilion, orange, and a grey that shows on white and on dark.
    private static string Color(CheckStatus status) => status switch
    {
        CheckStatus.Solved => "#009e73",
        CheckStatus.Wrong => "#d55e00",
        CheckStatus.CannotSimulate => "#e69f00",
        _ => "#808080",
    };

    private readonly record struct Row(string Name, string? Value);
}
