using System.Collections.Concurrent;
using System.Diagnostics;
using System.IO.Pipelines;
using System.Net;
using System.Net.Sockets;
using Shop.StandIns;

namespace Incidents.Harness;

internal enum Service
{
    Payments,
    Warehouse,
    Recommendations,
}

/// <summary>The network between the shop and the stand-ins for other services.</summary>
internal sealed class Network(World world)
{
    private readonly Dictionary<Service, Func<string, Fault?>> _faults = [];
    private readonly List<string> _keys = [];
    private readonly ConcurrentQueue<(Charge Charge, string? Key, HttpRequestMessage Request)> _charges = [];
    private readonly ConcurrentQueue<StalledBody> _stalls = [];

    public OutsideServices Outside { get; } = new(world.Scheduler.Clock);

    public OpenCalls OpenPayments { get; } = new("payments.example");

    /// <summary>For each call: its URL, the traces that it belongs to or links to, and its fault, if any.</summary>
    public List<(Uri Url, ActivityTraceId[] Traces, Fault? Fault)> Calls { get; } = [];

    /// <summary>A sentence to add to a failure if one purchase was charged repeatedly.</summary>
    public string KeyNote(Purchase purchase) => KeysThatCharged(purchase.Card) switch
    {
        _ when WasKeyForgotten(purchase) => " The shop retried after the provider had forgotten the idempotency key.",
        [.., not null, not null] =>
            " The requests had different idempotency keys, so the provider took them for separate payments.",
        _ => "",
    };

    public bool WasKeyForgotten(Purchase purchase) =>
        KeysThatCharged(purchase.Card) is [.., { } earlier, { } last] && earlier == last;

    /// <summary>Counts a card's charges without the refunded ones, and without a resilience handler's repeats.</summary>
    public int CountRequestsThatCharged(string card) => _charges
        .Where(made => made.Charge.Card == card)
        .Where(made => Outside.Charges.Any(charge => charge.Id == made.Charge.Id && !charge.IsRefunded))
        .DistinctBy(made => made.Request)
        .Count();

    /// <summary>What to add to a failure if a matching call is still waiting for its body, or else null.</summary>
    public string? StallNote(Func<Step, bool> matches) =>
        _stalls.FirstOrDefault(body => body is { IsAwaited: true, Call: { } call } && matches(call))?.Note;

    /// <summary>Makes calls fail from now on, or only a number of them, or only those whose body contains a text.</summary>
    public void Break(Service service, Fault fault, int times = int.MaxValue, string containing = "") =>
        _faults[service] = body => body.Contains(containing) && times-- > 0 ? fault : null;

    /// <summary>Makes the next call fail in one way, and every later call in another.</summary>
    public void Break(Service service, Fault first, Fault later)
    {
        var calls = 0;
        _faults[service] = _ => Interlocked.Increment(ref calls) == 1 ? first : later;
    }

    public void Heal(Service service)
    {
        _faults.Remove(service);
        world.Story.Note($"{service} is healthy again.");
    }

    public void HealAll() => _faults.Keys.ToList().ForEach(Heal);

    public HttpMessageHandler HandlerFor(Server server) => new Handler(this, server);

    // A real handler sends the current activity's ID as the traceparent header.
    private static IEnumerable<ActivityTraceId> CurrentTraces()
    {
        for (var activity = Activity.Current; activity is not null; activity = activity.Parent)
        {
            yield return activity.TraceId;
            foreach (var link in activity.Links)
                yield return link.Context.TraceId;
        }
    }

