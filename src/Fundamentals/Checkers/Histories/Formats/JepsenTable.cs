using System.Text.RegularExpressions;

namespace Fundamentals.Histories;

/// <summary>
/// Reads Jepsen's tabular history.txt, which has one event per line. Early versions logged the same rows after <c>INFO
/// jepsen.util - </c>, mixed with other log lines. Nemesis events are skipped.
/// </summary>
internal static partial class JepsenTable
{
    public static bool IsLog(string text) =>
        text.Contains("jepsen.util", StringComparison.Ordinal) && LogEntry().IsMatch(text);

    public static bool IsEvent(string line) => Event().IsMatch(line);

    public static List<HistoryEvent> ReadLog(string text, string source, ParseProgress progress) =>
        Read(text, source, progress, line => line.Contains("jepsen.util", StringComparison.Ordinal));

    public static List<HistoryEvent> Read(string text, string source, ParseProgress progress) =>
        Read(text, source, progress, line => line.Length > 0);

    /// <summary>Formats an event as a log line.</summary>
    public static string Write(HistoryEvent item)
    {
        if (item.Key is not null)
        {
            var problem = $"Jepsen's log has no keys, and the {item.Action} of {item.Process} is on key {item.Key}.";
            throw new ArgumentException(ErrorText.Shorten($"{problem} Write EDN or JSON lines."), nameof(item));
        }

        return $"INFO  jepsen.util - {item.Process}\t:{item.Type.ToString().ToLowerInvariant()}\t:{item.Action}\t{EdnHistory.Write(item.Value)}";
    }

    private static List<HistoryEvent> Read(
        string text, string source, ParseProgress progress, Func<string, bool> isEvent)
    {
        var events = new List<HistoryEvent>();
        var number = 0;
        foreach (var range in text.AsSpan().Split('\n'))
        {
            number++;
            var line = progress.Copy(text.AsSpan(range).TrimEnd());
            if (isEvent(line) && Read(line, source, number, progress) is { } item)
                events.Add(item);
        }

        return events;
    }

    private static HistoryEvent? Read(string line, string source, int number, ParseProgress progress)
    {
        var start = LogEntry().Match(line).Length;
        var item = Event().Match(line[start..]);
        if (!item.Success)
            throw new HistoryFormatException(source, number, $"has '{line[start..]}'; expected PROCESS :invoke|:ok|:fail|:info :ACTION VALUE.", start + 1);
        if (item.Groups["process"].Value == EventPairing.Nemesis)
            return null;
        var value = item.Groups["value"];
        var (content, end) = value.Length > 0 ? EdnReader.ReadOne(line, start + value.Index, source, number, progress) : (null, line.Length);
        var type = Enum.Parse<HistoryEventType>(item.Groups["type"].Value, ignoreCase: true);
        return new HistoryEvent(item.Groups["process"].Value, type, item.Groups["f"].Value, null, content, null, number)
        {
            HasReason = end < line.Length || content is not ValueList,
        };
    }

    [GeneratedRegex(@"^INFO\s+jepsen\.util\s+-\s+", RegexOptions.Multiline | RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant, 1000)]
    private static partial Regex LogEntry();

    [GeneratedRegex(@"^\s*:?(?<process>\S+)\s+:(?<type>invoke|ok|fail|info)\s+:?(?<f>\S+)\s*(?<value>.*)$", RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant, 1000)]
    private static partial Regex Event();
}
