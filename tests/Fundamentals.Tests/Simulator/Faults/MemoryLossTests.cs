using Fundamentals.Faults;
using Fundamentals.Simulator;
using Fundamentals.Tests.Faults.Search;
using Fundamentals.Tests.Simulator;

namespace Fundamentals.Tests.Faults;

public sealed class MemoryLossTests
{
    private const string SoldTwice = "the seat is sold twice";

    [Fact]
    public void Search_SeatSoldFromMemory_FailsAndSaysWhy()
    {
        var search = Searches.Run(SellFromMemory);

        Assert.Contains(SoldTwice, search.Failure);
        Assert.Equal([FaultKind.Crash], search.Kinds());
        Assert.Contains("let Seller implement IDurable", $"{search}");
        Assert.Contains("restarts without its memory", $"{RunLog.Of(search)}");
    }

    [Fact]
    public void Search_WithTheNemesis_AlsoWipes()
    {
        var crashes = new NemesisOptions { Kinds = [FaultKind.Crash] };
        var token = TestContext.Current.CancellationToken;

        var search = FaultSearch.Run(SellBesideAPeer, crashes, cancellationToken: token);

        Assert.Contains(SoldTwice, search.Failure);

        static void SellBesideAPeer(Simulation sim)
        {
            sim.AddNode("peer", new Echo());
            SellFromMemory(sim);
        }
    }

    [Fact]
    public void FailingSchedule_InAPlainSimulation_FailsUntilTheFieldsAreDurable()
    {
        var schedule = Searches.Run(SellFromMemory).Schedule;

        Assert.Contains("WipesMemory = true", schedule.ToCode());
        Assert.Equal(SoldTwice, Stage(schedule, SellFromMemory).Violation);
        Assert.Null(Stage(schedule, SellDurably).Violation);
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    public void CrashBeforeSending_WipesOnlyIfTheScheduleSaysSo(bool wipesMemory, int tickets)
    {
        var crash = new ScheduledFault(Fault.CrashBeforeSending("shop", "Ann", 1.Seconds), TimeSpan.Zero);

        var sim = Stage(new FaultSchedule(crash) { WipesMemory = wipesMemory }, SellFromMemory);

        Assert.Equal(tickets, sim.Clients.Count(user => user.Result == "True"));
    }

    [Fact]
    public void Search_DurableFields_Pass()
    {
        var search = Searches.Run(SellDurably);

        search.AssertPassed();
        Assert.Contains("A crash kept the memory of shop", $"{search}");
    }

    [Fact]
    public void Search_DataFromOutsideTheFactory_Passes()
    {
        var search = Searches.Run(sim =>
        {
            var disk = new Seat();
            sim.AddNodes(["shop"], _ => new Seller(disk));
            Sell(sim);
        });

        search.AssertPassed();
        Assert.Contains("A crash wiped the memory of shop", $"{search}");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Search_SameObjectAfterEveryCrash_IsDoubted(bool hasFactory)
    {
        var search = Searches.Run(sim =>
        {
            var seller = new Seller(new Seat());
            if (hasFactory)
                sim.AddNode("shop", () => seller);
            else
                sim.AddNode("shop", seller);
            Sell(sim);
        });

        Assert.StartsWith("shop restarts with the same object", Assert.Single(search.Doubts));
    }

    [Fact]
    public void Search_SameObjectWithNothingToLose_Passes() => Searches.Run(sim =>
    {
        sim.AddNode("shop", new Echo());
        sim.AddUser("Ann", ann => ann.Call("shop", "hello"));
        sim.Never("time runs backward", () => sim.EventCount < 0);
        sim.RunFor(5.Seconds);
    }).AssertPassed();

    [Fact]
    public void Search_ScenariosOwnCrash_KeepsTheFields() => Searches.Run(
        sim =>
        {
            sim.At(1.Seconds, () => sim.Faults.Restart("shop"));
            SellFromMemory(sim);
        },
        without: FaultKind.Crash).AssertPassed();

    private static Simulation Stage(FaultSchedule schedule, Action<Simulation> scenario)
    {
        var sim = new Simulation(seed: 1);
        sim.At(TimeSpan.Zero, () => schedule.Install(sim));
        scenario(sim);
        return sim;
    }

    private static void SellFromMemory(Simulation sim)
    {
        sim.AddNode("shop", () => new Seller(new Seat()));
        Sell(sim);
    }

    private static void SellDurably(Simulation sim)
    {
        sim.AddNode("shop", () => new DurableSeller());
        Sell(sim);
    }

    private static void Sell(Simulation sim)
    {
        var ann = sim.AddUser("Ann", ann => ann.Call<bool>("shop", "buy"));
        var bob = sim.AddUser("Bob", after: 3.Seconds, bob => bob.Call<bool>("shop", "buy"));
        sim.Never(SoldTwice, () => ann.Result == "True" && bob.Result == "True");
        sim.RunFor(5.Seconds);
    }

    private sealed class Seat
    {
        public bool IsSold { get; set; }
    }

    private class Seller(Seat seat) : IStateMachine
    {
        public void Receive(INode node, Message message)
        {
            node.Reply(message, !seat.IsSold);
            seat.IsSold = true;
        }
    }

    private sealed class DurableSeller() : Seller(new Seat()), IDurable;
}
