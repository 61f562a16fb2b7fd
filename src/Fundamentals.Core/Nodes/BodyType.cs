namespace Fundamentals.Tracing;

/// <summary>Formats the type of a message body as it is written in C#.</summary>
public static class BodyType
{
    // A fault search names every message that it sees, and reflection is slow.
    private static readonly ConditionalWeakTable<Type, string> Names = [];

    /// <summary>
    /// Returns the name of a body's type, such as <c>Write</c>, <c>string</c> or <c>Batch&lt;int&gt;</c>.
    /// </summary>
    /// <param name="body">The body. A union is named after its case.</param>
    public static string NameOf(object body)
    {
        ArgumentNullException.ThrowIfNull(body);
        return Names.GetValue((Unions.Unwrap(body) ?? body).GetType(), NameOf);
    }

    private static string NameOf(Type type)
    {
        if (type.IsArray)
            return $"{NameOf(type.GetElementType()!)}[]";
        if (type.IsGenericType && type.Name.Split('`') is [var name, _])
            return $"{name}<{string.Join(", ", type.GetGenericArguments().Select(NameOf))}>";
        return Type.GetTypeCode(type) switch
        {
            TypeCode.String => "string",
            TypeCode.Boolean => "bool",
            TypeCode.Int32 when !type.IsEnum => "int",
            TypeCode.Int64 when !type.IsEnum => "long",
            TypeCode.Double => "double",
            _ => type.Name,
        };
    }
}
