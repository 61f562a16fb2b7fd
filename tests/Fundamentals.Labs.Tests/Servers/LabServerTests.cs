using System.Net;
using System.Net.Sockets;
using Fundamentals.Labs.Tests.Networking;

namespace Fundamentals.Labs.Tests.Servers;

public sealed class LabServerTests : IAsyncDisposable
{
    private static readonly ServerProgram Shell = new("sh", Apt: "dash", Brew: "bash");

    private readonly Lab _lab = new();

    [Fact]
    public async Task StartAsync_ProgramThatIsAbsent_SaysHowToGetIt()
    {
        var absent = new ServerProgram("no-such-database", Apt: "no-such-package", Brew: "no-such-formula");

        var failure = await Assert.ThrowsAsync<LabException>(() => _lab.StartAsync("a", absent, 1, _ => []));

        Assert.StartsWith("no-such-database is ", failure.Message, StringComparison.Ordinal);
        Assert.Empty(_lab.Servers);
    }

    [Fact]
    public async Task StartAsync_PortThatIsTaken_SaysSo()
    {
        LabServers.Require();
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        var port = ((IPEndPoint)other.LocalEndpoint).Port;

        var failure = await Assert.ThrowsAsync<LabException>(() => _lab.StartAsync("a", Shell, port, _ => ["-c", "sleep 60"]));

        Assert.Equal($"Port {port} is already in use, so a cannot start. Stop the program that is using it, or choose another port.", failure.Message);
        Assert.Empty(_lab.Servers);
    }

    [Fact]
    public async Task StartAsync_ProgramThatEnds_SaysWhatItSaidLast()
    {
        LabServers.Require();
        var failure = await Assert.ThrowsAsync<LabException>(() => _lab.StartAsync("a", Shell, Lab.FreePort(), _ => ["-c", "echo address in use; exit 1"]));

        Assert.Equal("a exited during startup. Its log: address in use", failure.Message);
    }

    [Fact]
    public async Task StartAsync_ProgramThatPrintsItsHelpAfterTheReason_ShowsBothEndsOfTheLog()
    {
        LabServers.Require();

        var failure = await Assert.ThrowsAsync<LabException>(
            () => _lab.StartAsync("a", Shell, Lab.FreePort(), _ => ["-c", "echo unknown flag; seq 20"]));

        Assert.EndsWith("Its log: unknown flag\n1\n2\n...\n18\n19\n20", failure.Message);
    }

    [Fact]
    public async Task RestartAsync_ThatFails_ShowsOnlyItsOwnPartOfTheLog()
    {
        LabServers.Require();
        const string script = "if [ -s log ]; then echo second start; else echo first start; fi";
        await Assert.ThrowsAsync<LabException>(() => _lab.StartAsync("a", Shell, Lab.FreePort(), _ => ["-c", script]));

        var failure = await Assert.ThrowsAsync<LabException>(_lab.Servers[0].RestartAsync);

        Assert.EndsWith("Its log: second start", failure.Message);
    }

    [Theory]
    [InlineData("no_proxy")]
    [InlineData("NO_PROXY")]
    public async Task StartAsync_AnyProgram_IsToldToReachLoopbackWithoutAProxy(string variable)
    {
        LabServers.Require();

        var failure = await Assert.ThrowsAsync<LabException>(
            () => _lab.StartAsync("a", Shell, Lab.FreePort(), _ => ["-c", $"printenv {variable}"]));

        Assert.Matches(@"(localhost,127\.0\.0\.1| \*)$", failure.Message);
    }

    [Fact]
    public async Task CrashAsync_AndRestart_ServerHasItsFiles()
    {
        Assert.SkipUnless(RedisServer.Program.IsInstalled, "No Redis. On Debian and Ubuntu: apt-get install redis-server");
        var port = Lab.FreePort();
        var server = await _lab.StartAsync("redis", RedisServer.Program, port, folder => ["--bind", "127.0.0.1", "--port", $"{port}", "--dir", folder]);
        File.WriteAllText(Path.Combine(server.Folder, "mine"), "kept");

        await server.CrashAsync();
        Assert.False(server.IsRunning);
        await server.RestartAsync();

        Assert.True(server.IsRunning);
        Assert.Equal("kept", File.ReadAllText(Path.Combine(server.Folder, "mine")));
        await _lab.DisposeAsync();
        Assert.False(Directory.Exists(server.Folder));
    }

    [Fact]
    public async Task StartAsync_ServerThatOnlyCalls_IsCutOffLikeAnyOther()
    {
        LabServers.Require();
        using var primary = new EchoServer();
        await RedisServer.StartAsync(_lab, "replica");
        using var replica = await EchoServer.CallAsync(_lab.Network.AddProxy("replica", "primary", primary.Port));

        _lab.Network.Isolate("primary");
        await replica.SayAsync("news?");

        await Assert.ThrowsAsync<TimeoutException>(() => replica.HearAsync().WaitAsync(TimeSpan.FromMilliseconds(100)));
    }

    public ValueTask DisposeAsync() => _lab.DisposeAsync();
}
