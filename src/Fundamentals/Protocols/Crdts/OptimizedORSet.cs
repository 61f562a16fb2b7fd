namespace Fundamentals.Crdts;

/// <summary>
/// An immutable add-wins set that keeps a version vector instead of tombstones, also known as ORSWOT. Based on Bieniusa
/// et al., "An Optimized Conflict-free Replicated Set" (2012).
/// </summary>
/// <remarks>
/// A remove cancels the adds that its replica has seen, so a concurrent add survives. The set holds at most one entry
/// per item and replica. A replica that loses its state must rejoin under a new name, or it will reuse dots.
/// </remarks>
/// <typeparam name="T">The type of the items.</typeparam>
public sealed record OptimizedORSet<T> : ICrdt<OptimizedORSet<T>>
{
    private readonly ImmutableArray<DottedValue<T>> _entries;

    /// <summary>Creates an empty set that has seen no updates.</summary>
    public OptimizedORSet()
        : this([], VersionVector.Zero)
    {
    }

    private OptimizedORSet(IEnumerable<DottedValue<T>> entries, VersionVector seen)
    {
        _entries = [.. entries.OrderBy(entry => entry.Dot)];
        Seen = seen;
    }

    /// <summary>Gets the adds that haven't been removed or superseded, ordered by dot.</summary>
    public IReadOnlyList<DottedValue<T>> Entries => _entries;

    /// <summary>Gets the dots of all adds that this state has seen, including the removed ones.</summary>
    public VersionVector Seen { get; }

    /// <summary>Gets the distinct items in the set, ordered by dot.</summary>
    public IEnumerable<T> Items => _entries.Select(entry => entry.Value).Distinct();

    /// <summary>Adds an item under a new dot, which supersedes the item's existing entries.</summary>
    /// <param name="item">The item to add.</param>
    /// <param name="replica">The name of the replica that holds this state.</param>
    /// <exception cref="ArgumentException">The replica's name is null or blank.</exception>
    public OptimizedORSet<T> Add(T item, string replica)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(replica);
        return new(EntriesExcept(item).Append(new(Seen.Next(replica), item)), Seen.Increment(replica));
    }

    /// <summary>Removes an item. Removing an item that isn't in the set has no effect.</summary>
    /// <param name="item">The item to remove.</param>
    public OptimizedORSet<T> Remove(T item) => new(EntriesExcept(item), Seen);

    /// <summary>Keeps each entry that both states hold, or that one holds and the other hasn't seen.</summary>
    /// <param name="other">The state of another replica.</param>
    public OptimizedORSet<T> Merge(OptimizedORSet<T> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        var shared = Entries.Intersect(other.Entries);
        var onlyMine = Entries.Where(entry => !other.Seen.Covers(entry.Dot));
        var onlyTheirs = other.Entries.Where(entry => !Seen.Covers(entry.Dot));
        return new(shared.Concat(onlyMine).Concat(onlyTheirs), Seen.Merge(other.Seen));
    }

    /// <summary>Returns whether another set has the same entries and has seen the same adds.</summary>
    /// <param name="other">The set to compare with.</param>
    public bool Equals(OptimizedORSet<T>? other) =>
        other is not null && Seen == other.Seen && Entries.SequenceEqual(other.Entries);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Seen, _entries.Length);

    /// <summary>Formats the set as in <c>{pen (paris:2)} [paris:2]</c>.</summary>
    public override string ToString() => $"{{{string.Join(", ", Entries)}}} {Seen}";

    private IEnumerable<DottedValue<T>> EntriesExcept(T item) =>
        Entries.Where(entry => !EqualityComparer<T>.Default.Equals(entry.Value, item));
}
