using System.ComponentModel;
using System.Numerics;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text;

namespace Fundamentals.Notebooks.Display;

/// <summary>What an object consists of, for showing it: its members, as columns, and all of it in a line.</summary>
internal static class ObjectShape
{
    private const BindingFlags Members = BindingFlags.Public | BindingFlags.Instance;
    private const int MaxItems = 20;
    private const int MaxText = 200;
    private const int MaxDepth = 3;

    /// <summary>Tells whether the name of a type means nothing to a reader.</summary>
    public static bool IsAnonymous(Type type) =>
        type.IsDefined(typeof(CompilerGeneratedAttribute), inherit: false) && type.Name.StartsWith("<>f__AnonymousType", StringComparison.Ordinal);

    /// <summary>Tells whether objects of a type are rows of a table with a column for each member.</summary>
    /// <remarks>A record's members hold all there is of it, also where it has a text of its own.</remarks>
    public static bool IsRow(Type type) =>
        !ChosenForms.Has(type, MimeBundle.Html) && !ChosenForms.Has(type, MimeBundle.PlainText)
        && (Sequence.Is(type) ? Sequence.IsGroup(type) : !OwnText.Has(type) || IsRecord(type));

    /// <summary>Gives the columns of a table of these objects: public properties and fields, or the columns that data brings.</summary>
    /// <param name="type">Their type.</param>
    /// <param name="first">One of them.</param>
    public static List<Column> Columns(Type type, object? first)
    {
        if (first is not null && DataRows.Concerns(first.GetType()) && DataRows.Columns(first, IsNumber) is { } columns)
            return columns;
        var properties = (type.IsInterface ? type.GetInterfaces().Prepend(type) : [type]).SelectMany(part => part.GetProperties(Members))
            .Where(property => property.GetMethod?.IsPublic == true && property.GetIndexParameters().Length == 0 && property.PropertyType is { IsByRef: false, IsByRefLike: false, IsPointer: false })
            .Where(property => !IsHidden(property))
            .Select(property => new Column(property.Name, row => property.GetValue(row, BindingFlags.DoNotWrapExceptions, null, null, null), IsNumber(property.PropertyType)));
        var fields = type.GetFields(Members).Where(field => !field.FieldType.IsPointer)
            .Select(field => new Column(field.Name, field.GetValue, IsNumber(field.FieldType)));
        var items = Sequence.Is(type) ? [new Column("Items", row => row, IsNumber: false)] : Enumerable.Empty<Column>();
        return [.. properties.Concat(fields).DistinctBy(member => member.Name), .. items];
    }

    /// <summary>Writes a value in one line of bounded length, whatever it refers to.</summary>
    public static string Brief(object? value)
    {
        var text = ((string)OwnText.Ask(() => Brief(value, MaxDepth))!).ReplaceLineEndings("↵");
        return text.Length <= MaxText ? text : text[..MaxText] + "…";
    }

    /// <summary>Reads a column; what its property throws is its value.</summary>
    public static object? Read(Column column, object row) => OwnText.Ask(() => column.Read(row));

    /// <summary>Gives the name of a type as its author wrote it.</summary>
    public static string NameOf(Type type) => IsAnonymous(type) || typeof(ITuple).IsAssignableFrom(type) ? "" : type.Name.Split('`')[0];

    private static string Brief(object? value, int depth)
    {
        if (OwnText.Of(value) is { } text)
            return text;
        if (depth == 0)
            return "…";
        var type = value!.GetType();
        if (Sequence.Is(type))
        {
            var first = Sequence.Items(Sequence.Of(value)).Take(MaxItems + 1).Select(item => Brief(item, depth - 1)).ToList();
            var line = string.Join(", ", first.Count <= MaxItems ? first : [.. first.Take(MaxItems), "…"]);
            return depth == MaxDepth ? line : $"[{line}]";
        }

        var parts = Columns(type, value).ConvertAll(column => (column.Name, Text: Brief(Read(column, value), depth - 1)));
        return value is ITuple ? $"({string.Join(", ", parts.Select(part => part.Text))})"
            : Sequence.IsPair(type) ? $"[{string.Join(", ", parts.Select(part => part.Text))}]"
            : parts.Count == 0 ? NameOf(type)
            : $"{NameOf(type)} {{ {string.Join(", ", parts.Select(part => $"{part.Name} = {part.Text}"))} }}".TrimStart();
    }

    // A property that its library hides from completion isn't meant for readers, so it gets no column either.
    private static bool IsHidden(PropertyInfo property) =>
        property.GetCustomAttribute<EditorBrowsableAttribute>()?.State == EditorBrowsableState.Never;

    private static bool IsRecord(Type type) =>
        type.GetMethod("PrintMembers", BindingFlags.NonPublic | BindingFlags.Instance, [typeof(StringBuilder)]) is not null;

    private static bool IsNumber(Type type) =>
        (Nullable.GetUnderlyingType(type) ?? type) is var plain && plain != typeof(char) && plain.GetInterface(typeof(INumber<>).FullName!) is not null;
}

/// <summary>A column of a table.</summary>
/// <param name="Name">What stands above it.</param>
/// <param name="Read">Gives its value in a row.</param>
/// <param name="IsNumber">Whether it is flush right.</param>
internal sealed record Column(string Name, Func<object, object?> Read, bool IsNumber);
