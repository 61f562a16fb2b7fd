using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.StayingUp;

public sealed class ProductPageTests
{
    [Fact]
    public void Open_AllOrNothing_HasNoPageWhileAnyServiceIsDown()
    {
        var log = Open(shop => part => shop.Call<string>(part, "book 7", TimeSpan.FromMilliseconds(300)));

        Assert.Equal(900, log.Pages.Count);
        Assert.Equal([2, 3, 4, 5, 8, 9, 10, 13, 14, 15, 18, 19, 20, 21, 22], WholeMinutes(log, ProductPage.None));
        Assert.Equal([0, 1, 6, 7, 11, 12, 16, 17, 23, 24, 28, 29], WholeMinutes(log, ProductPage.Whole));
        Assert.Equal(0, log.Count(ProductPage.Partial));
    }

    [Fact]
    public void Open_PartsThatTakeTooLong_FindNobody()
    {
        var log = Open(shop => async _ =>
        {
            await shop.Delay(TimeSpan.FromMilliseconds(301));
            return ProductPage.Fresh;
        });

        Assert.Equal(900, log.Count(ProductPage.None));
    }

    [Fact]
    public void ByMinute_OfAPartThatIsAlwaysReplaced_SaysBySoAndInWhichMinute()
    {
        var log = Open(_ => part => Task.FromResult(part == "stock" ? "default" : ProductPage.Fresh));

        Assert.Equal(900, log.Count(ProductPage.Partial));
        Assert.Equal(Enumerable.Range(0, 30).Select(minute => $"{minute}"), log.ByMinute.Select(minute => minute.Minute));
        Assert.All(log.ByMinute, minute => Assert.Equal(["fresh", "fresh", "default", "fresh", "fresh", "fresh"], minute.Parts.Select(part => part.Seen)));
    }

    [Theory]
    [InlineData(300, true, "“stock” fails, so every page fails", "without a fault")]
    [InlineData(300, false, "whole page: 30 of 30", "(1)")]
    [InlineData(1, false, "Even without a fault, every page fails", "Fault:")]
    public void DrawCustomers_BlamesAFaultOnlyIfThereIsOne(int timeoutMs, bool crashes, string said, string notSaid)
    {
        void AddFaults(Simulation sim) => sim.At(TimeSpan.FromMinutes(crashes ? 9.5 : 60), () => sim.Faults.Crash("stock"));
        var log = ProductPage.Open(
            shop => part => shop.Call<string>(part, "book 7", TimeSpan.FromMilliseconds(timeoutMs)),
            AddFaults, customerEvery: TimeSpan.FromMinutes(1), deadline: TimeSpan.FromMilliseconds(300));

        var text = ProductPage.DrawCustomers("Pages", ("run", log)).AltText;

        Assert.Contains(said, text);
        Assert.DoesNotContain(notSaid, text);
    }

    [Fact]
    public void DrawParts_OfAFailedPage_MarksOnlyThePartThatFailed()
    {
        var log = Open(shop => part => shop.Call<string>(part, "book 7", TimeSpan.FromMilliseconds(300)));

        Assert.Contains(
            "9: title fresh, price fresh, stock fresh, reviews failed, similar fresh, delivery fresh, Ann's page failed;",
            ProductPage.DrawParts("Parts", log).AltText);
    }

    [Fact]
    public void Open_DesignWithABug_Throws() => Assert.Contains(
        "hm",
        Assert.Throws<SimulationException>(() => Open(_ => _ => throw new FormatException("hm"))).ToString());

    private static IEnumerable<int> WholeMinutes(PageLog log, string outcome) =>
        log.Pages.GroupBy(page => (int)page.At.TotalMinutes).Where(minute => minute.All(page => page.Outcome == outcome)).Select(minute => minute.Key);

    private static PageLog Open(Func<Client, Func<string, Task<string>>> design) =>
        ProductPage.Open(design, Break, TimeSpan.FromSeconds(2), TimeSpan.FromMilliseconds(300));

    private static void Break(Simulation simulation)
    {
        During(2, 6, () => simulation.Faults.Slow("similar", 100));
        During(8, 11, () => simulation.Faults.Crash("reviews"));
        During(13, 16, () => simulation.Faults.Crash("delivery"));
        During(18, 23, () => simulation.Faults.Crash("price"));
        During(25, 28, () => simulation.Network.Install(new MessageFaults { Loss = 0.1 }));

        void During(int from, int to, Func<IDisposable> fault) => simulation.At(TimeSpan.FromMinutes(from), () =>
        {
            var active = fault();
            simulation.At(TimeSpan.FromMinutes(to), active.Dispose);
        });
    }
}
