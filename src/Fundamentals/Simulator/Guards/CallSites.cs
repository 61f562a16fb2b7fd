namespace Fundamentals.Simulator;

/// <summary>
/// Tells <c>_ = Loop()</c> from <c>tasks.Add(Loop())</c> in compiled code. The tasks look the same at run time, but a
/// program that keeps one may still handle its exception. Only the IL shows the difference: a call followed by a pop.
/// </summary>
internal static class CallSites
{
    public const BindingFlags Declared = BindingFlags.Instance | BindingFlags.Static
        | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private const byte Pop = 0x26;

    private static readonly ConditionalWeakTable<MethodBase, object> Cache = [];

    /// <summary>Tells whether all callers of an async method, in its own assembly, discard its task.</summary>
    public static bool AlwaysDiscard(MethodBase method) => (bool)Cache.GetValue(method, static key => Scan(key));

    private static bool Scan(MethodBase method)
    {
        // Callers refer to these by other tokens.
        if (method.IsVirtual || method.IsGenericMethod || method.DeclaringType!.IsGenericType)
            return false;
        byte[] reference = BitConverter.GetBytes(method.MetadataToken), discard = [.. reference, Pop];
        try
        {
            var callers = Bodies(method.Module).Where(il => il.AsSpan().IndexOf(reference) >= 0).ToList();
            return callers.Count > 0
                && callers.TrueForAll(il => il.AsSpan().Count(reference) == il.AsSpan().Count(discard));
        }
        catch (Exception missing) when (missing is ReflectionTypeLoadException or TypeLoadException or IOException)
        {
            return false; // A caller that cannot be loaded might keep the task.
        }
    }

    private static IEnumerable<byte[]> Bodies(Module module) => module.GetTypes()
        .SelectMany(type => type.GetMembers(Declared).OfType<MethodBase>())
        .Select(method => method.GetMethodBody()?.GetILAsByteArray() ?? []);
}
