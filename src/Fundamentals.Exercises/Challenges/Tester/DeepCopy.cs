using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;
using Fundamentals.Charts.Diagrams;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Challenges;

/// <summary>
/// Copies messages and stored values, as serialization would. Otherwise a node that sends or stores its own list
/// would share it with its peers or its disk, and a broken protocol could pass.
/// </summary>
/// <remarks>Immutable parts are shared instead of copied, which keeps long logs cheap in the browser.</remarks>
internal sealed class DeepCopy
{
    private const BindingFlags OwnFields =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private static readonly ConditionalWeakTable<Type, Layout> Layouts = [];

    private static readonly Func<object, object> ShallowCopy = typeof(object)
        .GetMethod(nameof(MemberwiseClone), OwnFields)!.CreateDelegate<Func<object, object>>();

    private readonly Dictionary<object, object> _copies = new(ReferenceEqualityComparer.Instance);

    private enum Kind
    {
        Shared,
        Refused,
        Array,
        ImmutableCollection,
        CopiedIfAFieldChanges,
        Copied,
    }

    /// <summary>Returns a value that shares no mutable state with the given one.</summary>
    /// <exception cref="NotSupportedException">The value contains something that can't be serialized.</exception>
    public static object? Of(object? value) =>
        value is null || LayoutOf(value.GetType()).Kind == Kind.Shared ? value : new DeepCopy().Copy(value);

    private static Layout LayoutOf(Type type) => Layouts.GetValue(type, static type => Analyze(type, []));

    private static Layout Analyze(Type type, HashSet<Type> enclosing)
    {
        if (type.IsPrimitive || type.IsEnum || type == typeof(string) || IsStateless(type))
            return new Layout(Kind.Shared, []);
        if (type.IsAssignableTo(typeof(Delegate)) || type.IsAssignableTo(typeof(IStateMachine))
            || type.IsAssignableTo(typeof(INode)) || type == typeof(NodeDisk))
            return new Layout(Kind.Refused, []);
        if (type.IsArray)
            return new Layout(Kind.Array, []) { HasSharedElements = IsAlwaysShared(type.GetElementType()!, enclosing) };
        if (IsImmutableCollection(type))
        {
            var isShared = type.GenericTypeArguments.All(argument => IsAlwaysShared(argument, enclosing));
            return new Layout(isShared ? Kind.Shared : Kind.ImmutableCollection, []);
        }

        FieldInfo[] fields = [.. FieldsOf(type)];
        var deep = Array.FindAll(fields, field => !IsAlwaysShared(field.FieldType, enclosing));
        if (!type.IsValueType && !fields.All(field => field.IsInitOnly))
            return new Layout(Kind.Copied, deep);
        return new Layout(deep.Length == 0 ? Kind.Shared : Kind.CopiedIfAFieldChanges, deep);
    }

    // Collections compare their comparers by reference.
    private static bool IsStateless(Type type) => type.IsAssignableTo(typeof(IEqualityComparer))
        || type.IsAssignableTo(typeof(IComparer)) || type.IsAssignableTo(typeof(MemberInfo));

    private static bool IsImmutableCollection(Type type) =>
        type is { Namespace: "System.Collections.Immutable" or "System.Collections.Frozen", IsNested: false }
        && type.IsAssignableTo(typeof(IEnumerable));

    // An unsealed type may have a mutable subclass, so its values are examined one by one.
    private static bool IsAlwaysShared(Type type, HashSet<Type> enclosing)
    {
        if (!type.IsSealed || !enclosing.Add(type))
            return false;
        var isShared = Analyze(type, enclosing).Kind == Kind.Shared;
        enclosing.Remove(type);
        return isShared;
    }

    private static IEnumerable<FieldInfo> FieldsOf(Type? type) =>
        type is null ? [] : type.GetFields(OwnFields).Concat(FieldsOf(type.BaseType));

    private object? Copy(object? value)
    {
        if (value is null || LayoutOf(value.GetType()) is var layout && layout.Kind == Kind.Shared)
            return value;
        if (_copies.TryGetValue(value, out var copy))
            return copy;
        RuntimeHelpers.EnsureSufficientExecutionStack();
        return layout.Kind switch
        {
            Kind.Array => CopyArray((Array)value, layout),
            Kind.ImmutableCollection => RequireImmutableItems((IEnumerable)value),
            Kind.Refused => throw new NotSupportedException(
                $"A {TypeNames.Of(value.GetType())} can't be sent or stored, because it isn't plain data. "
                + "If it's part of a LINQ query, call ToList() or ToArray() first."),
            _ => CopyFields(value, layout),
        };
    }

    private Array CopyArray(Array array, Layout layout)
    {
        var copy = (Array)array.Clone();
        _copies[array] = copy;
        if (layout.HasSharedElements)
            return copy;
        if (array.Rank > 1)
            throw new NotSupportedException("Use nested arrays instead of a multidimensional array of objects.");
        for (var i = 0; i < array.Length; i++)
        {
            var item = array.GetValue(i);
            if (Copy(item) is var itemCopy && !ReferenceEquals(itemCopy, item))
                copy.SetValue(itemCopy, i);
        }

        return copy;
    }

    private IEnumerable RequireImmutableItems(IEnumerable collection) =>
        collection.Cast<object?>().All(item => ReferenceEquals(Copy(item), item))
            ? collection
            : throw new NotSupportedException(
                $"An {TypeNames.Of(collection.GetType())} with mutable items can't be sent or stored. "
                + "Make the items immutable too, or use an array, List or Dictionary.");

    private object CopyFields(object value, Layout layout)
    {
        var copy = layout.Kind == Kind.Copied ? _copies[value] = ShallowCopy(value) : null;
        foreach (var field in layout.DeepFields)
        {
            var original = field.GetValue(value);
            if (Copy(original) is var fieldCopy && !ReferenceEquals(fieldCopy, original))
                field.SetValue(copy ??= ShallowCopy(value), fieldCopy);
        }

        return copy ?? value;
    }

    private sealed record Layout(Kind Kind, FieldInfo[] DeepFields)
    {
        public bool HasSharedElements { get; init; }
    }
}
