using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Cap;

public sealed class HeartbeatStoreTests() : AnswerTests<Action<Simulation>>(Chapter02.BreakHeartbeatStore, cases: 1)
{
    protected override Answers RightAnswers =>
    [
        sim => sim.At(250.Milliseconds, () => sim.Faults.Isolate("Paris")),
        sim => sim.At(480.Milliseconds, () => sim.Faults.Crash("Paris")),
        sim => sim.Faults.PartitionOneWay(["Paris"], ["Oslo", "Tokyo"]),
        sim => sim.At(400.Milliseconds, () => sim.Faults.Hold(["Paris"], ["Oslo", "Tokyo"])),
    ];

    protected override Replies WrongAnswers =>
    [
        ("Tokyo already knew", _ => { }),
        ("Tokyo already knew", sim => sim.Faults.Partition("Paris", "Tokyo")),
        ("refused Bob", sim => sim.Faults.Isolate("Tokyo")),
        ("refused Bob", sim => sim.At(500.Milliseconds, () => sim.Faults.Isolate("Tokyo"))),
        ("refused Ann", sim => sim.Faults.Isolate("Paris")),
        ("Bob times out", sim => sim.Faults.Crash("Tokyo")),
    ];
}
