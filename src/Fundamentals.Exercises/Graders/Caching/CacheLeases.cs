using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>The cache of exercise 15.2, which uses leases to reject stale sets.</summary>
public interface ILeaseCache
{
    /// <summary>Looks up a key.</summary>
    /// <param name="key">The key.</param>
    /// <returns>On a hit, the value and any number. On a miss, null and a lease for <see cref="Fill"/>.</returns>
    (string? Value, long Lease) Lookup(string key);

    /// <summary>Stores a value, unless the key was deleted after the lease was issued.</summary>
    /// <param name="key">The key.</param>
    /// <param name="value">The value that the reader loaded after its miss.</param>
    /// <param name="lease">The lease from that miss. The cache may ignore it if it has issued a newer one.</param>
    void Fill(string key, string value, long lease);

    /// <summary>Invalidates a key, which may or may not be cached.</summary>
    /// <param name="key">The key.</param>
    void Delete(string key);
}

/// <summary>Exercise 15.2: leases that prevent stale sets.</summary>
internal static class CacheLeases
{
    public static Exercise<Func<ILeaseCache>, IReadOnlyList<LeaseStep>, Finding> Make() => new(
        "15.2",
        "Cache leases",
        nudge: "When Fill arrives, how can the cache tell whether that key was deleted since the reader's miss?",
        idea: "Keep two dictionaries, one for values and one for each key's current lease. A miss issues a number "
            + "that has never been used, Delete removes the key from both, and Fill compares the numbers.",
        nearly: "On a miss: leases[key] = ++lastLease. In Fill: if (leases.TryGetValue(key, out var current) && "
            + "current == lease) values[key] = value. In Delete: values.Remove(key); leases.Remove(key).")
    {
        Cases = Scripts(),
        Describe = steps => string.Join("; ", steps),
        Ask = (answer, steps, _) => answer() is { } cache ? new LeaseRun(cache).Play(steps) : null,
        Right = _ => new Finding(LeaseRun.Expected),
        WhenSolved = "A value that was loaded before an invalidation can no longer be stored after it.",
    };

    private static IEnumerable<IReadOnlyList<LeaseStep>> Scripts()
    {
        LeaseStep ann = new(LeaseAction.Lookup, "a", "Ann"), annFills = ann with { Action = LeaseAction.Fill };
        LeaseStep bob = new(LeaseAction.Lookup, "a", "Bob"), bobFills = bob with { Action = LeaseAction.Fill };
        LeaseStep eve = new(LeaseAction.Lookup, "a", "Eve"), write = new(LeaseAction.Write, "a", "");
        yield return [ann, annFills, eve];
        yield return [ann, annFills, write, eve];
        yield return [ann, write, annFills, eve];
        yield return [ann, write, bob, annFills, eve];
        yield return [ann, write, bob, bobFills, annFills, eve];
        yield return [ann, write, bob, annFills, bobFills, eve];
        yield return [ann, write with { Key = "b" }, annFills, eve];
        yield return [ann, bob with { Key = "b" }, annFills, eve];
        var random = new RandomStream(15, "leases");
        for (var i = 0; i < 60; i++)
            yield return [.. Draw(random), eve, eve with { Key = "b" }];
    }

    private static IEnumerable<LeaseStep> Draw(RandomStream random)
    {
        var loading = new Dictionary<string, string>(StringComparer.Ordinal);
        for (var i = 0; i < 14; i++)
        {
            var (reader, key) = (random.Pick(["Ann", "Bob", "Cem"]), random.Pick(["a", "a", "b"]));
            if (random.Chance(0.25))
                yield return new(LeaseAction.Write, key, "");
            else if (loading.Remove(reader, out var loaded))
                yield return new(LeaseAction.Fill, loaded, reader);
            else
                yield return new(LeaseAction.Lookup, loading[reader] = key, reader);
        }
    }
}
