using System.Net;
using System.Net.Sockets;

namespace Chapters.Tests.Advice;

/// <summary>An HTTP server on loopback whose responses a test sends piece by piece.</summary>
internal sealed class UnfinishedResponseServer : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, port: 0);
    private readonly List<Socket> _connections = [];

    public UnfinishedResponseServer() => _listener.Start();

    public Uri Address => new($"http://{_listener.LocalEndpoint}/");

    private static ReadOnlySpan<byte> Start => "HTTP/1.1 200 OK\r\nContent-Length: 6\r\n\r\n\"Du"u8;

    /// <summary>Waits for a request on a new connection, and says nothing.</summary>
    public async Task<Socket> ReceiveAsync()
    {
        using var patience = new CancellationTokenSource(Patience.Limit);
        var connection = await _listener.AcceptSocketAsync(patience.Token);
        _connections.Add(connection);
        await connection.ReceiveAsync(new byte[4096], patience.Token);
        return connection;
    }

    /// <summary>Waits for a request, and sends the headers and the first half of the JSON string "Dune".</summary>
    public async Task<Socket> StartResponseAsync()
    {
        var connection = await ReceiveAsync();
        connection.Send(Start);
        return connection;
    }

    public static void FinishResponse(Socket connection) => connection.Send("ne\""u8);

    public void Dispose()
    {
        _connections.ForEach(connection => connection.Dispose());
        _listener.Dispose();
    }
}
