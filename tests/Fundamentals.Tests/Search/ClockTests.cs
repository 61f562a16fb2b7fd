using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults.Search;

public sealed class ClockTests
{
    [Fact]
    public void Run_ALeaseWithAMargin_FailsAndSaysHowToStateABound() => Assert.Matches(
        "(?s)holder's clock is [34] s behind.*AssumeClocksWithin", $"{Searches.Run(sim => Lease(sim))}");

    [Theory]
    [InlineData(0, false)]
    [InlineData(2000, false)]
    [InlineData(2300, true)]
    public void Run_WithABoundOnClocks_FailsOnlyIfItExceedsTheMargin(int boundMs, bool fails)
    {
        var search = Searches.Run(sim =>
        {
            sim.AssumeClocksWithin(boundMs.Milliseconds);
            Lease(sim);
        });

        Assert.Equal(fails, search.Failure is not null);
    }

    [Fact]
    public void Run_ASmallBoundOnClocks_AlsoLimitsTheRandomSchedules()
    {
        var search = Searches.Run(sim =>
        {
            sim.AssumeClocksWithin(10.Milliseconds);
            Lease(sim, marginMs: 10);
        });

        Assert.Contains("Clocks were up to 10 ms off", $"{search}");
    }

    [Fact]
    public void Run_IdsFromTheClock_RepeatWhenItJumpsBack()
    {
        var search = Searches.Run(sim =>
        {
            var ids = IssueIds(sim, isMonotonic: false);
            sim.Never("an ID repeats", () => ids is [var first, _, var third] && first == third);
            sim.RunFor(10.Seconds);
        });

        Assert.Contains("api's clock jumps 6 s back", $"{search}");
    }

    [Fact]
    public void Run_AGuardAgainstJumpsInMemory_TakesARestartAndAJump()
    {
        var search = Searches.Run(sim =>
        {
            var ids = IssueIds(sim, isMonotonic: true);
            sim.Never("IDs go back", () => ids is [var first, var second, ..] && first > second);
            sim.RunFor(10.Seconds);
        });

        Assert.Equal([FaultKind.Crash, FaultKind.Skew], search.Kinds());
    }

    private static List<long> IssueIds(Simulation sim, bool isMonotonic)
    {
        List<long> ids = [];
        sim.AddService("api", api =>
        {
            var last = 0L;
            api.Map("next", () => last = isMonotonic ? Math.Max(last + 1, api.Now.Ticks) : api.Now.Ticks);
        });
        sim.AddUser("Ann", async ann =>
        {
            for (var request = 0; request < 3; request++)
            {
                ids.Add(await ann.Call<long>("api", "next"));
                await ann.Delay(3.Seconds);
            }
        });
        return ids;
    }

    private static void Lease(Simulation sim, int marginMs = 2000)
    {
        var expiry = sim.GetUtcNow() + 3.Seconds;
        var isTakenOver = false;
        var isShared = false;
        sim.AddService("holder", app =>
            app.Every(100.Milliseconds, () => isShared |= isTakenOver && app.Now < expiry));
        sim.AddService("standby", app =>
            app.Every(100.Milliseconds, () => isTakenOver |= app.Now > expiry + marginMs.Milliseconds));
        sim.Never("both hold the lease", () => isShared);
        sim.RunFor(10.Seconds);
    }
}
