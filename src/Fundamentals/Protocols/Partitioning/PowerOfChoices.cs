namespace Fundamentals.Partitioning;

/// <summary>
/// The power of two choices: each key hashes to two candidate nodes (or d in general), and goes to the one that is
/// least loaded at the time.
/// </summary>
/// <remarks>
/// <para>With n keys on n nodes, the maximum load is about ln ln n / ln d + O(1), compared with ln n / ln ln n for a
/// single choice. With more keys, the maximum stays that close to the average (Berenbrink et al., "Balanced
/// Allocations: The Heavily Loaded Case", STOC 2000). A hot key spreads over its d candidates and no further.</para>
/// <para>To find a key, you must remember its node or check every candidate. More than two choices add little.</para>
/// <para>See Azar et al., "Balanced Allocations" (STOC 1994), and for queues, Mitzenmacher, "The Power of Two Choices
/// in Randomized Load Balancing" (IEEE TPDS 12(10), 2001). The result also holds on a ring with unequal arcs: Byers,
/// Considine and Mitzenmacher, "Geometric Generalizations of the Power of Two Choices" (SPAA 2004).</para>
/// </remarks>
public sealed class PowerOfChoices : RingPlacement
{
    /// <summary>A larger number is almost certainly a mistake.</summary>
    private const int MaxChoices = 100;

    /// <summary>Creates a placement in which every node's load is 0.</summary>
    /// <param name="ring">
    /// The ring that supplies the candidates. A key's first candidate is its owner on the ring.
    /// </param>
    /// <param name="choices">
    /// The number of candidates per key, from 1 (a plain ring) to 100. They may include the same node twice. Default:
    /// 2.
    /// </param>
    /// <exception cref="ArgumentOutOfRangeException">The number of choices is out of range.</exception>
    public PowerOfChoices(ConsistentHashRing ring, int choices = 2)
        : base(ring)
    {
        if (choices is < 1 or > MaxChoices)
            throw new ArgumentOutOfRangeException(nameof(choices), choices, $"The number of choices must be from 1 to {MaxChoices}; 2 is usual, and more gain little.");
        Choices = choices;
    }

    /// <summary>Gets the number of candidates per key.</summary>
    public int Choices { get; }

    /// <summary>
    /// Places an item on the candidate with the lowest load relative to its weight. The earlier candidate wins a tie.
    /// Doesn't allocate.
    /// </summary>
    /// <inheritdoc/>
    public override string Place(ReadOnlySpan<char> key)
    {
        var keyHash = Ring.Options.Hash.Of(key);
        var best = OwnerAt(keyHash, choice: 0);
        for (var choice = 1; choice < Choices; choice++)
        {
            var node = OwnerAt(keyHash, choice);
            if (LoadOf(node) / WeightOf(node) < LoadOf(best) / WeightOf(best))
                best = node;
        }

        return Take(best);
    }

    /// <summary>Returns the nodes that a key can be placed on, all of which a reader has to check.</summary>
    /// <param name="key">The key.</param>
    /// <returns>One node per choice, in order. A node may appear more than once.</returns>
    /// <exception cref="InvalidOperationException">There are no nodes.</exception>
    internal IReadOnlyList<string> CandidatesFor(ReadOnlySpan<char> key)
    {
        var keyHash = Ring.Options.Hash.Of(key);
        return Array.AsReadOnly<string>([.. Enumerable.Range(0, Choices).Select(choice => Nodes[OwnerAt(keyHash, choice)])]);
    }

    /// <summary>Returns the total load, the number of choices and the ring as text.</summary>
    public override string ToString() => $"{Total} placed, each on the emptier of {Choices} choices: {Ring}";

    private int OwnerAt(ulong keyHash, int choice) =>
        OwnerOf(FirstAtOrAfter(SplitMix64.Probe(keyHash, choice)));
}
