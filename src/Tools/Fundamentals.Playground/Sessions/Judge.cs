namespace Fundamentals.Playground.Sessions;

/// <summary>Runs the checkers on the history, at most once for each request that finishes.</summary>
internal sealed class Judge(ReplicatedStore store, Clients clients)
{
    private (int Finished, IReadOnlyList<Request> Reads) _stale = (0, []);
    private int _checked;

    /// <summary>Gets the requests that contradict each other, or none while the history is linearizable.</summary>
    public IReadOnlyList<Request> Violation
    {
        get
        {
            // Later operations can't make a history linearizable again. Only a finished read can violate it, and
            // waiting for one keeps the checker's slow first run out of startup and out of the response to a click.
            if (field.Count == 0 && _checked < clients.FinishedCount
                && clients.Requests.Any(one => one is { IsWrite: false, EndMs: not null }))
            {
                (field, _checked) = (FindViolation(store.History), clients.FinishedCount);
            }

            return field;
        }
    } = [];

    public bool IsLinearizable => Violation.Count == 0;

    /// <summary>Gets the reads that missed an acknowledged write.</summary>
    public IReadOnlyList<Request> StaleReads
    {
        get
        {
            if (_stale.Finished < clients.FinishedCount && !IsLinearizable)
            {
                var reads = Staleness.Of(store.History).Where(read => read.VersionsBehind > 0);
                _stale = (clients.FinishedCount, [.. reads.Select(read => clients.Of(read.Read))]);
            }

            return _stale.Reads;
        }
    }

    // Without limits the checker always decides, and unique values keep its running time polynomial.
    private static Verdict Check(History history, CheckLimits? limits) =>
        Linearizability.Check(history, new RegisterModel(), limits);

    private IReadOnlyList<Request> FindViolation(History history) => Check(history, limits: null) is Violated violated
        ? [.. SmallestEvidence.Of(history, violated, Check).Evidence.Select(clients.Of)]
        : [];
}
