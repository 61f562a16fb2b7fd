using System.Buffers.Binary;
using System.IO.Hashing;

namespace Fundamentals.Replication;

/// <summary>
/// A tree of hashes over key ranges, in which each range's hash combines those of its two halves. Two nodes compare
/// trees from the root down, skipping equal ranges, so finding one differing key among n takes about 2 log2(n) hashes.
/// </summary>
/// <remarks>
/// Equal ranges have equal hashes. Different ranges collide with a probability of about 2^-64, and an attacker could
/// force a collision because XxHash3 isn't cryptographic. Building takes O(n log n) for n keys, and looking up a hash
/// or changing a key O(log n). See Merkle, "A Digital Signature Based on a Conventional Encryption Function" (CRYPTO
/// 1987), and DeCandia et al., "Dynamo" (SOSP 2007), section 4.7.
/// </remarks>
internal sealed class MerkleTree
{
    private const int DeepestLevel = 64;

    private readonly Subtree _root;

    /// <summary>Builds the tree.</summary>
    /// <param name="entries">Distinct keys, each with a string that represents its value or version.</param>
    public MerkleTree(IEnumerable<KeyValuePair<string, string>> entries)
    {
        ArgumentNullException.ThrowIfNull(entries);
        _root = Build(MerkleRange.All, [.. entries.Select(entry => EntryOf(entry.Key, entry.Value))]);
    }

    private MerkleTree(Subtree root) => _root = root;

    /// <summary>Gets the root hash, which covers all keys.</summary>
    public RangeHash Root => new(MerkleRange.All, _root.Hash);

    internal static MerkleTree Empty { get; } = new(entries: []);

    /// <summary>Returns the hash of a range, or 0 if it is empty.</summary>
    /// <param name="range">The range.</param>
    public ulong HashOf(MerkleRange range) => Find(range).Hash;

    /// <summary>Returns whether a range is a leaf: it has at most one key, or can't be split further.</summary>
    /// <param name="range">The range.</param>
    public bool IsLeaf(MerkleRange range) => Find(range) is Leaf;

    /// <summary>Returns the keys in a range, ordered by their hashes.</summary>
    /// <param name="range">The range.</param>
    public IReadOnlyList<string> KeysIn(MerkleRange range) => [.. Find(range).Entries.Select(entry => entry.Key)];

    /// <summary>
    /// Returns a tree in which a key has a new value, or is removed if that is null. Only the ranges on the path from
    /// the root to the key are hashed again.
    /// </summary>
    internal MerkleTree With(string key, string? value)
    {
        var position = KeyHash.Default.Of(key);
        Entry[] added = value is null ? [] : [EntryOf(key, value)];
        return new MerkleTree(Update(_root, MerkleRange.All));

        Subtree Update(Subtree subtree, MerkleRange range)
        {
            if (subtree is not Branch branch)
                return Build(range, [.. subtree.Entries.Where(entry => entry.Key != key), .. added]);
            return range.Left.Contains(position)
                ? Join(Update(branch.Left, range.Left), branch.Right)
                : Join(branch.Left, Update(branch.Right, range.Right));
        }
    }

    private Subtree Find(MerkleRange wanted)
    {
        var subtree = _root;
        var range = MerkleRange.All;
        while (range.Level < wanted.Level && subtree is Branch branch)
        {
            var isLeft = range.Left.Contains(wanted.First);
            subtree = isLeft ? branch.Left : branch.Right;
            range = isLeft ? range.Left : range.Right;
        }

        // A peer with more keys asks about ranges that are smaller than this tree's leaves.
        return range.Level < wanted.Level ? Build(wanted, EntriesIn(wanted, subtree.Entries)) : subtree;
    }

    private static Subtree Build(MerkleRange range, Entry[] entries)
    {
        if (entries.Length <= 1 || range.Level == DeepestLevel)
            return new Leaf([.. entries.OrderBy(entry => entry.Key, StringComparer.Ordinal)]);
        var left = Build(range.Left, EntriesIn(range.Left, entries));
        var right = Build(range.Right, EntriesIn(range.Right, entries));
        return new Branch(left, right);
    }

    /// <summary>Joins two halves, which become one leaf if a removal has left them only one key.</summary>
    private static Subtree Join(Subtree left, Subtree right) =>
        left.KeyCount + right.KeyCount <= 1 ? new Leaf([.. left.Entries, .. right.Entries]) : new Branch(left, right);

    private static Entry[] EntriesIn(MerkleRange range, IEnumerable<Entry> entries) =>
        [.. entries.Where(entry => range.Contains(entry.Position))];

    private static Entry EntryOf(string key, string value)
    {
        var position = KeyHash.Default.Of(key);
        return new Entry(key, position, Combine(position, KeyHash.Default.Of(value)));
    }

    private static ulong Combine(ulong left, ulong right)
    {
        Span<byte> both = stackalloc byte[2 * sizeof(ulong)];
        BinaryPrimitives.WriteUInt64LittleEndian(both, left);
        BinaryPrimitives.WriteUInt64LittleEndian(both[sizeof(ulong)..], right);
        return XxHash3.HashToUInt64(both);
    }

    private sealed record Entry(string Key, ulong Position, ulong Hash);

    private abstract class Subtree(int keyCount, ulong hash)
    {
        public int KeyCount => keyCount;

        public ulong Hash => hash;

        public abstract IEnumerable<Entry> Entries { get; }
    }

    private sealed class Leaf(Entry[] entries)
        : Subtree(entries.Length, entries.Aggregate(0UL, (hash, entry) => Combine(hash, entry.Hash)))
    {
        public override IEnumerable<Entry> Entries => entries;
    }

    private sealed class Branch(Subtree left, Subtree right)
        : Subtree(left.KeyCount + right.KeyCount, Combine(left.Hash, right.Hash))
    {
        public Subtree Left { get; } = left;

        public Subtree Right { get; } = right;

        public override IEnumerable<Entry> Entries => Left.Entries.Concat(Right.Entries);
    }
}

/// <summary>The range of key hashes that one node of a Merkle tree covers: all, a half, a quarter and so on.</summary>
/// <param name="Level">The depth in the tree, from 0 at the root to 64.</param>
/// <param name="First">The first position of the range.</param>
internal readonly record struct MerkleRange(int Level, ulong First)
{
    /// <summary>Gets the range of all positions.</summary>
    public static MerkleRange All => default;

    /// <summary>Gets the last position of the range.</summary>
    public ulong Last => Level == 0 ? ulong.MaxValue : First + ((1UL << (64 - Level)) - 1);

    /// <summary>Gets the lower half. Not valid at level 64, where a range is a single position.</summary>
    public MerkleRange Left => new(Level + 1, First);

    /// <summary>Gets the upper half. Not valid at level 64, where a range is a single position.</summary>
    public MerkleRange Right => new(Level + 1, First + (1UL << (63 - Level)));

    internal bool Contains(ulong position) => First <= position && position <= Last;

    /// <summary>Returns the range's index and the number of ranges at its level, such as <c>3/8</c>.</summary>
    public override string ToString() => Level == 0 ? "0/1" : $"{First >> (64 - Level)}/{(UInt128.One << Level)}";
}

/// <summary>A range and its hash in a Merkle tree.</summary>
/// <param name="Range">The range.</param>
/// <param name="Hash">The hash, or 0 if the range is empty.</param>
internal readonly record struct RangeHash(MerkleRange Range, ulong Hash);
