using System.Net;

namespace Fundamentals.Serving;

/// <summary>
/// A load balancer that forwards each request to one of several servers. It detects failures with a health check every
/// 2 s and, if <see cref="EjectAfter"/> is set, by outlier ejection.
/// </summary>
/// <remarks>
/// A server that misses a health check is down until it passes one. Outlier ejection follows Envoy, except that the
/// ejection time is fixed. <see cref="MaxEjected"/> limits ejections, because when most servers fail the cause is
/// probably shared and the rest would be overloaded. Once faults end, every request after the next health check is
/// served.
/// </remarks>
public sealed class LoadBalancer : Protocol, IDurable
{
    private readonly Backend[] _backends;
    private readonly BackendChoice _choose;
    private long _requests;

    /// <summary>Creates a load balancer, which you then add to a simulation as a node.</summary>
    /// <param name="servers">The names of the servers; at least one.</param>
    /// <param name="choose">The balancing policy, which picks among the servers that are up and not ejected.</param>
    public LoadBalancer(IEnumerable<string> servers, BackendChoice choose)
        : base(new Peers("load balancer", [.. servers]))
    {
        if (Peers.Count == 0)
            throw new ArgumentException("A load balancer needs at least one server.", nameof(servers));
        _choose = choose ?? throw new ArgumentNullException(nameof(choose));
        _backends = [.. Peers.Select(name => new Backend(name))];
        Every(TimeSpan.FromSeconds(2), "health checks", () => true, SendHealthChecks);
    }

    /// <summary>Gets the timeout for forwarded requests and health checks. Must be positive. Default: 1 s.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Gets the number of consecutive errors or timeouts that ejects a server. Default: null (never).</summary>
    public int? EjectAfter { get; init; }

    /// <summary>Gets how long an ejected server receives no requests. Default: 30 s.</summary>
    public TimeSpan EjectFor { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Gets the largest fraction of servers that may be ejected at once, from 0 to 1. Default: 0.5.</summary>
    public double MaxEjected { get; init => field = Require.Probability(value, nameof(MaxEjected)); } = 0.5;

    /// <summary>Gets the load balancer's view of a server.</summary>
    /// <param name="server">The server's name.</param>
    /// <exception cref="ArgumentException">There is no such server.</exception>
    public Backend this[string server] => Array.Find(_backends, backend => backend.Name == server)
        ?? throw new ArgumentException($"The load balancer has no server '{server}'; it has {string.Join(", ", Peers)}.", nameof(server));

    /// <inheritdoc/>
    protected override void Start()
    {
        // A crash cancels the pending calls and the timers that end ejections.
        foreach (var server in _backends)
            (server.InFlight, server.ConsecutiveFailures, server.IsEjected) = (0, 0, false);
    }

    /// <inheritdoc/>
    protected override void Receive(Message message)
    {
        ArgumentNullException.ThrowIfNull(message);
        if (message.Body is HttpStatusCode)
            return; // A server responded after the timeout.
        Backend[] available = [.. _backends.Where(backend => backend is { IsUp: true, IsEjected: false })];
        if (available.Length == 0)
        {
            Reply(message, HttpStatusCode.ServiceUnavailable);
            return;
        }

        var server = _choose(available, Node.Random);
        server.LastRequest = ++_requests;
        server.InFlight++;
        CollectReplies<HttpStatusCode>(
            [server.Name], message.Body, quorum: 1, retryInterval: null, timeout: Timeout,
            then: replies => Complete(replies[0]), otherwise: _ => Complete(HttpStatusCode.GatewayTimeout));

        void Complete(HttpStatusCode status)
        {
            server.InFlight--;
            server.ConsecutiveFailures = status == HttpStatusCode.OK ? 0 : server.ConsecutiveFailures + 1;
            if (server.ConsecutiveFailures >= EjectAfter && !server.IsEjected && CanEjectAnother)
                Eject(server);
            Reply(message, status);
        }
    }

    private void SendHealthChecks()
    {
        foreach (var server in _backends)
        {
            CollectReplies<HttpStatusCode>(
                [server.Name], new HealthCheck(), quorum: 1, retryInterval: null, timeout: Timeout,
                then: _ => server.IsUp = true, otherwise: _ => server.IsUp = false);
        }
    }

    private bool CanEjectAnother => _backends.Count(backend => backend.IsEjected) + 1 <= MaxEjected * _backends.Length;

    private void Eject(Backend server)
    {
        server.IsEjected = true;
        After(EjectFor, $"{server.Name} is back", () => (server.IsEjected, server.ConsecutiveFailures) = (false, 0));
    }
}

/// <summary>A load-balancing policy, which chooses the server for a request.</summary>
/// <param name="servers">The servers that are up and not ejected; at least one.</param>
/// <param name="random">The load balancer's seeded random stream.</param>
public delegate Backend BackendChoice(IReadOnlyList<Backend> servers, RandomStream random);

/// <summary>A load balancer's view of one server.</summary>
public sealed class Backend
{
    internal Backend(string name) => Name = name;

    /// <summary>Gets the server's name.</summary>
    public string Name { get; }

    /// <summary>Gets the number of requests sent to this server that have not yet completed or timed out.</summary>
    public int InFlight { get; internal set; }

    /// <summary>
    /// Gets the sequence number of the latest request sent to this server, or 0 if there was none. All servers share
    /// one increasing sequence.
    /// </summary>
    public long LastRequest { get; internal set; }

    /// <summary>Gets the number of errors and timeouts since the last successful request.</summary>
    public int ConsecutiveFailures { get; internal set; }

    /// <summary>Gets a value indicating whether the server passed its latest health check. Initially true.</summary>
    public bool IsUp { get; internal set; } = true;

    /// <summary>Gets a value indicating whether the server is temporarily ejected for consecutive failures.</summary>
    public bool IsEjected { get; internal set; }
}
