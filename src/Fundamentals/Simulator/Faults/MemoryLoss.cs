namespace Fundamentals.Faults;

/// <summary>Makes chosen crashes wipe the state machines that aren't <see cref="IDurable"/>.</summary>
internal sealed class MemoryLoss(Simulation simulation)
{
    // A scenario may stage an equal crash of its own, which does what the scenario says.
    private readonly HashSet<Fault> _crashes = new(ReferenceEqualityComparer.Instance);
    private readonly Dictionary<Node, List<object?>> _initialFields = [];

    /// <summary>Gets the nodes that it has wiped.</summary>
    public List<Node> Wiped { get; } = [];

    /// <summary>Gets a sentence for each wiped node, in case its model meant the fields to be on disk.</summary>
    public IEnumerable<string> Advice => Wiped.Distinct().Select(node =>
        $"The crash wipes {node.Name}'s fields. If they stand for data on disk, {DeclareDurable(node)}.");

    /// <summary>Says whether a fault is a crash of a state machine that hasn't declared its fields durable.</summary>
    public static bool AppliesTo(Fault fault, Simulation simulation) =>
        fault is { Kind: FaultKind.Crash, LoseMemory: false }
        && simulation.FindNode(fault.Nodes[0]) is { Service: null, Machine: not IDurable };

    public void Add(Fault crash)
    {
        _crashes.Add(crash);
        var node = simulation.FindNode(crash.Nodes[0])!;
        if (!_initialFields.ContainsKey(node))
            _initialFields.Add(node, BodyContents.OfFields(node.Machine));
    }

    public bool Contains(Fault crash) => _crashes.Contains(crash);

    /// <summary>Wipes the node of a crash that is ending. Returns false if it has to keep its fields.</summary>
    public bool TryWipe(Fault crash)
    {
        var node = simulation.FindNode(crash.Nodes[0])!;
        if (node.TryPrepareNewMachine())
        {
            Wiped.Add(node);
            return true;
        }

        if (!BodyContents.OfFields(node.Machine).SequenceEqual(_initialFields[node]))
        {
            simulation.Doubts.Add($"{node.Name} restarts with the same object, so no crash wiped its fields. "
                + $"Create it in a function, as in sim.AddNode({Code.Of(node.Name)}, () => new …). "
                + $"If its fields stand for data on disk, {DeclareDurable(node)}.");
        }

        return false;
    }

    private static string DeclareDurable(Node node) => $"let {BodyType.NameOf(node.Machine)} implement IDurable";
}
