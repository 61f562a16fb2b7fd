using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;

namespace Fundamentals.Networking;

/// <summary>The former names of the bounds of latency distributions.</summary>
/// <remarks>
/// They are extensions because an overload can't differ only in a parameter name, and a record prints every property.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
[SuppressMessage("Naming", "CA1708", Justification = "The analyzer takes the extension blocks for clashing names.")]
public static class FormerLatencyNames
{
    extension(Latency)
    {
        /// <summary>Accepts the former names of <c>min</c> and <c>max</c>.</summary>
        [EditorBrowsable(EditorBrowsableState.Never)]
        public static Latency Uniform(TimeSpan least, TimeSpan most) => Latency.Uniform(min: least, max: most);

        /// <summary>Accepts <c>least</c>, the former name of <c>min</c>.</summary>
        [EditorBrowsable(EditorBrowsableState.Never)]
        public static Latency Pareto(TimeSpan least, double shape) => Latency.Pareto(min: least, shape);
    }

    extension(UniformLatency latency)
    {
        /// <summary>The former name of <see cref="UniformLatency.Min"/>.</summary>
        [EditorBrowsable(EditorBrowsableState.Never)]
        public TimeSpan Least => latency.Min;

        /// <summary>The former name of <see cref="UniformLatency.Max"/>.</summary>
        [EditorBrowsable(EditorBrowsableState.Never)]
        public TimeSpan Most => latency.Max;
    }

    extension(ParetoLatency latency)
    {
        /// <summary>The former name of <see cref="ParetoLatency.Min"/>.</summary>
        [EditorBrowsable(EditorBrowsableState.Never)]
        public TimeSpan Least => latency.Min;
    }
}
