using Fundamentals.Exercises.Checking;
using Fundamentals.Histories;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>A history of a register to find the stale reads of: one client writes, others read.</summary>
internal sealed class RegisterCase
{
    public RegisterCase(string name, History history)
    {
        Name = name;
        History = history;
        AllReads = [.. history.Operations.Where(operation => operation.Action == "read")];
        Reads = [.. AllReads.Where(read => read.Outcome == Outcome.Ok)];
        Writes = [.. history.Operations.Where(operation => operation.Action == "write")];
        Stale = Older((write, read) => write.Precedes(read));
    }

    public string Name { get; }

    public History History { get; }

    /// <summary>Gets the reads, those that failed or are in doubt among them.</summary>
    public IReadOnlyList<Operation> AllReads { get; }

    /// <summary>Gets the reads that succeeded.</summary>
    public IReadOnlyList<Operation> Reads { get; }

    /// <summary>Gets the writes, oldest first.</summary>
    public List<Operation> Writes { get; }

    public IReadOnlyList<Operation> Stale { get; }

    /// <summary>Small ones to think about, then many drawn.</summary>
    public static IEnumerable<RegisterCase> All()
    {
        foreach (var story in RegisterStories.All())
            yield return story;
        for (ulong seed = 1; seed <= 16; seed++)
            yield return new RegisterCase($"generated from seed {seed}", History.FromEvents(new RegisterRun(seed).Events()));
    }

    /// <summary>The reads that succeeded and look stale.</summary>
    public IReadOnlyList<Operation> ReadsWhere(Func<Operation, bool> isStale) => [.. Reads.Where(isStale)];

    /// <summary>The reads that returned something older than the last write that counts.</summary>
    /// <param name="counts">Tells whether a write counts for a read.</param>
    public IReadOnlyList<Operation> Older(Func<Operation, Operation, bool> counts) =>
        ReadsWhere(read => PlaceOf(read) < Writes.FindLastIndex(write => counts(write, read)));

    /// <summary>The place of what a read returned among the writes, -1 if it returned nothing.</summary>
    public int PlaceOf(Operation read) => Writes.FindIndex(write => Equals(write.Input, read.Output));

    /// <summary>The place of the newest write that had been acknowledged when a read began, -1 if there was none.</summary>
    public int NewestBefore(Operation read) => Writes.FindLastIndex(write => write.Precedes(read));

    public override string ToString() => Excerpt.Of(History, Name, operation => $"{operation}, {Span(operation)}", shown: 24);

    /// <summary>Times, and where they may be equal what came first: the numbers of the events.</summary>
    private static string Span(Operation operation) => operation.ReturnedAt is { } returned
        ? $"{operation.InvokedAt.TotalMilliseconds} to {returned.TotalMilliseconds} ms (events {operation.Invoke} and {operation.Ended})"
        : $"from {operation.InvokedAt.TotalMilliseconds} ms on (event {operation.Invoke})";
}

/// <summary>Small histories of a register, each about one thing to think of.</summary>
internal static class RegisterStories
{
    public static IEnumerable<RegisterCase> All()
    {
        yield return Story("where the last write follows all reads", Write("1", 0, 10), Write("2", 20, 30), Read("ann", "1", 40, 50), Read("bob", "2", 60, 70), Write("3", 80, 90));
        yield return Story(
            "where reads overlap a write",
            Write("1", 0, 10),
            Write("2", 20, 60),
            Read("ann", "1", 30, 40),
            Read("bob", "2", 45, 55),
            Read("eve", "1", 50, 70),
            Read("ann", "1", 80, 90));
        yield return Story("where reads return null", Read("ann", null, 0, 5), Write("1", 10, 20), Read("bob", null, 30, 40), Read("eve", "1", 35, 45));
        yield return Story(
            "where reads fail or time out",
            Write("1", 0, 10),
            Read("ann", null, 20, 30) with { Outcome = Outcome.Failed },
            Read("bob", null, 25, 1025) with { Outcome = Outcome.Unknown },
            Read("eve", null, 40, 50) with { Outcome = Outcome.Unknown, ReturnedAt = null },
            Read("ann", "1", 60, 70));
        yield return Story(
            "where values go up and down",
            Write("9", 0, 10),
            Write("10", 20, 30),
            Read("ann", "9", 40, 50),
            Read("bob", "10", 40, 50),
            Write("8", 60, 70),
            Read("ann", "10", 80, 90),
            Read("bob", "8", 80, 90));
        yield return new RegisterCase("where several events share a timestamp", History.FromEvents(InOneMillisecond()));
        yield return Story(
            "where an early read returns late",
            Write("1", 0, 10),
            Write("2", 20, 30),
            Read("ann", "1", 40, 90),
            Read("bob", "1", 50, 60),
            Write("3", 65, 70),
            Read("bob", "2", 75, 80));
    }

