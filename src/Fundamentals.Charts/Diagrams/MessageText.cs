using System.Collections;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using Fundamentals.Simulator;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Writes a learner's message. Unlike a record's ToString, it shows what a collection contains.</summary>
internal static class MessageText
{
    private const int MaxLabel = 90;
    private const int MaxValue = 160;
    private const int MaxFields = 12;
    private const int MaxItems = 6;
    private const int MaxDepth = 3;

    /// <summary>Writes a body in one short line, such as <c>Vote(Term: 2, Granted: true)</c>.</summary>
    public static string Label(object body) => Font.Clean(Write(body, depth: 0), MaxLabel);

    /// <summary>Writes a body without its fields' names or quotes, such as <c>Ship([tea, pen])</c>.</summary>
    public static string Brief(object body)
    {
        var text = body is IEnumerable || HasOwnText(body.GetType())
            ? Write(body, depth: 0)
            : $"{TypeNames.Of(body.GetType())}({string.Join(", ", FieldsOf(body).Select(field => BriefValue(field.Value)))})";
        return text.Replace("\"", "", StringComparison.Ordinal);
    }

    /// <summary>Writes a field's value.</summary>
    public static string Value(object? value) => Font.Clean(Write(value, depth: 1), MaxValue);

    /// <summary>Lists a body's fields. A number, string or collection has one, which is its value.</summary>
    public static IEnumerable<(string Name, string Value)> Fields(object body) =>
        (body is IFormattable or IConvertible or IEnumerable ? [("value", body)] : FieldsOf(body))
        .Select(field => (Words.Text(field.Name), Value(field.Value)));

    private static string BriefValue(object? value) => Write(value, depth: 1) is var text
        && text.Length > 24 && value is ICollection items ? Numbers.Of(items.Count, "item") : text;

    private static string Write(object? value, int depth)
    {
        try
        {
            return value switch
            {
                null => "null",
                IUnion union => Write(union.Value, depth),
                bool flag => flag ? "true" : "false",
                string text => $"\"{Font.Clean(text, MaxValue)}\"",
                ILabeled labeled => $"{labeled.Label}",
                IFormattable formattable => formattable.ToString(format: null, CultureInfo.InvariantCulture),
                IEnumerable items when depth < MaxDepth => WriteItems(items.Cast<object?>(), depth),
                _ when IsPair(value.GetType()) =>
                    string.Join(": ", FieldsOf(value).Select(field => Write(field.Value, depth))),
                _ when HasOwnText(value.GetType()) => $"{value}",
                _ => depth < MaxDepth ? WriteObject(value, depth) : "…",
            };
        }
        catch (Exception error) when (error is not (OperationCanceledException or ThreadInterruptedException))
        {
            return $"{TypeNames.Of(value!.GetType())} (formatting it threw {error.GetType().Name})";
        }
    }

    private static string WriteItems(IEnumerable<object?> items, int depth)
    {
        var first = items.Take(MaxItems + 1).ToList();
        var text = string.Join(", ", first.Take(MaxItems).Select(item => Write(item, depth + 1)));
        return first.Count <= MaxItems ? $"[{text}]" : $"{items.Count():N0} items [{text}, …]";
    }

    private static string WriteObject(object value, int depth)
    {
        var fields = FieldsOf(value).Select(field => $"{field.Name}: {Write(field.Value, depth + 1)}").ToList();
        return TypeNames.Of(value.GetType()) + (fields.Count > 0 ? $"({string.Join(", ", fields)})" : "");
    }

    private static bool IsPair(Type type) =>
        type.IsGenericType && type.GetGenericTypeDefinition() == typeof(KeyValuePair<,>);

    private static bool HasOwnText(Type type) => type.GetMethod(nameof(ToString), Type.EmptyTypes) is { } method
        && method.DeclaringType != typeof(object) && method.DeclaringType != typeof(ValueType)
        && !method.IsDefined(typeof(CompilerGeneratedAttribute));

    // The compiler names a property's field <Name>k__BackingField.
    public static IEnumerable<(string Name, object? Value)> FieldsOf(object value) => FieldsOf(value.GetType())
        .Take(MaxFields).Select(field => (field.Name.TrimStart('<').Split('>')[0], CaseOf(field.GetValue(value))));

    private static object? CaseOf(object? value) => value is IUnion union ? CaseOf(union.Value) : value;

    private static IEnumerable<FieldInfo> FieldsOf(Type? type) => type is null
        ? []
        : FieldsOf(type.BaseType).Concat(type.GetFields(
            BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly));
}
