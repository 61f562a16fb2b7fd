using System.Collections;

namespace Fundamentals.Notebooks.Display;

/// <summary>Rows and columns of something to show.</summary>
/// <param name="Columns">The columns; none for a sequence of short texts, which are better shown in a line.</param>
/// <param name="Rows">The rows, as many as may be shown.</param>
/// <param name="Count">How many there are in all, or null where finding out could take for ever.</param>
/// <param name="IsOfProperties">Whether the rows are the members of one object, so that the columns need no names.</param>
internal sealed record Table(List<Column> Columns, List<object?> Rows, int? Count, bool IsOfProperties = false)
{
    private const int ShortText = 50;

    /// <summary>Makes the table of a sequence's items, or of an object's members.</summary>
    /// <param name="value">The sequence, which may have no end, or the object.</param>
    /// <param name="most">How many items to show at most.</param>
    public static Table Of(object value, int most) =>
        Sequence.Is(value.GetType()) ? OfItems(Sequence.Of(value), most) : OfMembers(value);

    private static Table OfMembers(object value)
    {
        var members = ObjectShape.Columns(value.GetType(), value);
        List<Column> columns =
        [
            new("Name", row => ((Column)row).Name, IsNumber: false),
            new("Value", row => ObjectShape.Read((Column)row, value), members.TrueForAll(member => member.IsNumber)),
        ];
        return new Table(columns, [.. members], members.Count, IsOfProperties: true);
    }

    private static Table OfItems(IEnumerable sequence, int most)
    {
        var items = Sequence.Items(sequence).Take(most + 1).ToList();
        var count = items.Count <= most ? items.Count
            : sequence is ICollection all ? all.Count
            : sequence is IEnumerable<object?> typed && typed.TryGetNonEnumeratedCount(out var known) ? known : (int?)null;
        List<object?> rows = [.. items.Take(most)];
        if (RowType(sequence.GetType(), rows) is { } type && ObjectShape.Columns(type, rows.Find(row => row is not null)) is { Count: > 0 } columns)
            return new Table(columns, rows, count);
        if (rows.TrueForAll(IsShort))
            return new Table([], rows, count);
        return new Table(
            [new("Index", row => ((Indexed)row).Index, IsNumber: true), new("Value", row => ((Indexed)row).Value, IsNumber: false)],
            [.. rows.Select((item, index) => new Indexed(index, item))],
            count);
    }

    /// <summary>Says how many rows there are, where not all are at hand.</summary>
    /// <param name="shown">How many are.</param>
    public string More(int shown) =>
        shown >= Count ? "" : FormattableString.Invariant($"The first {shown:N0}{(Count is null ? "" : " of ")}{Count:N0} rows.");

    // The type that the sequence names; where that says nothing, the one that all items have.
    private static Type? RowType(Type sequence, List<object?> rows)
    {
        var types = rows.OfType<object>().Select(row => row.GetType()).Distinct().ToList();
        var named = Sequence.ItemType(sequence);
        var type = named is null || named == typeof(object) ? types is [var only] ? only : null : Nullable.GetUnderlyingType(named) ?? named;
        return type is not null && types.Append(type).All(ObjectShape.IsRow) ? type : null;
    }

    private static bool IsShort(object? item) =>
        (item is null || !ChosenForms.Has(item.GetType(), MimeBundle.Html))
        && OwnText.Of(item) is { Length: > 0 and <= ShortText } text && text.AsSpan().IndexOfAny(",\n") < 0;

    private sealed record Indexed(int Index, object? Value);
}
