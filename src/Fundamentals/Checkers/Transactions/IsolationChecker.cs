namespace Fundamentals.Transactions;

/// <summary>
/// Checks a list-append history against an isolation level, with the method of Kingsbury and Alvaro, "Elle: Inferring
/// Isolation Anomalies from Experimental Observations" (VLDB 2020).
/// </summary>
/// <remarks>
/// <see cref="ListOrders"/> recovers the order of each key's appends from the reads. <see cref="DependencyGraph"/>
/// turns those orders into dependencies between transactions, and <see cref="CycleSearch"/> finds the cycles that the
/// level forbids. All three take linear time. For snapshot isolation, <see cref="UnreadAppendSearch"/> then looks for
/// a valid order of the appends that nobody read.
/// </remarks>
public static class IsolationChecker
{
    private const int MaxTextbookTransactions = 10;

    /// <summary>Decides whether a database at this isolation level could have produced the history.</summary>
    /// <param name="history">The transactions. Every list starts empty.</param>
    /// <param name="model">The isolation level.</param>
    /// <param name="limits">When to give up. The default is no limit.</param>
    /// <returns>A report, which is undecided if a limit was reached or no transaction committed.</returns>
    public static IsolationReport Check(
        TransactionHistory history,
        IsolationModel model = IsolationModel.StrictSerializable,
        CheckLimits? limits = null)
    {
        ArgumentNullException.ThrowIfNull(history);
        if (!Enum.IsDefined(model))
            throw new ArgumentOutOfRangeException(nameof(model), model, "There is no such isolation level.");
        var limit = new SearchLimit(limits ?? new CheckLimits());
        if (history.CommittedCount == 0)
            return new(model, []) { UndecidedReason = "no transaction committed, so there is nothing to check" };

        var found = new AnomalyCollector(history);
        try
        {
            FindAnomalies(history, model, found, limit);
        }
        catch (LimitReachedException)
        {
            return found.IsEmpty
                ? new(model, []) { UndecidedReason = limit.Reached }
                : new(model, found.ToAnomalies()) { Warning = "a limit was reached, so there may be other anomalies." };
        }

        var warning = found.IsEmpty && HasUninformativeReads(history)
            ? "no read returned a value, so this verdict says little about the system."
            : null;
        return new(model, found.ToAnomalies()) { Warning = warning };
    }

    // In a textbook example every read may be empty. In a longer run, the recorder probably dropped the results.
    private static bool HasUninformativeReads(TransactionHistory history) => history.ReadResults.Count == 0
        && (history.CommittedCount > MaxTextbookTransactions || !history.Rows.Exists(row => row.Outcome == Outcome.Ok
            && Enumerable.Range(row.FirstStep, row.StepCount).Any(step => !history.Steps[step].IsAppend)));

    private static void FindAnomalies(
        TransactionHistory history, IsolationModel model, AnomalyCollector found, SearchLimit limit)
    {
        var orders = new ListOrders(history, allowsDirtyReads: model == IsolationModel.ReadUncommitted, found, limit);
        var dependencies = new DependencyGraph(orders, model, found, limit);
        new CycleSearch(dependencies, found, limit).Run(model.Dependencies());
        if (!found.IsEmpty || !model.UsesSnapshots() || !dependencies.HasOpenOrder)
            return;
        if (new UnreadAppendSearch(dependencies, limit).FindUnavoidableCycle() is { } cycle)
            found.AddCycle(orders, cycle);
    }
}
