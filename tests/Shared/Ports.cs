using System.Net;
using System.Net.Sockets;

namespace Fundamentals.Tests.Shared;

internal static class Ports
{
    /// <summary>Finds a loopback port that nothing is listening on.</summary>
    public static int Free()
    {
        using var probe = new TcpListener(IPAddress.Loopback, 0);
        probe.Start();
        return ((IPEndPoint)probe.LocalEndpoint).Port;
    }
}
