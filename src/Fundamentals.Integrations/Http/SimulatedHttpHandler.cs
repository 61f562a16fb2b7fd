using System.Collections.Immutable;
using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Fundamentals.Histories;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>
/// Sends HttpClient's requests over the simulated network; host names are node names. Use it behind delegating handlers of
/// your own, in an HttpClient whose Timeout is infinite; otherwise take <c>app.Http()</c>.
/// </summary>
/// <remarks>
/// What can go wrong looks as it does with real sockets. No answer in time: TaskCanceledException around a TimeoutException,
/// and whether the request was carried out is unknown. A node that does not listen on the port: HttpRequestException with
/// HttpRequestError.ConnectionError around a SocketException, ConnectionRefused, one round trip later. A host that is no
/// node: HttpRequestException with HttpRequestError.NameResolutionError, at once. A crashed or cut-off node does not refuse:
/// it says nothing, as a machine without power. The current Activity travels as the traceparent header.
/// A service whose handler throws responds with a 500. An https address works like an http one, without TLS.
/// </remarks>
public sealed partial class SimulatedHttpHandler : HttpMessageHandler
{
    private const string TraceParent = "traceparent";
    private const int DefaultPort = 80;

    private readonly Caller _caller;
    private readonly TimeSpan _timeout;

    /// <summary>Makes a handler.</summary>
    /// <param name="caller">The user or service that sends the requests.</param>
    /// <param name="timeout">
    /// How long a request may take, in virtual time; positive or infinite.
    /// By default <see cref="SimulationOptions.CallTimeout"/>.
    /// </param>
    public SimulatedHttpHandler(Caller caller, TimeSpan? timeout = null)
    {
        ArgumentNullException.ThrowIfNull(caller);
        _caller = caller;
        _timeout = timeout ?? caller.Simulation.Options.CallTimeout;
        if (_timeout != Timeout.InfiniteTimeSpan)
            ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(_timeout, TimeSpan.Zero, nameof(timeout));
    }

    /// <summary>Gets or sets what tells the Timeout of the HttpClient in front, where that is known.</summary>
    internal Func<TimeSpan>? RealTimeout { get; set; }

    /// <inheritdoc/>
    protected override HttpResponseMessage Send(HttpRequestMessage request, CancellationToken cancellationToken) =>
        throw new NotSupportedException("HttpClient.Send blocks its thread while it waits, and the simulation has only one. Use await SendAsync, GetAsync or PostAsync.");

    /// <inheritdoc/>
    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(request);
        if (RealTimeout is { } timeout && timeout() != Timeout.InfiniteTimeSpan)
        {
            throw Mistake(new LeftSimulationException("HttpClient.Timeout was set, and it runs on the wall clock. "
                + "Leave it infinite and use Http(timeout: …), which runs on virtual time."));
        }

        var host = Resolve(request.RequestUri);
        var call = await Read(request, cancellationToken);
        try
        {
            var reply = await _caller.Call<object>(host, call, _timeout, cancellationToken);
            return Respond(request, host, reply);
        }
        catch (UnavailableException error)
        {
            var status = error.HadNoEffect ? HttpStatusCode.ServiceUnavailable : HttpStatusCode.InternalServerError;
            return Respond(request, host, HttpReply.OfText(error.Message, (int)status));
        }
        catch (TimeoutException late)
        {
            var limit = $"{_timeout.TotalMilliseconds} ms of virtual time";
            var message = $"{host} did not answer {call} of {_caller.Name} within {limit}.";
            throw new TaskCanceledException(message, late, CancellationToken.None);
        }
    }

    // In a service this ends the run, because a retry or an error response would hide it.
    private Exception Mistake(Exception error)
    {
        if (error is HttpRequestException)
            error.Data[nameof(Diagnosis.AdviceIn)] = error.Message; // Otherwise it would pass for a failed call.
        _caller.TryReject(error);
        return error;
    }

    private string Resolve(Uri? uri)
    {
        if (uri is not { IsAbsoluteUri: true, Scheme: "http" or "https" })
            throw Mistake(new NotSupportedException($"'{uri}' is not an HTTP address. Write http://node/path."));

        // Uri writes host names in lower case.
        var names = _caller.Simulation.Network.Names;
        return names.FirstOrDefault(name => name.Equals(uri.Host, StringComparison.OrdinalIgnoreCase))
            ?? throw Mistake(new HttpRequestException(HttpRequestError.NameResolutionError,
                $"No node is called '{uri.Host}'. Known: {string.Join(", ", names)}."));
    }

    private static async Task<HttpCall> Read(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var headers = request.Headers.Concat(request.Content?.Headers ?? Enumerable.Empty<KeyValuePair<string, IEnumerable<string>>>())
            .Select(header => KeyValuePair.Create(header.Key, string.Join(", ", header.Value)))
            .ToImmutableArray();
        if (Activity.Current is { IdFormat: ActivityIdFormat.W3C, Id: { } id } && !request.Headers.Contains(TraceParent))
            headers = headers.Add(new(TraceParent, id));
        var bytes = request.Content is { } content ? await content.ReadAsByteArrayAsync(cancellationToken) : [];
        var uri = request.RequestUri!;
        var port = uri.IsDefaultPort ? DefaultPort : uri.Port;
        return new HttpCall(request.Method.Method, uri.PathAndQuery, new HttpPayload([.. bytes], headers), port);
    }

    private HttpResponseMessage Respond(HttpRequestMessage request, string host, object answer)
    {
        if (answer is HttpRefusal refusal)
        {
            throw new HttpRequestException(HttpRequestError.ConnectionError, $"Connection refused ({host}:{refusal.Port})", new SocketException((int)SocketError.ConnectionRefused));
        }

        if (answer is not HttpReply reply)
        {
            throw Mistake(new HttpRequestException(HttpRequestError.InvalidResponse,
                $"{host} answered with {answer.GetType().Name}, which is not HTTP. Respond with an HttpReply."));
        }

        var status = (HttpStatusCode)reply.Status;
        var content = new ByteArrayContent([.. reply.Payload.Bytes]);
        var response = new HttpResponseMessage(status) { RequestMessage = request, Content = content };
        foreach (var (name, value) in reply.Payload.Headers)
        {
            if (!response.Headers.TryAddWithoutValidation(name, value))
                response.Content.Headers.TryAddWithoutValidation(name, value);
        }

        return response;
    }
}
