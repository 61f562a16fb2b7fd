using Fundamentals.Faults;
using Fundamentals.Networking;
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
    public void SeveralDelaysAndDuplicates_AimedAtOneMessage_AddUp()
    {
        var arrivals = ArrivalsUnder([Late(1.Seconds), Repeated(2.Seconds), Late(3.Seconds), Repeated(5.Seconds)]);

        var onTime = Assert.Single(ArrivalsUnder([]));
        Assert.Equal([onTime + 4.Seconds, onTime + 6.Seconds, onTime + 9.Seconds], arrivals);
    }

    [Fact]
    public void Loss_BeforeOrAfterAnotherFault_LosesTheMessage()
    {
        var loss = Fault.LoseMessage("Ann", "store");

        foreach (var other in new[] { Late(1.Seconds), Repeated(1.Seconds) })
        {
            Assert.Empty(ArrivalsUnder([other, loss]));
            Assert.Empty(ArrivalsUnder([loss, other]));
        }
    }

    [Fact]
    public void AimedFault_OnAMessageThatARuleDecides_AddsToTheRule()
    {
        var onTime = Assert.Single(ArrivalsUnder([]));

        Assert.Empty(ArrivalsUnder([Late(1.Seconds)], DeliveryDecision.Drop()));
        Assert.Equal([onTime + 3.Seconds], ArrivalsUnder([Late(1.Seconds)], DeliveryDecision.Delay(2.Seconds)));
    }

    [Theory]
    [InlineData("fail, delay", "Ann gets an error", 2)]
    [InlineData("delay, fail", "Ann gets an error", 2)]
    [InlineData("delay request, refuse", "Ann is refused", 2)]
    [InlineData("fail, lose", "Ann times out", 10)]
    [InlineData("fail, crash", "Ann times out", 10)]
    [InlineData("delay, crash", "Ann times out", 10)]
    public void TwoFaults_OnOneCall_BothStrike(string names, string outcome, int seconds)
    {
        var faults = new Dictionary<string, Fault>
        {
            ["refuse"] = Fault.RefuseRequest("Ann", "store"),
            ["delay request"] = Late(2.Seconds),
            ["fail"] = Fault.FailResponse("store", "Ann"),
            ["delay"] = Fault.DelayMessage("store", "Ann", 2.Seconds),
            ["lose"] = Fault.LoseMessage("store", "Ann"),
            ["crash"] = Fault.CrashBeforeSending("store", "Ann", downtime: 1.Seconds),
        };
        var schedule = new FaultSchedule(names.Split(", ").Select(name => new ScheduledFault(faults[name], default)));
        var sim = new Simulation(seed: 1);
        sim.AddDurableService("store", store => store.Map("save", () => true));
        sim.AddUser("Ann", ann => ann.Call("store", "save", timeout: 10.Seconds));
        schedule.Install(sim);

        sim.Run();

        Assert.Equal((outcome, seconds), (sim.Outcome, sim.Now.Seconds));
        schedule.AssertStruck(sim);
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

    private static Fault Late(TimeSpan delay) => Fault.DelayMessage("Ann", "store", delay);

    private static Fault Repeated(TimeSpan delay) => Fault.DuplicateMessage("Ann", "store", delay);

    private static List<TimeSpan> ArrivalsUnder(Fault[] faults, DeliveryDecision? rule = null)
    {
        var sim = new Simulation(seed: 1);
        List<TimeSpan> arrivals = [];
        sim.AddDurableService("store", store => store.Map((string _) => arrivals.Add(sim.Now)));
        sim.AddUser("Ann", async ann => await ann.Call("store", "save", timeout: 30.Seconds));
        sim.Network.Install(_ => rule);
        foreach (var fault in faults)
            sim.Faults.Begin(fault);
        sim.RunFor(1.Minutes);
        return arrivals;
    }
}
