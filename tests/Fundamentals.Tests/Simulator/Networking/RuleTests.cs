using Fundamentals.Networking;
using Fundamentals.Simulator;
using Fundamentals.Tests.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Tests.Networking;

/// <summary>What rules do to messages. Ann says one, two and three to Bob, who writes down what he hears; it takes 10 ms.</summary>
public sealed class RuleTests
{
    private readonly Simulation _world = new(seed: 1, new SimulationOptions { Link = new() { Latency = 10.Milliseconds } });
    private readonly Listener _bob = new();

    public RuleTests()
    {
        _world.AddNode("bob", _bob);
        _world.AddClient("ann", ann =>
        {
            foreach (var word in new[] { "one", "two", "three" })
                ann.Send("bob", word);
            return Task.CompletedTask;
        });
    }

    [Fact]
    public void Install_Drop_LosesTheMessageWithItsReason()
    {
        _world.Network.Install(message => message.Body is "two" ? DeliveryDecision.Drop("not on a Tuesday") : null);

        _world.RunUntilIdle();

        Assert.Equal(["one", "three"], _bob.Heard);
        Assert.Equal(new Dropped(DropReason.Rule, "not on a Tuesday"), Assert.Single(_world.Trace.Only(TraceKind.Drop).Events).Detail);
    }

    [Fact]
    public void Install_Delay_ComesOnTopOfTheLatency()
    {
        _world.Network.Install(message => message.Body is "one" ? DeliveryDecision.Delay(5.Milliseconds) : null);

        _world.RunUntil(10.Milliseconds);
        Assert.Equal(["two", "three"], _bob.Heard);

        _world.RunUntilIdle();
        Assert.Equal(["two", "three", "one"], _bob.Heard);
        Assert.Equal(15.Milliseconds, _world.Now);
    }

    [Fact]
    public void Install_Duplicate_ArrivesTwice()
    {
        _world.Network.Install(message => message.Body is "one" ? DeliveryDecision.Duplicate(5.Milliseconds) : null);

        _world.RunUntil(10.Milliseconds);
        Assert.Equal(["one", "two", "three"], _bob.Heard);

        _world.RunUntilIdle();
        Assert.Equal(["one", "two", "three", "one"], _bob.Heard);
        Assert.Equal(15.Milliseconds, _world.Now);
    }

    [Fact]
    public void Install_Corrupt_ArrivesDamaged()
    {
        _world.Network.Install(message => message.Body is "two" ? DeliveryDecision.Corrupt : null);

        _world.RunUntilIdle();

        Assert.Equal(("one", "three"), (_bob.Heard[0], _bob.Heard[2]));
        Assert.Contains('\uFFFD', _bob.Heard[1]);
    }

    [Fact]
    public void Install_Replace_ArrivesWithTheOtherContent()
    {
        _world.Network.Install(message => message.Body is "two" ? DeliveryDecision.Replace("forged") : null);

        _world.RunUntilIdle();

        Assert.Equal(["one", "forged", "three"], _bob.Heard);
        Assert.Equal("forged", Assert.Single(_world.Trace.Only(TraceKind.Corrupt).Events).Message!.Body);
    }

    [Fact]
    public void Install_ReplaceOnALossyLink_IsNotLost()
    {
        _world.Network.Connect("ann", "bob", new LinkOptions { Loss = 1 });
        _world.Network.Install(message => message.Body is "two" ? DeliveryDecision.Replace("forged") : null);

        _world.RunUntilIdle();

        Assert.Equal(["forged"], _bob.Heard);
    }

    [Fact]
    public void Install_Two_TheFirstThatSpeaksWins()
    {
        _world.Network.Install(message => message.Body is "one" ? DeliveryDecision.Pass : null);
        _world.Network.Install(_ => DeliveryDecision.Drop("all"));

        _world.RunUntilIdle();

        Assert.Equal(["one"], _bob.Heard);
    }

    [Fact]
    public void Install_Pass_ProtectsFromTheLinksOwnChances()
    {
        _world.Network.Options = new LinkOptions { Loss = 1 };
        _world.Network.Install(message => message.Body is "three" ? DeliveryDecision.Pass : null);

        _world.RunUntilIdle();

        Assert.Equal(["three"], _bob.Heard);
    }

    [Fact]
    public void Dispose_OfARule_TakesItAwayFromThenOn()
    {
        var rule = _world.Network.Install(_ => DeliveryDecision.Drop("all"));
        _world.RunUntilIdle();
        Assert.Empty(_bob.Heard);

        rule.Dispose();
        _world.At(_world.Now, () => _world.Clients[0].Send("bob", "four"));
        _world.RunUntilIdle();

        Assert.Equal(["four"], _bob.Heard);
    }

    [Fact]
    public void MessageFaults_OnOneDirection_LeaveOthersAlone()
    {
        var carl = new Listener();
        _world.AddNode("carl", carl);
        _world.AddClient("eve", eve =>
        {
            eve.Send("bob", "from eve");
            _world.Clients[0].Send("carl", "from ann");
            return Task.CompletedTask;
        });
        _world.Network.Install(new MessageFaults { From = "ann", To = "bob", Loss = 1 });

        _world.RunUntilIdle();

        Assert.Equal(["from eve"], _bob.Heard);
        Assert.Equal(["from ann"], carl.Heard);
    }

    [Fact]
    public void MessageFaults_ChancesAndCondition_HappenAboutAsOften()
    {
        var simulation = new Simulation(seed: 2);
        simulation.AddNode("bob", new Listener());
        simulation.AddClient("ann", ann =>
        {
            for (var i = 0; i < 4000; i++)
                ann.Send("bob", i);
            return Task.CompletedTask;
        });
        simulation.Network.Install(new MessageFaults { Where = message => message.Body is >= 2000, Loss = 0.5, Duplication = 0.5 });

        simulation.RunUntilIdle();

        // Of 2,000 messages half are lost, and half of the others arrive twice.
        var (lost, duplicated) = (simulation.Trace.Only(TraceKind.Drop).Events, simulation.Trace.Only(TraceKind.Duplicate).Events);
        Assert.InRange(lost.Count, 930, 1070);
        Assert.InRange(duplicated.Count, 430, 570);
        Assert.All(lost.Concat(duplicated), happened => Assert.True(happened.Message!.Body is >= 2000));
    }

    [Fact]
    public void MessageFaults_OutOfRange_AreRefused() => Assert.Throws<ArgumentOutOfRangeException>(() => new MessageFaults { Delay = 2 });
}
