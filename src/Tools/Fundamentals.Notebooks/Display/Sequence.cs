using System.Collections;

namespace Fundamentals.Notebooks.Display;

/// <summary>What is shown item by item: sequences, grids of more than one dimension, memory, the rows of a DataTable.</summary>
internal static class Sequence
{
    /// <summary>Tells whether values of a type are shown by their items.</summary>
    public static bool Is(Type type) => type != typeof(string) && !XmlNodes.Is(type)
        && (typeof(IEnumerable).IsAssignableFrom(type) && !(IsTree(type) && OwnText.IsWritten(type)) || DataRows.Concerns(type) && DataRows.IsTable(type) || IsMemory(type));

    /// <summary>Gives the sequence that such a value is shown as.</summary>
    public static IEnumerable Of(object value) => value switch
    {
        Array { Rank: > 1 } grid => Slices(grid),
        _ when DataRows.Concerns(value.GetType()) && DataRows.Of(value) is { } rows => rows,
        IEnumerable items => items,
        _ => (IEnumerable)value.GetType().GetMethod(nameof(Memory<>.ToArray))!.Invoke(value, null)!,
    };

    /// <summary>Gives the items. Of a sequence that cannot even begin, as a default <c>ImmutableArray</c>, it is what that throws.</summary>
    public static IEnumerable<object?> Items(IEnumerable sequence)
    {
        var start = OwnText.Ask(sequence.GetEnumerator);
        if (start is not IEnumerator items)
        {
            yield return start;
            yield break;
        }

        using (items as IDisposable)
        {
            while (items.MoveNext())
                yield return items.Current;
        }
    }

    /// <summary>Gives the type that a sequence says its items are of; null where it says nothing.</summary>
    public static Type? ItemType(Type sequence) => ItemTypes(sequence).FirstOrDefault();

    /// <summary>Tells whether a type is an entry of a dictionary.</summary>
    public static bool IsPair(Type type) => type == typeof(DictionaryEntry) || IsOf(type, typeof(KeyValuePair<,>));

    /// <summary>Tells whether a type is a sequence under a key, as GroupBy gives them.</summary>
    public static bool IsGroup(Type type) => type.GetInterfaces().Append(type).Any(part => IsOf(part, typeof(IGrouping<,>)));

    private static IEnumerable<Type> ItemTypes(Type sequence) => sequence.GetInterfaces().Append(sequence)
        .Where(type => IsOf(type, typeof(IEnumerable<>)))
        .Select(type => type.GetGenericArguments()[0]);

    // Such as JSON, whose items are JSON again: it is better read in its text.
    private static bool IsTree(Type type) => ItemTypes(type)
        .Select(item => IsPair(item) ? item.GetGenericArguments()[1] : item)
        .Any(item => item != typeof(object) && item.IsAssignableFrom(type));

    private static bool IsMemory(Type type) =>
        (IsOf(type, typeof(Memory<>)) || IsOf(type, typeof(ReadOnlyMemory<>))) && type.GetGenericArguments()[0] != typeof(char);

    private static bool IsOf(Type type, Type definition) => type.IsGenericType && type.GetGenericTypeDefinition() == definition;

    // A grid as a sequence of rows, and so on for more dimensions.
    private static IEnumerable<object?> Slices(Array grid, params int[] place) =>
        Enumerable.Range(grid.GetLowerBound(place.Length), grid.GetLength(place.Length))
            .Select(i => place.Length + 1 == grid.Rank ? grid.GetValue([.. place, i]) : Slices(grid, [.. place, i]));
}
