using System.Net;
using Fundamentals.Faults;
using Fundamentals.Serving;
using Fundamentals.Simulator;
using Fundamentals.Tests.Replication;

namespace Fundamentals.Tests.Serving;

public sealed class LoadBalancerTests
{
    private const int AtMost = 1_000;

    private readonly Simulation _simulation = new(seed: 1);
    private readonly Dictionary<string, Server> _servers = new()
    {
        ["a"] = new(1.Milliseconds), ["b"] = new(1.Milliseconds), ["c"] = new(1.Milliseconds), ["d"] = new(1.Milliseconds),
    };

    public LoadBalancerTests()
    {
        foreach (var (name, server) in _servers)
            _simulation.AddNode(name, server);
    }

    [Fact]
    public void Requests_InTurn_GoToEachServerAndBack()
    {
        var balancer = Add(ejectAfter: null);

        Assert.Equal(Enumerable.Repeat(HttpStatusCode.OK, 8), Ask(8));
        Assert.Equal([5, 6, 7, 8], _servers.Keys.Select(name => balancer[name].LastRequest));
        Assert.All(_servers.Keys, name => Assert.Equal(0, balancer[name].InFlight));
    }

    [Fact]
    public void Server_ThatIsDown_GetsNothingUntilItAnswersAHealthCheck()
    {
        var balancer = Add(ejectAfter: null);
        _simulation.Faults.Crash("b");
        _simulation.RunUntil(4.Seconds);
        Assert.False(balancer["b"].IsUp);
        Assert.Equal(Enumerable.Repeat(HttpStatusCode.OK, 8), Ask(8));
        Assert.Equal(0, balancer["b"].LastRequest);

        _simulation.Faults.Restart("b");
        _simulation.RunFor(4.Seconds);

        Assert.True(balancer["b"].IsUp);
    }

    [Fact]
    public void Server_ThatFailsInARow_IsEjectedForAWhile()
    {
        var balancer = Add(ejectAfter: 2);
        _servers["b"].ErrorRate = 1;

        Assert.Equal(2, Ask(20).Count(answer => answer == HttpStatusCode.InternalServerError));
        Assert.True(balancer["b"].IsEjected);
        _simulation.RunFor(30.Seconds);
        Assert.False(balancer["b"].IsEjected);
    }

    [Fact]
    public void Servers_ThatAllFail_AreEjectedUpToHalf()
    {
        var balancer = Add(ejectAfter: 2);
        foreach (var server in _servers.Values)
            server.ErrorRate = 1;

        Ask(40);

        Assert.Equal(2, _servers.Keys.Count(name => balancer[name].IsEjected));
    }

    [Fact]
    public void Requests_WhenFaultsAreOver_AreServed() =>
        Assert.Null(Seeds.FirstWrong(Sweep.Of(AtMost), seed => WhoIsLostAfterFaults(seed, maxEjected: 0.5)));

    [Fact]
    public void Requests_WhereAllServersMayBeEjected_AreRefusedLongAfterTheFaults()
    {
        var wrong = Seeds.FirstWrong(AtMost, seed => WhoIsLostAfterFaults(seed, maxEjected: 1));

        Assert.NotNull(wrong);
        TestContext.Current.SendDiagnosticMessage(wrong);
    }

    [Fact]
    public void Crash_OfTheBalancer_EndsEjections()
    {
        var balancer = Add(ejectAfter: 2);
        _servers["b"].ErrorRate = 1;
        Ask(20);
        Assert.True(balancer["b"].IsEjected);

        _simulation.Faults.Restart("balancer");
        _simulation.RunFor(1.Milliseconds);

        Assert.False(balancer["b"].IsEjected);
    }

    [Fact]
    public void Request_WithoutAnAnswer_IsAGatewayTimeoutAndAFailure()
    {
        var balancer = Add(ejectAfter: 5);
        _servers["a"].ServiceTime = 5.Seconds;

        Assert.Equal([HttpStatusCode.GatewayTimeout], Ask(1));
        Assert.Equal((1, 0), (balancer["a"].ConsecutiveFailures, balancer["a"].InFlight));
    }

    [Fact]
    public void Request_WhenAllAreDown_IsRefused()
    {
        Add(ejectAfter: null);
        foreach (var name in _servers.Keys)
            _simulation.Faults.Crash(name);
        _simulation.RunUntil(4.Seconds);

        Assert.Equal([HttpStatusCode.ServiceUnavailable], Ask(1));
    }

    [Fact]
    public void BadInput_IsRefused()
    {
        Assert.Throws<ArgumentException>(() => new LoadBalancer([], InTurn));
        Assert.Throws<ArgumentNullException>(() => new LoadBalancer(["a"], null!));
        Assert.Throws<ArgumentOutOfRangeException>(() => new LoadBalancer(["a"], InTurn) { MaxEjected = 1.1 });
        Assert.Equal("The load balancer has no server 'e'; it has a, b. (Parameter 'server')", Assert.Throws<ArgumentException>(() => new LoadBalancer(["a", "b"], InTurn)["e"]).Message);
    }

    /// <summary>Ten seconds of faults; a health check finds the servers again within three, and then nobody may be lost.</summary>
    private static string? WhoIsLostAfterFaults(ulong seed, double maxEjected)
    {
        string[] servers = ["a", "b", "c"];
        var simulation = new Simulation(seed, new SimulationOptions { Trace = false });
        foreach (var name in servers)
            simulation.AddNode(name, new Server(1.Milliseconds));
        simulation.AddNode("balancer", new LoadBalancer(servers, InTurn) { EjectAfter = 3, MaxEjected = maxEjected });
        var users = new Users("balancer", perSecond: 20);
        simulation.AddNode("users", users);
        FaultKind[] kinds = [FaultKind.Partition, FaultKind.Isolate, FaultKind.Crash, FaultKind.Pause];
        Nemesis.Generate(seed, [.. servers, "balancer"], new NemesisOptions { Kinds = kinds, Duration = 10.Seconds, MaxFaultDuration = 4.Seconds }).Install(simulation);
        simulation.RunUntil(20.Seconds);
        var lost = Enumerable.Range(14, 5).Sum(users.Lost);
        return lost == 0 ? null : $"{lost} users are lost from second 14 to 18";
    }

    private static Backend InTurn(IReadOnlyList<Backend> servers, RandomStream random) => servers.MinBy(server => server.LastRequest)!;

    private LoadBalancer Add(int? ejectAfter)
    {
        var balancer = new LoadBalancer(_servers.Keys, InTurn) { EjectAfter = ejectAfter };
        _simulation.AddNode("balancer", balancer);
        return balancer;
    }

    private List<HttpStatusCode> Ask(int times)
    {
        var answers = new List<HttpStatusCode>();
        var client = _simulation.AddClient("client", async client =>
        {
            for (var i = 0; i < times; i++)
                answers.Add(await client.Call<HttpStatusCode>("balancer", "buy", 10.Seconds));
        });
        _simulation.RunWhile(() => !client.IsFinished);
        return answers;
    }
}
