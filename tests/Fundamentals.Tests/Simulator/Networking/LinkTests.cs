using Fundamentals.Networking;
using Fundamentals.Simulator;
using Fundamentals.Tests.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Tests.Networking;

public sealed class LinkTests
{
    [Fact]
    public void Options_OfOneDirection_LeaveTheOtherAlone()
    {
        var simulation = new Simulation(seed: 1, new SimulationOptions { Link = new() { Latency = 1.Milliseconds } });
        simulation.AddNode("server", new Echo());
        simulation.AddClient("ann", ann => ann.Call("server", "ping"));
        simulation.Network.Link("ann", "server").Options = new LinkOptions { Latency = 30.Milliseconds };

        simulation.Run();

        Assert.Equal([30.Milliseconds, 1.Milliseconds], Flights.Of(simulation.Trace).Select(flight => flight.Duration));
    }

    [Fact]
    public void Connect_Options_AreForBothDirections()
    {
        var simulation = new Simulation(seed: 1);
        simulation.AddNode("server", new Echo());
        simulation.AddClient("ann", ann => ann.Call("server", "ping"));
        simulation.Network.Connect("ann", "server", new LinkOptions { Latency = 30.Milliseconds });

        simulation.Run();

        Assert.Equal([30.Milliseconds, 30.Milliseconds], Flights.Of(simulation.Trace).Select(flight => flight.Duration));
        simulation.Network.Link("ann", "server").Options = null;
        Assert.Same(simulation.Network.Options, simulation.Network.Link("ann", "server").Options);
    }

    [Fact]
    public void Loss_AQuarter_LosesAboutAQuarterAndSaysSo()
    {
        var (simulation, arrived) = Count(to: 4000, new LinkOptions { Loss = 0.25 });

        simulation.RunUntilIdle();

        var drops = simulation.Trace.Only(TraceKind.Drop).Events;
        Assert.InRange(drops.Count, 900, 1100);
        Assert.Equal(4000, arrived.Count + drops.Count);
        Assert.All(drops, drop => Assert.Equal(new Dropped(DropReason.Lost), drop.Detail));
    }

    [Fact]
    public void Duplication_Always_DeliversTwiceWithLatenciesOfTheirOwn()
    {
        var (simulation, arrived) = Count(to: 2, new LinkOptions { Duplication = 1, Latency = Latency.Uniform(1.Milliseconds, 500.Milliseconds) });

        simulation.RunUntilIdle();

        Assert.Equal([1, 1, 2, 2], arrived.Order());
        Assert.Equal(2, simulation.Trace.Only(TraceKind.Duplicate).Events.Count);
        Assert.Equal(4, simulation.Trace.Only(TraceKind.Deliver).Events.Select(arrival => arrival.At).Distinct().Count());
    }

    [Fact]
    public void Corruption_Always_DamagesACopy()
    {
        var sent = new byte[] { 1, 2, 3 };
        var arrived = new List<object>();
        var simulation = new Simulation(1, new SimulationOptions { Link = new() { Corruption = 1 } });
        simulation.AddNode("a", new Listener(receive: (_, message) => arrived.Add(message.Body)));
        simulation.AddClient("ann", client =>
        {
            client.Send("a", sent);
            client.Send("a", "text");
            client.Send("a", 42);
            client.Send("a", new Price(3));
            return Task.CompletedTask;
        });

        simulation.RunUntilIdle();

        Assert.Equal([1, 2, 3], sent);
        var bytes = Assert.IsType<byte[]>(arrived[0]);
        Assert.Equal(1, sent.Zip(bytes, (one, other) => System.Numerics.BitOperations.PopCount((uint)(one ^ other))).Sum());
        Assert.Equal(3, "text".Zip((string)arrived[1], (one, other) => one == other ? 1 : 0).Sum());
        Assert.Equal(new DamagedBody(42), arrived[2]);
        Assert.Equal(new Price(-3), arrived[3]);
        Assert.Equal(4, simulation.Trace.Events.Count(happened => happened.Kind == TraceKind.Corrupt));
    }

