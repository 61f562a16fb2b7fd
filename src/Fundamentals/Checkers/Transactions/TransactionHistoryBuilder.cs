using System.Runtime.InteropServices;
using static Fundamentals.Transactions.TransactionHistory;

namespace Fundamentals.Transactions;

/// <summary>Pairs invocations with their completions, and numbers the processes, keys and list elements.</summary>
/// <param name="source">The history's name in error messages.</param>
/// <param name="checkpoint">Receives the size in bytes of each table that is about to be allocated.</param>
internal sealed class TransactionHistoryBuilder(string source, Action<long> checkpoint)
{
    private const int BytesPerDictionaryEntry = 44;

    private readonly Dictionary<ListValue, int> _processes = [];
    private readonly Dictionary<ListValue, int> _keys = [];
    private readonly Dictionary<ElementKey, int> _elements = [];
    private readonly Dictionary<int, int> _runningByProcess = [];
    private readonly List<(int First, int Count)> _lastReadByKey = [];
    private int _events;
    private int _line;

    public TransactionHistory History { get; } = new();

    /// <summary>Begins a transaction. If it has no steps yet, its completion supplies them.</summary>
    public void Invoke(ListValue process, string? name, StepList steps, int line)
    {
        _line = line;
        var (processId, transaction) = (Number(_processes, History.Processes, process), History.Count);
        if (!_runningByProcess.TryAdd(processId, transaction))
        {
            throw Error($"process {process.Bare} begins a transaction while {Describe(_runningByProcess[processId])} "
                + "is still running; a process runs one transaction at a time.");
        }

        Add(History.Rows, new Row(processId, name, line, _events++, History.CommittedCount));
        AddSteps(transaction, steps);
    }

    public void Complete(ListValue process, Outcome outcome, StepList steps, int line)
    {
        _line = line;
        if (!_processes.TryGetValue(process, out var id) || !_runningByProcess.Remove(id, out var transaction))
            throw Error($"process {process.Bare} ends a transaction without a matching invoke.");
        ref var row = ref CollectionsMarshal.AsSpan(History.Rows)[transaction];
        (row.Outcome, row.Ended) = (outcome, _events++);
        if (row.StepCount == 0)
            AddSteps(transaction, steps);
        if (outcome == Outcome.Failed)
            History.AbortedCount++;
        if (outcome != Outcome.Ok)
            return;
        row.CommitRank = History.CommittedCount++;
        AddResults(transaction, steps);
    }

    private void AddSteps(int transaction, StepList steps)
    {
        ref var row = ref CollectionsMarshal.AsSpan(History.Rows)[transaction];
        (row.FirstStep, row.StepCount) = (History.Steps.Count, steps.Steps.Count);
        foreach (var (isAppend, keyName, first, _) in steps.Steps)
        {
            var key = Number(_keys, History.Keys, keyName);
            var element = isAppend ? AddAppend(transaction, key, steps.Values[first]) : 0;
            Add(History.Steps, new Step(isAppend, key, element));
        }
    }

    private int AddAppend(int transaction, int key, ListValue value)
    {
        var element = ElementOf(key, value);
        if (History.Elements[element].Writer is >= 0 and var earlier)
        {
            throw Error($"{History.NameOf(transaction)} appends {value} to {History.KeyName(key)}, which "
                + $"{Describe(earlier)} already did. The checker must know which append a read saw, "
                + "so use a new value for every append to a key, also in a retry.");
        }

        History.Elements[element] = new Element(key, value, transaction, History.Steps.Count);
        return element;
    }

    private void AddResults(int transaction, StepList completed)
    {
        var row = History.Rows[transaction];
        if (completed.Steps.Count != row.StepCount)
            throw Mismatch(transaction, $"it has {completed.Steps.Count} steps instead of {row.StepCount}");
        for (var i = 0; i < row.StepCount; i++)
        {
            var (isAppend, key, first, count) = completed.Steps[i];
            var step = History.Steps[row.FirstStep + i];
            if (isAppend != step.IsAppend || key != History.Keys[step.Key]
                || (isAppend && completed.Values[first] != History.Elements[step.First].Value))
            {
                throw Mismatch(transaction, $"step {i + 1} differs");
            }

            if (isAppend)
                continue;
            History.Steps[row.FirstStep + i] = step with { First = History.ReadResults.Count, Count = count };
            AddResult(step.Key, CollectionsMarshal.AsSpan(completed.Values).Slice(first, count));
        }
    }

    // A read mostly repeats the key's previous read, and comparing with that is much faster than hashing.
    private void AddResult(int key, ReadOnlySpan<ListValue> values)
    {
        while (_lastReadByKey.Count <= key)
            Add(_lastReadByKey, default);
        var (first, count) = _lastReadByKey[key];
        _lastReadByKey[key] = (History.ReadResults.Count, values.Length);
        var elements = CollectionsMarshal.AsSpan(History.Elements);
        var (same, shared) = (0, Math.Min(count, values.Length));
        while (same < shared && elements[History.ReadResults[first + same]].Value == values[same])
            Add(History.ReadResults, History.ReadResults[first + same++]);
        foreach (var value in values[same..])
            Add(History.ReadResults, ElementOf(key, value));
    }

    private int ElementOf(int key, ListValue value)
    {
        ref var element = ref Find(_elements, new ElementKey(key, value), out var exists);
        if (!exists)
            element = Add(History.Elements, new Element(key, value));
        return element;
    }

    private int Number(Dictionary<ListValue, int> numbers, List<ListValue> values, ListValue value)
    {
        ref var number = ref Find(numbers, value, out var exists);
        if (!exists)
            number = Add(values, value);
        return number;
    }

    private ref int Find<TKey>(Dictionary<TKey, int> numbers, TKey key, out bool exists)
        where TKey : struct
    {
        if (numbers.Count == numbers.Capacity && !numbers.ContainsKey(key))
            checkpoint(2L * numbers.Count * BytesPerDictionaryEntry);
        return ref CollectionsMarshal.GetValueRefOrAddDefault(numbers, key, out exists);
    }

    private int Add<T>(List<T> table, T item)
    {
        if (table.Count == table.Capacity)
            checkpoint(2L * table.Count * Unsafe.SizeOf<T>());
        table.Add(item);
        return table.Count - 1;
    }

    private string Describe(int transaction) => History.Rows[transaction].Line is > 0 and var line
        ? $"{History.NameOf(transaction)} (line {line})"
        : History.NameOf(transaction);

    private HistoryFormatException Mismatch(int transaction, string difference) => Error(
        $"the completion of {Describe(transaction)} does not match its invoke: {difference}. "
        + "An ok event repeats the transaction's steps, with the results of the reads filled in.");

    private HistoryFormatException Error(string problem) => new(source, _line, problem);

    private readonly record struct ElementKey(int Key, ListValue Value);
}
