using System.Reflection;
using System.Runtime.CompilerServices;

namespace Fundamentals.Exercises.Repairs;

/// <summary>
/// Watches the variables that a design's functions can see outside themselves. One that changes lets services share
/// data without a message, and keep it through a crash.
/// </summary>
internal sealed class SharedVariables
{
    private const BindingFlags AnyAccess = BindingFlags.Public | BindingFlags.NonPublic;

    private readonly List<CapturedVariable> _variables = [];
    private readonly HashSet<object> _owners = new(ReferenceEqualityComparer.Instance);

    public SharedVariables(object design)
    {
        var parts = design as ITuple ?? ValueTuple.Create(design);
        for (var i = 0; i < parts.Length; i++)
            Watch((parts[i] as Delegate)?.Target);
    }

    /// <summary>Gets the name of a variable that has changed since this was created, or null.</summary>
    public string? Changed => _variables.Find(variable => variable.HasChanged)?.Name;

    /// <summary>
    /// Returns the name of a variable that a run would fill if it were empty, or null. A set or a number that earlier
    /// runs have filled no longer changes, but it still decides what the design does.
    /// </summary>
    public string? FindFilledBy(Action run) => _variables.Find(variable => variable.IsFilledBy(run))?.Name;

    // Our kernel and .NET Interactive name a cell's class differently.
    private static bool IsCell(Type? type) => type?.Name.Split('_', '#') is ["Submission", _];

    // A cell's variables are fields of one object, which also refers to the earlier cells that it uses.
    private void Watch(object? owner)
    {
        if (owner is null || !_owners.Add(owner))
            return;
        var type = owner.GetType();
        foreach (var field in type.GetFields(BindingFlags.Instance | AnyAccess))
            Watch(owner, field);
        if (!IsCell(type))
            return;
        var classes = type.GetNestedTypes(AnyAccess).Where(IsReadersClass).Prepend(type);
        foreach (var field in classes.SelectMany(each => each.GetFields(BindingFlags.Static | AnyAccess)))
            Watch(owner: null, field);
    }

    private void Watch(object? owner, FieldInfo field)
    {
        if (IsCell(field.FieldType))
        {
            Watch(field.GetValue(owner));
            return;
        }

        if (field.IsLiteral || CapturedVariable.IsCompilers(field))
            return;
        _variables.Add(new CapturedVariable(owner, field));
        if (IsReadersClass(field.FieldType))
            Watch(field.GetValue(owner));
    }

    private static bool IsReadersClass(Type type) =>
        type is { IsClass: true, ContainsGenericParameters: false, Name: not ['<', ..] } && IsCell(type.DeclaringType);
}
