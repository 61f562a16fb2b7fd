using System.Reflection;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>The objects that a library call can reach from its receiver and from static fields, nearest first.</summary>
internal sealed class LibraryObjects
{
    // Bounds the cost of each call.
    private const int MaxObjects = 32;

    private readonly List<(FieldInfo? Field, object Value)> _found = [];

    public LibraryObjects(object? receiver, LibraryScan scan)
    {
        Add(null, receiver);
        foreach (var field in scan.Fields.Where(field => field.IsStatic && MayHoldHazard(field.FieldType)))
            Add(field, MethodBodies.Try(() => field.GetValue(null)));
        for (var next = 0; next < _found.Count && _found.Count < MaxObjects; next++)
        {
            var owner = _found[next].Value;
            if (!LibraryScan.IsLibrary(owner.GetType()))
                continue;
            foreach (var field in AwaitedTask.FieldsOf(owner.GetType()).Where(field => !field.FieldType.IsValueType))
                Add(field, field.GetValue(owner));
        }
    }

    public IEnumerable<object> All => _found.Select(entry => entry.Value);

    /// <summary>Gets the objects in the fields that the scanned code reads.</summary>
    public IEnumerable<object> ReadBy(LibraryScan scan) => _found
        .Where(entry => entry.Field is { } field && scan.Fields.Any(field.HasSameMetadataDefinitionAs))
        .Select(entry => entry.Value);

    // Reading a static field runs its type's initializer, so other fields are left alone.
    private static bool MayHoldHazard(Type type) =>
        type.Name is nameof(Random) or nameof(TimeProvider) or "Stopwatch" or nameof(HttpClient)
            or "ResiliencePipeline" or "ResiliencePipeline`1"
        || (type.IsInterface && LibraryScan.IsLibrary(type));

    private void Add(FieldInfo? field, object? value)
    {
        if (value is not (null or string) && !_found.Exists(entry => entry.Value == value && entry.Field == field))
            _found.Add((field, value));
    }
}
