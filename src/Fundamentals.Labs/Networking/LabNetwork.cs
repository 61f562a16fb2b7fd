using Fundamentals.Faults;

namespace Fundamentals.Labs;

/// <summary>
/// The cables between real systems on this machine: what goes through them can be cut off, held, delayed and reset, each
/// direction for itself, and without rights over the machine. The verbs are those of <see cref="FaultInjector"/>.
/// </summary>
/// <remarks>
/// TCP loses nothing: it sends again until it arrives. So what is sent into a partition waits, and arrives when that ends, if
/// nobody has given up before. A connection can be made through a partition, and then says nothing. Every verb throws an
/// <see cref="ArgumentException"/> for a name that no server and no caller has: a fault that cuts nothing would pass every test.
/// </remarks>
public sealed class LabNetwork : IAsyncDisposable
{
    private readonly Lock _lock = new();
    private readonly HashSet<string> _servers = new(StringComparer.Ordinal);
    private readonly HashSet<string> _callers = new(StringComparer.Ordinal);
    private readonly List<Cable> _cables = [];
    private readonly List<ActiveFault> _faults = [];
    private readonly Dictionary<(string From, string To), TimeSpan> _delays = [];
    private TaskCompletionSource _changed = NewSignal();

    /// <summary>Gets the partitions and holds that have begun and not ended, oldest first.</summary>
    public IReadOnlyList<Fault> Active
    {
        get
        {
            lock (_lock)
                return [.. _faults.Where(active => active.Ended is null).Select(active => active.Fault)];
        }
    }

