using Fundamentals.Playground.Page;

namespace Fundamentals.Playground.Sessions;

/// <summary>A running cluster that only moves forward. Every action also records the C# that does the same.</summary>
internal sealed class World
{
    public const int CallTimeoutMs = 400;

    private const int InitialWriteMs = 200;

    private readonly Simulation _sim;
    private readonly HashSet<string> _crashed = new(StringComparer.Ordinal);

    /// <summary>Builds the cluster and writes its initial data.</summary>
    /// <param name="setup">The system and the seed.</param>
    /// <param name="droppedIds">
    /// The messages that the player will drop. The network decides a message's fate when it's sent, so it has to know.
    /// </param>
    public World(Setup setup, IReadOnlySet<string> droppedIds)
    {
        _sim = new Simulation((ulong)setup.Seed, new SimulationOptions
        {
            Link = new LinkOptions { Latency = Links.LatencyMs.Milliseconds },
            CallTimeout = CallTimeoutMs.Milliseconds,
        });
        Cluster = setup.Preset.Create(setup);
        Store = Cluster.Build(_sim);
        if (droppedIds.Count > 0)
        {
            _sim.Network.Install(message =>
                droppedIds.Contains($"{message.Id}") ? DeliveryDecision.Drop("dropped") : null);
        }

        Log = new EventLog(_sim);
        Links = new Links(_sim, [.. _sim.Network.Names]);
        Traffic = new Traffic(_sim, Links, Log);
        Clients = new Clients(Store, Log, request => Failures.Explain(this, request));
        Judge = new Judge(Store, Clients);
        Code = new CellCode(setup, Cluster);
        WriteInitialData();
    }

    public Cluster Cluster { get; }

    public ReplicatedStore Store { get; }

    public EventLog Log { get; }

    public Links Links { get; }

    public Traffic Traffic { get; }

    public Clients Clients { get; }

    public Judge Judge { get; }

    public CellCode Code { get; }

    public Trace Trace => _sim.Trace;

    public int NowMs => (int)_sim.Now.TotalMilliseconds;

    /// <summary>Gets the time at which the player takes over.</summary>
    public int StartMs => Cluster.StartupMs + InitialWriteMs;

    /// <summary>Gets the player's requests, without the initial writes.</summary>
    public IEnumerable<Request> Requests => Clients.Requests.Skip(Cluster.InitialWrites.Count);

    /// <summary>Gets the running nodes that consider themselves the leader or primary.</summary>
    public IReadOnlyList<string> Leaders => [.. Cluster.Nodes.Where(node => !IsDown(node) && StateOf(node).IsLeader)];

    public bool IsDown(string node) => _crashed.Contains(node);

    public NodeSummary StateOf(string node) => Cluster.Describe(Store[node], node);

    /// <returns>Whether anything happened.</returns>
    public bool RunUntil(int timeMs)
    {
        _sim.RunUntil(timeMs.Milliseconds);
        return Traffic.Update();
    }

    /// <exception cref="PlaygroundException">The action isn't possible now.</exception>
    public void Apply(PlayerAction action)
    {
        var ring = Cluster as RingCluster;
        switch (action)
        {
            case ("read" or "write", { } target, null) when Cluster.Targets.Contains(target, StringComparer.Ordinal):
                Send(target, isWrite: action.Verb == "write");
                break;
            case ("crash" or "restart", var node, null) when IsNode(node):
                SetCrashed(node!, action.Verb == "crash");
                break;
            case ("partition" or "rejoin", var node, null) when ring is null && IsNode(node):
                SetPartitioned(node!, action.Verb == "partition");
                break;
            case ("slow" or "restore", var one, var other) when ring is null && AreLinked(one, other):
                SetSlow(one!, other!, action.Verb == "slow");
                break;
            case ("heal", null, null):
                Require(Links.HasFaults, "The network is already healthy.");
                Record(Links.Heal(), "The network heals.");
                break;
            case ("join" or "leave", var node, null) when ring is not null && IsNode(node):
                SetMember(ring, node!, action.Verb == "join");
                break;
            case ("drop", { } id, null):
                Drop(Traffic.InFlight(id));
                break;
            default:
                throw PlayerAction.Unknown();
        }
    }

