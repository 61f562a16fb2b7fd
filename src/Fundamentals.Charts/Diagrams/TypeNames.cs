namespace Fundamentals.Charts.Diagrams;

/// <summary>Formats type names for labels and feedback.</summary>
internal static class TypeNames
{
    /// <summary>Returns the name with its type arguments, such as <c>List&lt;Int32&gt;</c>.</summary>
    public static string Of(Type type) => type.IsGenericType
        ? $"{type.Name.Split('`')[0]}<{string.Join(", ", type.GenericTypeArguments.Select(Of))}>"
        : type.Name;
}
