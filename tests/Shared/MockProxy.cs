using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Fundamentals.Tests.Shared;

/// <summary>Stands in for a company's HTTP proxy. It records each request and forwards nothing.</summary>
internal sealed class MockProxy : IDisposable
{
    private static readonly string[] ProxyVariables = ["http_proxy", "https_proxy", "all_proxy"];

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly ConcurrentQueue<string> _requests = new();

    public MockProxy()
    {
        _listener.Start();
        _ = Task.Run(AcceptAsync);
    }

    /// <summary>Gets the first line of each request.</summary>
    public IReadOnlyCollection<string> Requests => _requests;

    /// <summary>Gets the variables that send all of a child process's HTTP requests here.</summary>
    public (string Name, string Value)[] Variables =>
    [
        .. ProxyVariables.SelectMany(name => InBothCases(name, $"http://{_listener.LocalEndpoint}")),
        .. InBothCases("no_proxy", ""),
    ];

    public void Dispose() => _listener.Dispose();

    private static (string, string)[] InBothCases(string name, string value) =>
        [(name, value), (name.ToUpperInvariant(), value)];

    // Disposing the listener ends the loop with an exception.
    private async Task AcceptAsync()
    {
        while (true)
            _ = RefuseAsync(await _listener.AcceptTcpClientAsync());
    }

    private async Task RefuseAsync(TcpClient client)
    {
        using (client)
        {
            using var reader = new StreamReader(client.GetStream());
            _requests.Enqueue(await reader.ReadLineAsync() ?? "");
            await client.GetStream().WriteAsync("HTTP/1.1 502 Bad Gateway\r\nContent-Length: 0\r\n\r\n"u8.ToArray());
        }
    }
}
