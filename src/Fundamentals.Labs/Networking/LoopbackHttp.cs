namespace Fundamentals.Labs;

/// <summary>
/// Keeps a lab's HTTP requests on this machine. When <c>http_proxy</c> or <c>all_proxy</c> is set, .NET and many other
/// runtimes send even loopback requests to that proxy, which can't reach the lab's servers.
/// </summary>
internal static class LoopbackHttp
{
    private const string Hosts = "localhost,127.0.0.1";

    /// <summary>Creates a client that connects directly to a server.</summary>
    public static HttpClient CreateClient(string url) =>
        new(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = new Uri(url) };

    /// <summary>Adds the loopback address to the hosts that a child process reaches without a proxy.</summary>
    public static void ExemptFromProxy(IDictionary<string, string?> environment)
    {
        // Programs disagree about which spelling wins, so one that was unset must not hide the other's hosts.
        var (lower, upper) = (Read("no_proxy"), Read("NO_PROXY"));
        environment["no_proxy"] = WithLoopback(lower ?? upper);
        environment["NO_PROXY"] = WithLoopback(upper ?? lower);

        string? Read(string name) => environment.TryGetValue(name, out var hosts) && hosts is not "" ? hosts : null;
    }

    private static string WithLoopback(string? hosts) => hosts switch
    {
        null => Hosts,
        "*" => hosts, // It means every host, but only when it stands alone.
        _ => $"{hosts},{Hosts}",
    };
}
