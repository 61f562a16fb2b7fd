using System.Collections.Concurrent;
using System.Runtime.CompilerServices;

namespace Fundamentals.Integrations;

/// <summary>Remembers the first wrapper of each probed method group, so that <c>-=</c> can find it again.</summary>
internal sealed class MethodGroups
{
    public static readonly MethodGroups InCells = new();
    public static readonly MethodGroups InLibraries = new();

    private readonly ConditionalWeakTable<object, ConcurrentDictionary<Delegate, Delegate>> _wrappers = [];

    public Delegate FirstWrapper(Delegate method, Func<Delegate> wrap) =>
        _wrappers.GetOrCreateValue(method.Target ?? method.Method.Module).GetOrAdd(method, _ => wrap());
}
