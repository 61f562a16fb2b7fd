using System.ComponentModel;

namespace Fundamentals.Charts;

/// <summary>How far behind one replica was at one moment.</summary>
/// <param name="At">The time of the sample, since the simulation started.</param>
/// <param name="Replica">The replica's name, or a key if the chart compares keys.</param>
/// <param name="Behind">The lag, such as the number of stale keys. Must not be negative.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record DivergenceSample(TimeSpan At, string Replica, double Behind);
