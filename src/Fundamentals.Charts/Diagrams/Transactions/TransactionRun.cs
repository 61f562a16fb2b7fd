using Fundamentals.Transactions;

namespace Fundamentals.Charts.Diagrams;

/// <summary>A condition that the committed rows should always satisfy.</summary>
internal sealed record RowRule(string Name, Func<IReadOnlyDictionary<string, int>, bool> Holds);

/// <summary>The part of a store's run that fits in a picture, and what was committed at each of its steps.</summary>
internal sealed class TransactionRun
{
    private const int MaxSteps = 24;
    private const int MaxTransactions = 3;
    private const int MaxRows = 3;

    private readonly Dictionary<string, RowVersion> _initial;

    public TransactionRun(MultiVersionStore db, RowRule? rule)
    {
        (Store, Rule) = (db, rule);
        _initial = db.InitialRows.ToDictionary(row => row.Key, StringComparer.Ordinal);
        Transactions = [.. db.Steps.Take(MaxSteps).Select(step => step.Transaction).Distinct().Take(MaxTransactions)];
        Steps = [.. db.Steps.Take(MaxSteps).TakeWhile(step => Transactions.Contains(step.Transaction))];
        var keys = Steps.Select(step => step.Version?.Key).OfType<string>().Union(_initial.Keys).ToList();
        (Keys, HiddenKeys) = ([.. _initial.Keys.Intersect(keys.Take(MaxRows))], [.. keys.Skip(MaxRows)]);
    }

    public MultiVersionStore Store { get; }

    public RowRule? Rule { get; }

    public List<StoreTransaction> Transactions { get; }

    public List<StoreStep> Steps { get; }

    public List<string> Keys { get; }

    public List<string> HiddenKeys { get; }

    /// <summary>Gets the step at which a transaction ends, or the number of steps if it doesn't.</summary>
    public int EndOf(StoreTransaction transaction) =>
        Steps.TakeWhile(step => step.Transaction != transaction || step.Kind < StatementKind.Commit).Count();

    public int BeginOf(StoreTransaction transaction) => Steps.FindIndex(step => step.Transaction == transaction);

    public IEnumerable<RowVersion> VersionsOf(StoreTransaction transaction, StatementKind kind) =>
        Steps.Where(step => step.Transaction == transaction && step.Kind == kind).Select(step => step.Version!);

    /// <summary>Gets a row's committed version just after a step, or its initial one for step -1.</summary>
    public RowVersion Committed(string key, int step) => Steps.Take(step + 1)
        .Where(earlier => earlier.Kind == StatementKind.Commit)
        .SelectMany(commit => VersionsOf(commit.Transaction, StatementKind.Write))
        .LastOrDefault(version => version.Key == key) ?? _initial[key];

    /// <summary>Returns whether a version's writer had committed by the end of a step.</summary>
    public bool IsCommitted(RowVersion version, int step) => version.Writer is null
        || Steps.Take(step + 1).Contains(new StoreStep(version.Writer, StatementKind.Commit, Version: null));

    /// <summary>Returns whether a version was committed and then replaced by another value, both before a step.</summary>
    public bool IsStaleBefore(RowVersion version, int step) =>
        IsCommitted(version, step - 1) && Committed(version.Key, step - 1).Value != version.Value;

    /// <summary>Finds an out-of-date read of a row that a step commits, unless the row was read again since.</summary>
    public RowVersion? OverwrittenRead(int step)
    {
        var transaction = Steps[step].Transaction;
        return Steps[step].Kind != StatementKind.Commit ? null : VersionsOf(transaction, StatementKind.Read)
            .Where(read => read.Writer != transaction)
            .Where(read => VersionsOf(transaction, StatementKind.Write).Any(write => write.Key == read.Key))
            .GroupBy(read => read.Key, (_, reads) => reads.Last())
            .FirstOrDefault(read => IsStaleBefore(read, step));
    }

    public bool BreaksRule(int step) =>
        Rule is not null && !Rule.Holds(_initial.Keys.ToDictionary(key => key, key => Committed(key, step).Value));
}
