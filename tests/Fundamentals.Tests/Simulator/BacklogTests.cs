using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Simulator;

public sealed class BacklogTests
{
    // In a search, this is more than one step may send or start.
    private const int Beats = 6_000;

    private static readonly TimeSpan Outage = Beats.Milliseconds;

    public static TheoryData<FaultKind> Kinds => [FaultKind.Pause, FaultKind.Hold];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void LongBacklog_InASearch_IsNoFlood(FaultKind kind)
    {
        var acks = 0;
        var sim = CreateRun(kind);
        sim.AddService("leader", leader =>
        {
            leader.Every(1.Milliseconds, () => leader.Send("follower", "beat"));
            leader.Map("ack", () => acks++);
        });
        sim.AddService("follower", follower => follower.Map("beat", () => follower.Send("leader", "ack")));

        sim.RunFor(Outage + 1.Seconds);

        Assert.InRange(acks, Beats, int.MaxValue);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Flood_FromOneMessageOfABacklog_StillEndsTheRun(FaultKind kind)
    {
        var sim = CreateRun(kind);
        sim.AddService("leader", leader => leader.Every(1.Seconds, () => leader.Send("follower", "beat")));
        sim.AddService("follower", follower => follower.Map("beat", () =>
        {
            for (var i = 0; i < Beats / 2; i++)
                follower.Send("leader", "ack");
        }));

        var error = Assert.Throws<SimulationException>(() => sim.RunFor(Outage));

        Assert.Contains("sent 3,000 messages in one step", error.Message);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Rule_ThatBreaksInTheMiddleOfABacklog_IsNoticed(FaultKind kind)
    {
        var beats = 0;
        var sim = CreateRun(kind);
        sim.AddService("leader", leader => leader.Every(1.Seconds, () => leader.Send("follower", "beat")));
        sim.AddService("follower", follower => follower.Map("beat", () => beats++));
        sim.Never("the count is two", () => beats == 2);

        sim.RunFor(Outage);

        Assert.Equal("the count is two", sim.Violation);
    }

    private static Simulation CreateRun(FaultKind kind)
    {
        var fault = kind is FaultKind.Pause ? Fault.Pause("follower") : Fault.Hold(["leader"], ["follower"]);
        return ScenarioRunner.Create(seed: 1, new FaultSchedule(new ScheduledFault(fault, TimeSpan.Zero, Outage)));
    }
}
