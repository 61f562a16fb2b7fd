using Fundamentals.Simulator;
using Fundamentals.Transactions;

namespace Fundamentals.Tests.Transactions;

/// <summary>Writes long list-append histories in Jepsen's EDN. The benchmarks use them too.</summary>
internal sealed class LongHistories(TextWriter output)
{
    private const int Clients = 10;
    private const int ActiveKeys = 20;
    private const int AppendsPerKey = 32;

    private readonly RandomStream _random = new(1, "transactions");
    private readonly List<List<(int Value, int Commit)>> _lists = [];
    private readonly (int Key, int Appends)[] _activeKeys = new (int, int)[ActiveKeys];
    private int _commits;
    private long _index;

    /// <summary>
    /// Runs random transactions of up to four steps from ten clients against a model database. Each takes its snapshot
    /// some time after its invocation and commits some time before its completion. One response in 100 is lost.
    /// </summary>
    /// <param name="count">The number of transactions.</param>
    /// <param name="database">Strict serializable, strong snapshot isolation or read committed.</param>
    /// <param name="readShare">The share of steps that are reads.</param>
    public LongHistories Simulate(int count, IsolationModel database, double readShare = 0.5)
    {
        for (var slot = 0; slot < ActiveKeys; slot++)
            _activeKeys[slot] = (NewKey(), 0);
        var running = new IEnumerator<bool>?[Clients];
        for (var (begun, ended) = (0, 0); ended < count;)
        {
            var client = _random.Next(Clients);
            if (running[client] is null && begun++ < count)
                running[client] = Run(client, database, readShare).GetEnumerator();
            if (running[client]?.MoveNext() == false)
                (running[client], ended) = (null, ended + 1);
        }

        return this;
    }

    /// <summary>Adds a read that misses every append to the first key. Real time then puts everything on a cycle.</summary>
    public void ReadFirstKeyAsEmpty() => Transaction("[:r 0 nil]", "[:r 0 []]");

    /// <summary>Writes transactions that each read the previous one's append. Their only cycle includes them all.</summary>
    public void Ring(int count)
    {
        for (var i = 0; i < count; i++)
        {
            var previous = (i + count - 1) % count;
            Transaction($"[:r {previous} nil] [:append {i} 1]", $"[:r {previous} [1]] [:append {i} 1]");
        }
    }

    // Each yield lets the other clients run.
    private IEnumerable<bool> Run(int client, IsolationModel database, double readShare)
    {
        var steps = Enumerable.Range(0, 1 + _random.Next(4)).Select(_ => NewStep(readShare)).ToList();
        var request = string.Join(' ', steps.Select(step => Show(step, "nil")));
        Event("invoke", client, request);
        yield return true;

        var (snapshot, results) = (_commits, new List<string>());
        foreach (var step in steps)
        {
            var own = steps.Take(results.Count).Where(earlier => earlier.Key == step.Key && earlier.Value > 0).ToList();
            var visible = _lists[step.Key].TakeWhile(element => element.Commit <= snapshot).Select(element => element.Value);
            results.Add(Show(step, $"[{string.Join(' ', visible.Concat(own.Select(append => append.Value)))}]"));

            // Read committed stops yielding after an append, as if it had locked the row.
            var isLocked = steps.Take(results.Count).Any(earlier => earlier.Value > 0);
            if (database == IsolationModel.StrongSnapshotIsolation || (database == IsolationModel.ReadCommitted && !isLocked))
                yield return true;
            snapshot = database == IsolationModel.ReadCommitted ? _commits : snapshot;
        }

        var appends = steps.FindAll(step => step.Value > 0);
        var hasConflict = appends.Exists(step => _lists[step.Key] is [.., var last] && last.Commit > snapshot);
        _commits++;
        if (!hasConflict)
            appends.ForEach(step => _lists[step.Key].Add((step.Value, _commits)));
        yield return true;

        var type = _random.Chance(0.01) ? "info" : hasConflict ? "fail" : "ok";
        Event(type, client, type == "ok" ? string.Join(' ', results) : request);
    }

    // A value of 0 means a read. A key is retired after 32 appends, which bounds the length of a read.
    private (int Key, int Value) NewStep(double readShare)
    {
        ref var active = ref _activeKeys[_random.Next(ActiveKeys)];
        if (active.Appends == AppendsPerKey)
            active = (NewKey(), 0);
        return (active.Key, _random.Chance(readShare) ? 0 : ++active.Appends);
    }

    private int NewKey()
    {
        _lists.Add([]);
        return _lists.Count - 1;
    }

    private static string Show((int Key, int Value) step, string result) =>
        step.Value > 0 ? $"[:append {step.Key} {step.Value}]" : $"[:r {step.Key} {result}]";

    private void Transaction(string request, string response)
    {
        Event("invoke", 0, request);
        Event("ok", 0, response);
    }

    private void Event(string type, int client, string steps) => output.Write(
        $"{{:index {_index}, :time {_index++ * 1000}, :type :{type}, :process {client}, :f :txn, :value [{steps}]}}\n");
}
