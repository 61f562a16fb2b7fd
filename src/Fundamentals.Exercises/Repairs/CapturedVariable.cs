using System.Collections;
using System.Reflection;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Repairs;

/// <summary>A variable that a reader's function can see, and what it held when this was created.</summary>
internal sealed class CapturedVariable(object owner, FieldInfo member)
{
    private readonly object?[] _before = ContentsOf(member.GetValue(owner));

    public string Name => member.Name;

    public bool HasChanged => !ContentsOf(Value).SequenceEqual(_before);

    private object Owner => owner;

    private object? Value => member.GetValue(owner);

    /// <summary>Says whether both are one variable, or refer to one collection.</summary>
    public bool SharesValueWith(CapturedVariable other) =>
        (ReferenceEquals(owner, other.Owner) && Name == other.Name)
        || (IsCollection(Value) && ReferenceEquals(Value, other.Value));

    public bool IsFilledBy(Action run)
    {
        var original = Value;
        if (!IsCollection(original) || original!.GetType().GetConstructor(Type.EmptyTypes) is not { } constructor)
            return false;
        var substitute = constructor.Invoke(parameters: null);
        member.SetValue(owner, substitute);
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
            member.SetValue(owner, original);
        }

        return ContentsOf(substitute).Length > 0;
    }

    // Only collections are read through, because running a lazy query could do anything.
    private static bool IsCollection(object? value) => value is Array
        || (value is IEnumerable
            && value.GetType().Namespace is "System.Collections.Generic" or "System.Collections.Concurrent");

    private static object?[] ContentsOf(object? value) =>
        IsCollection(value) ? [.. ((IEnumerable)value!).Cast<object?>()] : [value];
}
