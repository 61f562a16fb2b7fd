global using StampedValue = Fundamentals.Replication.LastWrite<Fundamentals.Clocks.LamportTimestamp>;

namespace Fundamentals.Replication;

/// <summary>What a replica holds of all keys.</summary>
internal sealed class Copies
{
    private static readonly StampedValue NeverWritten = new(default, null);

    private readonly SortedDictionary<string, StampedValue> _copies = new(StringComparer.Ordinal);

    /// <summary>Gets the keys that have a value, each with it.</summary>
    public IReadOnlyDictionary<string, string> Contents => _copies.Where(held => held.Value.Value is not null).ToDictionary(held => held.Key, held => held.Value.Value!, StringComparer.Ordinal);

    public StampedValue this[string key]
    {
        get => _copies.GetValueOrDefault(key, NeverWritten);
        set => _copies[key] = value;
    }

    public void Remove(string key) => _copies.Remove(key);

    /// <summary>Keeps a copy that is newer. What is older comes late, or again.</summary>
    public void Keep(string key, StampedValue copy)
    {
        if (copy.Stamp > this[key].Stamp)
            this[key] = copy;
    }
}
