namespace Fundamentals.Transactions;

/// <summary>
/// Records list-append transactions, from any number of threads. The order of the calls that begin and end them is
/// the history's real-time order, so begin a transaction before its first request and end it after its last response.
/// </summary>
public sealed class TransactionRecorder
{
    private readonly List<(RunningTransaction Transaction, Outcome? Outcome)> _events = [];
    private readonly Dictionary<string, int> _usesByName = new(StringComparer.Ordinal);
    private int _count;

    /// <summary>Gets what was recorded so far. Transactions that are still running have an unknown outcome.</summary>
    /// <exception cref="HistoryFormatException">
    /// A process ran two transactions at once, or a value was appended to the same key twice.
    /// </exception>
    public TransactionHistory History
    {
        get
        {
            var builder = new TransactionHistoryBuilder("history", _ => { });
            lock (Lock)
            {
                foreach (var (transaction, outcome) in _events)
                {
                    if (outcome is null)
                        builder.Invoke(transaction.Process, transaction.Name, transaction.Steps, line: 0);
                    else
                        builder.Complete(transaction.Process, outcome.Value, transaction.Steps, line: 0);
                }
            }

            return builder.History;
        }
    }

    internal Lock Lock { get; } = new();

    /// <summary>Records the start of a transaction.</summary>
    /// <param name="name">
    /// Its name in reports. The default is T1, T2 and so on. A repeated name gets a number, as in "Ann #2".
    /// </param>
    /// <param name="process">The client session, which runs one transaction at a time. The default is the name.</param>
    /// <exception cref="ArgumentException">A name is blank, or the process has the reserved name "nemesis".</exception>
    public RunningTransaction Begin(string? name = null, string? process = null)
    {
        if (name is not null)
            ArgumentException.ThrowIfNullOrWhiteSpace(name);
        if (process is not null)
            ArgumentException.ThrowIfNullOrWhiteSpace(process);
        if (ElleReader.IsNemesis(process ?? name))
            throw new ArgumentException("History files reserve the process name 'nemesis'.", nameof(process));
        lock (Lock)
        {
            _count++;
            name ??= $"T{_count}";
            var uses = _usesByName[name] = _usesByName.GetValueOrDefault(name) + 1;
            var transaction = new RunningTransaction(this, uses == 1 ? name : $"{name} #{uses}", process ?? name);
            _events.Add((transaction, null));
            return transaction;
        }
    }

    internal void AddCompletion(RunningTransaction transaction, Outcome outcome) => _events.Add((transaction, outcome));
}

/// <summary>
/// A transaction that <see cref="TransactionRecorder.Begin"/> started. Once it has ended, every method throws
/// <see cref="InvalidOperationException"/>. If it never ends, its outcome is unknown.
/// </summary>
public sealed class RunningTransaction
{
    private readonly TransactionRecorder _recorder;
    private bool _hasEnded;

    internal RunningTransaction(TransactionRecorder recorder, string name, string process) =>
        (_recorder, Name, Process) = (recorder, name, ListValue.Of(process).AsNumberIfPossible());

    /// <summary>Gets the transaction's name in reports.</summary>
    public string Name { get; }

    internal ListValue Process { get; }

    internal StepList Steps { get; } = new();

    /// <summary>Records a read and the whole list that it returned.</summary>
    /// <param name="key">An integer or a string.</param>
    /// <param name="values">The list's integers or strings, oldest first, one by one or as any sequence.</param>
    /// <exception cref="ArgumentException">The key or a value is neither an integer nor a string.</exception>
    public RunningTransaction Read(object key, params IEnumerable<object> values)
    {
        ArgumentNullException.ThrowIfNull(values);

        // An int[] is not an IEnumerable<object>, so it arrives as a single value.
        var list = new ValueList(values);
        var items = list is [ValueList inner] ? inner : list;
        return Add(isAppend: false, key, [.. items.Select(item => ToValue(item, nameof(values)))]);
    }

    /// <summary>Records an append. Call it before the request, which may take effect even if it fails.</summary>
    /// <param name="key">An integer or a string.</param>
    /// <param name="value">An integer or a string that no other append to this key uses.</param>
    /// <exception cref="ArgumentException">The key or the value is neither an integer nor a string.</exception>
    public RunningTransaction Append(object key, object value) =>
        Add(isAppend: true, key, [ToValue(value, nameof(value))]);

    /// <summary>Records that the database acknowledged the commit.</summary>
    public void Commit() => End(Outcome.Ok);

    /// <summary>Records that the transaction was rolled back and will never take effect.</summary>
    public void Abort() => End(Outcome.Failed);

    /// <summary>Records that the client doesn't know the outcome, for example because the commit timed out.</summary>
    public void Unknown() => End(Outcome.Unknown);

    private static ListValue ToValue(object? value, string parameter) =>
        ToExactValue(value, parameter).AsNumberIfPossible();

    private static ListValue ToExactValue(object? value, string parameter) => ValueList.Normalize(value) switch
    {
        long number => new ListValue(number),
        string text => ListValue.Of(text),
        var other => throw new ArgumentException(
            $"Keys and values must be integers or strings, but this is {ValueList.Show(other)}.", parameter),
    };

    private RunningTransaction Add(bool isAppend, object key, ListValue[] values)
    {
        lock (_recorder.Lock)
        {
            RequireRunning();
            Steps.Steps.Add((isAppend, ToExactValue(key, nameof(key)), Steps.Values.Count, values.Length));
            Steps.Values.AddRange(values);
            return this;
        }
    }

    private void End(Outcome outcome)
    {
        lock (_recorder.Lock)
        {
            RequireRunning();
            _hasEnded = true;
            _recorder.AddCompletion(this, outcome);
        }
    }

    private void RequireRunning()
    {
        if (_hasEnded)
            throw new InvalidOperationException($"{Name} has already ended. Begin a new transaction for a retry.");
    }
}
