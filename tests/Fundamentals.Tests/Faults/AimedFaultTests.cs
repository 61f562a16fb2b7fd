using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults;

public sealed class AimedFaultTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void DelayAndDuplicate_AimedAtOneMessage_BothStrike(bool isDelayFirst)
    {
        var late = Fault.DelayMessage("Ann", "store", 5.Seconds, "save");
        var repeated = Fault.DuplicateMessage("Ann", "store", 2.Seconds, "save");

        var arrivals = ArrivalsUnder(isDelayFirst ? [late, repeated] : [repeated, late]);

        var onTime = Assert.Single(ArrivalsUnder([]));
        Assert.Equal([onTime + 5.Seconds, onTime + 7.Seconds], arrivals);
    }

    [Fact]
    public void LoseMessage_AimedAtAResponse_CountsOnlyRequestsOfThatName()
    {
        var sim = new Simulation(seed: 1);
        List<bool> wasServed = [];
        sim.AddDurableService("store", store => store.Map((string _) => true));
        sim.AddUser("Ann", async ann =>
        {
            foreach (var request in (string[])["save", "load", "save", "save"])
            {
                var call = await Task.WhenAny(ann.Call("store", request));
                wasServed.Add(call.Exception is null);
            }
        });
        sim.Faults.Begin(Fault.LoseMessage("store", "Ann", "response to save", number: 2));

        sim.Run();

        Assert.Equal([true, true, false, true], wasServed);
    }

    [Fact]
    public void Begin_BeforeAnyNodeIsAdded_SaysHowToStageIt()
    {
        var sim = new Simulation(seed: 1);

        var error = Assert.Throws<ArgumentException>(() => sim.Faults.Begin(Fault.LoseMessage("api", "store")));

        Assert.Contains("sim.At(TimeSpan.Zero", error.Message);
    }

    private static List<TimeSpan> ArrivalsUnder(Fault[] faults)
    {
        var sim = new Simulation(seed: 1);
        List<TimeSpan> arrivals = [];
        sim.AddDurableService("store", store => store.Map((string _) => arrivals.Add(sim.Now)));
        sim.AddUser("Ann", async ann => await ann.Call("store", "save", timeout: 30.Seconds));
        foreach (var fault in faults)
            sim.Faults.Begin(fault);
        sim.RunFor(1.Minutes);
        return arrivals;
    }
}
