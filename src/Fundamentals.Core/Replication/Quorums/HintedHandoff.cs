namespace Fundamentals.Replication;

/// <summary>
/// Hinted handoff (Dynamo, section 4.6). A fallback node keeps writes for an unresponsive replica apart from its own
/// data, tries to deliver them periodically, and deletes each one once the replica acknowledges it.
/// </summary>
/// <remarks>
/// A hint is deleted only after its replica has stored that version or a newer one. Reads may miss it until then, even
/// with R + W &gt; N, because a sloppy write and a later read can reach different nodes.
/// </remarks>
internal sealed class HintedHandoff
{
    private readonly QuorumReplica _replica;

    // Each replica's hints, sorted by request ID, so the oldest comes first.
    private readonly Dictionary<string, SortedDictionary<long, QuorumReplica.Hint>> _byOwner = [];
    private readonly Dictionary<(string Owner, string Key), long> _requestIds = [];
    private readonly HashSet<string> _probed = [];

    public HintedHandoff(QuorumReplica replica, QuorumOptions options)
    {
        _replica = replica;
        if (options.HintedHandoffInterval is { } interval)
            replica.Every(interval, "handoff", () => _requestIds.Count > 0, Probe);
    }

    /// <summary>Gets the hints, oldest first.</summary>
    public IReadOnlyList<QuorumReplica.Hint> Hints =>
        [.. _byOwner.Values.SelectMany(hints => hints).OrderBy(entry => entry.Key).Select(entry => entry.Value)];

    /// <summary>Gives the hints in a few words, or null if there are none.</summary>
    public string? Describe() => _requestIds.Count switch
    {
        0 => null,
        1 => $"{Hints[0]}",
        var count => $"{count} hints",
    };

    /// <summary>Stores a hint, merging it with any earlier one for the same replica and key.</summary>
    public void AddHint(string owner, string key, Versioned version)
    {
        var earlier = Find(owner, key);
        var merged = earlier?.Merge(version) ?? version;
        if (merged == earlier)
            return;
        _byOwner.TryAdd(owner, []);
        if (_requestIds.Remove((owner, key), out var requestId))
            _byOwner[owner].Remove(requestId);

        // A new request ID keeps a late acknowledgment of the previous version from deleting this one.
        requestId = _replica.Node.NewRequest();
        _requestIds.Add((owner, key), requestId);
        _byOwner[owner].Add(requestId, new QuorumReplica.Hint(owner, key, merged));
    }

    /// <summary>Returns the merged version of all hints for a key, which a fallback node uses to serve reads.</summary>
    public Versioned? Find(string key) =>
        _byOwner.Keys.Select(owner => Find(owner, key)).Aggregate((Versioned?)null, Versioned.Merge);

    /// <summary>Deletes the hint that an acknowledgment refers to, and follows a probe with the other hints.</summary>
    public void OnStored(string owner, long requestId)
    {
        if (_byOwner.TryGetValue(owner, out var hints) && hints.Remove(requestId, out var hint))
            _requestIds.Remove((owner, hint.Key));
        if (_probed.Remove(owner))
            Send(_byOwner[owner]);
    }

    private Versioned? Find(string owner, string key) =>
        _requestIds.TryGetValue((owner, key), out var requestId) ? _byOwner[owner][requestId].Version : null;

    // A replica that is still down costs one message per interval, however many hints are waiting for it.
    private void Probe()
    {
        foreach (var (owner, hints) in _byOwner.Where(entry => entry.Value.Count > 0))
        {
            _probed.Add(owner);
            Send(hints.Take(1));
        }
    }

    private void Send(IEnumerable<KeyValuePair<long, QuorumReplica.Hint>> hints)
    {
        foreach (var (requestId, hint) in hints)
            _replica.Send(hint.Owner, new QuorumReplica.StoreCopy(hint.Key, hint.Version), requestId);
    }
}
