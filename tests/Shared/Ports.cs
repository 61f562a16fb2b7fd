using System.Net;
using System.Net.Sockets;

namespace Fundamentals.Tests.Shared;

internal static class Ports
{
    // Below the labs' ports and the system's ephemeral ones, which any socket might be given before the test binds.
    private const int First = 12_000;
    private const int Count = 8_000;

    // Test projects run side by side, so each starts somewhere else.
    private static int Tried = Random.Shared.Next(Count);

    /// <summary>Finds a loopback port that nothing is listening on, and a different one each time.</summary>
    public static int Free() =>
        Enumerable.Range(0, Count).Select(_ => First + (Interlocked.Increment(ref Tried) % Count)).First(CanBind);

    // The probe mustn't listen: a process that another test is starting would briefly inherit it, and block the port.
    private static bool CanBind(int port)
    {
        using var probe = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            probe.Bind(new IPEndPoint(IPAddress.Loopback, port));
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
