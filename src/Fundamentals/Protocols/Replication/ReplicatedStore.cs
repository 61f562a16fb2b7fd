namespace Fundamentals.Replication;

/// <summary>
/// A simulated key-value store with one node per replica, running any replication protocol. It records its clients'
/// operations in a history for the consistency checkers, which assume that it starts empty.
/// </summary>
public sealed class ReplicatedStore
{
    private readonly Simulation _simulation;
    private readonly HistoryRecorder _recorder;
    private readonly Dictionary<string, IReplica> _replicas = new(StringComparer.Ordinal);

    /// <summary>Adds the replicas to a simulation.</summary>
    /// <param name="simulation">The simulation.</param>
    /// <param name="replicas">The names of the replicas; distinct, at least one.</param>
    /// <param name="design">
    /// Creates each replica from its peers, and so selects the protocol. It is called again when a replica restarts
    /// without its memory.
    /// </param>
    public ReplicatedStore(Simulation simulation, IEnumerable<string> replicas, Func<Peers, IReplica> design)
    {
        ArgumentNullException.ThrowIfNull(simulation);
        ArgumentNullException.ThrowIfNull(replicas);
        ArgumentNullException.ThrowIfNull(design);
        _simulation = simulation;
        _recorder = new HistoryRecorder(simulation);
        Replicas = [.. replicas];
        ArgumentOutOfRangeException.ThrowIfLessThan(Replicas.Count, 1, nameof(replicas));
        simulation.AddNodes(Replicas, peers => _replicas[peers.Me] = design(peers));
    }

    /// <summary>Gets the names of the replicas.</summary>
    public IReadOnlyList<string> Replicas { get; }

    /// <summary>Gets the clients' operations so far, with their outcomes.</summary>
    public History History => _recorder.History;

    /// <summary>
    /// Gets the keys on which replicas have diverged, each with every replica's value (or null) in the order of
    /// <see cref="Replicas"/>. Only the replicas responsible for a key are compared.
    /// </summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string?>> Disagreements
    {
        get
        {
            IReadOnlyList<IReplica> replicas = [.. Replicas.Select(name => _replicas[name])];
            IReadOnlyList<IReadOnlyDictionary<string, string>> contents = [.. replicas.Select(replica => replica.Contents)];
            var differing = new SortedDictionary<string, IReadOnlyList<string?>>(StringComparer.Ordinal);
            foreach (var key in contents.SelectMany(copies => copies.Keys).Distinct(StringComparer.Ordinal))
            {
                IReadOnlyList<string?> held = [.. contents.Select(copies => copies.GetValueOrDefault(key))];
                if (held.Where((_, i) => replicas[i].Owns(key)).Distinct(StringComparer.Ordinal).Count() > 1)
                    differing.Add(key, held);
            }

            return differing;
        }
    }

    internal Simulation Simulation => _simulation;

    /// <summary>Gets a replica's current instance, which changes if it restarts without its memory.</summary>
    /// <param name="name">One of <see cref="Replicas"/>.</param>
    /// <exception cref="ArgumentException">There is no such replica.</exception>
    public IReplica this[string name] => _replicas.TryGetValue(name, out var replica)
        ? replica
        : throw new ArgumentException($"The store has no replica '{name}'. It has: {string.Join(", ", Replicas)}.", nameof(name));

    /// <summary>Adds a client, whose script starts at the current simulated time once the simulation runs.</summary>
    /// <param name="name">A name that no other node or client has.</param>
    /// <param name="at">The replica that it sends its requests to.</param>
    /// <param name="script">The client's code.</param>
    /// <exception cref="ArgumentException">There is no such replica.</exception>
    public Client AddClient(string name, string at, Func<StoreClient, Task> script)
    {
        ArgumentNullException.ThrowIfNull(script);
        _ = this[at];
        return _simulation.AddClient(name, client => script(new StoreClient(client, at, _recorder)));
    }

    /// <inheritdoc cref="Simulation.AddClient(string, string, TimeSpan, Func{Client, Task{string}})"/>
    public Client AddClient(string name, string at, TimeSpan after, Func<StoreClient, Task<string>> script)
    {
        ArgumentNullException.ThrowIfNull(script);
        _ = this[at];
        return _simulation.AddClient(name, at, after, client => script(new StoreClient(client, at, _recorder)));
    }
}
