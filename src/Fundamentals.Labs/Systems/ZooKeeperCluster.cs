using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Fundamentals.Labs;

/// <summary>
/// Three servers of ZooKeeper, <c>zookeeper1</c> to <c>zookeeper3</c>: one log of all writes, agreed on by the protocol Zab.
/// They reach each other through the lab's proxies. <c>zookeeper3</c> leads at first.
/// </summary>
public sealed class ZooKeeperCluster
{
    /// <summary>The program: ZooKeeper runs on Java, and comes as a library for it.</summary>
    public static readonly ServerProgram Program = new("java", Apt: "default-jre-headless libzookeeper-java", Brew: "zookeeper")
    {
        // macOS has a program of that name that only says that there is none.
        Folders = [$"{Environment.GetEnvironmentVariable("JAVA_HOME")}/bin", "/opt/homebrew/opt/openjdk/bin", "/usr/local/opt/openjdk/bin"],
    };

    private const int TickMs = 250;
    private const string Debian = "/usr/share/java";

    // Where Apache's archive was unpacked: by its own variable, and by Homebrew.
    private static readonly string?[] Archives = [Environment.GetEnvironmentVariable("ZOOKEEPER_HOME"), "/opt/homebrew/opt/zookeeper/libexec", "/usr/local/opt/zookeeper/libexec"];

    // Small and quick to start; and nothing in the machine's folder for temporary files, where it would stay after a crash.
    private static readonly string[] Java = ["-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"];

    // Debian's ZooKeeper logs as the first says, and Apache's as the second, in a file that it looks for beside its classes.
    private const string ErrorsOnly = "-Dorg.slf4j.simpleLogger.defaultLogLevel=error";
    private const string Logback = """
        <configuration>
          <appender name="log" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>%msg%n</pattern></encoder></appender>
          <root level="ERROR"><appender-ref ref="log"/></root>
        </configuration>
        """;

    // Servers call others that do not listen yet: at the start, and when a new leader has been elected. They would soon try
    // again if nobody answered, but the proxy does, and what they have told it counts as sent.
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(30);

    private readonly Lab _lab;

    private ZooKeeperCluster(Lab lab, IReadOnlyList<LabServer> servers) => (_lab, Servers) = (lab, servers);

    /// <summary>Gets a value indicating whether Java and ZooKeeper are on this machine.</summary>
    public static bool IsInstalled => Program.IsInstalled && FindClasses() is not null;

    /// <summary>Gets the servers.</summary>
    public IReadOnlyList<LabServer> Servers { get; }

    /// <summary>Starts the servers, and waits until <c>zookeeper3</c> leads the two others.</summary>
    /// <param name="lab">The lab that they belong to.</param>
    /// <param name="leaderTimeout">
    /// After how long a silence <c>zookeeper3</c> gives the others up (<c>syncLimit</c>), at least 1 s; 2 s if left out, as for
    /// the others.
    /// </param>
    /// <exception cref="LabException">Java or ZooKeeper is not on this machine, or does not start.</exception>
    public static async Task<ZooKeeperCluster> StartAsync(Lab lab, TimeSpan? leaderTimeout = null)
    {
        ArgumentNullException.ThrowIfNull(lab);
        var silence = leaderTimeout ?? TimeSpan.FromSeconds(2);
        ArgumentOutOfRangeException.ThrowIfLessThan(silence, TimeSpan.FromSeconds(1), nameof(leaderTimeout));
        Program.Find();
        var classes = FindClasses() ?? throw Program.Absent("ZooKeeper");
        var members = Enumerable.Range(1, 3).Select(id => new Member(id, Lab.FreePort(), Lab.FreePort(), Lab.FreePort())).ToList();
        var addresses = AddProxies(lab, members);

        Task<LabServer> StartOneAsync(Member member) => lab.StartAsync(member.Name, Program, member.ClientPort, folder =>
        {
            File.WriteAllText(Path.Combine(folder, "myid"), Text(member.Id));
            var ticks = (int)((member.Id == 3 ? silence : TimeSpan.FromSeconds(2)).TotalMilliseconds / TickMs);
            File.WriteAllLines(Path.Combine(folder, "zoo.cfg"), [.. Settings(folder, member.ClientPort, ticks), .. members.Select(other => $"server.{other.Id}={addresses[(member, other)]}")]);
            File.WriteAllText(Path.Combine(folder, "logback.xml"), Logback);
            return [.. Java, ErrorsOnly, "-cp", $"{folder}:{classes}", "org.apache.zookeeper.server.quorum.QuorumPeerMain", Path.Combine(folder, "zoo.cfg")];
        });

        // Of servers that know equally much the one with the highest number is elected.
        var servers = await Task.WhenAll(StartOneAsync(members[0]), StartOneAsync(members[2]));
        await new ZooKeeperCluster(lab, servers).WaitForLeaderAsync();
        var cluster = new ZooKeeperCluster(lab, [servers[0], await StartOneAsync(members[1]), servers[1]]);
        await cluster.WaitForLeaderAsync();
        return cluster;
    }

