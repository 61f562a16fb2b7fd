namespace Fundamentals.Histories;

/// <summary>Reads and writes histories as text.</summary>
public static class HistoryText
{
    private const string Expected = "A history is JSON lines, {\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}, or Jepsen's history.edn or history.txt.";

    /// <summary>Parses a history, detecting its format from the text.</summary>
    /// <param name="text">
    /// The history: JSON, Jepsen's history.edn or history.txt, or the log of early Jepsen versions.
    /// </param>
    /// <param name="source">The input's name in error messages, such as its file name.</param>
    /// <param name="failedCasIsAnswer">
    /// Whether a <c>cas</c> that failed without an error proves that the register held a different value. If false, it
    /// only had no effect. Default: true only for the log of early Jepsen versions.
    /// </param>
    /// <exception cref="HistoryFormatException">The text is not a history; the message names the line.</exception>
    public static History Parse(string text, string source = "history", bool? failedCasIsAnswer = null) =>
        Parse(text, source, failedCasIsAnswer, _ => { });

    /// <summary>Reads a history, letting the caller enforce time and memory limits.</summary>
    /// <param name="text">The history, in any supported format.</param>
    /// <param name="source">Its name in error messages.</param>
    /// <param name="failedCasIsAnswer">Whether a failed <c>cas</c> is a mismatch; null lets the format decide.</param>
    /// <param name="checkpoint">
    /// Called regularly, and before each large allocation with its size in bytes. Throw from it to stop parsing.
    /// </param>
    /// <exception cref="HistoryFormatException">The text is not a history; the message names the line.</exception>
    public static History Parse(string text, string source, bool? failedCasIsAnswer, Action<long> checkpoint)
    {
        ArgumentNullException.ThrowIfNull(text);
        ArgumentException.ThrowIfNullOrEmpty(source);
        ArgumentNullException.ThrowIfNull(checkpoint);
        var progress = new ParseProgress(checkpoint);
        text = Normalize(text, progress);
        var isLog = JepsenTable.IsLog(text);
        var json = !isLog && IsJson(text) ? new JsonDialect() : null;
        var parsed = json is not null ? JsonHistory.Read(text, source, json, progress)
            : isLog ? JepsenTable.ReadLog(text, source, progress)
            : ReadJepsen(text, source, progress);
        var events = LookalikeKeys.Separate(progress.Track(IndependentKeys.Split(parsed, source)));
        if (failedCasIsAnswer ?? isLog)
            events = events.Select(FailedCas.AsAnswer);
        var history = new EventPairing(source, progress.Step).Pair(progress.Track(events));
        return json is null || json.MayEchoArguments(history) ? RepeatedInputs.Forget(history, progress) : history;
    }

    /// <summary>Formats a history as text, with one event per line. Parsing it gives the same operations.</summary>
    /// <param name="history">The history.</param>
    /// <param name="format">The format. Default: JSON lines.</param>
    /// <exception cref="ArgumentException">
    /// The format can't represent the history. For example, a Jepsen log has no keys and no spaces in names. Values
    /// must be null, strings, finite numbers, Booleans, lists or dictionaries.
    /// </exception>
    public static string Write(History history, HistoryFormat format = HistoryFormat.JsonLines)
    {
        ArgumentNullException.ThrowIfNull(history);
        var text = WriteEvents(history, format);
        var keepsTimes = history.HasTimes && format != HistoryFormat.JepsenLog;
        if (ReadBack.FindDifference(history, text, keepsTimes) is not { } difference)
            return text;
        var other = format == HistoryFormat.JsonLines ? HistoryFormat.Edn : HistoryFormat.JsonLines;
        var problem = $"{format} can't represent this history. {difference} Change that name or value, or try {other}.";
        throw new ArgumentException(ErrorText.Shorten(problem), nameof(history));
    }

