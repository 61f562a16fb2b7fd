namespace Fundamentals.Clocks;

/// <summary>
/// Compares a node's physical clock with true time, which the node itself can't do: it sees only
/// <see cref="INode.Now"/>. Clocks are accurate unless you inject <see cref="FaultInjector.Skew"/> or
/// <see cref="FaultInjector.Drift"/>.
/// </summary>
public static class NodeClocks
{
    /// <summary>Returns how far a node's clock is ahead of true time, or behind if negative. O(1).</summary>
    /// <param name="simulation">The simulation.</param>
    /// <param name="node">The node's name.</param>
    /// <exception cref="ArgumentException">There is no such node.</exception>
    public static TimeSpan ClockError(this Simulation simulation, string node)
    {
        ArgumentNullException.ThrowIfNull(simulation);
        ArgumentNullException.ThrowIfNull(node);
        var found = simulation.Network.Find(node).Node
            ?? throw new ArgumentException($"{node} is a client, and clients always use the true time. Pass the name of a node.", nameof(node));
        return found.Now - simulation.GetUtcNow();
    }
}
