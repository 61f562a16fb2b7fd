namespace Fundamentals.Partitioning;

/// <summary>
/// A partitioning algorithm and a factory for it, so that all algorithms can be compared in the same way.
/// </summary>
/// <param name="Name">The stable name that identifies it. Charts show <see cref="Label"/>.</param>
/// <param name="Make">
/// Creates an <see cref="IPartitioner"/> or an empty <see cref="RingPlacement"/> for a list of nodes.
/// </param>
public sealed record PartitionerKind(string Name, Func<IReadOnlyList<string>, object> Make)
{
    private const int ReferenceBytes = 8;

    /// <summary>An entry in the list of nodes: two references to its name, and its weight.</summary>
    private const int RosterEntryBytes = (2 * ReferenceBytes) + sizeof(double);

    /// <summary>A point on a ring: a position and a node.</summary>
    private const int PointBytes = sizeof(ulong) + ReferenceBytes;

    /// <summary>A rendezvous candidate: its name, hash and weight.</summary>
    private const int CandidateBytes = ReferenceBytes + sizeof(ulong) + sizeof(double);

    /// <summary>
    /// A token ring's node without its tokens: two objects, an array header and its rack's dictionary entry.
    /// </summary>
    private const int TokenNodeBytes = 128;

    /// <summary>
    /// Gets all of this library's algorithms, with default settings. Range partitioning is split using a sample of 100
    /// keys per node from <c>Keys.Numbered("user-", …)</c>.
    /// </summary>
    public static IReadOnlyList<PartitionerKind> All { get; } =
    [
        new("modulo", nodes => ModuloPartitioner.Of(nodes)),
        new("jump", nodes => JumpPartitioner.Of(nodes)),
        new("maglev, 65,537 slots", nodes => MaglevPartitioner.Of(nodes)),
        new("rendezvous", nodes => RendezvousPartitioner.Of(nodes)),
        new("ring, 100 points a node", nodes => ConsistentHashRing.Of(nodes)),
        new("multi-probe, 21 probes", nodes => MultiProbePartitioner.Of(nodes)),
        new("ketama (MD5)", nodes => KetamaRing.Of(KetamaClient.Spymemcached, nodes)),
        new("Cassandra, 16 tokens a node", nodes => TokenRing.Of([.. nodes])),
        new("ranges, 10 a node", nodes => RangePartitioner.Of(nodes).Split(Keys.Numbered("user-", nodes.Count * 100), max: 10)),
        new("bounded loads, 1.25", nodes => new BoundedLoads(ConsistentHashRing.Of(nodes))),
        new("two choices", nodes => new PowerOfChoices(ConsistentHashRing.Of(nodes))),
    ];

    /// <summary>Gets the text that charts show for this algorithm.</summary>
    public string Label => Name switch
    {
        "maglev, 65,537 slots" => "Maglev, 65,537 slots",
        "ring, 100 points a node" => "ring, 100 vnodes",
        "Cassandra, 16 tokens a node" => "Cassandra, 16 vnodes",
        "ranges, 10 a node" => "ranges, 10 per node",
        _ => Name,
    };

    /// <summary>Returns a copy with an added node named <c>new</c>. A load-aware placement starts empty again.</summary>
    /// <param name="made">An object that <see cref="Make"/> returned.</param>
    /// <exception cref="ArgumentException">The object isn't a partitioner or a built-in placement.</exception>
    public static object WithOneMore(object made) => made switch
    {
        IPartitioner partitioner => partitioner.Add("new"),
        BoundedLoads placement => new BoundedLoads(placement.Ring.Add("new"), placement.Balance),
        PowerOfChoices placement => new PowerOfChoices(placement.Ring.Add("new"), placement.Choices),
        _ => throw new ArgumentException($"{made} is no rule that takes a node.", nameof(made)),
    };

