using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Charts.Tests.Diagrams;

/// <summary>Lifelines of services, which must say as much as those of state machines.</summary>
public sealed class ServicePictureTests
{
    private readonly Simulation _sim = new(seed: 1);

    [Fact]
    public void Of_ReplicasWithDifferentStartups_StripesTheOldCopyAndMarksItsResponse()
    {
        AddLeft();
        _sim.AddDurableService("right", StartRight);
        _sim.AddUser("Bob", after: 1.Seconds, bob => bob.Call("right", "read"));
        _sim.At(5.Milliseconds, () => _sim.Faults.Partition("left", "right"));

        var picture = Draw();

        Assert.Equal(2, picture.StripedCount);
        Assert.Contains("right gives Bob “1 book”, which is out of date.", picture.Prose);
    }

    [Fact]
    public void Of_AnEmptyCacheOfADurableService_HasNoStripes()
    {
        AddLeft();
        _sim.AddService("right", StartRight);
        _sim.Faults.Partition("left", "right");

        Assert.Equal(0, Draw().StripedCount);
    }

    [Fact]
    public void Of_AValueThatACrashWipesAtOnce_KeepsASliverOfItsBar()
    {
        _sim.AddService("right", StartRight);
        _sim.AddUser("Ann", ann => ann.Call("right", new Write("1 book")));
        _sim.Faults.Begin(Fault.CrashBeforeSending("right", to: "Ann", downtime: 20.Milliseconds));
        _sim.Run();

        Assert.Matches("<rect [^>]*width=\"10\"", Lifelines.Of(_sim).Svg);
    }

    [Theory]
    [InlineData("guess", false)]
    [InlineData("sold out", true)]
    public void Of_AValueStoredAfterATimeout_OutdatesThePeerOnlyIfTheNodeWasGivenIt(string request, bool isOutdated)
    {
        foreach (var city in new[] { "Frankfurt", "Tokyo" })
        {
            _sim.AddService(city, db =>
            {
                var stock = "1 left";
                db.Map(async (string _) =>
                {
                    try
                    {
                        await db.Call("Frankfurt", "stock?", 100.Milliseconds);
                    }
                    catch (TimeoutException)
                    {
                        stock = "sold out";
                    }
                });
                db.Show(() => NodeState.Replica(stock));
            });
        }

        _sim.Faults.Partition("Frankfurt", "Tokyo");
        _sim.AddUser("Bob", bob => bob.Call("Tokyo", request));
        _sim.Run();

        Assert.Equal(isOutdated, Lifelines.Of(_sim).AltText.Contains("(out of date", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(true, @"^No failure in [\d,]+ runs")]
    [InlineData(false, "^The search has a doubt")]
    public void Of_ASearchWithoutAFailure_SaysWhetherItPassed(bool hasRule, string title)
    {
        var search = FaultSearch.Run(sim =>
        {
            sim.AddDurableService("right", StartRight);
            var ann = sim.AddUser("Ann", ann => ann.Call("right", new Write("1 book")));
            if (hasRule)
                sim.Never("Ann gets another cart", () => ann.Result == "2 books");
            sim.RunFor(5.Seconds);
        });

        Assert.Matches(title, $"{Lifelines.Of(search)}");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Of_ACrashThatWipesAValue_EndsItsBar(bool restarts)
    {
        AddLeft();
        _sim.AddService("right", StartRight);
        _sim.At(5.Milliseconds, () => _sim.Faults.Crash("right"));
        if (restarts)
            _sim.At(1.Seconds, () => _sim.Faults.Restart("right"));

        var picture = Draw();

        // If the bar went on, the second write would put it out of date.
        Assert.Equal(0, picture.StripedCount);
        Assert.DoesNotContain("holds “1 book”", picture.Prose);
    }

    [Fact]
    public void Of_ADurableServiceInACrashThatLosesMemory_KeepsItsState()
    {
        AddLeft();
        _sim.AddDurableService("right", StartRight);
        new FaultSchedule([new(Fault.Crash("right", loseMemory: true), 1.Seconds, 100.Milliseconds)]).Install(_sim);

        Assert.Contains("down, state kept", Draw().Prose);
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(100, false)]
    public void Of_AnIsolation_NamesACallerOnlyIfItGetsThrough(int isolatedAtMs, bool isNamed)
    {
        _sim.AddService("payment", app => app.Map("pay", () => "paid"));
        _sim.AddUser("shop", shop => shop.Call("payment", "pay"));
        _sim.At(isolatedAtMs.Milliseconds, () => _sim.Faults.Isolate("payment"));

        Assert.Equal(isNamed, Draw().Prose.Contains("but not from shop", StringComparison.Ordinal));
    }

    private static void StartRight(Simulator.Service db)
    {
        string? cart = null;
        db.Map((Write write) => cart = write.Cart);
        db.Map("read", () => cart);
        db.Show(() => NodeState.Replica(cart));
    }

    private void AddLeft()
    {
        _sim.AddDurableService("left", db =>
        {
            string? cart = null;
            db.Map((Write write) =>
            {
                cart = write.Cart;
                db.Send("right", write);
            });
            db.Show(() => NodeState.Replica(cart));
        });
        _sim.AddUser("Ann", async ann =>
        {
            await ann.Call("left", new Write("1 book"));
            await ann.Delay(8.Milliseconds);
            await ann.Call("left", new Write("2 books"));
        });
    }

    private SvgLayout Draw()
    {
        _sim.RunFor(2.Seconds);
        return new(Lifelines.Of(_sim));
    }

    private sealed record Write(string Cart);
}
