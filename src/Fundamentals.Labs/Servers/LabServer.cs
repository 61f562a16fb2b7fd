using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace Fundamentals.Labs;

/// <summary>A real server: a process with a folder of its own, which ends with the lab.</summary>
public sealed class LabServer : IAsyncDisposable
{
    // Outlives this process if that is killed: then the watcher's input ends, and it ends the server. It says the number of
    // the server's process, and does not watch any more once that has ended: somebody else may have its number then.
    private const string Watch = """
        folder=$1; shift
        exec 3<&0 2>/dev/null
        "$@" </dev/null >>"$folder/log" 2>&1 3<&- &
        server=$!
        echo $server
        { cat <&3; kill -9 $server; } >/dev/null &
        watcher=$!
        exec 3<&-
        wait $server
        kill $watcher
        """;

    private const int LogLinesAtEachEnd = 3;

    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(30);

    private readonly string _program;
    private readonly IReadOnlyList<string> _arguments;
    private readonly List<Process> _watchers = [];
    private int _process;

    internal LabServer(string name, string program, IReadOnlyList<string> arguments, string folder, int port) =>
        (Name, _program, _arguments, Folder, Port) = (name, program, arguments, folder, port);

    /// <summary>Gets what the lab calls it.</summary>
    public string Name { get; }

    /// <summary>Gets the folder with its files; <c>log</c> there is what it has said.</summary>
    public string Folder { get; }

    /// <summary>Gets the port of the loopback address on which it listens.</summary>
    public int Port { get; }

    /// <summary>Gets a value indicating whether its process runs.</summary>
    public bool IsRunning => _watchers.Count > 0 && !_watchers[^1].HasExited;

    internal IEnumerable<KeyValuePair<string, string>> Variables { get; init; } = [];

    /// <summary>Ends its process at once, as a power cut would. Its files stay.</summary>
    public async Task CrashAsync()
    {
        if (!IsRunning)
            return;
        await SignalAsync("KILL");
        await _watchers[^1].WaitForExitAsync();
    }

    /// <summary>Starts it again, with the files that it left.</summary>
    /// <exception cref="LabException">It ended, or did not accept connections within 30 s.</exception>
    public async Task RestartAsync()
    {
        await CrashAsync();
        await StartAsync();
    }

    /// <summary>Stops its process for a while, like a long garbage collection: it does not notice.</summary>
    public Task PauseAsync() => SignalAsync("STOP");

    /// <summary>Lets its process go on after a pause.</summary>
    public Task ResumeAsync() => SignalAsync("CONT");

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        foreach (var watcher in _watchers)
        {
            watcher.StandardInput.Close();
            await watcher.WaitForExitAsync();
            watcher.Dispose();
        }

        _watchers.Clear();
    }

    internal async Task StartAsync()
    {
        var start = new ProcessStartInfo("/bin/sh", ["-c", Watch, "sh", Folder, _program, .. _arguments])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            UseShellExecute = false,
            WorkingDirectory = Folder,
        };
        FixedEnvironment.ApplyTo(start);
        foreach (var (name, value) in Variables)
            start.Environment[name] = value;
        LoopbackHttp.ExemptFromProxy(start.Environment);
        var earlierLogLines = ReadLog().Count();
        var watcher = Process.Start(start)!;
        _watchers.Add(watcher);
        _process = int.Parse((await watcher.StandardOutput.ReadLineAsync())!, CultureInfo.InvariantCulture);
        var since = Stopwatch.GetTimestamp();
        while (!await AcceptsAsync())
        {
            if (watcher.HasExited)
                throw Failure("exited during startup");
            if (Stopwatch.GetElapsedTime(since) > StartTimeout)
                throw Failure($"did not start listening on port {Port} within {StartTimeout.TotalSeconds} s");
            await Task.Delay(20);
        }

        LabException Failure(string problem) =>
            new($"{Name} {problem}. Its log: {Shorten([.. ReadLog().Skip(earlierLogLines)])}");
    }

    private async Task<bool> AcceptsAsync()
    {
        using var client = new TcpClient();
        try
        {
            await client.ConnectAsync(IPAddress.Loopback, Port);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    private IEnumerable<string> ReadLog()
    {
        var log = Path.Combine(Folder, "log");
        return File.Exists(log) ? File.ReadLines(log) : [];
    }

    // The reason is usually last, but it's first when a help text or a stack trace follows it.
    private static string Shorten(string[] lines)
    {
        if (lines.Length > 2 * LogLinesAtEachEnd)
            lines = [.. lines[..LogLinesAtEachEnd], "...", .. lines[^LogLinesAtEachEnd..]];
        return lines.Length == 0 ? "(empty)" : string.Join(Environment.NewLine, lines);
    }

    private async Task SignalAsync(string signal)
    {
        if (!IsRunning)
            throw new InvalidOperationException($"{Name} is not running. Call RestartAsync first.");
        using var kill = Process.Start("kill", [$"-{signal}", _process.ToString(CultureInfo.InvariantCulture)]);
        await kill.WaitForExitAsync();
    }
}
