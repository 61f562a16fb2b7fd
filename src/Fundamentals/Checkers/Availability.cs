namespace Fundamentals.Checkers;

/// <summary>The outcomes of the requests that started in one time window.</summary>
/// <param name="From">The start of the window, since the history started.</param>
/// <param name="To">The end of the window (exclusive).</param>
/// <param name="Ok">The number that succeeded.</param>
/// <param name="Failed">The number that definitely had no effect, usually because they were refused.</param>
/// <param name="Unknown">
/// The number that timed out, were refused after they might have taken effect, or were still pending when the history
/// ended.
/// </param>
public sealed record AnsweredRequests(TimeSpan From, TimeSpan To, int Ok, int Failed, int Unknown)
{
    /// <summary>Gets the total number of requests.</summary>
    public int All => Ok + Failed + Unknown;

    /// <summary>Gets the fraction of requests that succeeded, from 0 to 1, or null if there were none.</summary>
    public double? SuccessRate => All == 0 ? null : (double)Ok / All;

    /// <summary>Returns text such as <c>8 of 10 succeeded</c>.</summary>
    public override string ToString() => $"{Ok} of {All} succeeded";
}

/// <summary>
/// Measures availability in the CAP sense: every request to a node that hasn't failed must get a successful response
/// (Gilbert and Lynch, "Brewer's Conjecture and the Feasibility of Consistent, Available, Partition-Tolerant Web
/// Services", SIGACT News 33(2), 2002, section 2.2). The paper allows any delay, but here the response must arrive
/// before the client times out.
/// </summary>
/// <remarks>
/// A history doesn't record which nodes were up. If some were down, filter out the requests to them with
/// <see cref="History.Where"/>. Otherwise you measure the availability that users saw, which is lower.
/// </remarks>
public static class Availability
{
    /// <summary>Counts the outcomes of all requests.</summary>
    /// <param name="history">The history, which may contain any kinds of operation.</param>
    public static AnsweredRequests Of(History history)
    {
        ArgumentNullException.ThrowIfNull(history);
        return Count(history.Operations, TimeSpan.Zero, history.End);
    }

    private static AnsweredRequests Count(IReadOnlyList<Operation> operations, TimeSpan from, TimeSpan to) => new(
        from,
        to,
        operations.Count(operation => operation.Outcome == Outcome.Ok),
        operations.Count(operation => operation.Outcome == Outcome.Failed),
        operations.Count(operation => operation.Outcome == Outcome.Unknown));
}
