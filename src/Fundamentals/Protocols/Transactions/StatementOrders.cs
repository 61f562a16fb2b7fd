namespace Fundamentals.Transactions;

/// <summary>How some transactions ended in one order of their statements.</summary>
/// <typeparam name="TResult">What their code returns.</typeparam>
/// <param name="Db">The store afterward.</param>
/// <param name="Committed">What each transaction that committed has returned, by its name.</param>
public sealed record OrderedRun<TResult>(MultiVersionStore Db, IReadOnlyDictionary<string, TResult> Committed);

/// <summary>Runs concurrent transactions on a <see cref="MultiVersionStore"/> in every order of their statements.</summary>
public static class StatementOrders
{
    /// <summary>
    /// Lists a run for each order, beginning with one transaction after another. Two transactions of four statements
    /// have 70 orders, and three have 34,650, so each run is made only when it's asked for.
    /// </summary>
    /// <param name="isolation">The store's level.</param>
    /// <param name="rows">Its initial rows.</param>
    /// <param name="transactions">
    /// Each one's name and code. It begins with its first statement, and commits after its last unless it has ended
    /// itself. The code is called several times, so it must depend only on what it reads.
    /// </param>
    /// <exception cref="ArgumentException">Two transactions have the same name.</exception>
    public static IEnumerable<OrderedRun<TResult>> Of<TResult>(
        Isolation isolation, IReadOnlyList<(string Key, int Value)> rows,
        params IReadOnlyList<(string Name, Func<StoreTransaction, TResult> Code)> transactions)
    {
        ArgumentNullException.ThrowIfNull(rows);
        ArgumentNullException.ThrowIfNull(transactions);
        if (transactions.DistinctBy(each => each.Name, StringComparer.Ordinal).Count() < transactions.Count)
            throw new ArgumentException("Give each transaction a name of its own.", nameof(transactions));
        var plans = transactions.Select(each => new Plan<TResult>(each.Name, each.Code, rows, reads: [])).ToList();
        return RunAll(() => new MultiVersionStore(isolation, rows), plans);
    }

    private static IEnumerable<OrderedRun<TResult>> RunAll<TResult>(
        Func<MultiVersionStore> createStore, List<Plan<TResult>> plans)
    {
        // An order is the position, among those still running, of the transaction that takes each turn.
        var untried = new Stack<int[]>([[]]);
        while (untried.TryPop(out var opening))
        {
            var db = createStore();
            var running = plans.ConvertAll(plan => new Cursor<TResult>(plan));
            Dictionary<string, TResult> committed = new(StringComparer.Ordinal);
            for (List<int> turns = []; running.Count > 0;)
            {
                var isChosen = turns.Count < opening.Length;
                for (var other = 1; !isChosen && other < running.Count; other++)
                    untried.Push([.. turns, other]);
                turns.Add(isChosen ? opening[turns.Count] : 0);
                if (!running[turns[^1]].Step(db, committed))
                    running.RemoveAt(turns[^1]);
            }

            yield return new(db, committed);
        }
    }

    /// <summary>
    /// The statements that some code runs if its first reads return given values. Ordinary code can't be paused
    /// between two statements, so it's rehearsed on a store of its own, which is right up to its next read.
    /// </summary>
    private sealed class Plan<TResult>
    {
        private readonly Func<int, Plan<TResult>> _rehearseWith;
        private readonly Dictionary<int, Plan<TResult>> _byNextRead = [];

        public Plan(string name, Func<StoreTransaction, TResult> code, IReadOnlyList<(string, int)> rows, int[] reads)
        {
            var stage = new MultiVersionStore(Isolation.ReadCommitted, rows) { DictatedReads = new(reads) };
            var transaction = stage.Begin(name);
            Name = name;
            Result = code(transaction);
            if (transaction.IsActive)
                transaction.TryCommit();
            Statements = [.. stage.Steps.Where(step => step.Kind is not StatementKind.Begin)];
            _rehearseWith = value => new(name, code, rows, [.. reads, value]);
        }

        public string Name { get; }

        public TResult Result { get; }

        public List<StoreStep> Statements { get; }

        public Plan<TResult> AfterRead(int value)
        {
            if (!_byNextRead.TryGetValue(value, out var next))
                _byNextRead[value] = next = _rehearseWith(value);
            return next;
        }
    }

    private sealed class Cursor<TResult>(Plan<TResult> plan)
    {
        private Plan<TResult> _plan = plan;
        private StoreTransaction? _transaction;
        private int _position;

        /// <summary>Runs the next statement, and says whether another one follows.</summary>
        public bool Step(MultiVersionStore db, Dictionary<string, TResult> committed)
        {
            _transaction ??= db.Begin(_plan.Name);
            var (_, kind, row) = _plan.Statements[_position++];
            if (kind is StatementKind.Read)
                _plan = _plan.AfterRead(_transaction.Read(row!.Key));
            else if (kind is StatementKind.Write)
                _transaction.Write(row!.Key, row.Value);
            else if (kind is StatementKind.Rollback)
                _transaction.Rollback();
            else if (_transaction.TryCommit())
                committed[_plan.Name] = _plan.Result;
            return _transaction.IsActive;
        }
    }
}
