namespace Fundamentals.Consensus;

/// <summary>
/// A test harness that runs a Raft store and its clients under seeded random faults. It checks the five safety
/// properties after every event and checks the history for linearizability at the end.
/// </summary>
public sealed record RaftTrial
{
    /// <summary>Enough for nearly all histories. One with many unknown outcomes may be left undecided.</summary>
    private static readonly CheckLimits Limits = new() { Configurations = 200_000 };

    /// <summary>Gets the safety rules to test. Default: Raft's own.</summary>
    public RaftRules Rules { get; init; } = new();

    /// <summary>
    /// Gets the nodes' settings. The default has a shorter election timeout, no pre-vote and one entry per message, so
    /// that leaders change often and leave replication unfinished.
    /// </summary>
    public RaftOptions Options { get; init; } = new() { MaxElectionTimeout = TimeSpan.FromMilliseconds(250), PreVote = false, MaxEntriesPerMessage = 1 };

    /// <summary>Gets the names of the nodes; at least two. Default: three cities.</summary>
    public IReadOnlyList<string> Nodes { get; init; } = ["paris", "tokyo", "oslo"];

    /// <summary>Gets the network settings. Default: 5 to 40 ms of latency and no random loss.</summary>
    public LinkOptions Link { get; init; } = new() { Latency = Latency.Uniform(TimeSpan.FromMilliseconds(5), TimeSpan.FromMilliseconds(40)) };

    /// <summary>
    /// Gets the kinds, frequency and length of faults. A node that loses its memory keeps its disk.
    /// Default: isolations, crashes and one-way partitions of 50 to 400 ms, on average every 150 ms for 5 s.
    /// </summary>
    public NemesisOptions Faults { get; init; } = new()
    {
        Kinds = [FaultKind.Isolate, FaultKind.Crash, FaultKind.PartitionOneWay],
        Duration = TimeSpan.FromSeconds(5),
        MeanInterval = TimeSpan.FromMilliseconds(150),
        MinFaultDuration = TimeSpan.FromMilliseconds(50),
        MaxFaultDuration = TimeSpan.FromMilliseconds(400),
    };

    /// <summary>Gets the number of clients, which all read and write one key. Must be at least 1. Default: 3.</summary>
    public int Clients { get; init; } = 3;

    /// <summary>
    /// Gets a value indicating whether three uncoordinated administrators keep adding and removing members.
    /// Default: false.
    /// </summary>
    public bool ChangesMembers { get; init; }

    /// <summary>Generates a test case with a random fault schedule.</summary>
    /// <param name="seed">The seed. The same seed always produces the same test case.</param>
    public Attempt Generate(ulong seed) => new(seed, Nemesis.Generate(seed, Nodes, Faults), Clients);

    /// <summary>Runs a test case until a safety property fails, or until 1 s after the period of faults ends.</summary>
    /// <param name="attempt">The test case: a seed, a fault schedule and a number of clients.</param>
    /// <param name="trace">Whether to record a trace. Default: true.</param>
    public RaftRun Run(Attempt attempt, bool trace = true)
    {
        ArgumentNullException.ThrowIfNull(attempt);
        var simulation = new Simulation(attempt.Seed, new SimulationOptions { Link = Link, Trace = trace, CallTimeout = TimeSpan.FromMilliseconds(400) });
        var safety = new RaftSafety();
        var disks = new Dictionary<string, RaftDisk>(StringComparer.Ordinal);
        var store = new ReplicatedStore(simulation, Nodes, peers =>
        {
            var node = new RaftReplica(peers, Options, Rules);
            return safety.Watch(disks.TryAdd(peers.Me, node.Disk) ? node : new RaftReplica(peers, Options, Rules) { Disk = disks[peers.Me] });
        });
        var end = Faults.Start + Faults.Duration;
        new Workload { Clients = attempt.Clients, RequestInterval = TimeSpan.FromMilliseconds(80), WriteFraction = 0.5, Until = end }.AddClientsTo(store);
        if (ChangesMembers)
        {
            foreach (var name in new[] { "admin 1", "admin 2", "admin 3" })
                simulation.AddClient(name, admin => ChangeMembers(admin, end));
        }

        attempt.Schedule.Install(simulation);
        simulation.RunWhile(() => safety.Holds() && simulation.Now < end + TimeSpan.FromSeconds(1));
        if (safety.Violation is not null)
            return new RaftRun(simulation, store, safety.Violation, IsUndecided: false);
        var verdict = Linearizability.Check(store.History, new RegisterModel(), Limits);
        return new RaftRun(simulation, store, verdict.IsViolated ? $"{verdict}" : null, verdict is Undecided);
    }

