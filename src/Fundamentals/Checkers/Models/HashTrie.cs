namespace Fundamentals.Checkers;

/// <summary>
/// An immutable set as a binary trie over hash bits; null is the empty set. Equal sets have the same shape, and
/// versions share subtrees, so comparing two versions only visits the paths that changed.
/// </summary>
internal closed class HashTrie
{
    public static bool Contains(HashTrie? trie, object? element)
    {
        for (var bits = HashOf(element); trie is Branch branch; bits >>= 1)
            trie = (bits & 1) == 0 ? branch.Zero : branch.One;
        return trie is Leaf leaf && leaf.Has(element);
    }

    /// <summary>Removes the element if it is present, and adds it otherwise.</summary>
    public static HashTrie? Toggle(HashTrie? trie, object? element) => Toggle(trie, element, HashOf(element), bit: 1);

    public static bool SetEquals(HashTrie? left, HashTrie? right) => left == right || (left, right) switch
    {
        (Branch a, Branch b) => SetEquals(a.Zero, b.Zero) && SetEquals(a.One, b.One),
        (Leaf a, Leaf b) => a.Items.Length == b.Items.Length && Array.TrueForAll(a.Items, b.Has),
        _ => false,
    };

    /// <summary>Lists the elements in an order that differs from process to process.</summary>
    public static IEnumerable<object?> Elements(HashTrie? trie) =>
        trie is Branch branch ? Elements(branch.Zero).Concat(Elements(branch.One)) : (trie as Leaf)?.Items ?? [];

    private static int HashOf(object? element) => element?.GetHashCode() ?? 0; // order-free: only used for lookups

    private static HashTrie? Toggle(HashTrie? trie, object? element, int hash, int bit) => trie switch
    {
        Branch branch when (hash & bit) == 0 => Join(Toggle(branch.Zero, element, hash, bit << 1), branch.One),
        Branch branch => Join(branch.Zero, Toggle(branch.One, element, hash, bit << 1)),
        Leaf leaf when leaf.Hash != hash =>
            Toggle((leaf.Hash & bit) == 0 ? new Branch(leaf, null) : new Branch(null, leaf), element, hash, bit),
        Leaf leaf => leaf.Has(element) ? leaf.Without(element) : new Leaf(hash, [.. leaf.Items, element]),
        null => new Leaf(hash, [element]),
    };

    // A lone leaf moves up, so that the shape does not depend on what was removed.
    private static HashTrie? Join(HashTrie? zero, HashTrie? one) =>
        (zero, one) is (null, not Branch) or (not Branch, null) ? zero ?? one : new Branch(zero, one);

    private sealed class Branch(HashTrie? zero, HashTrie? one) : HashTrie
    {
        public HashTrie? Zero => zero;

        public HashTrie? One => one;
    }

    private sealed class Leaf(int hash, object?[] items) : HashTrie
    {
        public int Hash => hash;

        public object?[] Items => items;

        public bool Has(object? element) => Array.IndexOf(items, element) >= 0;

        public Leaf? Without(object? element) =>
            items.Length == 1 ? null : new Leaf(hash, Array.FindAll(items, item => !Equals(item, element)));
    }
}
