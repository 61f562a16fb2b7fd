using System.Reflection;
using System.Runtime.CompilerServices;

namespace Fundamentals.Exercises.Repairs;

/// <summary>
/// Watches the variables that a design's functions can see outside themselves. One that changes lets services share
/// data without a message, and keep it through a crash.
/// </summary>
internal sealed class SharedVariables
{
    private const BindingFlags Fields = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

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
    /// Returns the name of a collection that a run would add to if it were empty, or null. A set that earlier runs
    /// have filled no longer changes, but it still decides what the design does.
    /// </summary>
    public string? FindFilledBy(Action run) => _variables.Find(variable => variable.IsFilledBy(run))?.Name;

    // A cell's variables are fields of one object, which also refers to the earlier cells that it uses.
    private void Watch(object? owner)
    {
        if (owner is null || !_owners.Add(owner))
            return;
        foreach (var field in owner.GetType().GetFields(Fields))
        {
            if (field.FieldType.Name.StartsWith("Submission#", StringComparison.Ordinal))
                Watch(field.GetValue(owner));
            else if (!field.Name.StartsWith('<'))
                _variables.Add(new CapturedVariable(owner, field));
        }
    }
}
