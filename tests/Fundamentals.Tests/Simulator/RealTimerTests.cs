using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Simulator;

public sealed class RealTimerTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void StagedRun_WarnsOnceAndNamesTheSource(bool isUser)
    {
        var sim = new Simulation(seed: 1);
        sim.AddService("bank", bank => bank.Map("charge", () => { }));
        if (isUser)
            sim.AddUser("Ann", ann => ChargeWithDeadline(ann));
        else
            sim.AddService("shop", shop => shop.Every(1.Seconds, () => ChargeWithDeadline(shop)));

        sim.RunFor(5.Seconds);

        Assert.StartsWith($"{typeof(RealTimerTests)} started a real timer", Assert.Single(sim.Warnings));
    }

    [Fact]
    public void TimerOutsideServicesAndUsers_DoesNotCount()
    {
        var sim = new Simulation(seed: 1);
        sim.AddService("bank", bank => bank.Map("charge", () => { }));
        sim.At(1.Seconds, () => new CancellationTokenSource(1.Hours).Dispose());

        sim.RunFor(5.Seconds);

        Assert.Empty(sim.Warnings);
    }

    [Fact]
    public void Search_HearsATimerThatOnlyAFaultReaches_AndDescribesItOnce()
    {
        List<string> sources = [];

        var search = FaultSearch.Run(sim =>
        {
            sim.AddService("bank", bank => bank.Map("charge", () => { }));
            sim.AddUser("Ann", async ann =>
            {
                if (await Record.ExceptionAsync(() => ann.Call("bank", "charge")) is not null)
                    await ChargeWithDeadline(ann);
            });
            sim.RunFor(5.Seconds);
            sources.AddRange(sim.Guard.RealTimers);
            Assert.Empty(sim.Warnings);
        });

        Assert.Null(search.Failure);
        Assert.Same(sources[0], sources[1]);
    }

    private static async Task ChargeWithDeadline(Caller caller)
    {
        using var deadline = new CancellationTokenSource(1.Hours);
        await caller.Call("bank", "charge", deadline.Token);
    }
}
