using System.Globalization;

namespace Fundamentals.Labs;

/// <summary>A server of Redis; where that is not on this machine, one of Garnet, which speaks the same protocol and is built with this library.</summary>
public static class RedisServer
{
    /// <summary>The program.</summary>
    public static readonly ServerProgram Program = new("redis-server", Apt: "redis-server", Brew: "redis");

    /// <summary>Gets a value indicating whether labs run on Garnet, since there is no Redis.</summary>
    /// <remarks>It's false while Redis is being installed, so that a lab doesn't change servers halfway.</remarks>
    public static bool IsGarnet => !Program.IsBeingInstalled && !Program.IsInstalled && EmbeddedGarnet.Host.IsInstalled;

    /// <summary>Starts a server on a free port.</summary>
    /// <param name="lab">The lab that it belongs to.</param>
    /// <param name="name">What the lab calls it.</param>
    /// <exception cref="LabException">There is neither Redis nor Garnet, or it does not start.</exception>
    public static Task<LabServer> StartAsync(Lab lab, string name) => IsGarnet ? StartGarnetAsync(lab, name, Lab.FreePort()) : StartAsync(lab, name, Lab.FreePort());

    internal static Task<LabServer> StartAsync(Lab lab, string name, int port, params string[] options)
    {
        ArgumentNullException.ThrowIfNull(lab);
        return lab.StartAsync(name, Program, port, folder => [.. Common(port), "--dir", folder, "--save", "", .. options]);
    }

    internal static Task<LabServer> StartGarnetAsync(Lab lab, string name, int port, params string[] options)
    {
        ArgumentNullException.ThrowIfNull(lab);
        // By default it keeps its files by a library of the system that not every machine has.
        return lab.StartAsync(name, EmbeddedGarnet.Host, port, folder =>
            [EmbeddedGarnet.ExtractTo(folder), .. Common(port), "--checkpointdir", folder, "--device-type", "RandomAccess", .. options]);
    }

    private static string[] Common(int port) => ["--bind", "127.0.0.1", "--port", port.ToString(CultureInfo.InvariantCulture)];
}
