using System.ComponentModel;
using Fundamentals.Checkers;
using Fundamentals.Histories;

namespace Fundamentals.Charts;

/// <summary>Accepts the former parameter names of <see cref="OperationTimeline"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class FormerTimelineParameters
{
    // An overload can't differ only in a parameter name, but the compiler tries extensions when a name doesn't match.
    extension(OperationTimeline)
    {
        /// <summary>Accepts <c>mostOperations</c>, the former name of <c>maxOperations</c>.</summary>
        [EditorBrowsable(EditorBrowsableState.Never)]
        public static Picture Of(
            History history, Verdict? verdict = null, string? title = null,
            IReadOnlyList<TimelineBand>? bands = null, int mostOperations = 60) =>
            OperationTimeline.Of(history, verdict, title, bands, maxOperations: mostOperations);
    }
}
