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

    [Theory]
    [InlineData("call")]
    [InlineData("send")]
    [InlineData("delay")]
    [InlineData("timer")]
    public void Run_ALoopThatLacksItsAwait_ThrowsDuringThatStep(string forgotten)
    {
        const int Bound = 100_000;
        var turns = 0;

        var error = Assert.Throws<SimulationException>(() => Searches.Run(sim =>
        {
            sim.AddService("bank", bank => bank.Map("charge", () => "receipt"));
            sim.AddService("shop", shop => shop.OnStart(async () =>
            {
                await shop.Delay(1.Seconds);
                for (turns = 0; turns < Bound; turns++)
                    Start(forgotten, shop);
            }));
            sim.RunFor(10.Seconds);
        }));

        Assert.Matches("lacks an await.*shop.*AllowEventsUpTo", error.Message);
        Assert.InRange(turns, 1, Bound / 10);
    }

    [Fact]
    public void RunFor_ALoopThatLacksItsAwaitAndCatchesTheError_StillEndsTheRun()
    {
        var sim = new Simulation(seed: 1, new() { Trace = false });
        sim.AddUser("Ann", async ann =>
        {
            await ann.Delay(1.Seconds);
            try
            {
                for (var turn = 0; turn < 1_000_000; turn++)
                    _ = ann.Delay(1.Seconds);
            }
            catch (SimulationException)
            {
                ann.Note("ignores the error");
            }
        });

        var error = Assert.Throws<SimulationException>(() => sim.RunFor(10.Seconds));

        Assert.Matches("lacks an await.*Ann.*EventBudget", error.Message);
    }

    private static void Start(string operation, Service shop)
    {
        if (operation == "send")
            shop.Send("bank", "charge");
        else if (operation == "call")
            _ = shop.Call("bank", "charge");
        else
            _ = operation == "delay" ? shop.Delay(1.Seconds) : Task.Delay(1.Seconds, shop.Time);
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