    private async Task<HttpResponseMessage> SendAsync(Server server, HttpRequestMessage request, CancellationToken token)
    {
        var url = request.RequestUri!;
        if (!Enum.TryParse<Service>(url.Host.Split('.')[0], ignoreCase: true, out var service))
            throw new HttpRequestException($"The tests have no stand-in for {url.Host}.");

        var body = request.Content is null ? "" : await request.Content.ReadAsStringAsync(token);
        var step = await world.Steps.BeginAsync(server, StepKind.Call, $"call {service}{DescribeKey(request)}");
        var fault = _faults.GetValueOrDefault(service)?.Invoke(body);
        lock (Calls)
            Calls.Add((url, [.. CurrentTraces()], fault));
        fault ??= Fault.Takes(TimeSpan.Zero);
        var reply = fault.DoesTheWork ? Deliver(request, body) : null;
        world.Story.Record(step, Describe(reply, fault));

        await Task.Delay(fault.Delay, world.Scheduler.Clock, token);
        if (fault.Resets)
            throw fault.DoesTheWork ? CreateResetError() : CreateRefusedError();
        if (fault.Stalls)
            return new((HttpStatusCode)reply!.Status) { Content = Stall(server, step) };
        if (fault.Drops)
            return new((HttpStatusCode)reply!.Status) { Content = CreateDroppedBody() };
        return fault.Status is { } status ? new((HttpStatusCode)status) : reply!.ToResponse();
    }

    private Reply Deliver(HttpRequestMessage request, string body)
    {
        var charges = Outside.Charges.Count;
        var reply = Outside.Handle(request, body);
        if (Outside.Charges.Count > charges)
            _charges.Enqueue((Outside.Charges[^1], OutsideServices.IdempotencyKeyOf(request), request));
        if (reply == OutsideServices.ReusedKey)
            world.Story.AddClue("The provider refused a repeated key, because the request's body had changed.");
        return reply;
    }

    private string?[] KeysThatCharged(string card) =>
        [.. _charges.Where(made => made.Charge.Card == card).Select(made => made.Key)];

    private StalledBody Stall(Server server, Step? call)
    {
        var body = new StalledBody(world, server, call);
        _stalls.Enqueue(body);
        return body;
    }

    // A shop may tell these two apart, so they have the shape of a real HttpClient's errors.
    private static HttpRequestException CreateRefusedError()
    {
        var refused = new SocketException((int)SocketError.ConnectionRefused, "The connection was refused.");
        return new(HttpRequestError.ConnectionError, refused.Message, refused);
    }

    private static HttpRequestException CreateResetError()
    {
        var reset = new SocketException((int)SocketError.ConnectionReset, "The connection was reset.");
        return new(HttpRequestError.Unknown, reset.Message, new IOException(reset.Message, reset));
    }

    // As with a real connection, reading the stream throws HttpIOException, and buffering it HttpRequestException.
    private static StreamContent CreateDroppedBody()
    {
        var body = new Pipe();
        body.Writer.Complete(new HttpIOException(HttpRequestError.ResponseEnded, "The response ended prematurely."));
        return new(body.Reader.AsStream());
    }

    private static string Describe(Reply? reply, Fault fault) => (reply, fault) switch
    {
        (null, { Resets: true }) => "the connection is refused",
        (null, { Status: 409 }) => "it is still busy with the first request, so it responds 409",
        (null, _) => $"it responds {fault.Status}",
        (_, { Resets: true }) => $"it {reply.Summary}, but its response is lost",
        (_, { Status: 409 }) => $"it is still busy with this key, so it responds 409, and then {reply.Summary}",
        (_, { Status: { } status }) => $"it {reply.Summary}, but a gateway responds {status}",
        (_, { Stalls: true }) => $"it {reply.Summary} and sends the headers, but the body never arrives",
        (_, { Drops: true }) => $"it {reply.Summary}, but the connection drops in the middle of the body",
        _ when fault == Fault.NeverResponds => $"it {reply.Summary}, but its response never arrives",
        _ when fault.Delay > TimeSpan.Zero => $"it {reply.Summary} after {fault.Delay.TotalSeconds} s",
        _ => $"it {reply.Summary} ({reply.Status})",
    };

    // Keys may be random, and the story must be the same every time.
    private string DescribeKey(HttpRequestMessage request)
    {
        if (OutsideServices.IdempotencyKeyOf(request) is not { } key)
            return "";
        lock (_keys)
        {
            if (!_keys.Contains(key))
                _keys.Add(key);
            return $" with key #{_keys.IndexOf(key) + 1}";
        }
    }

    private sealed class Handler(Network network, Server server) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken) =>
            network.SendAsync(server, request, cancellationToken);
    }
}