    private static string WriteEvents(History history, HistoryFormat format)
    {
        var numbersProcesses = !JsonDialect.NeedsNamedClients(history);
        Func<HistoryEvent, object?, string> line = format switch
        {
            HistoryFormat.JsonLines => (item, _) => JsonHistory.Write(item, numbersProcesses),
            HistoryFormat.Edn => (item, _) => EdnHistory.Write(item),
            HistoryFormat.JepsenLog => (item, input) => JepsenTable.Write(FailedCas.OfAnswer(item, input)),
            _ => throw new ArgumentOutOfRangeException(nameof(format), format, "There is no such format."),
        };

        // An empty file is more often a broken recorder, so Parse refuses it.
        if (history.Operations.IsEmpty)
            return "[]\n";
        var text = new StringBuilder();
        foreach (var (item, input) in EventListing.Of(history))
            text.Append(line(item, input)).Append('\n');
        return text.ToString();
    }

    private static bool IsJson(string text) => text.AsSpan().TrimStart("{[ \t\n") is ['"', ..] or ['/', '/' or '*', ..];

    private static string Normalize(string text, ParseProgress progress)
    {
        if (text.StartsWith('\uFEFF') || text.Contains('\r', StringComparison.Ordinal))
            progress.ReserveText(text.Length);
        return text.TrimStart('\uFEFF').Replace("\r\n", "\n").Replace('\r', '\n');
    }

    private static List<HistoryEvent> ReadJepsen(string text, string source, ParseProgress progress)
    {
        var start = text.AsSpan().TrimStart();
        if (start.IsEmpty)
            throw new HistoryFormatException(source, 0, $"is empty. {Expected}");
        if ("{[(#;".Contains(start[0]))
            return EdnHistory.Read(text, source, progress);
        var line = text.AsSpan(0, text.Length - start.Length).Count('\n') + 1;
        var firstLine = progress.Copy(start[..(start.IndexOf('\n') is >= 0 and var end ? end : start.Length)]);
        if (JepsenTable.IsEvent(firstLine))
            return JepsenTable.Read(text, source, progress);
        throw new HistoryFormatException(source, line, firstLine.Contains("jepsen", StringComparison.Ordinal)
            ? "is a line of jepsen.log, whose events may be out of order. Use the history.edn in the same folder."
            : $"is not a history event. {Expected}");
    }
}

/// <summary>The formats for writing a history. Each has one event per line.</summary>
public enum HistoryFormat
{
    /// <summary>JSON lines: <c>{"process":"a","type":"invoke","f":"write","key":"x","value":1,"time":0}</c>.</summary>
    JsonLines,

    /// <summary>Jepsen's maps: <c>{:process 0, :type :invoke, :f :write, :key "x", :value 1}</c>.</summary>
    Edn,

    /// <summary>
    /// The log of early Jepsen versions: <c>INFO jepsen.util - 0 :invoke :write 1</c>. It has no keys or times, and a
    /// failed <c>cas</c> means that the comparison returned false.
    /// </summary>
    JepsenLog,
}

/// <summary>
/// Splits operations into invocations and completions, in history order, each with its operation's input.
/// </summary>
internal static class EventListing
{
    public static IEnumerable<(HistoryEvent Event, object? Input)> Of(History history) => history.Operations
        .SelectMany(operation => new[] { (At: operation.Invoke, operation, Ends: false), (At: operation.Ended, operation, Ends: true) })
        .Where(moment => moment.At != Operation.Never)
        .OrderBy(moment => moment.At)
        .Select(moment => (moment.Ends ? End(moment.operation, history.HasTimes) : Begin(moment.operation, history.HasTimes), moment.operation.Input));

    private static HistoryEvent Begin(Operation operation, bool hasTimes) =>
        new(operation.Process, HistoryEventType.Invoke, operation.Action, operation.Key, operation.Input, hasTimes ? operation.InvokedAt : null);

    private static HistoryEvent End(Operation operation, bool hasTimes) => new(
        operation.Process,
        operation.Outcome switch
        {
            Outcome.Ok => HistoryEventType.Ok,
            Outcome.Failed => HistoryEventType.Fail,
            _ => HistoryEventType.Info,
        },
        operation.Action,
        operation.Key,
        operation.Outcome == Outcome.Ok ? operation.Output : null,
        hasTimes ? operation.ReturnedAt : null);
}
