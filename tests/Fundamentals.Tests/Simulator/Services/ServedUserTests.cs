using Fundamentals.Simulator;

namespace Fundamentals.Tests.Simulator.Services;

public sealed class ServedUserTests
{
    [Fact]
    public void IsServed_AfterAFailedCallHasEndedTheScript_IgnoresALateResponseToAnother()
    {
        var sim = new Simulation(seed: 1);
        sim.AddService("slow", app => app.Map("get", () => app.Delay(500.Milliseconds)));
        var ann = sim.AddUser("Ann", async ann =>
        {
            _ = ann.Call("slow", "get");
            await ann.Call("slow", "get", timeout: 100.Milliseconds);
        });

        sim.RunFor(2.Seconds);

        Assert.False(ann.IsServed);
    }
}
