using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Fundamentals.Labs;

/// <summary>One server of memcached, and a client that speaks to it in memcached's text protocol.</summary>
public sealed class MemcachedClient
{
    /// <summary>The program.</summary>
    public static readonly ServerProgram Program = new("memcached", Apt: "memcached", Brew: "memcached");

    private readonly StreamReader _answers;
    private readonly StreamWriter _requests;

    private MemcachedClient(Stream stream) =>
        (_answers, _requests) = (new StreamReader(stream, Encoding.ASCII), new StreamWriter(stream, Encoding.ASCII) { NewLine = "\r\n" });

    /// <summary>Starts a server, and connects to it.</summary>
    /// <param name="lab">The lab that it belongs to.</param>
    /// <param name="name">What the lab calls it.</param>
    /// <exception cref="LabException">memcached is not on this machine, or does not start.</exception>
    public static async Task<MemcachedClient> StartAsync(Lab lab, string name)
    {
        ArgumentNullException.ThrowIfNull(lab);
        var port = Lab.FreePort();
        // It refuses to run as root, unless told that this is meant.
        await lab.StartAsync(name, Program, port, _ => ["-l", "127.0.0.1", "-p", port.ToString(CultureInfo.InvariantCulture), .. Environment.IsPrivilegedProcess ? (string[])["-u", "root"] : []]);
        var client = new TcpClient { NoDelay = true };
        await client.ConnectAsync(IPAddress.Loopback, lab.Network.AddProxy("shop", name, port));
        return new MemcachedClient(client.GetStream());
    }

    /// <summary>Keeps a value of one byte for each key.</summary>
    /// <param name="keys">The keys.</param>
    /// <exception cref="IOException">The server is gone.</exception>
    public async Task SetAsync(IEnumerable<string> keys)
    {
        ArgumentNullException.ThrowIfNull(keys);
        foreach (var key in keys)
            await _requests.WriteAsync($"set {key} 0 0 1 noreply\r\n1\r\n");
        // Answered after all before it.
        await _requests.WriteLineAsync("version");
        await _requests.FlushAsync();
        await HearAsync();
    }

    /// <summary>Counts how many of some keys are there.</summary>
    /// <param name="keys">The keys.</param>
    /// <exception cref="IOException">The server is gone.</exception>
    public async Task<int> CountAsync(IEnumerable<string> keys)
    {
        ArgumentNullException.ThrowIfNull(keys);
        var found = 0;
        foreach (var some in keys.Chunk(100))
        {
            await _requests.WriteLineAsync($"get {string.Join(' ', some)}");
            await _requests.FlushAsync();
            while (await HearAsync() is var line && line != "END")
                found += line.StartsWith("VALUE ", StringComparison.Ordinal) ? 1 : 0;
        }

        return found;
    }

    private async Task<string> HearAsync() => await _answers.ReadLineAsync() ?? throw new IOException("The memcached server closed the connection.");
}
