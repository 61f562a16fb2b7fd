namespace Fundamentals.Simulator;

/// <summary>One order of steps, and what it led to.</summary>
public sealed class ExploredSchedule
{
    internal ExploredSchedule(IReadOnlyList<string> steps, StateCheck check, Trace trace) =>
        (Steps, Violation, Exception, Outcome, Trace) = (steps, check.Violation, check.Exception, check.Outcome, trace);

    /// <summary>Gets a line of text for each step, which <see cref="Explorer.Replay"/> accepts.</summary>
    public IReadOnlyList<string> Steps { get; }

    /// <summary>Gets the name of the violated property or a description of the exception, or null if neither.</summary>
    public string? Violation { get; }

    /// <summary>Gets what a node or a property threw, or null.</summary>
    public Exception? Exception { get; }

    /// <summary>Gets the label of the ending, or null if the schedule stops before one or there are no labels.</summary>
    public string? Outcome { get; }

    /// <summary>Gets the events and the nodes' states, for a diagram or a table. Step n happens at n ms.</summary>
    public Trace Trace { get; }

    /// <summary>Lists the steps and the result.</summary>
    public override string ToString()
    {
        var lines = Steps.Select((step, i) => $"{i + 1,3}. {step}").ToList();
        if (Violation is not null)
            lines.Add(Exception is null ? $"Violated: {Violation}" : Violation);
        if (Outcome is not null)
            lines.Add($"Outcome: {Outcome}");
        return string.Join('\n', lines);
    }
}
