using System.Collections;
using System.Reflection;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Repairs;

/// <summary>A variable that a reader's function can see, and what it held when this was created.</summary>
internal sealed class CapturedVariable(object? owner, FieldInfo member)
{
    private const string BackingField = ">k__BackingField";

    private readonly object?[] _before = ContentsOf(member.GetValue(owner));

    public string Name => member.Name.Replace(BackingField, "", StringComparison.Ordinal).TrimStart('<');

    public bool HasChanged => !ContentsOf(Value).SequenceEqual(_before);

    private object? Owner => owner;

    private object? Value => member.GetValue(owner);

    /// <summary>Says whether both are one variable, or refer to one collection.</summary>
    public bool SharesValueWith(CapturedVariable other) =>
        (ReferenceEquals(owner, other.Owner) && Name == other.Name)
        || (IsCollection(Value) && ReferenceEquals(Value, other.Value));

    /// <summary>Says whether the compiler made a field for itself, and not for a variable or a property.</summary>
    public static bool IsCompilers(FieldInfo field) =>
        field.Name.StartsWith('<') && !field.Name.EndsWith(BackingField, StringComparison.Ordinal);

    /// <summary>Empties the variable for one run, and says whether that run puts something in it.</summary>
    public bool IsFilledBy(Action run)
    {
        var original = Value;
        var constructor = IsCollection(original) ? original!.GetType().GetConstructor(Type.EmptyTypes) : null;
        var isFrozen = member is { IsStatic: true, IsInitOnly: true };
        var canBeFilled = constructor is not null || (!member.IsInitOnly && Assignments.HasAny(member));
        if (isFrozen || !canBeFilled)
            return false;

        // Null gives a number its zero.
        member.SetValue(owner, constructor?.Invoke(parameters: null));
        var empty = ContentsOf(Value);
        object?[] filled;
        try
        {
            run();
        }
        catch (SimulationException)
        {
            // A design may need the items, as it does with a list of servers.
        }
        finally
        {
            filled = ContentsOf(Value);
            member.SetValue(owner, original);
        }

        return !filled.SequenceEqual(empty);
    }

    // Only collections are read through, because running a lazy query could do anything.
    private static bool IsCollection(object? value) => value is Array
        || (value is IEnumerable
            && value.GetType().Namespace is "System.Collections.Generic" or "System.Collections.Concurrent");

    private static object?[] ContentsOf(object? value) =>
        IsCollection(value) ? [.. ((IEnumerable)value!).Cast<object?>()] : [value];
}
