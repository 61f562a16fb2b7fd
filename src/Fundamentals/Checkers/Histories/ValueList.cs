using System.Collections;
using System.Numerics;

namespace Fundamentals.Histories;

/// <summary>
/// An immutable list with value equality, for compound values such as the two arguments of a compare-and-set.
/// </summary>
public sealed class ValueList : IReadOnlyList<object?>, IEquatable<ValueList>
{
    private readonly object?[] _items;

    /// <summary>Creates a list.</summary>
    /// <param name="items">The values, which are converted by <see cref="Normalize"/>.</param>
    public ValueList(params IEnumerable<object?> items)
    {
        ArgumentNullException.ThrowIfNull(items);
        _items = [.. items.Select(Normalize)];
    }

    /// <inheritdoc/>
    public int Count => _items.Length;

    /// <inheritdoc/>
    public object? this[int index] => _items[index];

    /// <summary>
    /// Converts a value to a canonical form, so that an <c>int</c> 3, a <c>long</c> 3 from a file and 3.0 are all
    /// equal. Whole numbers become <see cref="long"/>, or <see cref="BigInteger"/> if they're larger. Other numbers
    /// become <see cref="double"/>, unless that would round a <see cref="decimal"/>. Tuples and sequences become a
    /// <see cref="ValueList"/>, dictionaries compare regardless of order, and other values are unchanged.
    /// </summary>
    /// <param name="value">Any value.</param>
    public static object? Normalize(object? value) => value switch
    {
        null or string or long or bool or ValueList or ValueMap => value,
        int or short or byte or sbyte or ushort or uint => Convert.ToInt64(value),
        ulong number => Normalize((BigInteger)number),
        BigInteger number => number >= long.MinValue && number <= long.MaxValue ? (long)number : value,
        float single => Normalize((double)single),
        double number when !double.IsInteger(number) => value,
        double number when Math.Abs(number) < long.MaxValue => (long)number,
        double or decimal => ExactNumber.Parse(Show(value)),
        IDictionary map => new ValueMap([.. map.Keys.Cast<object?>().Select(name => (name, map[name!]))]),
        ITuple tuple => new ValueList(Enumerable.Range(0, tuple.Length).Select(i => tuple[i])),
        IEnumerable items => new ValueList(items.Cast<object?>()),
        _ => value,
    };

    /// <summary>Formats a value for messages and diagrams: <c>nil</c>, <c>3</c>, <c>"text"</c> or <c>[1 2]</c>.</summary>
    /// <param name="value">Any value.</param>
    public static string Show(object? value) => value switch
    {
        null => "nil",
        string text => $"\"{text}\"",
        bool flag => flag ? "true" : "false",
        long or BigInteger or double or decimal => Invariant($"{value}"),
        _ => value.ToString() ?? "nil",
    };

    /// <inheritdoc/>
    public bool Equals(ValueList? other) => other is not null && _items.AsSpan().SequenceEqual(other._items);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as ValueList);

    /// <inheritdoc/>
    public override int GetHashCode()
    {
        var hash = default(HashCode);
        foreach (var item in _items)
            hash.Add(item);
        return hash.ToHashCode();
    }

    /// <inheritdoc/>
    public IEnumerator<object?> GetEnumerator() => ((IEnumerable<object?>)_items).GetEnumerator();

    /// <summary>Formats the list like <c>[1 2]</c>.</summary>
    public override string ToString() => $"[{string.Join(' ', _items.Select(Show))}]";

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}

/// <summary>An immutable map with value equality that ignores the order of its entries.</summary>
internal sealed class ValueMap : IEquatable<ValueMap>
{
    private readonly Lazy<ValueList> _sorted;

    public ValueMap(IReadOnlyList<(object? Name, object? Value)> pairs)
    {
        Pairs = [.. pairs.Select(pair => (ValueList.Normalize(pair.Name), ValueList.Normalize(pair.Value)))];
        _sorted = new(() => new ValueList(Pairs.Select(pair => new ValueList(pair.Name, pair.Value)).OrderBy(pair => pair.ToString(), StringComparer.Ordinal)));
    }

    public IReadOnlyList<(object? Name, object? Value)> Pairs { get; }

    /// <summary>Gets the map's position in the source text, starting at 1, or zeros if it wasn't parsed.</summary>
    public (int Line, int Column) Place { get; init; }

    public bool Equals(ValueMap? other) => other is not null && _sorted.Value.Equals(other._sorted.Value);

    public override bool Equals(object? obj) => Equals(obj as ValueMap);

    public override int GetHashCode() => _sorted.Value.GetHashCode(); // order-free: sorted

    public override string ToString() => $"{{{string.Join(", ", _sorted.Value.Cast<ValueList>().Select(pair => $"{ValueList.Show(pair[0])} {ValueList.Show(pair[1])}"))}}}";
}
