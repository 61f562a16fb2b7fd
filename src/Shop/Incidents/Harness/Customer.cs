using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Microsoft.Net.Http.Headers;

namespace Incidents.Harness;

/// <summary>What the checkout page sends.</summary>
internal sealed record Purchase(Guid OrderId, string Customer, string Card)
{
    public int ProductId { get; init; } = 1;

    public int Quantity { get; init; } = 1;

    public string Address { get; init; } = "1 High Street";

    [JsonIgnore]
    public int Euros => Quantity * ProductId switch { 1 => 20, 2 => 12, _ => 15 };
}

/// <summary>The shop's response. The status is 0 if the server crashed or the customer left first.</summary>
internal sealed record Response(int Status, JsonNode? Body, string? ContentType = null)
{
    public override string ToString() => Status switch
    {
        0 => "no response",
        _ when Body is JsonObject body && (body["detail"] ?? body["status"]) is { } detail && Status < 500 =>
            $"{Status}: {detail}",
        _ when Body is JsonObject body && body["priceCents"] is { } cents => $"{Status}: {(int)cents / 100} EUR",
        _ when Body is JsonArray list => $"{Status}: a list of {list.Count}",
        _ => $"{Status}",
    };
}

/// <summary>A person with a browser, which keeps its cookies.</summary>
internal sealed class Customer(World world, string name)
{
    private const string EmptyBodyClue = """
        A response's body was empty. Older versions of the output cache share the response of a visitor who has left:
        https://github.com/dotnet/aspnetcore/issues/56427. If you use it, update .NET, or add middleware in front of it
        that sets HttpContext.RequestAborted to CancellationToken.None for this page.
        """;

    private static readonly TimeSpan BrowserTimeout = TimeSpan.FromMinutes(2), RealTimerAllowance = TimeSpan.FromSeconds(5);

    // A double click has two responses in flight.
    private readonly ConcurrentDictionary<string, (string Value, DateTimeOffset? Expires)> _cookies = [];

    public string Name => name;

    /// <summary>The trace that this browser's requests belong to.</summary>
    public ActivityTraceId Trace { get; } = ActivityTraceId.CreateRandom();

    public bool IsSampled { get; set; } = true;

    private DateTimeOffset Now => world.Scheduler.Clock.GetUtcNow();

    public Purchase NewPurchase() => new(new($"00000000-0000-0000-0000-{++world.OrdersPlaced:D12}"), name, $"card-{name}");

    public Response Buy(Purchase purchase, Server? server = null) => Await(StartBuying(purchase, server));

    public Task<Response> StartBuying(Purchase purchase, Server? server = null, string? detail = null)
    {
        if (!world.Purchases.Contains(purchase))
            world.Purchases.Add(purchase);
        world.Clicks.Add(purchase);
        return Start(HttpMethod.Post, "/orders", purchase, server, detail);
    }

    /// <summary>Orders, and returns null if there is no response within 40 seconds.</summary>
    public Response? TryBuy(Purchase purchase)
    {
        var response = StartBuying(purchase);
        world.Scheduler.RunFor(TimeSpan.FromSeconds(40), until: () => response.IsCompleted);
        if (response.IsCompleted)
            return response.GetAwaiter().GetResult();
        Note($"{name} stops waiting.");
        return null;
    }

    public Response Get(string path, Server? server = null) => Await(Start(HttpMethod.Get, path, server: server));

    /// <summary>Sends a request, and lets the shop work on it until it responds or has to wait.</summary>
    /// <param name="detail">What the story says about the body.</param>
    public Task<Response> Start(
        HttpMethod method, string path, object? body = null, Server? server = null, string? detail = null)
    {
        server ??= world.Server;
        Note($"{name} sends {method} {path} to server {server.Name}{(detail is null ? "" : $" ({detail})")}.");
        return world.Scheduler.Start(name, () => SendAsync(method, path, body, server));
    }

    /// <summary>Closes the tab, which cancels the tokens of the requests in flight.</summary>
    public void Leave()
    {
        Note($"{name} CLOSES THE TAB.");
        _ = world.Scheduler.Start(name, () => world.Connections.CloseAsync(name));
    }

    /// <summary>Lets time pass until the response arrives, and fails the test if it doesn't.</summary>
    public Response Await(Task<Response> response, TimeSpan? limit = null)
    {
        var timeout = limit ?? BrowserTimeout;
        world.Scheduler.RunFor(timeout, until: () => response.IsCompleted);

        // CancelAfter and EF Core's retries use real timers, and they can be valid fixes.
        if (!response.IsCompleted)
        {
            Task.WaitAny(response, Task.Delay(limit ?? RealTimerAllowance));
            world.Scheduler.RunUntilIdle();
        }

        var stall = world.Network.StallNote(call => call.Actor == name);
        world.Require(
            response.IsCompleted, $"{name} is still waiting for a response after {timeout.TotalSeconds} s.{stall}");
        return response.GetAwaiter().GetResult();
    }

    private async Task<Response> SendAsync(HttpMethod method, string path, object? body, Server server)
    {
        using var request = new HttpRequestMessage(method, path);
        request.Content = body as HttpContent ?? (body is null ? null : JsonContent.Create(body));
        request.Headers.Add("traceparent", $"00-{Trace}-{ActivitySpanId.CreateRandom()}-{(IsSampled ? "01" : "00")}");
        var cookies = _cookies.Where(cookie => !(cookie.Value.Expires <= Now)).Select(c => $"{c.Key}={c.Value.Value}");
        request.Headers.TryAddWithoutValidation("Cookie", string.Join("; ", cookies));

        var connection = world.Connections.Open(name);
        var sending = server.Client.SendAsync(request, connection);
        await Task.WhenAny(sending, server.Crashed, Task.Delay(Timeout.Infinite, connection));
        if (connection.IsCancellationRequested)
            return new(0, null);

        var response = server.HasCrashed ? new(0, null) : await ReadAsync(await sending);
        await world.Scheduler.WaitForTurnAsync(name);
        Note($"{name} gets {response}".TrimEnd('.') + '.');
        return response;
    }

    private async Task<Response> ReadAsync(HttpResponseMessage received)
    {
        var cookies = received.Headers.TryGetValues("Set-Cookie", out var headers) ? headers.ToList() : [];
        foreach (var cookie in SetCookieHeaderValue.ParseList(cookies))
            _cookies[cookie.Name.ToString()] = (cookie.Value.ToString(), Now + cookie.MaxAge ?? OnFakeClock(cookie.Expires));

        var type = received.Content.Headers.ContentType?.MediaType;
        var isJson = type?.EndsWith("json", StringComparison.Ordinal) == true;
        var json = isJson ? await received.Content.ReadAsStringAsync() : null;
        if (json is "")
            world.Story.AddClue(EmptyBodyClue);
        return new((int)received.StatusCode, string.IsNullOrEmpty(json) ? null : JsonNode.Parse(json), type);
    }

    // The shop may have counted from the real date, which is years away from the fake one.
    private DateTimeOffset? OnFakeClock(DateTimeOffset? expires) =>
        (expires - DateTimeOffset.UtcNow)?.Duration() < (expires - Now)?.Duration()
            ? Now + (expires - DateTimeOffset.UtcNow)
            : expires;

    private void Note(string text)
    {
        if (name != Steps.Inspector)
            world.Story.Note(text);
    }
}
