using System.Collections;
using System.Runtime.CompilerServices;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>Reports the enumeration of a collection whose order differs between processes or machines.</summary>
internal static class OrderHazards
{
    private const string Replacement = "Order() or OrderBy(item => item.Key) first, or a sorted collection";

    private static readonly ConditionalWeakTable<Type, string> Names = [];

    public static Hazard? Of(object collection) =>
        Names.GetValue(collection.GetType(), NameOf) is var name && Varies(name, collection)
            ? new($"the order of this {name}", "may differ between runs, so the results may too", Replacement)
            : null;

    // A builder, a subclass and each kind of frozen collection have the order of the type that they belong to.
    private static string NameOf(Type type) => type switch
    {
        { Name: "Builder", DeclaringType: { } built } => NameOf(built),
        { BaseType: { } parent } when parent != typeof(object) => NameOf(parent),
        _ => type.Name.Split('`')[0],
    };

    private static bool Varies(string name, object collection) => name switch
    {
        // Its buckets depend on the number of processors, whatever the keys are.
        "ConcurrentDictionary" => ((ICollection)collection).Count > 1,
        "Hashtable" => collection is Hashtable { Count: > 1 } table && HasVaryingKey(table.Keys),
        "HybridDictionary" or "StringDictionary" => ((IEnumerable)collection).Cast<object>().Skip(1).Any(),
        "ImmutableHashSet" => HasBuiltInComparer(collection) && HasVaryingKey((IEnumerable)collection),
        "ImmutableDictionary" => HasBuiltInComparer(collection) && collection is IDictionary { Count: > 1 } dictionary
            && HasVaryingKey(dictionary.Keys),
        "FrozenSet" => HasVaryingKey((ICollection)collection),
        "FrozenDictionary" => HasVaryingKey(((IDictionary)collection).Keys),
        _ => false,
    };

    private static bool HasBuiltInComparer(object collection) =>
        collection.GetType().GetProperty("KeyComparer")?.GetValue(collection) is { } comparer
        && HashHazards.IsBuiltIn(comparer);

    private static bool HasVaryingKey(IEnumerable keys) =>
        keys.Cast<object?>().Take(2).ToList() is [_, _] sample
        && sample.Exists(key => key is not null && HashHazards.Of(key.GetType()) is not null);
}
