using System.Reflection;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>Judges a member by its signature alone, for code that no probe could be compiled into.</summary>
internal static class MemberHazards
{
    // Hash codes are left out: in compiled code, they nearly always serve a hash table.
    private static readonly ILookup<string, string> Kinds = (
        from words in ProbedMembers.Lines()
        where words[0] != "any"
        from name in words[0] == "new" ? [".ctor"] : words[2..]
        where name != nameof(GetHashCode) && words[1] != typeof(HashCode).FullName
        select (Member: $"{words[1]}.{name}", Kind: words[0])).ToLookup(entry => entry.Member, entry => entry.Kind);

    public static Hazard Native(string name) =>
        Hazard.Unchecked($"the native code behind {name}", "managed code, or a result computed before the run");

    /// <summary>Tells whether a method is a hazard on some objects only, as those of <see cref="Random"/> are.</summary>
    public static bool DependsOnReceiver(MethodInfo method) =>
        !method.IsStatic && KindsOf(method.GetBaseDefinition()).Contains("receiver", StringComparer.Ordinal);

    /// <summary>Gets the name of a method, or of the property that it is an accessor of.</summary>
    private static string NameOf(MethodBase method) =>
        method.Name is ['g' or 's', 'e', 't', '_', .. var name] ? name : method.Name;

    public static Hazard? Of(MethodBase method)
    {
        if (method.DeclaringType is not { } type || method.Name.StartsWith("set_", StringComparison.Ordinal))
            return null;
        var (typeName, name) = (type.Name.Split('`')[0], NameOf(method));
        var label = method.IsConstructor ? $"new {typeName}" : $"{typeName}.{name}";
        if (ProbedMembers.IsOpaque(type))
            return Hazards.Always(label);
        if (method.Attributes.HasFlag(MethodAttributes.PinvokeImpl))
            return Native(method.Name);
        var kinds = KindsOf(method);
        return !kinds.Any() ? null : label switch
        {
            "new Random" => method.GetParameters().Length == 0 ? Seeds.NoSeed : null,
            "Task.Delay" or "Task.WaitAsync" or "new PeriodicTimer" or "new CancellationTokenSource"
                or "CancellationTokenSource.CancelAfter" => TakesRealDuration(method) ? Hazards.OfTimer(label) : null,
            _ when typeName.EndsWith("Command", StringComparison.Ordinal) =>
                SqlHazards.Unchecked($"the SQL of {label}"),
            _ when typeName == "Stopwatch" || kinds.Any(kind => kind is "new" or "static" or "result") =>
                Hazards.Always(label),
            _ when kinds.Contains("outcome", StringComparer.Ordinal) => OfOutcome(method, label, typeName),
            _ => null,
        };
    }

    private static IEnumerable<string> KindsOf(MethodBase method) =>
        Kinds[$"{method.DeclaringType?.Namespace}.{method.DeclaringType?.Name.Split('`')[0]}.{NameOf(method)}"];

    // Whether a wait times out shows only in its result.
    private static Hazard? OfOutcome(MethodBase method, string label, string type)
    {
        var parameters = method.GetParameters().Select(parameter => parameter.Name).ToList();
        if (KeyHazards.IsAsymmetric(type))
            return parameters is ["keySizeInBits" or "curve"] ? Hazards.Always(label) : null;
        return parameters.Exists(name => name is "timeout" or "millisecondsTimeout" or "milliseconds")
            ? Hazard.Unchecked($"the timeout of {label}", WaitHazards.Replacement)
            : null;
    }

    private static bool TakesRealDuration(MethodBase method)
    {
        var types = method.GetParameters().Select(parameter => parameter.ParameterType).ToList();
        return (types.Contains(typeof(TimeSpan)) || types.Contains(typeof(int))) && !types.Contains(typeof(TimeProvider));
    }
}
