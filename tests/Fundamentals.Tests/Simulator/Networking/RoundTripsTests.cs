using Fundamentals.Networking;
using Fundamentals.Simulator;
using Fundamentals.Tests.Simulator;

namespace Fundamentals.Tests.Networking;

public sealed class RoundTripsTests
{
    [Fact]
    public void Place_FrankfurtAndTokyo_AnAnswerTakesOneRoundTrip()
    {
        var simulation = new Simulation(1);
        simulation.AddNode("a", new Echo());
        simulation.AddClient("ann", client => client.Call("a", "hello"));

        RoundTrips.IbmCloud2024.Place(simulation.Network, [("a", "Frankfurt"), ("ann", "Tokyo")]);
        simulation.Run();

        Assert.Equal(237.Milliseconds, simulation.Now);
    }

    [Fact]
    public void Between_PublishedCells_AreAsPublished()
    {
        var trips = RoundTrips.IbmCloud2024;

        Assert.Equal(10, trips.Regions.Count);
        Assert.Equal(34.Milliseconds, trips.Between("Dallas", "Toronto"));
        Assert.Equal(12.Milliseconds, trips.Between("London", "Frankfurt"));
        Assert.Equal(329.Milliseconds, trips.Between("Sydney", "Sao Paulo"));
        Assert.Equal(326.Milliseconds, trips.Between("Sao Paulo", "Sydney"));
        Assert.Equal(1.96.Milliseconds, trips.Between("Dallas", "Dallas"));
        Assert.Contains("no region 'Atlantis'. Known: Dallas", Assert.Throws<ArgumentException>(() => trips.Between("Dallas", "Atlantis")).Message);
    }

    [Fact]
    public void OneWay_Jitter_KeepsTheMedian()
    {
        var latency = RoundTrips.IbmCloud2024.OneWay("Frankfurt", "London", jitter: 0.2);
        var random = new RandomStream(4, "jitter");

        var draws = Enumerable.Range(0, 10_001).Select(_ => latency.Sample(random).TotalMilliseconds).Order().ToList();

        Assert.InRange(draws[5000], 5.95, 6.05);
        Assert.True(draws[^1] > 9);
    }

    [Fact]
    public void Create_RowsThatDoNotFit_AreRefused()
    {
        Assert.Throws<ArgumentException>(() => new RoundTrips("here", ["x", "y"], [[1, 2]]));
        Assert.Throws<ArgumentException>(() => new RoundTrips("here", ["x"], [[-1]]));
        Assert.Throws<ArgumentException>(() => new RoundTrips("here", ["x", "x"], [[1, 2], [2, 1]]));
    }
}
