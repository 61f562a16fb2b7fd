using System.Reflection;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>Judges a member by its signature alone, for code that no probe could be compiled into.</summary>
internal static class MemberHazards
{
    // Hash codes are left out: in compiled code, they nearly always serve a hash table.
    private static readonly HashSet<string> Listed =
    [
        .. from line in ProbedMembers.All.Split('\n')
           let words = line.Split(' ', StringSplitOptions.TrimEntries)
           where words[0] is "new" or "static" or "result" || line.Contains("Stopwatch", StringComparison.Ordinal)
           from name in words[0] == "new" ? [".ctor"] : words[2..]
           where name != nameof(GetHashCode) && words[1] != typeof(HashCode).FullName
           select $"{words[1]}.{name}",
    ];

    public static Hazard? Of(MethodBase method)
    {
        if (method.DeclaringType is not { } type)
            return null;
        var typeName = type.Name.Split('`')[0];
        var name = method.Name.StartsWith("get_", StringComparison.Ordinal) ? method.Name["get_".Length..] : method.Name;
        var label = method.IsConstructor ? $"new {typeName}" : $"{typeName}.{name}";
        return label switch
        {
            "new Random" => method.GetParameters().Length == 0 ? Seeds.NoSeed : null,
            "Task.Delay" or "Task.WaitAsync" or "new PeriodicTimer" or "new CancellationTokenSource"
                or "CancellationTokenSource.CancelAfter" => TakesRealDuration(method) ? Hazards.OfTimer(label) : null,
            _ => Listed.Contains($"{type.Namespace}.{typeName}.{name}") ? Hazards.Always(label) : null,
        };
    }

    private static bool TakesRealDuration(MethodBase method)
    {
        var types = method.GetParameters().Select(parameter => parameter.ParameterType).ToList();
        return (types.Contains(typeof(TimeSpan)) || types.Contains(typeof(int))) && !types.Contains(typeof(TimeProvider));
    }
}
