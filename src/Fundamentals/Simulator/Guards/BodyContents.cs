using System.Collections;

namespace Fundamentals.Simulator;

/// <summary>Reads the data inside a message's body, which its text and its <c>Equals</c> may leave out.</summary>
internal static class BodyContents
{
    private const int MaxValues = 10_000;

    private const BindingFlags OwnFields =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private static readonly ConditionalWeakTable<Type, FieldInfo[]> Fields = [];
    private static readonly ConditionalWeakTable<Type, Func<object, IEnumerable<object?>?>> Readers = [];

    /// <summary>Lists the values in a body, so that two lists are equal if the bodies hold the same data.</summary>
    public static List<object?> Of(object body)
    {
        var (contents, pending) = (new List<object?>(), new Queue<object?>([body]));
        while (contents.Count < MaxValues && pending.TryDequeue(out var value))
        {
            var parts = PartsOf(value)?.Take(MaxValues - pending.Count).ToList();
            contents.Add(parts is null ? Leaf(value) : parts.Count);
            parts?.ForEach(pending.Enqueue);
        }

        return contents;
    }

    /// <summary>Lists the data in a state machine's fields, including that of any state machine there.</summary>
    public static List<object?> OfFields(IStateMachine machine) =>
        Of(StoredValuesOf(machine, new HashSet<object>(ReferenceEqualityComparer.Instance)).ToList());

    /// <summary>Says whether an instance of exactly this type could hold other data later.</summary>
    public static bool CanChange(Type type) => CanChange(type, depth: 0);

    public static bool HasMutableFields(Type type, int depth = 0) => Array.Exists(FieldsOf(type), field =>
        (!field.IsInitOnly && !type.IsValueType) || field.FieldType.IsAbstract || field.FieldType == typeof(object)
        || CanChange(field.FieldType, depth + 1));

    private static bool CanChange(Type type, int depth)
    {
        // A vector clock never writes to its arrays, and watching them would take a quarter of a search's time.
        if (type == typeof(Counters))
            return false;
        return IsCollection(type) || type == typeof(StringBuilder)
            || depth > 8 || (!IsOpaque(type) && HasMutableFields(type, depth));
    }

    private static IEnumerable<object?> StoredValuesOf(IStateMachine machine, HashSet<object> seen)
    {
        if (!seen.Add(machine))
            return [];

        // The base class's other fields are calls and timers, which a crash cancels anyway.
        return FieldsOf(machine.GetType())
            .Where(field => field.DeclaringType != typeof(Protocol) && field.FieldType != typeof(INode))
            .Select(field => field.GetValue(machine))
            .SelectMany(value => value is IStateMachine inner ? StoredValuesOf(inner, seen) : [value])
            .Append((machine as Protocol)?.SeenMessageCount);
    }

    private static object? Leaf(object? value) => value switch
    {
        null or string or ValueType => value,
        StringBuilder text => text.ToString(),
        _ => value.GetType(),
    };

    private static IEnumerable<object?>? PartsOf(object? value) =>
        value is null ? null : Readers.GetValue(value.GetType(), ReaderOf)(value);

    // Collections are read through their elements, because their fields include caches that change on a read.
    private static Func<object, IEnumerable<object?>?> ReaderOf(Type type)
    {
        if (IsCollection(type))
            return static value => ((IEnumerable)value).Cast<object?>();
        if (IsOpaque(type))
            return static _ => null;
        var fields = FieldsOf(type);
        return value => fields.Select(field => field.GetValue(value));
    }

    // This leaves out lazy queries, because running one could change the simulation.
    private static bool IsCollection(Type type) => type.IsArray || (!type.IsValueType
        && type.Namespace?.StartsWith("System.Collections", StringComparison.Ordinal) == true
        && type.IsAssignableTo(typeof(IEnumerable)));

    // Streams, tasks, nodes and the like are machinery, which changes without meaning anything.
    private static bool IsOpaque(Type type) =>
        type.IsPrimitive || type.IsEnum || type.IsPointer || type == typeof(Client) || type == typeof(Simulation)
        || type.IsAssignableTo(typeof(Delegate)) || type.IsAssignableTo(typeof(Exception))
        || type.IsAssignableTo(typeof(IStateMachine)) || type.IsAssignableTo(typeof(INode))
        || (!type.IsValueType && type.Namespace?.Split('.')[0] is "System" or "Microsoft"
            && !type.IsAssignableTo(typeof(ITuple)));

    private static FieldInfo[] FieldsOf(Type? type) => type is null
        ? []
        : Fields.GetValue(type, static type => [.. type.GetFields(OwnFields), .. FieldsOf(type.BaseType)]);
}