    /// <summary>Connects a client to one server.</summary>
    /// <param name="name">The client's name, by which the lab's network knows it.</param>
    /// <param name="server">The server's name.</param>
    /// <param name="timeout">How long it waits for an answer; 1 s if left out.</param>
    /// <exception cref="LabException">It has not made a session within 30 s, such as when it is cut off.</exception>
    public async Task<ZooKeeperClient> ConnectAsync(string name, string server, TimeSpan? timeout = null)
    {
        var target = Servers.FirstOrDefault(one => one.Name == server)
            ?? throw new ArgumentException($"Unknown server '{server}'. The servers are {string.Join(", ", Servers.Select(one => one.Name))}.", nameof(server));
        var client = new ZooKeeperClient(_lab.Network.AddProxy(name, server, target.Port), timeout ?? TimeSpan.FromSeconds(1));
        using var deadline = new CancellationTokenSource(StartTimeout);
        while (!deadline.IsCancellationRequested)
        {
            try
            {
                await client.ConnectAsync(deadline.Token);
                return client;
            }
            catch (Exception e) when (e is IOException or SocketException or OperationCanceledException)
            {
                // On a busy machine a server that says it follows may still turn its first clients away.
                client.Dispose();
                await Task.Delay(50, CancellationToken.None);
            }
        }

        throw new LabException($"{server} did not accept a session within {StartTimeout.TotalSeconds} s. Check that it is running and not partitioned.");
    }

    /// <summary>Waits until all servers agree on a leader.</summary>
    /// <returns>The leader's name.</returns>
    /// <exception cref="LabException">They did not agree within 30 s, for example because of a partition.</exception>
    public async Task<string> WaitForLeaderAsync()
    {
        for (var since = Stopwatch.GetTimestamp(); Stopwatch.GetElapsedTime(since) < TimeSpan.FromSeconds(30); await Task.Delay(50))
        {
            var modes = await Task.WhenAll(Servers.Select(server => AskModeAsync(server.Port)));
            if (modes.Count(mode => mode == "leader") == 1 && modes.Count(mode => mode == "follower") == modes.Length - 1)
                return Servers[Array.IndexOf(modes, "leader")].Name;
        }

        throw new LabException("ZooKeeper did not agree on a leader within 30 s. Check that every server is running and not partitioned.");
    }

    private static string? FindClasses()
    {
        var archive = Archives.OfType<string>().Select(folder => Path.Combine(folder, "lib")).FirstOrDefault(folder => Directory.Exists(folder) && Directory.EnumerateFiles(folder, "zookeeper-*.jar").Any());
        return archive is not null ? $"{archive}/*" : File.Exists($"{Debian}/zookeeper.jar") ? $"{Debian}/zookeeper.jar:{Debian}/slf4j-simple.jar" : null;
    }

    // Which address each server has for each, itself included: one port for the log, and one for elections.
    private static Dictionary<(Member From, Member To), string> AddProxies(Lab lab, IReadOnlyList<Member> members)
    {
        var elections = new Dictionary<(Member From, Member To), int>();
        var pairs = members.SelectMany(_ => members, (from, to) => (From: from, To: to)).ToList();
        foreach (var (from, to) in pairs.Where(pair => pair.From != pair.To))
        {
            // It says where it listens itself, and of two the one with the higher number calls back there. All ports have five
            // digits, so the message keeps its length.
            elections[(from, to)] = lab.Network.AddProxy(from.Name, to.Name, to.ElectionPort, StartTimeout, greeting =>
                greeting.Replace($"127.0.0.1:{from.ElectionPort}", $"127.0.0.1:{elections[(to, from)]}", StringComparison.Ordinal));
        }

        return pairs.ToDictionary(pair => pair, pair => pair.From == pair.To
            ? $"127.0.0.1:{pair.To.LogPort}:{pair.To.ElectionPort}"
            : $"127.0.0.1:{lab.Network.AddProxy(pair.From.Name, pair.To.Name, pair.To.LogPort, StartTimeout)}:{elections[pair]}");
    }

    private static string[] Settings(string folder, int port, int syncLimit) =>
    [
        $"dataDir={folder}", "clientPortAddress=127.0.0.1", $"clientPort={port}", "maxSessionTimeout=60000", "admin.enableServer=false",
        $"tickTime={TickMs}", "initLimit=40", $"syncLimit={syncLimit}", "forceSync=no", "preAllocSize=64",
    ];

    // One of the "four letter words" that a server answers without a session.
    private static async Task<string?> AskModeAsync(int port)
    {
        using var server = new TcpClient();
        try
        {
            await server.ConnectAsync(IPAddress.Loopback, port);
            await server.GetStream().WriteAsync("srvr"u8.ToArray());
            using var answer = new StreamReader(server.GetStream(), Encoding.ASCII);
            return (await answer.ReadToEndAsync()).Split('\n').FirstOrDefault(line => line.StartsWith("Mode: ", StringComparison.Ordinal))?["Mode: ".Length..];
        }
        catch (Exception e) when (e is IOException or SocketException)
        {
            return null;
        }
    }

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);

    private sealed record Member(int Id, int ClientPort, int LogPort, int ElectionPort)
    {
        public string Name { get; } = $"zookeeper{Id}";
    }
}
