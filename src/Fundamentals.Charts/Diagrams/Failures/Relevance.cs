using Fundamentals.Networking;
using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Charts.Diagrams;

/// <summary>
/// Ranks a failed run's messages by how much a reader needs them. The others are setup or idle traffic.
/// </summary>
internal sealed class Relevance
{
    private const int MaxLabeled = 22;
    private const int WritesPerNode = 2;

    // In a run with no more news than this, nothing is in the way, so all of it is drawn.
    private const int SmallRun = 10;

    private readonly FailedRun _run;
    private readonly Traffic _traffic;

    public Relevance(FailedRun run, List<Finding> findings)
    {
        _run = run;
        _traffic = run.Traffic;
        var mentioned = findings.SelectMany(finding => finding.Evidence.Prepend(_traffic.FlightOf(finding.Event)))
            .OfType<Flight>().ToList();
        var steps = findings.Select(finding => finding.Event).Concat(mentioned.Select(flight => flight.Sent));
        var causes = NearestCauses(steps.OrderByDescending(step => step.Id));
        var start = steps.Concat(causes.Select(flight => flight.Sent)).Select(step => step.Id).DefaultIfEmpty().Min();
        Decisive = Drawable(mentioned);
        var retries = mentioned.Select(NextAttempt).OfType<Flight>();
        var supporting = WithPartners(
        [
            .. mentioned, .. retries, .. LastWrites(), .. causes, .. FirstLosses(), .. OtherNews(start),
            .. UniqueRequests(),
        ]);
        Ranked = [.. Drawable(mentioned.Concat(supporting)).Take(MaxLabeled)];
    }

    /// <summary>Gets the messages that the sentences are about.</summary>
    public List<Flight> Decisive { get; }

    /// <summary>Gets the messages that are worth a label, starting with the decisive ones.</summary>
    public List<Flight> Ranked { get; }

    private static List<Flight> Drawable(IEnumerable<Flight> flights) =>
        [.. flights.Where(flight => !flight.IsUnsent).DistinctBy(flight => flight.Sent.Id)];

    private List<Flight> NearestCauses(IEnumerable<TraceEvent> steps) =>
    [
        .. steps.SelectMany(step => _run.PathTo(step).DistinctBy(flight => flight.Content).Index())
            .OrderBy(cause => cause.Index).Select(cause => cause.Item),
    ];

    private Flight? NextAttempt(Flight flight)
    {
        var request = _traffic.RequestOf(flight) ?? flight;
        return _traffic.All.Find(other => other.Sent.Id > request.Sent.Id && other.Content == request.Content);
    }

    // These show how each node came by the value that it ends with, and what that replaced.
    private IEnumerable<Flight> LastWrites() => _traffic.Delivered.Where(_traffic.ChangesReceiver).Reverse()
        .GroupBy(flight => flight.Message.To)
        .SelectMany(writes => writes.Take(WritesPerNode).Index())
        .OrderBy(write => write.Index)
        .Select(write => write.Item);

    // Even a heartbeat is news when it stops arriving.
    private IEnumerable<Flight> FirstLosses() => _traffic.All
        .Where(flight => flight.Dropped?.Reason is DropReason.Cut or DropReason.Down)
        .DistinctBy(flight => flight.Message.From);

    private IEnumerable<Flight> OtherNews(long start)
    {
        var news = _traffic.All.FindAll(flight => !_traffic.IsIdle(flight) && flight.End?.Id <= _run.Events.Count);
        var setupEnd = news.Count <= SmallRun ? 0 : start;
        var others = news.Where(flight => flight.Sent.Id >= setupEnd && !_traffic.IsResponse(flight))
            .GroupBy(flight => $"{flight.Message.From}\n{flight.Message.To}\n{flight.Name}")
            .Where(kind => kind.Count() <= SmallRun).SelectMany(kind => kind);
        return others.OrderByDescending(_traffic.ChangesReceiver);
    }

    // That a message changed nothing can be the bug, as with an invalidation that comes too early.
    private IEnumerable<Flight> UniqueRequests() => _traffic.All
        .Where(flight => !_traffic.IsResponse(flight) && flight.End?.Id <= _run.Events.Count)
        .GroupBy(flight => (flight.Message.To, flight.Name))
        .Where(kind => kind.Count() == 1)
        .Select(kind => kind.Single());

    // A request without its response would look unanswered.
    private IEnumerable<Flight> WithPartners(IEnumerable<Flight> flights)
    {
        foreach (var flight in flights)
        {
            yield return flight;
            var partner = _traffic.RequestOf(flight) ?? _traffic.ResponseTo(flight);
            if (partner?.End?.Id <= _run.Events.Count)
                yield return partner;
            if (_traffic.ErrorFor(flight) is { } error)
                yield return error;
        }
    }
}
