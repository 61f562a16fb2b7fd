using Fundamentals.Exercises.Checking;

namespace Fundamentals.Exercises;

internal enum LeaseAction
{
    Lookup,
    Fill,
    Write,
}

/// <summary>One step of a reader or the writer. A reader whose lookup was a hit skips its fill.</summary>
internal sealed record LeaseStep(LeaseAction Action, string Key, string Reader)
{
    public override string ToString() => Action switch
    {
        LeaseAction.Lookup => $"{Reader} looks up {Key}",
        LeaseAction.Fill => $"{Reader} fills {Key}",
        _ => $"{Key} is updated and deleted",
    };
}

/// <summary>
/// Plays readers and a writer against a learner's cache. It checks only what every lease design must do, so a cache may
/// keep one lease per key or several.
/// </summary>
internal sealed class LeaseRun(ILeaseCache cache)
{
    public const string Expected = "no lookup returns a stale value, and a fill with the newest valid lease is stored";

    private readonly Dictionary<string, KeyState> _keys = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (string Value, long Lease)> _loads = new(StringComparer.Ordinal);

    public Finding Play(IReadOnlyList<LeaseStep> steps)
    {
        foreach (var (index, step) in steps.Index())
        {
            if (!_keys.TryGetValue(step.Key, out var key))
                _keys[step.Key] = key = new KeyState(step.Key);
            if (step.Action == LeaseAction.Write)
                Write(key);
            else if (step.Action == LeaseAction.Fill)
                Fill(key, step.Reader);
            else if (Lookup(key, step.Reader) is { } finding)
                return finding with { Seen = $"in step {index + 1}, {finding.Seen}" };
        }

        return new Finding(Expected);
    }

    private static string ExplainStale(KeyState key) => key.LateFill switch
    {
        null => "Your cache returned an outdated value. Delete has to remove the key's value.",
        { IsReissued: true } => "Your cache accepted a lease from before a Delete, because it issued the same number "
            + "again afterward. Never reuse a lease number.",
        _ => "Your cache stored a value although its key was deleted after the miss. Delete has to revoke the key's "
            + "lease, and Fill has to compare its lease with the current one.",
    };

    private static string ExplainMiss(KeyState key) => key.LateFill is null
        ? "Your cache did not keep a value that came with a valid lease. Store it in Fill, and track leases per key, "
            + "so that other keys don't affect them."
        : "Your cache lost a valid value or lease. A Fill with a revoked lease must change nothing, and a miss after "
            + "a Delete must get a lease that works.";

    private Finding? Lookup(KeyState key, string reader)
    {
        var (value, lease) = cache.Lookup(key.Name);
        if (value is not null)
        {
            var seen = $"the lookup returned \"{value}\" while the database had \"{key.Value}\"";
            if (!key.Filled.Contains(value))
                return new(seen, "Your cache returned a value that this key never had in this run. A new cache must "
                    + "start empty, keep its keys apart and return null on a miss.");
            return value == key.Value ? null : new(seen, ExplainStale(key));
        }

        if (key.MustHit)
            return new($"the lookup of {key.Name} missed", ExplainMiss(key));
        _loads[reader] = (key.Value, lease);
        key.Leases.Add(lease);
        key.NewestReader = reader;
        return null;
    }

    private void Fill(KeyState key, string reader)
    {
        if (!_loads.Remove(reader, out var load))
            return;
        cache.Fill(key.Name, load.Value, load.Lease);
        key.Filled.Add(load.Value);
        key.MustHit |= key.NewestReader == reader;
        if (load.Value != key.Value)
            key.LateFill = new(IsReissued: key.Leases.Contains(load.Lease));
    }

    private void Write(KeyState key)
    {
        key.Version++;
        cache.Delete(key.Name);
        key.Leases.Clear();
        (key.MustHit, key.NewestReader, key.LateFill) = (false, null, null);
    }

    private sealed record StaleSet(bool IsReissued);

    private sealed class KeyState(string name)
    {
        public string Name => name;

        public int Version { get; set; } = 1;

        public string Value => $"{name} v{Version}";

        public HashSet<string> Filled { get; } = new(StringComparer.Ordinal);

        /// <summary>Gets the leases issued since the last write. The members below are reset by a write too.</summary>
        public HashSet<long> Leases { get; } = [];

        public string? NewestReader { get; set; }

        public bool MustHit { get; set; }

        public StaleSet? LateFill { get; set; }
    }
}
