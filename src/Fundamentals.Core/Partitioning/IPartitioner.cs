namespace Fundamentals.Partitioning;

/// <summary>
/// Maps keys to nodes. Partitioners are immutable: <see cref="Add"/> and <see cref="Remove"/> return a new one, so you
/// can compare the placement before and after a change.
/// </summary>
/// <remarks>
/// A partitioner can be empty, in which case lookups throw. The same nodes, keys and options give the same placement in
/// every process.
/// </remarks>
public interface IPartitioner
{
    /// <summary>Gets the nodes, in the order they were added.</summary>
    IReadOnlyList<string> Nodes { get; }

    /// <summary>Returns the node that owns a key. Doesn't allocate.</summary>
    /// <exception cref="InvalidOperationException">There are no nodes.</exception>
    string NodeFor(ReadOnlySpan<char> key);

    /// <summary>Returns the node that owns a key. It fits LINQ, as in <c>keys.CountBy(ring.NodeFor)</c>.</summary>
    /// <exception cref="InvalidOperationException">There are no nodes.</exception>
    string NodeFor(string key) => NodeFor(key.AsSpan());

    /// <summary>Returns a partitioner with an added node.</summary>
    /// <param name="node">The new node's name.</param>
    /// <exception cref="ArgumentException">The name is blank or in use.</exception>
    IPartitioner Add(string node);

    /// <summary>Returns whether <see cref="Remove"/> can remove a node. Jump hashing can remove only the last.</summary>
    /// <returns>False if the node is unknown or can't be removed.</returns>
    bool CanRemove(string node);

    /// <summary>Returns a partitioner without a node. Removing the only node leaves it empty.</summary>
    /// <param name="node">One of <see cref="Nodes"/>.</param>
    /// <exception cref="ArgumentException">There is no such node.</exception>
    /// <exception cref="InvalidOperationException">
    /// The algorithm can't remove this node. See <see cref="CanRemove"/>.
    /// </exception>
    IPartitioner Remove(string node);
}

/// <summary>The base class of the built-in partitioners, which holds their list of nodes.</summary>
public abstract class Partitioner : IPartitioner
{
    private protected Partitioner(NodeRoster roster) => Roster = roster;

    /// <inheritdoc/>
    public IReadOnlyList<string> Nodes => Roster.Names;

    /// <summary>Gets the nodes with their weights.</summary>
    internal NodeRoster Roster { get; }

    /// <inheritdoc/>
    public abstract string NodeFor(ReadOnlySpan<char> key);

    /// <inheritdoc/>
    public string NodeFor(string key) => NodeFor(key.AsSpan());

    /// <inheritdoc cref="IPartitioner.Add"/>
    public abstract Partitioner Add(string node);

    /// <inheritdoc/>
    public virtual bool CanRemove(string node) => Roster.Contains(node);

    /// <inheritdoc cref="IPartitioner.Remove"/>
    public abstract Partitioner Remove(string node);

    IPartitioner IPartitioner.Add(string node) => Add(node);

    IPartitioner IPartitioner.Remove(string node) => Remove(node);
}
