using Fundamentals.Histories;
using Fundamentals.Transactions;

namespace Fundamentals.Tests.Transactions;

/// <summary>
/// Decides isolation levels without a dependency graph. It tries every order of starts and commits on a database of
/// lists, for every subset of the transactions with an unknown outcome.
/// </summary>
internal sealed class BruteForceIsolation(
    List<PlainTransaction> all, List<PlainTransaction> committed, IsolationModel level)
{
    private readonly List<PlainTransaction> _done = [];
    private readonly List<PlainTransaction> _running = [];
    private readonly HashSet<string> _deadEnds = [];
    private readonly HashSet<int> _readKeys =
        [.. all.SelectMany(item => item.Steps).Where(step => step.Result is not null).Select(step => step.Key)];

    private bool UsesSnapshots => level.ToName().EndsWith("snapshot-isolation", StringComparison.Ordinal);

    public static bool Allows(List<PlainTransaction> history, IsolationModel level)
    {
        var unknown = history.FindAll(item => item.Outcome == Outcome.Unknown);
        return Enumerable.Range(0, 1 << unknown.Count).Any(subset =>
        {
            var chosen = unknown.Where((_, bit) => (subset >> bit) % 2 == 1);
            return new BruteForceIsolation(history, [.. history.Where(item => item.Outcome == Outcome.Ok), .. chosen], level).Search();
        });
    }

    private bool Search()
    {
        if (_done.Count == committed.Count)
            return level != IsolationModel.ReadUncommitted || committed.TrueForAll(HasValidDirtyReads);
        var state = string.Concat(committed.Select(item => _done.Contains(item) ? 'd' : _running.Contains(item) ? 'r' : '-'))
            + string.Join('|', _readKeys.Select(key => string.Join(',', ListOf(key, _done))));
        return _deadEnds.Add(state) && committed.Except(_done).ToList().Exists(TryNextEvent);
    }

    private bool TryNextEvent(PlainTransaction transaction)
    {
        var isCommit = _running.Remove(transaction);
        if (!isCommit && !MayStart(transaction))
            return false;
        var target = isCommit ? _done : _running;
        target.Add(transaction);
        var isFound = Search();
        target.Remove(transaction);
        if (isCommit)
            _running.Add(transaction);
        return isFound;
    }

    private bool MayStart(PlainTransaction transaction)
    {
        var mayOverlap = UsesSnapshots
            && !_running.SelectMany(other => other.Appends).Any(step => transaction.Appends.Any(own => own.Key == step.Key));
        return (_running.Count == 0 || mayOverlap)
            && committed.Except(_done).All(other => !MustPrecede(other, transaction))
            && (level == IsolationModel.ReadUncommitted || ReadsOf(transaction).All(IsValidRead));
    }

    private bool MustPrecede(PlainTransaction first, PlainTransaction second) =>
        first.Outcome == Outcome.Ok && first.Ended < second.Began && level switch
        {
            IsolationModel.StrictSerializable or IsolationModel.StrongSnapshotIsolation => true,
            IsolationModel.StrongSessionSnapshotIsolation => first.Process == second.Process,
            _ => false,
        };

    // At read committed, a read may see any earlier committed state of a key that its transaction hasn't locked yet.
    private bool IsValidRead((PlainStep Read, List<int> Own) step)
    {
        var oldest = level == IsolationModel.ReadCommitted && step.Own.Count == 0 ? 0 : _done.Count;
        return Enumerable.Range(oldest, _done.Count - oldest + 1)
            .Any(commits => ListOf(step.Read.Key, _done.Take(commits)).Concat(step.Own).SequenceEqual(step.Read.Result!));
    }

    // A dirty read returns some prefix of the final list, mixed with appends that were rolled back later.
    private bool HasValidDirtyReads(PlainTransaction transaction) => ReadsOf(transaction).All(step =>
    {
        var (key, _, result) = step.Read;
        var kept = result!.Except(ListOf(key, all.Except(committed))).ToList();
        return result!.Distinct().Count() == result!.Count
            && ListOf(key, _done).Take(kept.Count).SequenceEqual(kept)
            && result.TakeLast(step.Own.Count).SequenceEqual(step.Own)
            && result.Intersect(ListOf(key, [transaction])).Count() == step.Own.Count;
    });

    private static IEnumerable<(PlainStep Read, List<int> Own)> ReadsOf(PlainTransaction transaction) =>
        from index in Enumerable.Range(0, transaction.Outcome == Outcome.Ok ? transaction.Steps.Count : 0)
        let read = transaction.Steps[index]
        where read.Result is not null
        let own = transaction.Steps.Take(index).Where(step => step.Result is null && step.Key == read.Key)
        select (read, own.Select(step => step.Value).ToList());

    private static IEnumerable<int> ListOf(int key, IEnumerable<PlainTransaction> order) =>
        order.SelectMany(item => item.Appends).Where(step => step.Key == key).Select(step => step.Value);
}
