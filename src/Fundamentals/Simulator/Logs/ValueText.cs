using System.Collections;

namespace Fundamentals.Simulator;

/// <summary>
/// Writes a value for a log. It reads only fields and .NET's collections, because a property, a <c>ToString</c> or a
/// lazy sequence would run the model's code, and so could change the run.
/// </summary>
internal static class ValueText
{
    private const int MaxLength = 160;
    private const int MaxItems = 6;
    private const int MaxFields = 10;
    private const int MaxDepth = 3;

    private static readonly ConditionalWeakTable<Type, FieldInfo[]?> DataFields = [];

    public static string Of(object? value) => Shorten(Write(value, depth: 0));

    /// <summary>Says whether the log can show more of a value than its type.</summary>
    public static bool IsData(object? value) =>
        value is null or Exception || IsSimple(value) || IsCollection(value) || FieldsOf(value.GetType()) is not null;

    public static bool IsCollection(object? value) => value is Array || (value is IEnumerable and not IEnumerator
        && (value.GetType().Namespace is "System.Collections.Generic" or "System.Collections.Concurrent"
                or "System.Collections.Immutable" or "System.Collections.Frozen"
            || value.GetType().Name.StartsWith("<>z__", StringComparison.Ordinal))); // a collection expression

    /// <summary>Returns a collection's first items.</summary>
    public static List<object?> ItemsOf(object collection, int limit)
    {
        try
        {
            return [.. ((IEnumerable)collection).Cast<object?>().Take(limit)];
        }
        catch (InvalidOperationException)
        {
            return []; // a default ImmutableArray
        }
    }

    /// <summary>Makes text fit one line of a log.</summary>
    public static string Shorten(string text)
    {
        var length = Math.Min(text.Length, MaxLength);
        if (length > 0 && char.IsHighSurrogate(text[length - 1]))
            length--;
        var line = string.Concat(text[..length].Select(letter => char.IsControl(letter) ? ' ' : letter));
        return length < text.Length ? line + "…" : line;
    }

    private static bool IsSimple(object value) => value is string or bool or Enum
        || (value is IFormattable and ValueType && value.GetType().Namespace is "System" or "System.Numerics");

    private static string Write(object? value, int depth) => value switch
    {
        _ when value is null || value == Responses.Nothing => "null",
        string text => $"\"{Shorten(text)}\"",
        bool flag => flag ? "true" : "false",
        TimeSpan time => Code.ExactWords(time),
        DateTimeOffset or DateTime => string.Create(CultureInfo.InvariantCulture, $"{value:yyyy-MM-dd HH:mm:ss.fff}"),
        _ when IsSimple(value) => string.Create(CultureInfo.InvariantCulture, $"{value}"),
        Exception => value.GetType().Name,
        Refusal => "an error",
        INamedBody => $"{value}", // our own HTTP messages
        VectorClock or VersionVector => $"{value}",
        _ when depth == MaxDepth => "…",
        _ when IsCollection(value) => WriteItems(value, depth),
        _ => WriteFields(value, depth),
    };

    private static string WriteItems(object collection, int depth)
    {
        var items = ItemsOf(collection, MaxItems + 1).Select((item, i) => i == MaxItems ? "…" : Write(item, depth + 1));
        return $"[{string.Join(", ", items)}]";
    }

    private static string WriteFields(object value, int depth)
    {
        var type = value.GetType();
        var name = type.Name.Split('`', '<')[0];
        if (FieldsOf(type) is not [_, ..] fields)
            return name == "" ? "…" : name;
        if (IsPair(type))
            return string.Join(": ", fields.Select(field => Write(field.GetValue(value), depth)));
        var values = fields.Select(field => Write(field.GetValue(value), depth + 1));
        if (value is ITuple)
            return $"({string.Join(", ", values)})";
        var named = fields.Length == 1 ? values : fields.Zip(values, (field, text) => $"{NameOf(field)}: {text}");
        return $"{name}({string.Join(", ", named)})";
    }

    // The compiler names a property's field <Name>k__BackingField.
    public static string NameOf(FieldInfo field) => field.Name.TrimStart('<').Split('>')[0];

    private static bool IsPair(Type type) =>
        type.IsGenericType && type.GetGenericTypeDefinition() == typeof(KeyValuePair<,>);

    private static FieldInfo[]? FieldsOf(Type type) => DataFields.GetValue(type, static type =>
    {
        var isRecord = type.GetMethod("PrintMembers", BindingFlags.Instance | BindingFlags.NonPublic) is not null;
        var isCode = type.IsAssignableTo(typeof(Delegate)) || type.IsAssignableTo(typeof(IEnumerator));
        var isFromCell = type.Namespace is null && !isCode;
        var isData = isRecord || isFromCell || IsPair(type) || type.IsAssignableTo(typeof(ITuple))
            || type.IsAssignableTo(typeof(IUnion));
        return isData ? [.. AllFields(type).Take(MaxFields)] : null;
    });

    private static IEnumerable<FieldInfo> AllFields(Type? type) => type is null
        ? []
        : AllFields(type.BaseType).Concat(type.GetFields(
            BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly));
}
