using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults.Search;

public sealed class LongWaitTests
{
    [Theory]
    [InlineData(1, false)]
    [InlineData(7 * 24, false)]
    [InlineData(0.25, true)]
    public void Run_ATombstoneThatExpiresLongAfterTheRun_IsOutlasted(double hours, bool polls)
    {
        var search = Searches.RunWithOnly(sim => Reserve(sim, hours.Hours, polls), FaultKind.Delay);

        Assert.InRange(Assert.Single(search.Schedule.Faults).Length, hours.Hours, 3 * hours.Hours);
        Assert.Contains("AssumeFaultsLastUpTo", $"{search}");
        Assert.NotNull(search.Replay(sim => Reserve(sim, hours.Hours, polls)).Violation);
    }

    [Fact]
    public void Run_ATombstoneThatOutlastsTheAssumedFaults_Passes()
    {
        var search = Searches.RunWithOnly(
            sim =>
            {
                sim.AssumeFaultsLastUpTo(10.Minutes);
                Reserve(sim, 1.Hours, polls: false);
            },
            FaultKind.Delay);

        search.AssertPassed();
        Assert.DoesNotContain("some messages were", $"{search}");
    }

    [Fact]
    public void Run_ATombstoneThatOutlastsEveryDelay_SaysHowLateMessagesWere()
    {
        var search = Searches.RunWithOnly(sim => Reserve(sim, TimeSpan.FromDays(365), polls: false), FaultKind.Delay);

        Assert.Contains("up to 20 days late", $"{search}");
    }

    [Theory]
    [InlineData("harm", false)]
    [InlineData("harm", true)]
    [InlineData("goal", false)]
    [InlineData("exception", false)]
    public void Run_AModelThatFailsWithAge_StillGetsVeryLateMessagesUntilThen(string failure, bool polls)
    {
        var search = Searches.RunWithOnly(sim => ReserveAndAge(sim, 10.Minutes, failure, polls), FaultKind.Delay);

        Assert.Contains("a canceled order is reserved", search.Failure);
    }

    [Theory]
    [InlineData("harm")]
    [InlineData("goal")]
    [InlineData("exception")]
    public void Run_AModelThatFailsWithAge_PassesAndSaysWhyNoMessageWasLater(string failure)
    {
        var search = Searches.Run(sim => ReserveAndAge(sim, 1.Hours, failure, polls: false), FaultKind.Duplicate);

        Assert.Null(search.Failure);
        Assert.Matches(@"up to 1[12]\d\d s late\. No message could be later, because by 12\d\d.*rates", $"{search}");
    }

    [Fact]
    public void Run_AnIdempotencyKeyThatExpires_GetsAVeryLateDuplicate()
    {
        var search = Searches.Run(sim =>
        {
            var charges = 0;
            var keptUntil = TimeSpan.Zero;
            sim.AddDurableService("bank", bank => bank.Map("charge", () =>
            {
                charges += sim.Now < keptUntil ? 0 : 1;
                keptUntil = sim.Now + 24.Hours;
            }));
            sim.AddUser("Ann", ann => ann.Call("bank", "charge"));
            sim.Never("Ann pays twice", () => charges > 1);
            sim.RunFor(10.Seconds);
        });

        Assert.Equal([FaultKind.Duplicate], search.Kinds());
        Assert.Contains("AssumeFaultsLastUpTo", $"{search}");
    }

    [Fact]
    public void Run_ALongTimeoutThatHidesARaceOfTwoLateMessages_OutlastsItWithBoth()
    {
        var search = Searches.RunWithOnly(
            sim =>
            {
                var (isSoldInParis, isSoldInOslo) = (false, false);
                var isSoldTwice = false;
                sim.AddDurableService("Paris", paris => paris.Map("claim", () =>
                {
                    isSoldInParis = true;
                    paris.Send("Oslo", "copy");
                }));
                sim.AddDurableService("Oslo", oslo =>
                {
                    oslo.Map("copy", () => { isSoldInOslo = true; });
                    oslo.Map("claim", () => { isSoldTwice = isSoldInParis && !isSoldInOslo; });
                });
                sim.AddUser("Ann", ann => ann.Call("Paris", "claim"));
                sim.AddUser("Bob", after: 2.Seconds, async bob =>
                {
                    try
                    {
                        await bob.Call("Paris", "claim", 5.Minutes);
                    }
                    catch (TimeoutException)
                    {
                        await bob.Call("Oslo", "claim");
                    }
                });
                sim.Never("the seat is sold twice", () => isSoldTwice);
                sim.RunFor(5.Seconds);
            },
            FaultKind.Delay);

        Assert.Equal([FaultKind.Delay, FaultKind.Delay], search.Kinds());
    }

