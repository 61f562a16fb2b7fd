/// <summary>Sends requests to the web servers in turn, at regular intervals.</summary>
Simulation RunCrowd(Action<Service> webServer, int requests, TimeSpan every, int servers = 1)
{
    var sim = CreateShop();
    for (var server = 1; server <= servers; server++)
        sim.AddService($"Server {server}", webServer);
    foreach (var index in Enumerable.Range(0, requests))
    {
        var server = $"Server {index % servers + 1}";
        sim.AddUser($"request {index + 1}", after: index * every, user => OpenPage(user, server));
    }
    sim.Run();
    return sim;
}

/// <summary>Says whether an event is the sending of a query to the database.</summary>
bool IsQuery(TraceEvent e) =>
    e is { Kind: TraceKind.Send, Message: { To: "Database", Body: GetPrice } };

/// <summary>Counts the queries that a run has sent to the database.</summary>
int CountQueries(Simulation sim) => sim.Trace.Events.Count(IsQuery);

/// <summary>The label of a request that sends a query while another one is running.</summary>
const string DuplicateQuery = "duplicate query";

/// <summary>Makes a bar for each request, which says how it was served.</summary>
List<DurationBar> DescribeRequests(string name, Simulation sim)
{
    var events = sim.Trace.Events;
    var heading = $"{name} (queries: {CountQueries(sim)})";
    var loadingUntil = TimeSpan.Zero;
    List<DurationBar> bars = [];
    foreach (var user in sim.Clients)
    {
        var arrival = events.Last(e => e.Message?.From == user.Name && e.Kind != TraceKind.Timeout);
        var end = events.Last(e => e.Node == user.Name).At;
        var hasFailed = user.IsServed is false;
        var sendsQuery = events.Any(e => IsQuery(e) && e.Cause == arrival.Id);
        var isDuplicate = sendsQuery && arrival.At < loadingUntil;
        var note = hasFailed ? user.Result
            : isDuplicate ? DuplicateQuery
            : sendsQuery ? "sends a query"
            : end == arrival.At ? "cache hit"
            : "waits for it, and gets the price";
        bars.Add(new(heading, user.Name, end, note)
        {
            From = arrival.At,
            IsFault = isDuplicate || hasFailed,
        });
        if (sendsQuery)
            loadingUntil = end;
    }
    return bars;
}

/// <summary>Draws the requests of a run without coalescing above those of a run with it.</summary>
Diagram CompareCrowds(Simulation plain, Simulation coalesced)
{
    var before = DescribeRequests("Plain cache-aside", plain);
    var after = DescribeRequests("With coalescing", coalesced);
    var title = $"Duplicate queries: {CountDuplicates(before)} without coalescing, "
        + $"{CountDuplicates(after)} with it";
    return DurationBars.Of(title, [.. before, .. after]);

    int CountDuplicates(List<DurationBar> bars) => bars.Count(bar => bar.Note is DuplicateQuery);
}
