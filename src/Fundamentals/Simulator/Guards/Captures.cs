namespace Fundamentals.Simulator;

/// <summary>
/// Finds the captured variables that a function reads. All the lambdas of a scope share one closure, so only their IL
/// shows which of its fields belong to which.
/// </summary>
internal static class Captures
{
    // A function may capture a variable that holds the function itself.
    private const int MaxDepth = 4;

    private const BindingFlags Own =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    /// <summary>Lists the current values of those variables, apart from services and users.</summary>
    public static IEnumerable<object?> ReadBy(Delegate function) => ReadBy(function, depth: 0);

    private static IEnumerable<object?> ReadBy(Delegate function, int depth)
    {
        if (!IsClosure(function.Target))
            return [function.Target];
        var closures = WithOuterClosures(function.Target).ToList();
        var localFunctions = closures.SelectMany(closure => closure.GetType().GetMethods(Own)).ToList();
        var code = WithCallees(function.Method, localFunctions);
        var values =
            from closure in closures
            from field in closure.GetType().GetFields(Own)
            where code.Exists(method => MayUse(method, field))
            select field.GetValue(closure);
        return values.SelectMany(value => value switch
        {
            Delegate inner => depth < MaxDepth ? ReadBy(inner, depth + 1) : [],
            _ when value is Caller || IsClosure(value) => [],
            _ => [value],
        });
    }

    private static IEnumerable<object> WithOuterClosures(object closure) => closure.GetType().GetFields(Own)
        .Select(field => field.GetValue(closure))
        .Where(IsClosure)
        .SelectMany(outer => WithOuterClosures(outer!))
        .Prepend(closure);

    private static List<MethodInfo> WithCallees(MethodInfo method, List<MethodInfo> candidates)
    {
        List<MethodInfo> reached = [method];
        for (var i = 0; i < reached.Count; i++)
        {
            var caller = reached[i];
            reached.AddRange([.. candidates.Except(reached).Where(callee => MayUse(caller, callee))]);
        }

        return reached;
    }

    private static bool MayUse(MethodInfo method, MemberInfo member)
    {
        // IL refers to a generic type's member by a token other than the member's own.
        if (member.DeclaringType!.IsGenericType)
            return true;
        var il = method.GetMethodBody()?.GetILAsByteArray() ?? [];
        return il.AsSpan().IndexOf(BitConverter.GetBytes(member.MetadataToken)) >= 0;
    }

    private static bool IsClosure([NotNullWhen(true)] object? value) =>
        value?.GetType().Name.Contains("c__DisplayClass", StringComparison.Ordinal) is true;
}
