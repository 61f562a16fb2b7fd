using System.Globalization;
using Npgsql;

namespace Fundamentals.Labs;

/// <summary>Two servers of PostgreSQL: <c>postgres1</c> takes writes, and <c>postgres2</c> follows its log and answers reads.</summary>
public sealed class PostgresPair
{
    /// <summary>The program.</summary>
    public static readonly ServerProgram Program = Part("postgres");

    internal const string User = "lab";

    private const int TimeoutSeconds = 5;

    // PostgreSQL refuses to run as root; it then runs as the user that its package has made.
    private static readonly string[] AsItsUser = Environment.IsPrivilegedProcess ? ["setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"] : [];

    private readonly Lab _lab;

    private PostgresPair(Lab lab, LabServer primary, LabServer standby) => (_lab, Primary, Standby) = (lab, primary, standby);

    /// <summary>Gets the server that takes writes.</summary>
    public LabServer Primary { get; }

    /// <summary>Gets the server that follows.</summary>
    public LabServer Standby { get; }

    /// <summary>Starts both, and waits until the standby answers.</summary>
    /// <param name="lab">The lab that they belong to.</param>
    /// <exception cref="LabException">PostgreSQL is not on this machine, or does not start.</exception>
    public static async Task<PostgresPair> StartAsync(Lab lab)
    {
        ArgumentNullException.ThrowIfNull(lab);
        var (first, second) = (Lab.FreePort(), Lab.FreePort());
        var primary = await StartEmptyAsync(lab, "postgres1", first);
        var proxyPort = lab.Network.AddProxy("postgres2", "postgres1", first);
        var standby = await StartAsync(lab, "postgres2", second, data => RunAsync(
            Part("pg_basebackup"), "--pgdata", data, "--write-recovery-conf", "--checkpoint", "fast", "--no-sync",
            "--dbname", string.Create(CultureInfo.InvariantCulture, $"host=127.0.0.1 port={proxyPort} user={User} application_name=postgres2")));
        return new PostgresPair(lab, primary, standby);
    }

    /// <summary>Connects a client to one of the two.</summary>
    /// <param name="name">The client's name, by which the lab's network knows it.</param>
    /// <param name="server">The server's name.</param>
    public NpgsqlDataSource Connect(string name, string server)
    {
        var target = server == Primary.Name ? Primary : server == Standby.Name ? Standby
            : throw new ArgumentException($"Unknown server '{server}'. The servers are {Primary.Name} and {Standby.Name}.", nameof(server));
        var settings = PostgresConnection.To(_lab.Network.AddProxy(name, server, target.Port));
        settings.Timeout = TimeoutSeconds;
        settings.CommandTimeout = TimeoutSeconds;
        return NpgsqlDataSource.Create(settings);
    }

    /// <summary>Creates a database cluster and starts a server on it.</summary>
    internal static Task<LabServer> StartEmptyAsync(Lab lab, string name, int port) => StartAsync(lab, name, port, data =>
        RunAsync(Part("initdb"), "--pgdata", data, "--username", User, "--auth", "trust", "--no-sync", "--no-locale", "--encoding", "UTF8"));

    private static ServerProgram Part(string name) =>
        new(name, Apt: "postgresql", Brew: "postgresql");

    private static async Task<LabServer> StartAsync(Lab lab, string name, int port, Func<string, Task> fill)
    {
        var file = Program.Find();
        var data = Path.Combine(lab.FolderOf(name), "data");
        if (AsItsUser.Length > 0)
            await RunAsync("chown", "postgres", lab.FolderOf(name));
        await fill(data);
        string[] command =
        [
            .. AsItsUser, file, "-D", data, "-p", port.ToString(CultureInfo.InvariantCulture), "-c", "listen_addresses=127.0.0.1",
            "-c", "unix_socket_directories=", "-c", "fsync=off", "-c", "dynamic_shared_memory_type=mmap",
        ];
        var server = await lab.StartAsync(name, Part(command[0]), port, _ => command[1..]);
        // A killed server leaves its shared memory behind. With mmap most is in its folder; the one segment that is not is named in
        // the seventh line of this file, and goes with its last user once it is marked.
        var segment = File.ReadLines(Path.Combine(data, "postmaster.pid")).ElementAt(6).Split(' ')[^1];
        await RunAsync("ipcrm", "-m", segment);
        return server;
    }

    private static Task RunAsync(ServerProgram program, params string[] arguments) =>
        AsItsUser is [var first, .. var rest] ? RunAsync(first, [.. rest, program.Find(), .. arguments]) : RunAsync(program.Find(), arguments);

    private static async Task RunAsync(string file, params string[] arguments)
    {
        using var process = FixedEnvironment.StartTool(file, arguments);
        var (_, error) = await process.ReadAllTextAsync();
        await process.WaitForExitAsync();
        if (process.ExitCode != 0)
            throw new LabException($"{Path.GetFileName(file)} failed: {error.Trim()}");
    }
}
