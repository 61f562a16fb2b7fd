using Fundamentals.Histories;
using Fundamentals.Simulator;
using Fundamentals.Transactions;

namespace Fundamentals.Tests.Transactions;

/// <summary>An append of <c>Value</c>, or a read if <c>Result</c> is not null.</summary>
internal sealed record PlainStep(int Key, int Value, List<int>? Result);

/// <summary>A transaction in a form that shares no code with the checker.</summary>
internal sealed record PlainTransaction(string Name, int Process, int Began)
{
    public List<PlainStep> Steps { get; } = [];

    public Outcome Outcome { get; set; }

    public int Ended { get; set; }

    public IEnumerable<PlainStep> Appends => Steps.Where(step => step.Result is null);
}

/// <summary>Generates histories that are small enough for <see cref="BruteForceIsolation"/>.</summary>
internal static class SmallTransactions
{
    private const int KeyCount = 3;

    /// <summary>Runs up to six transactions on a database that breaks each rule now and then.</summary>
    public static List<PlainTransaction> FromSloppyDatabase(ulong seed)
    {
        var random = new RandomStream(seed, "sloppy");
        var (count, sloppiness) = (2 + random.Next(5), random.Pick([0, 0.03, 0.15]));
        var versions = new List<List<PlainStep>> { new() };
        var transactions = new List<PlainTransaction>();
        var running = new IEnumerator<bool>?[3];
        var (time, nextValue) = (0, 1);
        for (; transactions.Count < count || running.Any(client => client is not null); time++)
        {
            var process = random.Next(running.Length);
            if (running[process] is null && transactions.Count < count)
                running[process] = Run(new PlainTransaction($"T{transactions.Count + 1}", process, time)).GetEnumerator();
            if (running[process]?.MoveNext() == false)
                running[process] = null;
        }

        return transactions;

        IEnumerable<bool> Run(PlainTransaction transaction)
        {
            transactions.Add(transaction);
            yield return true;
            var snapshot = random.Chance(0.3) ? random.Pick(versions) : versions[^1];
            for (var steps = 1 + random.Next(3); steps > 0; steps--)
            {
                snapshot = random.Chance(2 * sloppiness) ? random.Pick(versions) : snapshot;
                var key = random.Next(KeyCount);
                var visible = snapshot.Concat(transaction.Appends).Where(step => step.Key == key);
                var result = random.Chance(0.5) ? visible.Select(step => step.Value).ToList() : null;
                if (result is not null && random.Chance(sloppiness))
                    Corrupt(result, key);
                transaction.Steps.Add(new PlainStep(key, nextValue++, result));
                if (random.Chance(0.5))
                    yield return true;
            }

            transaction.Outcome = random.Chance(0.8) ? Outcome.Ok : random.Pick([Outcome.Failed, Outcome.Unknown]);
            if (random.Chance(transaction.Outcome switch { Outcome.Ok => 1, Outcome.Unknown => 0.7, _ => sloppiness }))
                versions.Add([.. versions[^1], .. transaction.Appends]);
            yield return true;
            transaction.Ended = time;
        }

        void Corrupt(List<int> result, int key)
        {
            var appended = transactions.SelectMany(other => other.Appends).Where(step => step.Key == key).ToList();
            if (result.Count > 0 && random.Chance(0.5))
                result.RemoveAt(random.Next(result.Count));
            else if (appended.Count > 0 && random.Chance(0.9))
                result.Insert(random.Next(result.Count + 1), random.Pick(appended).Value);
            else
                result.Add(nextValue + 1);
        }
    }

    /// <summary>
    /// Makes concurrent transactions with many read-write dependencies, which also append to shared keys that nobody
    /// reads. Whether they satisfy snapshot isolation depends on the order of those appends.
    /// </summary>
    public static List<PlainTransaction> WithUnreadAppends(ulong seed)
    {
        var random = new RandomStream(seed, "unread");
        var count = 4 + random.Next(5);
        var transactions = Enumerable.Range(0, count)
            .Select(id => new PlainTransaction($"T{id + 1}", id, id) { Ended = count + id })
            .ToList();
        foreach (var transaction in transactions)
        {
            foreach (var other in transactions.Where(other => other != transaction && random.Chance(1.6 / count)))
                transaction.Steps.Add(new PlainStep(other.Process, 0, random.Chance(0.1) ? [1] : []));
            transaction.Steps.Add(new PlainStep(transaction.Process, 1, null));
        }

        for (var key = count; key < 2 * count; key++)
        {
            foreach (var writer in new[] { random.Next(count), random.Next(count) }.Distinct())
                transactions[writer].Steps.Add(new PlainStep(key, writer, null));
        }

        return transactions;
    }

    public static TransactionHistory Record(List<PlainTransaction> transactions)
    {
        var recorder = new TransactionRecorder();
        var running = new Dictionary<string, RunningTransaction>();
        var events = transactions.SelectMany(item => new[] { (Time: item.Began, item), (Time: item.Ended, item) });
        foreach (var (_, transaction) in events.OrderBy(item => item.Time))
        {
            if (running.TryGetValue(transaction.Name, out var recorded))
                Finish(recorded, transaction);
            else
                running[transaction.Name] = recorder.Begin(transaction.Name, $"{transaction.Process}");
        }

        return recorder.History;
    }

    private static void Finish(RunningTransaction recorded, PlainTransaction transaction)
    {
        foreach (var step in transaction.Steps)
            _ = step.Result is null ? recorded.Append(step.Key, step.Value) : recorded.Read(step.Key, step.Result);
        Action end = transaction.Outcome switch
        {
            Outcome.Ok => recorded.Commit,
            Outcome.Failed => recorded.Abort,
            _ => recorded.Unknown,
        };
        end();
    }
}
