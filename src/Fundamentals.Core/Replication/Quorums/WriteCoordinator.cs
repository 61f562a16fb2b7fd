namespace Fundamentals.Replication;

/// <summary>
/// Coordinates a put(): creates a version, sends it to all N replicas, and responds once W have stored it (Dynamo,
/// section 4.5). Any node can coordinate, but with siblings it asks a replica to create the version.
/// </summary>
/// <remarks>
/// An acknowledged write is stored on W nodes, which may include fallback nodes in a sloppy quorum. A failed write
/// isn't rolled back, so later reads may or may not return it, and the refusal reports its outcome as unknown.
/// </remarks>
internal sealed class WriteCoordinator(
    QuorumReplica replica, QuorumOptions options, PreferenceList preferenceList,
    ReadCoordinator reads, Versioning versioning, LocalStore store)
{
    public void Write(Message request, QuorumWrite write)
    {
        var quorum = write.Writes ?? options.WriteQuorum;
        if (quorum < 1 || quorum > options.ReplicationFactor)
            replica.Reply(request, new Refusal($"the request needs {quorum} of the {options.ReplicationFactor} replicas of {write.Key}", HadNoEffect: true));
        else if (options.VersionFromQuorum)
            QueryThenWrite(request, write);
        else if (versioning.RequiresReplica && !preferenceList.IsReplica(replica.Me, write.Key))
            VersionAtReplica(request, write);
        else
            Replicate(request, write, versioning.NewVersion(replica.Node, store.Find(write.Key), write));
    }

    /// <summary>
    /// Queries R replicas before writing. Their responses advance this node's logical clock, so the new version is
    /// higher than all of theirs.
    /// </summary>
    private void QueryThenWrite(Message request, QuorumWrite write)
    {
        new QuorumRound(replica, options, preferenceList, write.Key)
        {
            Quorum = options.ReadQuorum,
            CreateRequest = _ => new FetchCopy(write.Key),
            OnQuorum = _ => Replicate(request, write, versioning.NewVersion(replica.Node, store.Find(write.Key), write)),
            OnTimeout = round => replica.Reply(request, reads.NoQuorum(round, "reported their version")),
        }.Begin();
    }

    /// <summary>
    /// Tries the replicas in turn, and then a sloppy quorum's fallbacks, until one creates the version. If a slow node
    /// creates one too, the key gets two siblings with the same value.
    /// </summary>
    private void VersionAtReplica(Message request, QuorumWrite write)
    {
        var replicas = preferenceList.ReplicasOf(write.Key);
        new QuorumRound(replica, options, preferenceList, write.Key)
        {
            Nodes = [replicas[0]],
            Fallbacks = replicas.Skip(1).Concat(preferenceList.FallbacksFor(write.Key)),
            Quorum = 1,
            CreateRequest = _ => new MakeVersion(write),
            OnQuorum = round => Replicate(request, write, round.Merged!),
            OnTimeout = _ => replica.Reply(request, new Refusal(
                $"none of {string.Join(", ", replicas)}, which own {write.Key}, made a version within "
                    + $"{options.Timeout.TotalMilliseconds} ms", HadNoEffect: false)),
        }.Begin();
    }

    private void Replicate(Message request, QuorumWrite write, Versioned version)
    {
        new QuorumRound(replica, options, preferenceList, write.Key)
        {
            FallsBackAfterQuorum = true,
            Quorum = write.Writes ?? options.WriteQuorum,
            CreateRequest = hintFor => new QuorumReplica.StoreCopy(write.Key, version, hintFor),
            OnQuorum = _ => replica.Reply(request, new WriteAnswer()),
            OnTimeout = round =>
                replica.Reply(request, reads.NoQuorum(round, "acknowledged the write", hadNoEffect: false)),
        }.Begin();
    }
}
