namespace Fundamentals.Transactions;

/// <summary>The result of checking a history at one isolation level: satisfied, violated or undecided.</summary>
/// <param name="Model">The level that was checked.</param>
/// <param name="Anomalies">The shortest example found of each kind of anomaly that the level forbids.</param>
public sealed record IsolationReport(IsolationModel Model, ImmutableArray<Anomaly> Anomalies)
{
    /// <summary>Gets why there is no verdict, such as <c>stopped after 30 s</c>, or null if there is one.</summary>
    public string? UndecidedReason { get; init; }

    /// <summary>Gets a reason not to rely on the verdict or on the list of anomalies, or null.</summary>
    public string? Warning { get; init; }

    /// <summary>Gets a value indicating whether the history certainly satisfies the level.</summary>
    public bool IsSatisfied => Anomalies.IsEmpty && UndecidedReason is null;

    /// <summary>Gets a value indicating whether the history certainly violates the level.</summary>
    public bool IsViolated => !Anomalies.IsEmpty;

    /// <summary>Gets the anomalies' names in one line, such as <c>lost update (P4), read skew (G-single)</c>.</summary>
    public string AnomalyNames => string.Join(", ", Anomalies.Select(found => $"{found.CommonName} ({found.Name})"));

    /// <summary>Returns whether an anomaly of this kind was found.</summary>
    /// <param name="kind">The kind to look for.</param>
    public bool Has(AnomalyKind kind) => Anomalies.Any(anomaly => anomaly.Kind == kind);

    /// <summary>Returns the verdict, followed by each anomaly and its explanation.</summary>
    public override string ToString()
    {
        var warning = Warning is null ? string.Empty : $"; warning: {Warning}";
        if (IsViolated)
            return $"violates {Model.ToName()}: {AnomalyNames}{warning}\n{string.Join('\n', Anomalies)}";
        return IsSatisfied
            ? $"satisfies {Model.ToName()}{warning}"
            : $"undecided on {Model.ToName()}: {UndecidedReason}";
    }
}
