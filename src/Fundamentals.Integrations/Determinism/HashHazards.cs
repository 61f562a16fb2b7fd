using System.Reflection;
using System.Runtime.CompilerServices;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>
/// Recognizes hash codes that differ between processes, by following <c>GetHashCode</c> to its sources.
/// </summary>
internal static class HashHazards
{
    private const int MaxMethods = 64;

    private static readonly ConditionalWeakTable<Type, Hazard?> Cache = [];

    [ThreadStatic]
    private static bool IsBuiltInComparer;

    public static Hazard Named(string member) =>
        Hazard.Unseeded(member, "a stable hash such as XxHash32.HashToUInt32(bytes)");

    public static Hazard? Of(Type type) =>
        Cache.GetValue(type, static hashed => Varies(hashed, []) ? Named(LabelOf(hashed)) : null);

    /// <summary>Notes the comparer whose argument is evaluated next, which is not a hazard yet.</summary>
    public static Hazard? BeginComparer(object comparer)
    {
        IsBuiltInComparer = IsBuiltIn(comparer);
        return null;
    }

    public static bool IsBuiltIn(object comparer) => comparer.GetType() is var type
        && type.Assembly == typeof(object).Assembly && !type.Name.StartsWith("Delegate", StringComparison.Ordinal);

    public static Hazard? OfCompared(object? value) =>
        IsBuiltInComparer && value is not null ? Of(value.GetType()) : null;

    private static string LabelOf(Type type) =>
        type.Name.StartsWith('<') ? "an anonymous type's GetHashCode" : $"{type.Name.Split('`')[0]}.GetHashCode";

    private static bool Varies(Type type, HashSet<MethodBase> visited)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        if (type.IsPrimitive || type.IsEnum || type.GetMethod(nameof(GetHashCode), Type.EmptyTypes) is not { } method)
            return false;
        if (type.IsAssignableTo(typeof(ITuple)) && !type.IsValueType)
            return type.GenericTypeArguments.Any(item => Varies(item, visited));
        return type == typeof(string) || type.IsAssignableTo(typeof(Type))
            || method.DeclaringType == typeof(object) || method.DeclaringType == typeof(ValueType)
            || CallsVarying(method, visited);
    }

    private static bool CallsVarying(MethodBase method, HashSet<MethodBase> visited)
    {
        if (visited.Count >= MaxMethods || !visited.Add(method))
            return false;

        // A virtual call names only object.GetHashCode. The operand before it gives the receiver's type.
        Type? operand = null;
        foreach (var member in MethodBodies.Of(method))
        {
            if (member is MethodInfo callee && IsVarying(callee, operand, method, visited))
                return true;
            operand = member switch
            {
                FieldInfo field => field.FieldType,
                MethodInfo { DeclaringType: var owner }
                    when owner == typeof(SimulationProbes) || owner == typeof(LibraryProbes) => operand,
                MethodInfo producer => producer.ReturnType,
                var other => other as Type,
            };
        }

        return false;
    }

    private static bool IsVarying(MethodInfo callee, Type? operand, MethodBase caller, HashSet<MethodBase> visited)
    {
        if (callee.DeclaringType is not { } owner)
            return false;
        if (owner == typeof(HashCode))
            return true;
        if (callee.Name != nameof(GetHashCode))
            return owner == caller.DeclaringType && CallsVarying(callee, visited);
        if (owner == typeof(StringComparer) || owner == typeof(RuntimeHelpers))
            return true;
        if (callee.IsStatic)
            return CallsVarying(callee, visited);
        var hashed = owner == typeof(object) ? operand
            : owner.Name == typeof(EqualityComparer<>).Name ? owner.GenericTypeArguments[0]
            : owner;
        return hashed is not null && hashed != typeof(object) && Varies(hashed, visited);
    }
}
