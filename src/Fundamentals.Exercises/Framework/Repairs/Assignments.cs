using System.Reflection;
using System.Reflection.Emit;

namespace Fundamentals.Exercises.Repairs;

/// <summary>Tells a cell's variables from its settings, which nothing assigns after their declaration.</summary>
internal static class Assignments
{
    private const BindingFlags Declared = BindingFlags.DeclaredOnly | BindingFlags.Instance | BindingFlags.Static
        | BindingFlags.Public | BindingFlags.NonPublic;

    /// <summary>Says whether a function in the field's own cell assigns it.</summary>
    public static bool HasAny(FieldInfo field)
    {
        var store = field.IsStatic ? OpCodes.Stsfld : OpCodes.Stfld;
        byte[] instruction = [(byte)store.Value, .. BitConverter.GetBytes(field.MetadataToken)];
        var cell = field.DeclaringType!.DeclaringType ?? field.DeclaringType;
        return FunctionsIn(cell).Any(code => code.AsSpan().IndexOf(instruction) >= 0);
    }

    // The cell's own statements, which include the declarations, are compiled into a type of this name.
    private static bool IsTopLevelCode(Type type) => type.Name.StartsWith("<<Initialize>>d", StringComparison.Ordinal);

    private static IEnumerable<byte[]> FunctionsIn(Type type) => type.GetMethods(Declared)
        .Select(method => method.GetMethodBody()?.GetILAsByteArray() ?? [])
        .Concat(type.GetNestedTypes(Declared).Where(nested => !IsTopLevelCode(nested)).SelectMany(FunctionsIn));
}
