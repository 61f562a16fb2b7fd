using System.Text.Json;

namespace Fundamentals.Clocks;

/// <summary>
/// One replica's state for one key: the values that haven't been overwritten, and a version vector of all known writes.
/// Multiple values, called siblings, come from concurrent writes. This is a dotted version vector set: Almeida,
/// Baquero, Gonçalves, Preguiça and Fonte, "Scalable and Accurate Causality Tracking for Eventually Consistent Stores"
/// (2014), "Dotted Version Vector Sets".
/// </summary>
/// <remarks>
/// <para>
/// A read returns <see cref="Values"/> and <see cref="Context"/>, and a write passes that context back to say which
/// values it overwrites. A value is discarded exactly when the replica learns of a write whose client had read it or a
/// successor, so there are no lost updates and no false conflicts. <see cref="Sync"/> is commutative, associative and
/// idempotent, so replicas can sync in any order and repeatedly.
/// </para>
/// <para>
/// These guarantees fail if a client gets a context without all of its values, or if a node reuses a dot. A node that
/// loses its state must therefore rejoin under a new name.
/// </para>
/// </remarks>
/// <typeparam name="T">The type of the values. A copy of a value must equal it, as a string does.</typeparam>
public sealed record Siblings<T>
{
    private readonly ImmutableArray<DottedValue<T>> _versions;

    /// <summary>Creates the state of a key that has never been written.</summary>
    public Siblings()
        : this(VersionVector.Zero, [])
    {
    }

    /// <summary>Restores a stored state.</summary>
    /// <exception cref="ArgumentException">A version's dot is repeated, or isn't in the context.</exception>
    public Siblings(VersionVector context, IReadOnlyList<DottedValue<T>> versions)
        : this(context ?? throw new ArgumentNullException(nameof(context)), versions.AsEnumerable())
    {
        if (versions.Select(version => version.Dot).Distinct().Count(context.Covers) < versions.Count)
            throw new ArgumentException($"Each version needs a dot of its own in {context}.", nameof(versions));
    }

    /// <summary>Restores a state for System.Text.Json. A converter would hide T from its source generator.</summary>
    /// <exception cref="JsonException">The state is invalid.</exception>
    [JsonConstructor]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public Siblings(IReadOnlyList<DottedValue<T>> versions, VersionVector context)
    {
        try
        {
            Context = context;
            _versions = new Siblings<T>(context, versions)._versions;
        }
        catch (ArgumentException error)
        {
            throw new JsonException($"The JSON isn't a valid set of siblings. {error.Message}", error);
        }
    }

    private Siblings(VersionVector context, IEnumerable<DottedValue<T>> versions) => (Context, _versions) = (context, [.. versions.OrderBy(version => version.Dot)]);

    /// <summary>Gets the causal context: all writes that this replica knows of, including overwritten ones.</summary>
    public VersionVector Context { get; }

    /// <summary>Gets the current values with their dots, sorted by dot.</summary>
    public IReadOnlyList<DottedValue<T>> Versions => _versions;

    /// <summary>Gets the current values, sorted by dot.</summary>
    [JsonIgnore]
    public IEnumerable<T> Values => _versions.Select(version => version.Value);

    /// <summary>
    /// Returns the state after a write. The new value overwrites the versions that the client had read, and becomes a
    /// sibling of the rest. O(n + s log s) for n nodes and s versions.
    /// </summary>
    /// <param name="context">
    /// The context from the client's last read of this key at any replica, or <see cref="VersionVector.Zero"/> for a
    /// blind write.
    /// </param>
    /// <param name="node">
    /// The node that accepts the write and assigns its dot. It must be the node that stores this state.
    /// </param>
    /// <param name="value">The value.</param>
    public Siblings<T> Write(VersionVector context, string node, T value)
    {
        var rest = Remove(context);
        return new Siblings<T>(rest.Context.Increment(node), rest._versions.Add(new DottedValue<T>(rest.Context.Next(node), value)));
    }

    /// <summary>
    /// Returns the state without the versions that a client had read. The context still covers them, so a sync can't
    /// bring them back. O(n + s log s).
    /// </summary>
    /// <param name="context">As for <see cref="Write"/>.</param>
    public Siblings<T> Remove(VersionVector context)
    {
        ArgumentNullException.ThrowIfNull(context);
        return new Siblings<T>(Context.Merge(context), _versions.Where(version => !context.Covers(version.Dot)));
    }

    /// <summary>
    /// Merges another replica's state with this one. A version survives if both replicas have it, or if one has it and
    /// the other's context doesn't cover it. O(n + s log s).
    /// </summary>
    /// <param name="other">Another replica's state for the same key.</param>
    /// <exception cref="InvalidOperationException">
    /// The replicas have different values for one dot, so a node has reused it.
    /// </exception>
    public Siblings<T> Sync(Siblings<T> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        var theirs = other._versions.ToDictionary(version => version.Dot, version => version.Value);
        var kept = _versions.Where(version => theirs.TryGetValue(version.Dot, out var value) ? IsSame(version, value) : !other.Context.Covers(version.Dot));
        var unseen = other._versions.Where(version => !Context.Covers(version.Dot));
        return new Siblings<T>(Context.Merge(other.Context), kept.Concat(unseen));
    }

    /// <summary>Compares the contexts and the versions.</summary>
    /// <param name="other">The state to compare with.</param>
    public bool Equals(Siblings<T>? other) => other is not null && Context == other.Context && _versions.AsSpan().SequenceEqual(other._versions.AsSpan());

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Context, _versions.Length);

    /// <summary>Formats the values and context like <c>red | blue [a:2 b:1]</c>.</summary>
    public override string ToString() => $"{(_versions.IsEmpty ? "nothing" : string.Join(" | ", Values))} {Context}";

    private static bool IsSame(DottedValue<T> mine, T theirs) => EqualityComparer<T>.Default.Equals(mine.Value, theirs) ? true : throw new InvalidOperationException(
        $"The dot {mine.Dot} is two values, '{mine.Value}' and '{theirs}': {mine.Dot.Node} has used it twice. A node that has lost its memory must come back under another name, "
        + "and values must have value equality, which a list or an array lacks.");
}

/// <summary>A value and the dot of the write that created it.</summary>
/// <typeparam name="T">The type of the value.</typeparam>
/// <param name="Dot">The write.</param>
/// <param name="Value">The value.</param>
public readonly record struct DottedValue<T>(Dot Dot, T Value)
{
    /// <summary>Formats the value like <c>red (a:3)</c>.</summary>
    public override string ToString() => $"{Value} ({Dot})";
}
