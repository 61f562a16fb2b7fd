using System.ComponentModel;
using System.Runtime.CompilerServices;
using Fundamentals.Simulator;

namespace Fundamentals.Charts;

public static partial class DivergenceChart
{
    /// <summary>The former signature, without <c>rows</c>. Converting the method to a delegate needs it.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    [OverloadResolutionPriority(-1)]
    public static Picture Of(
        IEnumerable<DivergenceSample> samples, string unit = "keys", Trace? trace = null, string? title = null) =>
        Of(samples, unit, trace, title, rows: "replica");
}
