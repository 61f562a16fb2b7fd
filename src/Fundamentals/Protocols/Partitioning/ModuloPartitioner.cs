namespace Fundamentals.Partitioning;

/// <summary>Modulo hashing: numbers the N nodes and puts each key on node hash(key) % N.</summary>
/// <remarks>
/// <para>The load is even, a lookup costs one hash and one division, and only the list of nodes is stored.</para>
/// <para>Most keys move when the nodes change. A key stays only if its hash has the same remainder modulo N and N + 1,
/// so adding a node moves N/(N + 1) of the keys where 1/(N + 1) would do. The order of the nodes matters, because
/// removing one renumbers those after it.</para>
/// <para>For the effect on a cache, see Karger et al., "Consistent Hashing and Random Trees" (STOC 1997), section
/// 4.</para>
/// </remarks>
public sealed class ModuloPartitioner : Partitioner
{
    private readonly KeyHash _hash;

    private ModuloPartitioner(NodeRoster roster, KeyHash hash)
        : base(roster) => _hash = hash;

    /// <summary>Creates a partitioner that numbers the nodes from 0 in the given order.</summary>
    /// <param name="nodes">The nodes' names. May be empty.</param>
    /// <exception cref="ArgumentException">A name is blank or repeated.</exception>
    public static ModuloPartitioner Of(params string[] nodes) => Of((IEnumerable<string>)nodes);

    /// <summary>Creates a partitioner that numbers the nodes from 0 in the given order.</summary>
    /// <param name="nodes">The nodes' names. May be empty.</param>
    /// <param name="hash">The hash function for keys. Default: <see cref="KeyHash.Default"/>.</param>
    /// <exception cref="ArgumentException">A name is blank or repeated.</exception>
    public static ModuloPartitioner Of(IEnumerable<string> nodes, KeyHash? hash = null) =>
        new(NodeRoster.Of(nodes), hash ?? KeyHash.Default);

    /// <inheritdoc/>
    public override string NodeFor(ReadOnlySpan<char> key)
    {
        Roster.RequireAny("partitioner");
        var number = (int)(_hash.Of(key) % (ulong)Roster.Count);
        return Roster.Members[number].Node;
    }

    /// <inheritdoc cref="IPartitioner.Add"/>
    public override ModuloPartitioner Add(string node) => new(Roster.Add(node, weight: 1), _hash);

    /// <inheritdoc cref="IPartitioner.Remove"/>
    public override ModuloPartitioner Remove(string node) => new(Roster.Remove(node), _hash);

    /// <summary>Returns a summary of the algorithm and its nodes.</summary>
    public override string ToString() => $"hash(key) % {Roster.Count}: {Roster}";
}
