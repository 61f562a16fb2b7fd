using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults;

public sealed class PermanentFaultTests
{
    private static readonly Dictionary<string, (Fault Fault, Action<FaultInjector> End)> Endings = new()
    {
        ["Heal"] = (Fault.Partition(["worker"], ["db"]), faults => faults.Heal()),
        ["Release"] = (Fault.Hold(["worker"], ["db"]), faults => faults.Release()),
        ["Restart"] = (Fault.Crash("worker"), faults => faults.Restart("worker")),
        ["Restart while paused"] = (Fault.Pause("worker"), faults => faults.Restart("worker")),
        ["Resume"] = (Fault.Pause("worker"), faults => faults.Resume("worker")),
        ["EndAll"] = (Fault.Crash("db"), faults => faults.EndAll()),
    };

    public static TheoryData<string> Names => [.. Endings.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void ScenarioEndsItsFaults_FaultThatMustBeSurvived_Stays(string name)
    {
        var search = FaultSearch.Run(sim => FinishJob(sim, name));

        Assert.Contains("the job is done", search.Failure);
        Assert.Equal([Endings[name].Fault], search.Schedule.Faults.Select(scheduled => scheduled.Fault));
        Assert.Equal([Endings[name].Fault], search.Replay(sim => FinishJob(sim, name)).Faults.Active);
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void ScenarioEndsItsFaults_ScheduleWithoutARunLength_EndsThemToo(string name)
    {
        var sim = new Simulation(seed: 1);
        var schedule = new FaultSchedule(new ScheduledFault(Endings[name].Fault, TimeSpan.Zero));
        sim.At(TimeSpan.Zero, () => schedule.Install(sim));

        FinishJob(sim, name);

        Assert.Empty(sim.Faults.Active);
        _ = sim.Violation; // Whether the job gets done doesn't matter here.
    }

    [Fact]
    public void Heal_OwnPartitionBesideAPermanentOne_EndsItsOwn()
    {
        var sim = new Simulation(seed: 1);
        var permanent = Fault.Isolate("db");
        var schedule = new FaultSchedule(new ScheduledFault(permanent, TimeSpan.Zero)) { RunLength = 10.Seconds };
        sim.At(TimeSpan.Zero, () => schedule.Install(sim));
        sim.At(1.Seconds, () => sim.Faults.Isolate("worker"));

        FinishJob(sim, "Heal");

        Assert.Equal([permanent], sim.Faults.Active);
        Assert.Contains("the job is done", sim.Violation);
    }

    private static void FinishJob(Simulation sim, string ending)
    {
        var isDone = false;
        sim.AddDurableService("db", db => db.Map("finish", () => isDone = true));
        sim.AddService("worker", app => app.Every(1.Seconds, () => app.Call("db", "finish")));
        sim.At(5.Seconds, () => Endings[ending].End(sim.Faults));
        sim.Eventually("the job is done", () => isDone);
        sim.MustSurvive(Endings[ending].Fault);
        sim.RunFor(10.Seconds);
    }
}