    private static IEnumerable<HistoryEvent> InOneMillisecond()
    {
        yield return At(0, "writer", HistoryEventType.Invoke, "write", "1");
        yield return At(10, "writer", HistoryEventType.Ok, "write", null);
        yield return At(20, "writer", HistoryEventType.Invoke, "write", "2");
        yield return At(30, "ann", HistoryEventType.Invoke, "read", null);
        yield return At(30, "writer", HistoryEventType.Ok, "write", null);
        yield return At(30, "bob", HistoryEventType.Invoke, "read", null);
        yield return At(30, "ann", HistoryEventType.Ok, "read", Copy("1"));
        yield return At(40, "bob", HistoryEventType.Ok, "read", Copy("1"));
    }

    private static RegisterCase Story(string name, params Operation[] operations) => new(name, History.Of(operations));

    private static Operation Write(string value, int from, int to) => Operation.Write("writer", "x", value, from, to);

    private static Operation Read(string process, string? value, int from, int to) => Operation.Read(process, "x", Copy(value), from, to);

    private static HistoryEvent At(int milliseconds, string process, HistoryEventType type, string action, string? value) =>
        new(process, type, action, "x", value, TimeSpan.FromMilliseconds(milliseconds));

    /// <summary>What comes back over a network is never the object that was sent, and == on objects must not find it is.</summary>
    internal static string? Copy(string? value) => value is null ? null : new string(value.AsSpan());
}

/// <summary>
/// A register with a copy at each of three replicas that lag behind each other, and readers that go now to this and now
/// to that one. What happens next is drawn, event by event; the clock often stands still between two.
/// </summary>
internal sealed class RegisterRun(ulong seed)
{
    private static readonly string[] Readers = ["ann", "bob", "eve"];

    private readonly RandomStream _random = new(seed, "register");
    private readonly List<HistoryEvent> _events = [];
    private readonly string?[] _copies = new string?[3];
    private readonly (int Replica, string? Seen)?[] _reading = new (int, string?)?[Readers.Length];
    private readonly HashSet<string> _written = [];
    private string? _writing;
    private int _milliseconds;

    public IReadOnlyList<HistoryEvent> Events()
    {
        var steps = seed <= 10 ? 50 : 300;
        for (var i = 0; i < steps; i++)
        {
            _milliseconds += _random.Next(3);
            switch (_random.Next(8))
            {
                case 0 or 1:
                    Write();
                    break;
                case < 6:
                    Read(_random.Next(Readers.Length));
                    break;
                default:
                    _copies[_random.Next(_copies.Length)] = _copies[0];
                    break;
            }
        }

        // Every write is acknowledged; reads may be under way at the end.
        if (_writing is not null)
            Write();
        return _events;
    }

    private void Write()
    {
        if (_writing is null)
        {
            _writing = NextValue();
            Add("writer", HistoryEventType.Invoke, "write", _writing);
            if (_random.Chance(0.5))
                _copies[0] = _writing;
            return;
        }

        _copies[0] = _writing;
        _writing = null;
        Add("writer", HistoryEventType.Ok, "write", null);
    }

    private void Read(int reader)
    {
        if (_reading[reader] is not var (replica, seen))
        {
            replica = _random.Next(_copies.Length);
            _reading[reader] = (replica, _copies[replica]);
            Add(Readers[reader], HistoryEventType.Invoke, "read", null);
            return;
        }

        // It reads what the replica held when it began, or what it holds when it returns.
        if (_random.Chance(0.5))
            seen = _copies[replica];
        _reading[reader] = null;
        var type = _random.Next(10) switch
        {
            0 => HistoryEventType.Fail,
            1 => HistoryEventType.Info,
            _ => HistoryEventType.Ok,
        };
        Add(Readers[reader], type, "read", type == HistoryEventType.Ok ? RegisterStories.Copy(seen) : null);
    }

    /// <summary>With some seeds numbers that grow, with others in no order: which value is newer cannot be read off it.</summary>
    private string NextValue()
    {
        while (true)
        {
            var value = seed % 3 == 0 ? $"{_written.Count + 1}" : $"{1 + _random.Next(200)}";
            if (_written.Add(value))
                return value;
        }
    }

    private void Add(string process, HistoryEventType type, string action, string? value) =>
        _events.Add(new HistoryEvent(process, type, action, "x", value, TimeSpan.FromMilliseconds(_milliseconds)));
}
