using System.Reflection;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>
/// Judges a call by reflection in two steps: first the member, and then the object that it is called on.
/// </summary>
internal static class ReflectionHazards
{
    [ThreadStatic]
    private static LibraryCall? Pending;

    public static Hazard? Begin(MethodBase? method)
    {
        var library = method is null ? null : LibraryCall.Of(method);
        var needsTarget = method is { IsStatic: false, IsConstructor: false };
        Pending = needsTarget ? library : null;
        return method is null ? null : MemberHazards.Of(method) ?? (needsTarget ? null : library?.HazardOn(null));
    }

    public static Hazard? OfTarget(object? target)
    {
        var library = Pending;
        Pending = null;
        return Hazards.OfObject(target) ?? library?.HazardOn(target);
    }
}
