namespace Fundamentals.Checkers;

/// <summary>The result of a check: <see cref="Satisfied"/>, <see cref="Violated"/> or <see cref="Undecided"/>.</summary>
/// <param name="Model">The property that was checked, such as <c>linearizable register</c>.</param>
public closed record Verdict(string Model)
{
    /// <summary>Gets the number of configurations that the search visited, or 0 if there was no search.</summary>
    public long Explored { get; init; }

    /// <summary>Gets whether the history definitely satisfies the model.</summary>
    public bool IsSatisfied => this is Satisfied;

    /// <summary>Gets whether the history definitely violates the model.</summary>
    public bool IsViolated => this is Violated;
}

/// <summary>The history satisfies the model.</summary>
/// <param name="Model">The property that was checked.</param>
/// <param name="Order">
/// An order of operations that explains all results, if the check produces one. It includes the operations with unknown
/// outcomes that must have taken effect in this order.
/// </param>
public sealed record Satisfied(string Model, ImmutableArray<Operation> Order) : Verdict(Model)
{
    /// <summary>Returns the verdict as text.</summary>
    public override string ToString() => $"satisfies {Model}";
}

/// <summary>The history does not satisfy the model.</summary>
/// <param name="Model">The property that was checked.</param>
/// <param name="Reason">A one-sentence explanation.</param>
/// <param name="Evidence">The operations that contradict each other, ending with the one that can't be ordered.</param>
public sealed record Violated(string Model, string Reason, ImmutableArray<Operation> Evidence) : Verdict(Model)
{
    /// <summary>
    /// Gets the longest valid order that the search found, which ends before <see cref="Blocked"/>. Empty if the check
    /// doesn't search for an order.
    /// </summary>
    public ImmutableArray<Operation> Prefix { get; init; } = [];

    /// <summary>
    /// Gets the operation that fits in no valid order, or null if the check doesn't search for an order.
    /// </summary>
    public Operation? Blocked { get; init; }

    /// <summary>Returns the verdict and the reason as text.</summary>
    public override string ToString() => $"violates {Model}: {Reason}";
}

/// <summary>The check was inconclusive, because it reached a limit or the history has too little information.</summary>
/// <param name="Model">The property that was checked.</param>
/// <param name="Reason">The reason, such as <c>stopped after 30 s</c>.</param>
public sealed record Undecided(string Model, string Reason) : Verdict(Model)
{
    /// <summary>Returns the verdict and the reason as text.</summary>
    public override string ToString() => $"undecided on {Model}: {Reason}";
}
