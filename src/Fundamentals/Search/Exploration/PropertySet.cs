namespace Fundamentals.Simulator;

/// <summary>The result of checking the properties in one state.</summary>
/// <param name="Violation">The first property that doesn't hold, or a description of an exception.</param>
/// <param name="Exception">What a node or a property threw.</param>
/// <param name="IsEnding">Whether nothing is pending and all invariants hold.</param>
/// <param name="Outcome">The label of an ending.</param>
internal sealed record StateCheck(string? Violation, Exception? Exception, bool IsEnding, string? Outcome)
{
    public static StateCheck InProgress { get; } = new(null, null, IsEnding: false, null);

    /// <summary>Gets whether a schedule can't continue. An ending can, with a crash.</summary>
    public bool IsFinal => Violation is not null && !IsEnding;

    /// <summary>Gets whether the steps up to here count as a schedule.</summary>
    public bool EndsSchedule => IsEnding || Violation is not null;

    public static StateCheck Threw(string who, Exception exception) =>
        new($"{who} threw {exception.GetType().Name}: {exception.Message}", exception, IsEnding: false, null);

    /// <summary>Returns whether the explored code failed, as opposed to the search being stopped.</summary>
    public static bool IsFailure(Exception exception) =>
        exception is not (ExplorationException or ThreadInterruptedException or OutOfMemoryException);

    public bool Matches(StateCheck other) =>
        Violation == other.Violation && IsEnding == other.IsEnding && Outcome == other.Outcome;
}

/// <summary>The invariants, end properties and outcome label of one replay.</summary>
internal sealed class PropertySet
{
    private readonly List<(string Name, Func<bool> Holds, bool IsInvariant)> _properties = [];
    private Func<string>? _outcome;

    public void Add(string name, Func<bool> holds, bool isInvariant) => _properties.Add((name, holds, isInvariant));

    public void SetOutcome(Func<string> label) => _outcome = _outcome is null
        ? label
        : throw new ExplorationException("The setup calls Outcome twice. Combine both labels in one function.");

    public StateCheck Check(bool isEnding)
    {
        if (FirstViolation(invariants: true) is { } broken)
            return broken;
        if (!isEnding)
            return StateCheck.InProgress;

        var unmet = FirstViolation(invariants: false);
        try
        {
            var outcome = _outcome is null ? null : _outcome() ?? "null";
            return new StateCheck(unmet?.Violation, unmet?.Exception, IsEnding: true, outcome);
        }
        catch (Exception exception) when (StateCheck.IsFailure(exception))
        {
            return (unmet ?? StateCheck.Threw("Outcome", exception)) with { IsEnding = true };
        }
    }

    /// <summary>Evaluates every property and the label, whether or not this state is an ending.</summary>
    public string Describe()
    {
        var answers = _properties.Select(property => $"\"{property.Name}\" is {Evaluate(() => property.Holds())}");
        return string.Join(", ", _outcome is null ? answers : answers.Append($"the outcome is {Evaluate(_outcome)}"));
    }

    /// <summary>Returns whether a property or the label has captured a variable that refers to an object.</summary>
    public bool Captures(object value) =>
        _properties.Exists(property => Holds(property.Holds.Target, value)) || Holds(_outcome?.Target, value);

    private static bool Holds(object? closure, object value) => ReferenceEquals(closure, value)
        || (closure?.GetType() is { IsNested: true } type
            && type.IsDefined(typeof(CompilerGeneratedAttribute), inherit: false)
            && Array.Exists(type.GetFields(), field => !field.IsStatic && Holds(field.GetValue(closure), value)));

    private static object? Evaluate(Func<object> function)
    {
        try
        {
            return function();
        }
        catch (Exception exception) when (StateCheck.IsFailure(exception))
        {
            return exception.GetType().Name;
        }
    }

    private StateCheck? FirstViolation(bool invariants)
    {
        foreach (var (name, holds, isInvariant) in _properties)
        {
            try
            {
                if (isInvariant == invariants && !holds())
                    return new StateCheck(name, null, IsEnding: false, null);
            }
            catch (Exception exception) when (StateCheck.IsFailure(exception))
            {
                return StateCheck.Threw($"The property \"{name}\"", exception);
            }
        }

        return null;
    }
}
