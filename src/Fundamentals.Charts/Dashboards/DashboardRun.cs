namespace Fundamentals.Charts;

/// <summary>The measurements of one run, which <see cref="DashboardChart.OfRuns"/> draws as a column.</summary>
/// <param name="Name">The column's heading, which says what sets this run apart. May be empty.</param>
/// <param name="Panels">The metrics from top to bottom, each with its axis and its lines.</param>
public sealed record DashboardRun(
    string Name, params IReadOnlyList<(Axis Metric, IReadOnlyList<Series> Lines)> Panels)
{
    /// <summary>Gets the faults to shade in every panel. Default: none.</summary>
    public IReadOnlyList<FaultPeriod> Faults { get; init; } = [];

    /// <summary>Gets the sentences and labels, which are numbered in order, run after run. Default: none.</summary>
    public IReadOnlyList<ChartNote> Notes { get; init; } = [];

    /// <summary>
    /// Gets a few words on how the run ended, shown below its name. Compute them from the measurements, so that they
    /// stay true when the experiment changes. Default: empty.
    /// </summary>
    public string Outcome { get; init; } = "";

    /// <summary>Gets a value indicating whether the name and <see cref="Outcome"/> are red. Default: false.</summary>
    public bool IsFailure { get; init; }
}