    /// <summary>
    /// Estimates the memory that a partitioner or placement uses, in bytes, excluding the nodes' names.
    /// </summary>
    /// <param name="made">An object that <see cref="Make"/> returned.</param>
    /// <exception cref="ArgumentException">The object isn't a built-in partitioner or placement.</exception>
    public static long BytesOf(object made) => made switch
    {
        RingPlacement placement => BytesOf(placement.Ring) + (sizeof(int) * ((long)placement.Ring.Points.Count + placement.Nodes.Count)),
        IPartitioner partitioner => (RosterEntryBytes * partitioner.Nodes.Count) + (partitioner switch
        {
            ModuloPartitioner or JumpPartitioner => 0,
            ConsistentHashRing ring => IndexedPointsBytes(ring.Points.Count),
            KetamaRing ring => PointBytes * ring.Points.Count,
            TokenRing ring => ring.Members.Sum(member => TokenNodeBytes + ((PointBytes + sizeof(long)) * member.Tokens.Count)),
            MultiProbePartitioner probes => IndexedPointsBytes(probes.Nodes.Count),
            RendezvousPartitioner rendezvous => CandidateBytes * rendezvous.Nodes.Count,
            MaglevPartitioner maglev => (ReferenceBytes * maglev.Nodes.Count) + (sizeof(int) * maglev.TableSize),
            RangePartitioner ranges => ranges.Ranges.Sum(range => (3 * ReferenceBytes) + StringBytes(range.From)),
            _ => throw new ArgumentException($"{made} is no rule whose memory is known.", nameof(made)),
        }),
        _ => throw new ArgumentException($"{made} is no rule whose memory is known.", nameof(made)),
    };

    /// <summary>Measures how many keys each node gets.</summary>
    /// <param name="nodes">The nodes.</param>
    /// <param name="keys">At least one key.</param>
    public KeyLoad LoadOf(IReadOnlyList<string> nodes, IReadOnlyCollection<string> keys)
    {
        ArgumentNullException.ThrowIfNull(keys);
        var made = Make(nodes);
        if (made is not RingPlacement placement)
            return KeyLoad.Of((IPartitioner)made, keys);
        foreach (var key in keys)
            placement.Place(key);
        return KeyLoad.Of(placement);
    }

    /// <summary>
    /// Measures which keys move when one node joins. A load-aware algorithm places all keys again from scratch.
    /// </summary>
    /// <param name="nodes">The nodes before.</param>
    /// <param name="keys">At least one key.</param>
    public Movement MovementOnJoin(IReadOnlyList<string> nodes, IReadOnlyCollection<string> keys) => Make(nodes) switch
    {
        RingPlacement before => Movement.Between(before, (RingPlacement)WithOneMore(before), keys),
        var before => Movement.Between((IPartitioner)before, (IPartitioner)WithOneMore(before), keys),
    };

    /// <summary>Returns the name.</summary>
    public override string ToString() => Name;

    /// <summary>Returns the size of a ring's points and of their <see cref="RingIndex"/>.</summary>
    private static long IndexedPointsBytes(int count) =>
        ((long)PointBytes * count) + (sizeof(int) * (2L << int.Log2(count)));

    /// <summary>
    /// Returns a string's size on the heap: header, length, characters and terminator, aligned to 8 bytes.
    /// </summary>
    private static int StringBytes(string text) => (22 + (2 * text.Length) + 7) / 8 * 8;
}

/// <summary>Generates keys for experiments with partitioners.</summary>
public static class Keys
{
    /// <summary>Returns keys numbered from 0, such as "user-0", "user-1" and so on.</summary>
    /// <param name="prefix">The text before each number, such as "user-".</param>
    /// <param name="count">The number of keys.</param>
    /// <exception cref="ArgumentOutOfRangeException">The count is negative.</exception>
    public static IReadOnlyList<string> Numbered(string prefix, int count)
    {
        ArgumentNullException.ThrowIfNull(prefix);
        ArgumentOutOfRangeException.ThrowIfNegative(count);
        var keys = new string[count];
        for (var number = 0; number < count; number++)
            keys[number] = $"{prefix}{number}";
        return Array.AsReadOnly(keys);
    }
}
