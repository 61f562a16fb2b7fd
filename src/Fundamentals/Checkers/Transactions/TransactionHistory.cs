namespace Fundamentals.Transactions;

/// <summary>
/// The transactions that clients ran against a database of lists: what each one read and appended, how it ended, and
/// the order in which they began and ended. Record one with <see cref="TransactionRecorder"/> or parse a file.
/// </summary>
public sealed class TransactionHistory
{
    private const int MaxShownValues = 8;

    internal TransactionHistory()
    {
    }

    /// <summary>Gets the number of transactions, whatever their outcome.</summary>
    public int Count => Rows.Count;

    /// <summary>Gets the number of transactions that committed.</summary>
    public int CommittedCount { get; internal set; }

    /// <summary>Gets the number of transactions that certainly aborted.</summary>
    public int AbortedCount { get; internal set; }

    /// <summary>Gets the number of transactions whose outcome the client never learned.</summary>
    public int UnknownCount => Count - CommittedCount - AbortedCount;

    // Flat tables that refer to each other by index keep a million transactions within a few hundred megabytes.
    internal List<Row> Rows { get; } = [];

    internal List<Step> Steps { get; } = [];

    internal List<Element> Elements { get; } = [];

    /// <summary>Gets the results of all reads, back to back, as indexes into <see cref="Elements"/>.</summary>
    internal List<int> ReadResults { get; } = [];

    internal List<ListValue> Keys { get; } = [];

    internal List<ListValue> Processes { get; } = [];

    /// <summary>Parses a list-append history in Elle's EDN or JSON format.</summary>
    /// <param name="text">The events, one after another or in one vector.</param>
    /// <param name="source">The name to use in error messages, such as the file's.</param>
    /// <exception cref="HistoryFormatException">The text is not such a history. The message names the line.</exception>
    public static TransactionHistory Parse(string text, string source = "history") =>
        Read(new StringReader(text), source);

    /// <summary>Reads a list-append history without holding its text in memory.</summary>
    /// <param name="reader">The events, in Elle's EDN or JSON format.</param>
    /// <param name="source">The name to use in error messages, such as the file's.</param>
    /// <param name="checkpoint">
    /// Called regularly, and before each large allocation with its size in bytes. Throw from it to stop reading.
    /// </param>
    /// <exception cref="HistoryFormatException">The text is not such a history. The message names the line.</exception>
    public static TransactionHistory Read(TextReader reader, string source, Action<long>? checkpoint = null)
    {
        ArgumentNullException.ThrowIfNull(reader);
        ArgumentException.ThrowIfNullOrEmpty(source);
        return new ElleReader(reader, source, checkpoint ?? (_ => { })).Read();
    }

    /// <summary>Returns the history in Elle's JSON format, one event per line, as <c>check</c> reads it.</summary>
    public string ToJsonLines() => ElleWriter.Write(this);

    /// <summary>Counts the transactions by outcome.</summary>
    public override string ToString() => $"{Count} transaction{(Count == 1 ? string.Empty : "s")} "
        + $"({CommittedCount} committed, {AbortedCount} aborted, {UnknownCount} unknown)";

    internal string NameOf(int transaction) => Rows[transaction].Name ?? $"T{transaction + 1}";

    internal string KeyName(int key) => Keys[key].Name;

    internal IEnumerable<int> StepsOf(int transaction) =>
        Enumerable.Range(Rows[transaction].FirstStep, Rows[transaction].StepCount);

    internal ReadOnlySpan<int> ResultOf(Step read) =>
        System.Runtime.InteropServices.CollectionsMarshal.AsSpan(ReadResults).Slice(read.First, read.Count);

    /// <summary>Describes a read as <c>x = [1 2]</c>. A long list keeps its end, where reads differ.</summary>
    internal string ShowRead(int step)
    {
        var result = ResultOf(Steps[step]);
        var shown = result[Math.Max(0, result.Length - MaxShownValues)..].ToArray().Select(id => Elements[id].Value);
        var ellipsis = result.Length > MaxShownValues ? "… " : string.Empty;
        return $"{KeyName(Steps[step].Key)} = [{ellipsis}{string.Join(' ', shown)}]";
    }

    /// <summary>A transaction. <c>Invoked</c> and <c>Ended</c> are positions among the events, or -1.</summary>
    internal record struct Row(int Process, string? Name, int Line, int Invoked, int CommitsBeforeStart)
    {
        public Outcome Outcome { get; set; } = Outcome.Unknown;

        public int Ended { get; set; } = -1;

        /// <summary>Gets or sets how many commits were acknowledged before this one. Valid if it committed.</summary>
        public int CommitRank { get; set; }

        public int FirstStep { get; set; }

        public int StepCount { get; set; }

        public readonly int EndStep => FirstStep + StepCount;
    }

    /// <summary>An append of the element <c>First</c>, or a read whose result is a slice of the read results.</summary>
    internal readonly record struct Step(bool IsAppend, int Key, int First = 0, int Count = 0);

    /// <summary>A value in one key's list, with the transaction and step that appended it, or -1 if none did.</summary>
    internal readonly record struct Element(int Key, ListValue Value, int Writer = -1, int Step = -1);
}
