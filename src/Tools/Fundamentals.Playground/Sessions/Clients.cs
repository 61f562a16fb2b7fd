namespace Fundamentals.Playground.Sessions;

/// <summary>Sends reads and writes, and keeps track of their outcomes.</summary>
internal sealed class Clients(ReplicatedStore store, EventLog log, Func<Request, string> explainFailure)
{
    /// <summary>The C# counterpart of <see cref="Start"/>.</summary>
    public const string Code = """
        // Each request gets its own client, so that requests can overlap.
        void StartWrite(string name, string at, string key, string value) =>
            store.AddClient(name, at, client => IgnoreFailure(client.Write(key, value)));

        void StartRead(string name, string at, string key) =>
            store.AddClient(name, at, client => IgnoreFailure(client.Read(key)));

        async Task IgnoreFailure(Task request)
        {
            try { await request; }
            catch (Exception error) when (error is TimeoutException or UnavailableException) { } // it's in the history
        }
        """;

    private readonly List<Request> _requests = [];

    public IReadOnlyList<Request> Requests => _requests;

    public int FinishedCount { get; private set; }

    public bool AreIdle => FinishedCount == _requests.Count;

    /// <summary>Starts a request, and returns the C# that does the same.</summary>
    public string Start(Request request)
    {
        _requests.Add(request);
        store.AddClient(request.Client, request.Route.Node, client => SendAsync(client, request));
        var arguments = $"\"{request.Client}\", at: {request.Route.NodeCode}, \"{request.Route.Key}\"";
        return request.IsWrite ? $"StartWrite({arguments}, \"{request.Value}\");" : $"StartRead({arguments});";
    }

    public Request Of(Operation operation) => _requests.First(request => request.Client == operation.Process);

    private async Task SendAsync(StoreClient client, Request request)
    {
        var mayTakeEffect = false;
        try
        {
            if (request.Value is { } value)
                await client.Write(request.Route.Key, value);
            else
                request.Result = await client.Read(request.Route.Key);
        }
        catch (TimeoutException)
        {
            request.Error = "timed out";
            mayTakeEffect = request.IsWrite;
        }
        catch (UnavailableException refusal)
        {
            request.Error = "rejected";
            mayTakeEffect = !refusal.HadNoEffect;
        }

        request.EndMs = (int)client.Now.TotalMilliseconds;
        FinishedCount++;
        if (request.Error is not null)
            request.Reason = explainFailure(request) + (mayTakeEffect ? " The write may still take effect." : null);
        log.Add(request.Succeeded ? "ok" : "failed", request.Report);
    }
}