    [Fact]
    public void Reordering_SomeHeldBack_OvertakenByLaterOnes()
    {
        var (simulation, arrived) = Count(to: 100, new LinkOptions { Reordering = 0.1, ReorderDelay = 5.5.Milliseconds });

        simulation.RunUntilIdle();

        Assert.Equal(Enumerable.Range(1, 100), arrived.Order());
        var overtaken = arrived.Where((number, place) => arrived.Take(place).Any(before => before > number));
        Assert.InRange(overtaken.Count(), 3, 20);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void InOrder_LatencyVaries_NothingOvertakes(bool inOrder)
    {
        var (simulation, arrived) = Count(to: 100, new LinkOptions { Latency = Latency.Uniform(1.Milliseconds, 50.Milliseconds), InOrder = inOrder });

        simulation.RunUntilIdle();

        Assert.Equal(inOrder, arrived.SequenceEqual(Enumerable.Range(1, 100)));
    }

    [Fact]
    public void Bandwidth_MessagesAtOnce_WaitForEachOther()
    {
        // A thousand bytes with their headers, a thousand bytes a millisecond.
        var letter = new byte[942];
        var arrivals = new List<TimeSpan>();
        var simulation = new Simulation(seed: 1, new SimulationOptions { Link = new() { BytesPerSecond = 1e6, Latency = TimeSpan.Zero } });
        simulation.AddNode("bob", new Listener(receive: (_, _) => arrivals.Add(simulation.Now)));
        simulation.AddClient("ann", async ann =>
        {
            ann.Send("bob", letter);
            ann.Send("bob", letter);
            ann.Send("bob", letter);
            await ann.Delay(10.Milliseconds);
            ann.Send("bob", letter);
        });

        simulation.RunUntilIdle();

        Assert.Equal([1.Milliseconds, 2.Milliseconds, 3.Milliseconds, 11.Milliseconds], arrivals);
    }

    [Fact]
    public void Bandwidth_AndLatency_AddUp()
    {
        var simulation = new Simulation(seed: 1, new SimulationOptions { Link = new() { BytesPerSecond = 1e6, Latency = 20.Milliseconds } });
        simulation.AddNode("bob", new Listener());
        simulation.AddClient("ann", ann =>
        {
            ann.Send("bob", new byte[942]);
            return Task.CompletedTask;
        });

        simulation.RunUntilIdle();

        Assert.Equal(21.Milliseconds, simulation.Now);
    }

    [Fact]
    public void QueueBytes_Full_LosesWhatDoesNotFit()
    {
        // Two of a thousand bytes fit, and not a third.
        var bob = new Listener();
        var simulation = new Simulation(seed: 1, new SimulationOptions { Link = new() { BytesPerSecond = 1e6, QueueBytes = 2500 } });
        simulation.AddNode("bob", bob);
        simulation.AddClient("ann", ann =>
        {
            for (var i = 0; i < 5; i++)
                ann.Send("bob", new byte[942]);
            return Task.CompletedTask;
        });

        simulation.RunUntilIdle();

        Assert.Equal(2, bob.Heard.Count);
        Assert.Equal(Enumerable.Repeat(new Dropped(DropReason.QueueFull), 3), simulation.Trace.Only(TraceKind.Drop).Events.Select(drop => drop.Detail));
    }

    [Fact]
    public void Of_Bodies_FollowsTheRule()
    {
        Assert.Equal(58 + 3, MessageSize.Of(new byte[3]));
        Assert.Equal(58 + 3, MessageSize.Of("a\u00e4"));
        Assert.Equal(58 + 7, MessageSize.Of(new Sized(7)));
        Assert.Equal(58 + 100, MessageSize.Of(42));
    }

    [Fact]
    public void Options_OutOfRange_AreRefused()
    {
        Assert.Contains("Loss is a probability", Assert.Throws<ArgumentOutOfRangeException>(() => new LinkOptions { Loss = 1.5 }).Message);
        Assert.Throws<ArgumentOutOfRangeException>(() => new LinkOptions { Duplication = double.NaN });
        Assert.Throws<ArgumentOutOfRangeException>(() => new LinkOptions { BytesPerSecond = 0 });
        Assert.Throws<ArgumentNullException>(() => new LinkOptions { Latency = null! });
        Assert.Contains("InOrder", Assert.Throws<ArgumentException>(
            () => new Simulation(1, new SimulationOptions { Link = new() { InOrder = true, Reordering = 0.1 } })).Message);
    }

    [Fact]
    public void Loss_OnOneLink_MovesNoDrawOfAnother()
    {
        var (whole, arrived) = Count(to: 50, new LinkOptions { Latency = Latency.Exponential(5.Milliseconds) });
        var (lossy, arrivedBesideLoss) = Count(to: 50, new LinkOptions { Latency = Latency.Exponential(5.Milliseconds) });
        foreach (var (simulation, loss) in new[] { (whole, 0.0), (lossy, 0.5) })
        {
            simulation.AddNode("carl", new Listener());
            simulation.AddClient("eve", eve =>
            {
                for (var i = 0; i < 50; i++)
                    eve.Send("carl", i);
                return Task.CompletedTask;
            });
            simulation.Network.Link("eve", "carl").Options = new LinkOptions { Loss = loss };
            simulation.RunUntilIdle();
        }

        Assert.NotEmpty(lossy.Trace.Only(TraceKind.Drop).Events);
        Assert.NotEqual(arrived.Order(), arrived);
        Assert.Equal(arrived, arrivedBesideLoss);
    }

    /// <summary>Makes a world in which Ann counts from 1, a number each millisecond, and gives what of it reaches Bob once it runs.</summary>
    private static (Simulation Simulation, List<int> Arrived) Count(int to, LinkOptions link)
    {
        var arrived = new List<int>();
        var simulation = new Simulation(seed: 6, new SimulationOptions { Link = link });
        simulation.AddNode("bob", new Listener(receive: (_, message) => arrived.Add((int)message.Body)));
        simulation.AddClient("ann", async ann =>
        {
            for (var number = 1; number <= to; number++)
            {
                ann.Send("bob", number);
                await ann.Delay(1.Milliseconds);
            }
        });
        return (simulation, arrived);
    }

    private sealed record Sized(int Bytes) : ISized;

    private sealed record Price(int Amount) : IDamageable
    {
        public object Damaged(RandomStream random) => new Price(-Amount);
    }
}