    /// <summary>Runs a test case without tracing and checks it.</summary>
    /// <param name="attempt">The test case.</param>
    /// <returns>A description of the first violation, or null if none was found.</returns>
    public string? FindViolation(Attempt attempt) => Run(attempt, trace: false).Violation;

    /// <summary>Tries seeds until one produces a violation, then shrinks that test case.</summary>
    /// <param name="seeds">The maximum number of seeds to try, starting at 0.</param>
    /// <returns>The smallest failing test case found, or null if no seed failed.</returns>
    public Shrunk? FindCounterexample(int seeds) => FindCounterexample(seeds, maxDegreeOfParallelism: 1);

    /// <summary>
    /// Tries several seeds at once, then shrinks the first test case that fails. The result is the same as with one
    /// thread, and so is any exception. The threads share <see cref="Rules"/>, so it must have no mutable state.
    /// </summary>
    /// <param name="seeds">The maximum number of seeds to try, starting at 0.</param>
    /// <param name="maxDegreeOfParallelism">
    /// The maximum number of threads, at least 1. The search uses at most one per core, and only one in a browser.
    /// </param>
    /// <returns>The smallest failing test case found, or null if no seed failed.</returns>
    /// <exception cref="ArgumentOutOfRangeException">The number of threads is less than 1.</exception>
    public Shrunk? FindCounterexample(int seeds, int maxDegreeOfParallelism)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(maxDegreeOfParallelism, 1);
        var threads = Math.Min(maxDegreeOfParallelism, Environment.ProcessorCount);
        var first = SeedSearch.FindFirst(seeds, threads, seed => FindViolation(Generate((ulong)seed)) is not null);
        return first is null ? null : Shrinking.Shrink(Generate((ulong)first), FindViolation);
    }

    /// <summary>
    /// Keeps adding or removing a random member. Some requests change two at once, which the leader must refuse.
    /// </summary>
    private async Task ChangeMembers(Client admin, TimeSpan end)
    {
        var members = Nodes;
        while (admin.Now < end)
        {
            await admin.Delay(TimeSpan.FromMilliseconds(200) * admin.Random.NextDouble());
            var next = Toggled(members, admin.Random.Pick(Nodes));
            if (admin.Random.Chance(0.2))
                next = Toggled(next, admin.Random.Pick(Nodes));
            if (next.Count < 2)
                continue;
            try
            {
                if (await admin.Call(admin.Random.Pick(members), new ChangeMembers(next), TimeSpan.FromMilliseconds(300)) is WriteAnswer)
                    members = next;
            }
            catch (TimeoutException)
            {
                // The outcome is unknown. If our list is now stale, the leader refuses any unsafe change.
            }
        }
    }

    private static IReadOnlyList<string> Toggled(IReadOnlyList<string> members, string node) =>
        members.Contains(node) ? [.. members.Where(member => member != node)] : [.. members, node];
}

/// <summary>The result of running one <see cref="RaftTrial"/> test case.</summary>
/// <param name="Simulation">The simulation, stopped at the violation or at the end of the run.</param>
/// <param name="Store">The store, including its clients' history.</param>
/// <param name="Violation">A description of the violation, or null if none was found.</param>
/// <param name="IsUndecided">Whether the linearizability checker gave up before reaching a verdict.</param>
public sealed record RaftRun(Simulation Simulation, ReplicatedStore Store, string? Violation, bool IsUndecided);