    [Fact]
    public void Run_ACallWithoutATimeout_FailsWithATestThatWaitsForTheUser()
    {
        var search = Searches.Run(sim => Buy(sim, Timeout.InfiniteTimeSpan, polls: false));

        Assert.Contains("Ann is still waiting", search.Failure);
        Assert.Contains("\"Ann\").IsFinished", search.ToTest());
        Assert.DoesNotContain("too short", $"{search}");
        Assert.NotEmpty(search.Replay(sim => Buy(sim, Timeout.InfiniteTimeSpan, polls: false)).Warnings);
        Assert.Empty(search.Replay(sim => Buy(sim, 1.Seconds, polls: false)).Warnings);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Run_ALongTimeout_IsNoHang(bool polls) =>
        Assert.Null(Searches.RunWithOnly(sim => Buy(sim, 10.Hours, polls), FaultKind.Loss).Failure);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Run_AUserWhoPollsForever_HangsUnlessAnotherUserHasGivenUp(bool annWaitsForAnswer)
    {
        var search = Searches.RunWithOnly(
            sim =>
            {
                var isPosted = false;
                sim.AddDurableService("wall", wall =>
                {
                    wall.Map("post", () => { isPosted = true; });
                    wall.Map("read", () => isPosted);
                });
                sim.AddUser("Ann", async ann =>
                {
                    if (annWaitsForAnswer)
                        await ann.Call("wall", "post");
                    else
                        ann.Send("wall", "post");
                });
                sim.AddUser("Bob", async bob =>
                {
                    while (!await bob.Call<bool>("wall", "read"))
                        await bob.Delay(1.Seconds);
                });
                sim.RunFor(5.Seconds);
            },
            FaultKind.Loss);

        Assert.Equal(annWaitsForAnswer ? null : "Bob is still waiting long after the fault.", search.Failure);
    }

    private static void Buy(Simulation sim, TimeSpan timeout, bool polls)
    {
        sim.AddService("api", api =>
        {
            api.Map("buy", () => { });
            if (polls)
                api.Every(1.Seconds, () => { });
        });
        sim.AddUser("Ann", ann => ann.Call("api", "buy", timeout));
        sim.RunFor(5.Seconds);
    }

    private static void ReserveAndAge(Simulation sim, TimeSpan tombstoneLife, string failure, bool polls)
    {
        var maxAge = 20.Minutes;
        if (failure == "harm")
            sim.Never("the rates are old", () => sim.Now > maxAge);
        else if (failure == "goal")
            sim.Eventually("the rates are fresh", () => sim.Now <= maxAge);
        else
            sim.At(maxAge, () => throw new InvalidOperationException("The rates are old."));
        Reserve(sim, tombstoneLife, polls);
    }

    private static void Reserve(Simulation sim, TimeSpan tombstoneLife, bool polls)
    {
        var isReserved = false;
        TimeSpan? canceledAt = null;
        sim.AddDurableService("warehouse", warehouse =>
        {
            warehouse.Map("reserve", () => isReserved |= canceledAt is null || sim.Now - canceledAt > tombstoneLife);
            warehouse.Map("cancel", () => { (isReserved, canceledAt) = (false, sim.Now); });
            if (polls)
                warehouse.Every(1.Seconds, () => { });
        });
        sim.AddUser("Ann", async ann =>
        {
            try
            {
                await ann.Call("warehouse", "reserve");
            }
            catch (TimeoutException)
            {
                await ann.Call("warehouse", "cancel");
            }
        });
        sim.Never("a canceled order is reserved", () => isReserved && canceledAt is not null);
        sim.RunFor(10.Seconds);
    }
}
