namespace Fundamentals.Consensus;

/// <summary>A replica of a key-value store that uses Raft. See <see cref="RaftNode"/> for its guarantees.</summary>
/// <param name="peers">This replica's name and the names of the others.</param>
/// <param name="options">The settings, or null for the defaults.</param>
/// <param name="rules">The safety rules, or null for Raft's own.</param>
public sealed class RaftReplica(Peers peers, RaftOptions? options = null, RaftRules? rules = null)
    : RaftNode(peers, ReplicatedService.Store, options, rules), IReplica
{
    /// <inheritdoc/>
    public IReadOnlyDictionary<string, string> Contents => (IReadOnlyDictionary<string, string>)State;
}
