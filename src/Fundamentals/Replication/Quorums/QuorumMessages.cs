namespace Fundamentals.Replication;

/// <summary>A coordinator asks a node what it has of a key. Answered with <see cref="CopyAnswer"/>.</summary>
/// <param name="Key">The key.</param>
public sealed partial record FetchCopy(string Key)
{
    /// <inheritdoc/>
    public override string ToString() => $"query {Key}";
}

/// <summary>
/// A coordinator that does not own a key has an owner make and store the version of a write, where versions are siblings.
/// Answered with <see cref="CopyAnswer"/>.
/// </summary>
/// <param name="Write">The write.</param>
public sealed partial record MakeVersion(QuorumWrite Write)
{
    /// <inheritdoc/>
    public override string ToString() => $"version of {Write}";
}

/// <summary>What an owner answers, or a stand-in.</summary>
/// <param name="Version">The version that it has; null if none was asked for, or if it has none.</param>
public abstract partial record OwnerAnswer(Versioned? Version);

/// <summary>What a node has of a key.</summary>
public sealed partial record CopyAnswer(Versioned? Version) : OwnerAnswer(Version)
{
    /// <inheritdoc/>
    public override string ToString() => Version?.Text ?? "nothing";
}

/// <summary>A node has stored what it was sent.</summary>
public sealed partial record StoredAnswer() : OwnerAnswer(Version: null)
{
    /// <inheritdoc/>
    public override string ToString() => "ack";
}

/// <summary>
/// A node compares its copies with another's: what its Merkle tree says of some ranges. The other answers for those that
/// differ, with the hashes of their halves, or with <see cref="ExchangeRanges"/> where there is little left.
/// </summary>
/// <param name="Ranges">The ranges, each with the sender's hash.</param>
public sealed partial record CompareRanges(IReadOnlyList<RangeHash> Ranges)
{
    /// <inheritdoc/>
    public override string ToString() => Ranges.Count == 1 ? "1 hash" : $"{Ranges.Count} hashes";
}

/// <summary>A node sends all that it has in some ranges; the other merges it, and sends back what the first lacks.</summary>
/// <param name="Ranges">The ranges; none in what is sent back.</param>
/// <param name="Copies">The keys with their versions.</param>
public sealed partial record ExchangeRanges(IReadOnlyList<MerkleRange> Ranges, IReadOnlyList<KeyValuePair<string, Versioned>> Copies)
{
    /// <inheritdoc/>
    public override string ToString() => Copies.Count == 1 ? "1 key" : $"{Copies.Count} keys";
}
