using System.Collections;
using System.Reflection;

namespace Fundamentals.Playground.Page;

/// <summary>Lists what a message contains.</summary>
internal static class MessageFields
{
    private const BindingFlags Declared = BindingFlags.Instance | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    // Most messages are internal records. Their backing fields, named <Term>k__BackingField, are exactly their data,
    // and trimming keeps them even where it removes a property.
    public static IReadOnlyList<FieldView> Of(object body) =>
    [
        .. from type in TypesOf(body.GetType())
           from field in type.GetFields(Declared)
           let value = field.GetValue(body)
           where field.Name.StartsWith('<') && value is not null
           select new FieldView(field.Name[1..field.Name.IndexOf('>', StringComparison.Ordinal)], TextOf(value)),
    ];

    private static IEnumerable<Type> TypesOf(Type? type) =>
        type is null ? [] : [.. TypesOf(type.BaseType), type];

    private static string TextOf(object value) => value switch
    {
        bool flag => flag ? "true" : "false",
        IEnumerable items and not string => $"[{string.Join(", ", items.Cast<object>().Select(Message.LabelOf))}]",
        _ => Message.LabelOf(value),
    };
}