    private static void Require(bool condition, string message)
    {
        if (!condition)
            throw new PlaygroundException(message);
    }

    private bool IsNode(string? name) => Cluster.Nodes.Contains(name, StringComparer.Ordinal);

    private bool AreLinked(string? one, string? other) => IsNode(one) && IsNode(other) && one != other;

    private void WriteInitialData()
    {
        while (NowMs < Cluster.StartupMs)
            RunUntil(NowMs + Links.LatencyMs);
        foreach (var target in Cluster.InitialWrites)
            Send(target, isWrite: true);
        RunUntil(StartMs);
    }

    private void Send(string target, bool isWrite)
    {
        var route = Cluster.RouteTo(target);
        var earlier = Clients.Requests.Where(request => request.IsWrite == isWrite).ToList();
        var value = isWrite ? Cluster.ValueOf(earlier.Count(write => write.Route.Key == route.Key) + 1) : null;
        var request = new Request($"{(isWrite ? "ann" : "bob")}-{earlier.Count + 1}", route, value, NowMs)
        {
            NodeWasUp = !IsDown(route.Node),
            Leaders = Leaders,
            CrashedNodes = _crashed.Count,
        };
        Record(Clients.Start(request), $"{request.Summary}.", kind: "request");
    }

    private void SetCrashed(string node, bool isCrashed)
    {
        Require(IsDown(node) != isCrashed, $"{node} is already {(isCrashed ? "down" : "up")}.");
        if (isCrashed)
        {
            _crashed.Add(node);
            _sim.Faults.Crash(node);
            Record($"sim.Faults.Crash(\"{node}\");", $"{node} crashes.");
        }
        else
        {
            _crashed.Remove(node);
            _sim.Faults.Restart(node);
            Record($"sim.Faults.Restart(\"{node}\");", $"{node} restarts with its data.");
        }
    }

    private void SetPartitioned(string node, bool isPartitioned)
    {
        Require(Links.IsPartitioned(node) != isPartitioned, $"{node} is already on that side of the partition.");
        var code = Links.SetPartitioned(node, isPartitioned);
        var side = string.Join(" and ", Links.Partitioned);
        Record(code, isPartitioned ? $"A partition cuts {side} off from the other nodes." : $"{node} rejoins.");
    }

    private void SetSlow(string one, string other, bool isSlow)
    {
        Require(Links.IsSlow(one, other) != isSlow, "That link already has that speed.");
        var latencyMs = isSlow ? Links.SlowLatencyMs : Links.LatencyMs;
        Record(Links.SetSlow(one, other, isSlow), $"Messages between {one} and {other} now take {latencyMs} ms.");
    }

    private void SetMember(RingCluster ring, string node, bool isMember)
    {
        Require(ring.Contains(node) != isMember, $"{node} is already {(isMember ? "on" : "off")} the ring.");
        Require(isMember || ring.Ring.Nodes.Count > 1, "The ring needs at least one node. Add another one first.");
        var before = ring.Ring;
        ring.Ring = isMember ? before.Add(node) : before.Remove(node);
        var moved = string.Join(", ", ring.Targets.Where(key => before.NodeFor(key) != ring.Ring.NodeFor(key)));
        Record(
            $"ring = ring.{(isMember ? "Add" : "Remove")}(\"{node}\");",
            $"{node} {(isMember ? "joins" : "leaves")}. Keys with a new owner: {(moved.Length > 0 ? moved : "none")}.");
    }

    private void Drop(Packet packet)
    {
        packet.LostMs = NowMs;
        Code.AddDrop(packet.Message);
        var (_, from, to, body, _) = packet.Message;
        Log.Add("fault", $"The message “{Message.LabelOf(body)}” from {from} to {to} is dropped.");
    }

    private void Record(string code, string sentence, string kind = "fault")
    {
        Code.Add(NowMs, code);
        Log.Add(kind, sentence);
    }
}
