using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults.Search;

public sealed class RunawayTests
{
    [Fact]
    public void Run_GossipThatNeverStops_ThrowsAndNamesTheMessage()
    {
        var error = Assert.Throws<SimulationException>(() => Searches.Run(sim =>
        {
            sim.AllowEventsUpTo(1000);
            string[] names = ["a", "b", "c"];
            foreach (var name in names)
            {
                sim.AddService(name, app => app.Map("news", () =>
                {
                    foreach (var peer in names.Except([name]))
                        app.Send(peer, "news");
                }));
            }

            sim.AddUser("Ann", ann => ann.Call("a", "news"));
            sim.RunFor(10.Seconds);
        }));

        Assert.Matches("more than 1,000 events.*“news”.*AllowEventsUpTo", error.Message);
    }

    [Fact]
    public void Run_AHugeBurstOfMessages_ThrowsUnlessTheModelRaisesItsLimit()
    {
        var error = Assert.Throws<SimulationException>(() => Searches.Run(SendBurst));

        Assert.Contains("3,000 messages in one step", error.Message);
        var search = Searches.RunWithOnly(sim =>
        {
            sim.AllowEventsUpTo(1_000_000);
            SendBurst(sim);
        });
        Assert.Null(search.Failure);
    }

    private static void SendBurst(Simulation sim)
    {
        sim.AddDurableService("db", db => db.Map("row", () => { }));
        sim.AddClient("importer", async importer =>
        {
            for (var row = 0; row < 3000; row++)
                importer.Send("db", "row");
        });
        sim.RunUntilIdle();
    }
}
