Simulation RunCrowd(Action<Service> webServer, int requests, TimeSpan every, int servers = 1)
{
    var sim = CreateShop();
    for (var server = 1; server <= servers; server++)
        sim.AddService($"Server {server}", webServer);
    foreach (var i in Enumerable.Range(0, requests))
    {
        var server = $"Server {i % servers + 1}";
        sim.AddUser($"request {i + 1}", after: i * every, user => OpenPage(user, server));
    }
    sim.Run();
    return sim;
}

bool IsQuery(TraceEvent e) =>
    e is { Kind: TraceKind.Send, Message: { To: "Database", Body: GetPrice } };

int CountQueries(Simulation sim) => sim.Trace.Events.Count(IsQuery);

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
        var sendsQuery = events.Any(e => IsQuery(e) && e.Cause == arrival.Id);
        var isDuplicate = sendsQuery && arrival.At < loadingUntil;
        var note = user.IsServed is false ? user.Result
            : isDuplicate ? "duplicate query"
            : sendsQuery ? "sends a query"
            : end == arrival.At ? "cache hit" : "waits for it, and gets the price";
        bars.Add(new(heading, user.Name, end, note)
            { From = arrival.At, IsFault = isDuplicate || user.IsServed is false });
        if (sendsQuery)
            loadingUntil = end;
    }
    return bars;
}

Diagram CompareCrowds(Simulation plain, Simulation coalesced)
{
    int Duplicates(List<DurationBar> bars) => bars.Count(bar => bar.Note is "duplicate query");
    var before = DescribeRequests("Plain cache-aside", plain);
    var after = DescribeRequests("With coalescing", coalesced);
    return DurationBars.Of(
        $"Duplicate queries: {Duplicates(before)} without coalescing, {Duplicates(after)} with it",
        [.. before, .. after]);
}