    /// <summary>Lays a cable from one caller to a server.</summary>
    /// <param name="from">Who calls.</param>
    /// <param name="to">The server's name.</param>
    /// <param name="port">Where it listens.</param>
    /// <returns>The port on which it is reached through this cable.</returns>
    public int Connect(string from, string to, int port)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(from);
        ArgumentException.ThrowIfNullOrWhiteSpace(to);
        return Connect(new Cable(this, from, to, port), from);
    }

    /// <summary>Lays a cable to a server for callers that all know it by the same port, and say who they are.</summary>
    /// <param name="callerOf">Finds a caller's name in the first bytes that it sends, of which each is a character.</param>
    /// <param name="to">The server's name.</param>
    /// <param name="port">Where it listens.</param>
    /// <param name="callers">The names of those callers that are no servers of the lab.</param>
    /// <returns>The port on which it is reached through this cable.</returns>
    public int Connect(Func<string, string> callerOf, string to, int port, params IEnumerable<string> callers)
    {
        ArgumentNullException.ThrowIfNull(callers);
        ArgumentNullException.ThrowIfNull(callerOf);
        ArgumentException.ThrowIfNullOrWhiteSpace(to);
        return Connect(new Cable(this, caller: "", to, port, callerOf), callers);
    }

    /// <summary>Lays a cable for callers that need more help than others.</summary>
    /// <param name="from">Who calls.</param>
    /// <param name="to">The server's name.</param>
    /// <param name="port">Where it listens.</param>
    /// <param name="connectTimeout">How long a connection waits for a server that does not listen yet.</param>
    /// <param name="greeting">
    /// Makes what arrives of the first bytes, of which each is a character. A caller may say there where it is reached itself:
    /// unless that is changed on the way, the answer goes past the cables.
    /// </param>
    internal int Connect(string from, string to, int port, TimeSpan connectTimeout, Func<string, string>? greeting = null) =>
        Connect(new Cable(this, from, to, port, greeting: greeting, connectTimeout: connectTimeout), from);

    /// <summary>Cuts two groups of servers or callers off from each other.</summary>
    /// <returns>Disposing of it ends this fault.</returns>
    public IDisposable Partition(IEnumerable<string> group, IEnumerable<string> others) => Begin(Fault.Partition(group, others));

    /// <inheritdoc cref="Partition(IEnumerable{string}, IEnumerable{string})"/>
    public IDisposable Partition(string group, string others) => Partition([group], [others]);

    /// <summary>Cuts the way from one group to another; the way back stays open.</summary>
    /// <returns>Disposing of it ends this fault.</returns>
    public IDisposable PartitionOneWay(IEnumerable<string> from, IEnumerable<string> to) => Begin(Fault.PartitionOneWay(from, to));

    /// <inheritdoc cref="PartitionOneWay(IEnumerable{string}, IEnumerable{string})"/>
    public IDisposable PartitionOneWay(string from, string to) => PartitionOneWay([from], [to]);

    /// <summary>Cuts a server off from all other servers; callers that are none reach it still.</summary>
    /// <returns>Disposing of it ends this fault.</returns>
    /// <exception cref="ArgumentException">There is no such server.</exception>
    public IDisposable Isolate(string server)
    {
        lock (_lock)
        {
            if (_callers.Contains(server) && !_servers.Contains(server))
                throw new ArgumentException($"'{server}' is a caller, and only servers are isolated. Use Partition, and name whom it is not to reach.", nameof(server));
        }

        return Begin(Fault.Isolate(server));
    }

    /// <summary>Ends every partition and isolation: what waited arrives.</summary>
    public void Heal() => End(active => active.Fault.Kind != FaultKind.Hold);

    /// <summary>
    /// Keeps what two groups send each other, both ways. Over TCP a partition does the same, but this outlasts <see cref="Heal"/>.
    /// One direction alone is held by <see cref="PartitionOneWay(string, string)"/>.
    /// </summary>
    /// <returns>Disposing of it ends this fault.</returns>
    public IDisposable Hold(IEnumerable<string> group, IEnumerable<string> others) => Begin(Fault.Hold(group, others));

    /// <inheritdoc cref="Hold(IEnumerable{string}, IEnumerable{string})"/>
    public IDisposable Hold(string group, string others) => Hold([group], [others]);

    /// <summary>Ends every hold: what was kept arrives, in order, unless a partition lies in its way.</summary>
    public void Release() => End(active => active.Fault.Kind == FaultKind.Hold);

    /// <summary>Makes everything that is sent from one to another from now on take longer.</summary>
    /// <param name="from">Who sends.</param>
    /// <param name="to">Who receives.</param>
    /// <param name="by">How much longer; zero ends the delay.</param>
    public void Delay(string from, string to, TimeSpan by)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(by, TimeSpan.Zero);
        RequireKnown(from, to);
        lock (_lock)
            _delays[(from, to)] = by;
    }

    /// <summary>Breaks every connection between two, in the middle of whatever they say.</summary>
    public void Reset(string one, string other)
    {
        RequireKnown(one, other);
        lock (_lock)
            _cables.ForEach(cable => cable.Reset(one, other));
    }

    /// <summary>Ends every connection.</summary>
    public async ValueTask DisposeAsync()
    {
        End(_ => true);
        Cable[] cables;
        lock (_lock)
        {
            cables = [.. _cables];
            _cables.Clear();
        }

        foreach (var cable in cables)
            await cable.DisposeAsync();
    }

    /// <summary>Notes a server, to which no cable need lead: a replica may only ever call.</summary>
    internal void AddServer(string name)
    {
        lock (_lock)
            _servers.Add(name);
    }

    /// <summary>Tells which faults there were since a moment, and when, counted from then.</summary>
    internal FaultSchedule ScheduleSince(long start)
    {
        TimeSpan After(long moment) => moment < start ? TimeSpan.Zero : TimeProvider.System.GetElapsedTime(start, moment);
        lock (_lock)
        {
            return new FaultSchedule(_faults.Where(active => active.Ended is not { } end || end > start)
                .Select(active => new ScheduledFault(active.Fault, After(active.Begun), active.Ended is { } end ? After(end) - After(active.Begun) : null)));
        }
    }

    internal TimeSpan DelayOf(string from, string to)
    {
        lock (_lock)
            return _delays.GetValueOrDefault((from, to));
    }

    /// <summary>Waits until nothing lies in the way from one to another.</summary>
    internal async Task PassAsync(string from, string to, CancellationToken cancellationToken)
    {
        while (true)
        {
            Task changed;
            lock (_lock)
            {
                if (!_faults.Exists(active => active.Ended is null && Cuts(active.Fault, from, to)))
                    return;
                changed = _changed.Task;
            }

            await changed.WaitAsync(cancellationToken);
        }
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private bool Cuts(Fault fault, string from, string to) => fault.Kind switch
    {
        FaultKind.Isolate => (fault.Nodes[0] == from || fault.Nodes[0] == to) && _servers.Contains(from) && _servers.Contains(to),
        FaultKind.PartitionOneWay => fault.Nodes.Contains(from) && fault.Others.Contains(to),
        _ => (fault.Nodes.Contains(from) && fault.Others.Contains(to)) || (fault.Nodes.Contains(to) && fault.Others.Contains(from)),
    };

    private int Connect(Cable cable, params IEnumerable<string> callers)
    {
        lock (_lock)
        {
            _servers.Add(cable.Server);
            _callers.UnionWith(callers);
            _cables.Add(cable);
        }

        return cable.Port;
    }

    private void RequireKnown(params IEnumerable<string> names)
    {
        string[] known;
        lock (_lock)
            known = [.. _servers.Union(_callers).Order(StringComparer.Ordinal)];
        if (names.Except(known).ToList() is [var stranger, ..])
            throw new ArgumentException($"Nobody is called '{stranger}' in this lab. {(known.Length > 0 ? $"There are: {string.Join(", ", known)}." : "Lay a cable with Connect first.")}", nameof(names));
    }

    private Ending Begin(Fault fault)
    {
        RequireKnown(fault.Nodes.Concat(fault.Others));
        var active = new ActiveFault(fault);
        lock (_lock)
            _faults.Add(active);
        return new Ending(() => End(one => one == active));
    }

    private void End(Predicate<ActiveFault> which)
    {
        TaskCompletionSource before;
        lock (_lock)
        {
            _faults.FindAll(which).ForEach(active => active.End());
            (before, _changed) = (_changed, NewSignal());
        }

        before.SetResult();
    }

    // Times as TimeProvider.System has them.
    private sealed class ActiveFault(Fault fault)
    {
        public Fault Fault { get; } = fault;

        public long Begun { get; } = TimeProvider.System.GetTimestamp();

        public long? Ended { get; private set; }

        public void End() => Ended ??= TimeProvider.System.GetTimestamp();
    }

    private sealed class Ending(Action end) : IDisposable
    {
        public void Dispose() => end();
    }
}
