using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Caching;

public sealed class PriceDatabaseTests
{
    [Fact]
    public void SetPrice_ReplicatedOutOfOrder_LeavesTheNewestRowOnTheReplica()
    {
        var (sim, primary, replica) = (new Simulation(seed: 1), new PriceDatabase("replica"), new PriceDatabase());
        sim.AddNode("primary", primary);
        sim.AddNode("replica", replica);
        sim.AddClient("shop", async shop =>
        {
            sim.Network.Connect("primary", "replica", new() { Latency = 1.Seconds });
            Assert.Equal(new PriceRow(25, 2), await shop.Call("primary", new SetPrice(25)));
            Assert.Equal(new PriceRow(20, 1), await shop.Call("replica", new GetPrice()));
            sim.Network.Connect("primary", "replica", new());
            await shop.Call("primary", new SetPrice(30));
        });

        sim.RunUntilIdle();

        Assert.Equal(new PriceRow(30, 3), replica.Row);
        Assert.Equal((2, 0, 1), (primary.Writes, primary.Reads, replica.Reads));
    }

    [Fact]
    public void Receive_UnknownRequest_SaysWhatToSend()
    {
        var sim = new Simulation(seed: 1);
        sim.AddNode("database", new PriceDatabase());
        sim.AddClient("shop", shop => shop.Call("database", "price?"));

        Assert.Contains("Send it GetPrice or SetPrice", Assert.ThrowsAny<SimulationException>(sim.Run).Message);
    }
}
