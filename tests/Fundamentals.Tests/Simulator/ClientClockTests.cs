using Fundamentals.Simulator;

namespace Fundamentals.Tests.Simulator;

public sealed class ClientClockTests
{
    [Fact]
    public void ClockError_MovesEveryReading_ButNeitherTimersNorTheTrace()
    {
        var sim = new Simulation(seed: 1);
        List<TimeSpan> errors = [];
        sim.AddService("db", db => db.Map("read", () => db.Delay(1.Hours)));
        sim.AddUser("Ann", async ann =>
        {
            ann.ClockError = -500.Milliseconds;
            await Task.Delay(2.Seconds, ann.Time);
            errors.Add(ann.Now - sim.Now);
            errors.Add(ann.Time.GetUtcNow() - sim.GetUtcNow());
            errors.Add(ann.Time.GetElapsedTime(sim.GetTimestamp()));
            await ann.Call("db", "read", 1.Seconds);
        });

        sim.Run();

        Assert.Equal(Enumerable.Repeat(-500.Milliseconds, 3), errors);
        Assert.Equal(3.Seconds, sim.Trace.Events.Single(happened => happened.Kind is TraceKind.Timeout).At);
        Assert.Equal(3.Seconds, sim.Trace.Events.Single(happened => happened.Detail is Client.Done).At);
    }
}
