using System.Collections;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>Reports the enumeration of a collection whose order differs between processes or machines.</summary>
internal static class OrderHazards
{
    private const string Replacement = "Order() or OrderBy(item => item.Key) first, or a sorted collection";

    public static Hazard? Of(object collection)
    {
        var name = collection.GetType().Name.Split('`')[0];
        if (collection.GetType().Namespace == "System.Collections.Frozen")
            name = collection is IDictionary ? "FrozenDictionary" : "FrozenSet";
        return Varies(name, collection)
            ? new($"the order of this {name}", "may differ between runs, so the results may too", Replacement)
            : null;
    }

    private static bool Varies(string name, object collection) => name switch
    {
        // Its buckets depend on the number of processors, whatever the keys are.
        "ConcurrentDictionary" => ((ICollection)collection).Count > 1,
        "Hashtable" => collection is Hashtable { Count: > 1 } table && HasVaryingKey(table.Keys),
        "HybridDictionary" or "StringDictionary" => ((IEnumerable)collection).Cast<object>().Skip(1).Any(),
        "ImmutableHashSet" => HasBuiltInComparer(collection) && HasVaryingKey((ICollection)collection),
        "ImmutableDictionary" => HasBuiltInComparer(collection) && collection is IDictionary { Count: > 1 } dictionary
            && HasVaryingKey(dictionary.Keys),
        "FrozenSet" => HasVaryingKey((ICollection)collection),
        "FrozenDictionary" => HasVaryingKey(((IDictionary)collection).Keys),
        _ => false,
    };

    private static bool HasBuiltInComparer(object collection) =>
        collection.GetType().GetProperty("KeyComparer")?.GetValue(collection) is { } comparer
        && HashHazards.IsBuiltIn(comparer);

    private static bool HasVaryingKey(ICollection keys) =>
        keys.Count > 1 && keys.OfType<object>().Take(2).Any(key => HashHazards.Of(key.GetType()) is not null);
}
