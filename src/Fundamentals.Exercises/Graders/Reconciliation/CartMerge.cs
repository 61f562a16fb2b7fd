using Fundamentals.Clocks;
using Fundamentals.Exercises.Checking;

namespace Fundamentals.Exercises;

/// <summary>One add that is still in a cart, in exercise 11.2.</summary>
/// <param name="Item">The item that was added.</param>
/// <param name="Dot">The unique tag of the add.</param>
public sealed record CartEntry(string Item, Dot Dot);

/// <summary>One replica's cart in exercise 11.2: an OR-Set without tombstones.</summary>
/// <param name="Entries">The adds that haven't been removed, in any order and without duplicates.</param>
/// <param name="Seen">The dots of all adds that the replica has seen, including the removed ones.</param>
public sealed record CartState(IReadOnlyList<CartEntry> Entries, VersionVector Seen);

/// <summary>Exercise 11.2: merging OR-Sets that have a version vector instead of tombstones.</summary>
internal sealed class CartMerge : IMergeSpecification<CartState>
{
    public CartState Empty { get; } = new([], VersionVector.Zero);

    public IReadOnlyList<string> Keys { get; } = ["book", "pen"];

    public bool HasTies => false;

    public static Exercise<Func<CartState, CartState, CartState>, CartMerge, Finding> Make() => new(
        "11.2",
        "Merge carts without tombstones",
        nudge: "An entry is in my cart but not in theirs. Either they removed it, or it hasn't reached them yet. "
            + "Which part of their state tells you which?",
        idea: "Keep an entry that both carts have. Keep an entry that only one cart has if the other cart's Seen "
            + "doesn't cover its dot. Compare whole entries, not item names, and merge the version vectors too.",
        nearly: "Combine mine.Entries.Intersect(theirs.Entries), mine.Entries.Where(entry => "
            + "!theirs.Seen.Covers(entry.Dot)) and its mirror image. The new Seen is mine.Seen.Merge(theirs.Seen).")
    {
        Cases = [new CartMerge()],
        Describe = _ => "scenarios of updates and merges on three replicas",
        Ask = (answer, type, input) => MergeSearch.Check(type, input.Count(answer)),
        Right = _ => new Finding("every item with an add that no remove has observed"),
        WhenSolved = $"{MergeSearch.Coverage} Removed items stay removed, and they take up no space.",
    };

    public CartState Apply(CartState state, ReplicaUpdate update)
    {
        var others = state.Entries.Where(entry => entry.Item != update.Key);
        return update.IsRemoval
            ? new([.. others], state.Seen)
            : new([.. others, new(update.Key, state.Seen.Next(update.Replica))], state.Seen.Increment(update.Replica));
    }

    public CartState Freeze(CartState state) => state with { Entries = [.. state.Entries] };

    public MergeFailure? Judge(CartState state, IReadOnlyList<ReplicaUpdate> history)
    {
        var (required, allowed, seen) = ListEntries(history);
        return JudgeItems(state, required)
            ?? JudgeEntries(state, new CartState(required, seen), allowed)
            ?? JudgeVersionVector(state, seen);
    }

    public string FormatValue(CartState state) => FormatItems(state.Entries.Select(entry => entry.Item));

    public string FormatState(CartState state) =>
        $"{{{string.Join(", ", state.Entries.Select(entry => $"{entry.Item} ({entry.Dot})"))}}} seen {state.Seen}";

    public string FormatUpdate(ReplicaUpdate update) => $"{(update.IsRemoval ? "removes" : "adds")} {update.Key}";

    /// <summary>An add that another add has superseded is allowed but not required, as it has no effect.</summary>
    private static (List<CartEntry> Required, List<CartEntry> Allowed, VersionVector Seen) ListEntries(
        IReadOnlyList<ReplicaUpdate> history)
    {
        var (required, allowed, seen) = (new List<CartEntry>(), new List<CartEntry>(), VersionVector.Zero);
        foreach (var add in history)
        {
            if (add.IsRemoval)
                continue;

            // A history lists each replica's updates in the order in which they happened.
            var entry = new CartEntry(add.Key, seen.Next(add.Replica));
            seen = seen.Increment(add.Replica);
            var observers = history.Where(later => later.Key == add.Key && later.Past.Contains(add)).ToList();
            if (observers.Count == 0)
                required.Add(entry);
            if (!observers.Exists(later => later.IsRemoval))
                allowed.Add(entry);
        }

        return (required, allowed, seen);
    }

    private MergeFailure? JudgeItems(CartState state, List<CartEntry> required)
    {
        string? message = null;
        if (!required.TrueForAll(add => state.Entries.Any(entry => entry.Item == add.Item)))
        {
            message = "Your merge loses an add that no remove had observed. Drop an entry only if the other cart has "
                + "seen its dot and no longer has that entry.";
        }
        else if (!state.Entries.All(entry => required.Exists(add => add.Item == entry.Item)))
        {
            message = "A removed item came back. If the other cart has seen an entry's dot but doesn't have that "
                + "entry, it was removed or replaced, so drop it.";
        }

        return message is null ? null : new(message, FormatItems(required.Select(add => add.Item)), FormatValue(state));
    }

    private MergeFailure? JudgeEntries(CartState state, CartState expected, List<CartEntry> allowed)
    {
        string? message = null;
        if (!state.Entries.All(allowed.Contains))
        {
            message = "The items are right, but your merge keeps an entry that was removed, which can bring the item "
                + "back later. Compare whole entries, not item names, and don't change their dots.";
        }
        else if (!expected.Entries.All(state.Entries.Contains))
        {
            message = "The items are right, but your merge drops one of two concurrent adds. Keep both entries, "
                + "because a later remove may have observed only one of them.";
        }
        else if (state.Entries.Count > 1 && state.Entries.Distinct().Count() < state.Entries.Count)
        {
            message = "Your merge isn't idempotent. It duplicates an entry that both carts have, so the cart grows "
                + "with every round of gossip.";
        }

        return message is null ? null : new(message, FormatState(expected), FormatState(state));
    }

    private static MergeFailure? JudgeVersionVector(CartState state, VersionVector seen) => seen == state.Seen
        ? null
        : new(
            "Seen must cover exactly the adds that either cart has seen, because later merges rely on it to recognize "
                + "removed entries. Merge the two version vectors.",
            $"seen {seen}",
            $"seen {state.Seen?.ToString() ?? "null"}");

    private static string FormatItems(IEnumerable<string> items) =>
        $"{{{string.Join(", ", items.Distinct().Order(StringComparer.Ordinal))}}}";
}
