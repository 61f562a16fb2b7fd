namespace Fundamentals.Replication;

/// <summary>
/// A node's durable versions of the keys that it replicates. A delete is stored as a tombstone, which overrides older
/// writes that arrive late. A tombstone's age counts from the delete, not from its arrival, or replicas would keep it
/// alive forever by passing it back and forth.
/// </summary>
/// <remarks>
/// With <see cref="QuorumOptions.TombstonesKeptFor"/> set, deleted data can come back: once the tombstone is purged, an
/// older write from a replica that missed the delete looks new.
/// </remarks>
internal sealed class LocalStore(QuorumReplica replica, QuorumOptions options, Versioning versioning)
{
    private readonly SortedDictionary<string, Versioned> _versions = new(StringComparer.Ordinal);

    public IReadOnlyDictionary<string, Versioned> Versions => _versions;

    /// <summary>Gets the same data as clients see it, without versions or tombstones.</summary>
    public StoreContents Contents { get; } = new();

    /// <summary>Gets the keys that have changed since anti-entropy last updated its Merkle trees.</summary>
    public HashSet<string> ChangedKeys { get; } = new(StringComparer.Ordinal);

    public Versioned? Find(string key) => _versions.GetValueOrDefault(key);

    /// <summary>Merges a version into the stored one.</summary>
    public void Merge(string key, Versioned version)
    {
        var before = Find(key);
        if (before is null && TimeLeft(version) <= TimeSpan.Zero)
            return;
        var after = Versioned.Merge(before, version)!;
        if (after == before)
            return;
        _versions[key] = after;
        Contents.Put(key, after.Text);
        ChangedKeys.Add(key);
        SchedulePurge(key, after);
    }

    /// <summary>Reschedules the tombstone purges, whose timers a crash cancels.</summary>
    public void Start()
    {
        foreach (var (key, version) in _versions)
            SchedulePurge(key, version);
    }

    private void SchedulePurge(string key, Versioned version)
    {
        if (TimeLeft(version) is not { } left)
            return;
        replica.After(left > TimeSpan.Zero ? left : TimeSpan.Zero, $"tombstone of {key} is old", () =>
        {
            // Skip the purge if the key has been written since.
            if (Find(key) != version)
                return;
            _versions.Remove(key);
            versioning.Forget(key);
            ChangedKeys.Add(key);
        });
    }

    /// <summary>Returns the time until a tombstone expires, or null if the version never does.</summary>
    private TimeSpan? TimeLeft(Versioned version)
    {
        if (!version.IsTombstone || options is not { PurgesTombstones: true, TombstonesKeptFor: { } time })
            return null;
        var now = replica.Node.Now;
        var age = now - (version.DeletedAt ?? now);

        // The age is negative if this clock is behind that of the node that made the delete.
        return age > TimeSpan.Zero ? time - age : time;
    }
}
