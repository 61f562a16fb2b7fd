using System.Collections.Concurrent;
using System.Reflection;

namespace Fundamentals.Integrations;

/// <summary>Identifies a member's definition, whatever its type arguments are.</summary>
internal readonly record struct MemberId(Module Module, int Token)
{
    public static MemberId Of(MemberInfo member) => new(member.Module, member.MetadataToken);

    /// <summary>Identifies what a virtual method shares with its overrides.</summary>
    public static MemberId SlotOf(MethodInfo method) => Of(method.GetBaseDefinition());
}

/// <summary>Finds the methods that virtual and interface calls reach in an object of a given type.</summary>
internal static class Overrides
{
    private const BindingFlags Instance = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    private static readonly ConcurrentDictionary<Type, ILookup<MemberId, MethodInfo>> Cache = new();

    public static ILookup<MemberId, MethodInfo> In(Type type) => Cache.GetOrAdd(type, static owner =>
        (MethodBodies.Try(() => Slots(owner).ToList()) ?? []).ToLookup(pair => pair.Slot, pair => pair.Target));

    private static IEnumerable<(MemberId Slot, MethodInfo Target)> Slots(Type type)
    {
        foreach (var method in type.GetMethods(Instance).Where(method => method.IsVirtual && !method.IsAbstract))
            yield return (MemberId.SlotOf(method), method);
        foreach (var map in (type.IsArray || type.IsInterface ? [] : type.GetInterfaces()).Select(type.GetInterfaceMap))
        {
            foreach (var (declared, target) in map.InterfaceMethods.Zip(map.TargetMethods))
            {
                if (target is not null)
                    yield return (MemberId.Of(declared), target);
            }
        }
    }
}
