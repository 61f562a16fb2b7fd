using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace Fundamentals.Labs;

/// <summary>
/// Runs real servers on the loopback interface, with TCP proxies between them for fault injection. The servers are
/// stopped and their files deleted when the lab is disposed or this process exits.
/// </summary>
public sealed class Lab : IAsyncDisposable
{
    // Below those that systems give to outgoing connections: one of these would take it before the server does.
    private const int FirstPort = 20_000, Ports = 12_000;

    // Counted, since a cluster gets many ports before its servers take any; from somewhere, since others count, too.
    private static int PortsTried = Random.Shared.Next(Ports);

    private readonly List<LabServer> _servers = [];
    private readonly List<IAsyncDisposable> _nodes = [];
    private readonly List<IAsyncDisposable> _stopBeforeNetwork = [];
    private LabFolder? _folder;

    /// <summary>Gets the network, which can partition, delay and reset connections.</summary>
    public LabNetwork Network { get; } = new();

    /// <summary>Gets the servers that were started, in that order.</summary>
    public IReadOnlyList<LabServer> Servers => _servers;

    /// <summary>Finds a port of the loopback address on which nobody listens.</summary>
    /// <returns>The port; it is not found again soon.</returns>
    public static int FreePort()
    {
        while (true)
        {
            var port = FirstPort + (int)((uint)Interlocked.Increment(ref PortsTried) % Ports);
            using var probe = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            try
            {
                // A process that is starting would briefly inherit a listening probe, and block the port.
                probe.Bind(new IPEndPoint(IPAddress.Loopback, port));
                return port;
            }
            catch (SocketException)
            {
                // Somebody has it.
            }
        }
    }

    /// <summary>Starts a server in a folder of its own, and waits until it accepts connections.</summary>
    /// <param name="name">What the lab calls it.</param>
    /// <param name="program">What to start.</param>
    /// <param name="port">The port of the loopback address on which it will listen.</param>
    /// <param name="arguments">Makes its arguments, given the folder for its files.</param>
    /// <exception cref="ArgumentException">There is a server of that name.</exception>
    /// <exception cref="LabException">The program is not on this machine, its port is taken, it ended, or it did not accept connections within 30 s.</exception>
    public async Task<LabServer> StartAsync(string name, ServerProgram program, int port, Func<string, IEnumerable<string>> arguments)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        ArgumentNullException.ThrowIfNull(program);
        ArgumentNullException.ThrowIfNull(arguments);
        if (_servers.Exists(server => server.Name == name))
            throw new ArgumentException($"This lab already has a server named '{name}'. Choose another name or create a new Lab.", nameof(name));
        var file = program.Find();
        // Else whoever listens there would be taken for the server.
        if (IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners().Any(listener => listener.Port == port))
            throw new LabException($"Port {port} is already in use, so {name} cannot start. Stop the program that is using it, or choose another port.");
        var folder = FolderOf(name);
        var server = new LabServer(name, file, [.. arguments(folder)], folder, port)
        {
            Variables = program.Variables,
        };
        _servers.Add(server);
        Network.AddServer(name);
        await server.StartAsync();
        return server;
    }

    /// <summary>Lets something that runs in this process end with the lab, before its servers do.</summary>
    /// <param name="node">A web application, for instance, or a client.</param>
    public void Add(IAsyncDisposable node)
    {
        ArgumentNullException.ThrowIfNull(node);
        _nodes.Add(node);
    }

    /// <summary>Like <see cref="Add"/>, for a node that needs its connections in order to shut down cleanly.</summary>
    internal void StopBeforeNetwork(IAsyncDisposable node) => _stopBeforeNetwork.Add(node);

    /// <summary>Gives the folder for a server's files, made if need be.</summary>
    internal string FolderOf(string name) => (_folder ??= new LabFolder()).For(name);

    /// <summary>Ends all servers, connections and files of the lab.</summary>
    public async ValueTask DisposeAsync()
    {
        foreach (var node in _stopBeforeNetwork)
            await node.DisposeAsync();
        _stopBeforeNetwork.Clear();
        await Network.DisposeAsync();
        foreach (var one in _nodes.Concat(_servers))
            await one.DisposeAsync();
        _nodes.Clear();
        _servers.Clear();
        _folder?.Dispose();
        _folder = null;
    }
}

/// <summary>A lab could not do what it was asked for; the message says why, and what helps.</summary>
/// <param name="message">Why.</param>
public sealed class LabException(string message) : Exception(message);
