using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>
/// The objects that library code can reach from some roots, each with the library field that holds it.
/// </summary>
internal sealed class LibraryObjects
{
    // A large data structure is sampled, because this can run on every call.
    private const int MaxAlike = 8;
    private const int MaxElements = 256;

    private static readonly ConcurrentDictionary<Type, FieldInfo[]> Fields = new();

    private readonly Queue<(FieldInfo? Field, object Value)> _unread = [];
    private readonly Dictionary<(FieldInfo? Field, Type Type), int> _counts = [];
    private readonly HashSet<object> _expanded = new(ReferenceEqualityComparer.Instance);
    private readonly HashSet<int> _kinds = [];

    /// <summary>Gets the objects, nearest first. The field is null for a receiver or an argument.</summary>
    public List<(FieldInfo? Field, object Value)> Found { get; } = [];

    /// <summary>Gets a number that is the same for objects that a scan cannot tell apart.</summary>
    public long Shape { get; private set; }

    public static LibraryObjects Of(object? root)
    {
        var objects = new LibraryObjects();
        objects.Walk(null, root);
        return objects;
    }

    public void AddStatic(FieldInfo field) => Walk(field, MethodBodies.Try(() => field.GetValue(null)));

    private void Walk(FieldInfo? field, object? root)
    {
        Add(field, root);
        while (_unread.TryDequeue(out var next))
            Expand(next.Field, next.Value);
    }

    private void Add(FieldInfo? field, object? value)
    {
        if (value is null || IsPlain(value.GetType()))
            return;
        var type = value.GetType();
        var kind = HashCode.Combine(field, type, Hazards.OfObject(value)?.Api, (value as Delegate)?.Method);
        var isNewKind = _kinds.Add(kind);
        if (isNewKind)
        {
            Found.Add((field, value));
            Shape += kind;
        }

        var count = _counts[(field, type)] = _counts.GetValueOrDefault((field, type)) + 1;
        if ((isNewKind || count <= (IsContainer(type) ? MaxElements : MaxAlike)) && _expanded.Add(value))
            _unread.Enqueue((field, value));
    }

    // What a collection or a delegate holds counts as held by the library's field.
    private void Expand(FieldInfo? holder, object value)
    {
        if (value is Array array)
        {
            var count = IsPlain(array.GetType().GetElementType()!) ? 0 : MaxElements;
            foreach (var element in array.Cast<object>().Take(count))
                Add(holder, element);
        }
        else if (value is Delegate callback)
        {
            foreach (var part in Delegate.EnumerateInvocationList(callback))
                Add(holder, callback.HasSingleTarget ? part.Target : part);
        }
        else
        {
            var isContainer = IsContainer(value.GetType());
            foreach (var field in Fields.GetOrAdd(value.GetType(), static type => FieldsToRead(type)))
                Add(isContainer ? holder : field, MethodBodies.Try(() => field.GetValue(value)));
        }
    }

    private static FieldInfo[] FieldsToRead(Type type) => MethodBodies.Try(() => AwaitedTask.FieldsOf(type)
        .Where(field => IsContainer(type) || LibraryAssemblies.Declare(field.DeclaringType))
        .Where(field => !IsPlain(field.FieldType))
        .ToArray()) ?? [];

    private static bool IsPlain(Type type) =>
        type.IsPrimitive || type.IsEnum || type.IsPointer || type == typeof(string);

    private static bool IsContainer(Type type) => !LibraryAssemblies.Declare(type)
        && (type.Namespace?.StartsWith("System.Collections", StringComparison.Ordinal) == true
            || type.Name is "Lazy`1" || type.IsAssignableTo(typeof(ITuple)));
}
