using System.Text.Encodings.Web;
using System.Text.Json;

namespace Fundamentals.Transactions;

/// <summary>Writes a history as Elle's JSON, one event per line.</summary>
internal static class ElleWriter
{
    public static string Write(TransactionHistory history)
    {
        var events = Enumerable.Range(0, history.Count)
            .SelectMany(id => new[] { (At: history.Rows[id].Invoked, id), (At: history.Rows[id].Ended, id) })
            .Where(item => item.At >= 0)
            .OrderBy(item => item.At);
        var text = new StringBuilder();
        foreach (var (index, transaction) in events)
        {
            var row = history.Rows[transaction];
            var type = index == row.Invoked ? "invoke" : row.Outcome switch
            {
                Outcome.Ok => "ok",
                Outcome.Failed => "fail",
                _ => "info",
            };
            var steps = history.StepsOf(transaction).Select(step => Step(history, history.Steps[step], type == "ok"));
            text.Append($"{{\"index\":{index},\"process\":{Json(history.Processes[row.Process])},\"type\":\"{type}\"")
                .Append(row.Name is null ? null : $",\"name\":{Quote(row.Name)}")
                .Append($",\"f\":\"txn\",\"value\":[{string.Join(',', steps)}]}}\n");
        }

        return text.ToString();
    }

    private static string Step(TransactionHistory history, TransactionHistory.Step step, bool hasResult)
    {
        var key = Json(history.Keys[step.Key]);
        if (step.IsAppend)
            return $"[\"append\",{key},{Json(history.Elements[step.First].Value)}]";
        var values = history.ResultOf(step).ToArray().Select(element => Json(history.Elements[element].Value));
        return hasResult ? $"[\"r\",{key},[{string.Join(',', values)}]]" : $"[\"r\",{key},null]";
    }

    private static string Json(ListValue value) => value.Text is null ? value.Bare : Quote(value.Text);

    private static string Quote(string text) =>
        $"\"{JsonEncodedText.Encode(text, JavaScriptEncoder.UnsafeRelaxedJsonEscaping)}\"";
}
