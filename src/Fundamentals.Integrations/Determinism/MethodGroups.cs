using System.Collections.Concurrent;
using System.Runtime.CompilerServices;

namespace Fundamentals.Integrations;

/// <summary>Remembers the first wrapper of each probed method group, so that <c>-=</c> can find it again.</summary>
internal static class MethodGroups
{
    private static readonly ConditionalWeakTable<object, ConcurrentDictionary<Delegate, Delegate>> Wrappers = [];

    public static Delegate FirstWrapper(Delegate method, Delegate wrapper) =>
        Wrappers.GetOrCreateValue(method.Target ?? method.Method.Module).GetOrAdd(method, wrapper);
}
