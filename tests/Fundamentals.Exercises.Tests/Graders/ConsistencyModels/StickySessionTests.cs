using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.ConsistencyModels;

public sealed class StickySessionTests() : AnswerTests<Action<Simulation>>(Chapter04.BreakStickySession, cases: 1)
{
    protected override Answers RightAnswers =>
    [
        sim =>
        {
            sim.Faults.Hold("Primary", "Replica B");
            sim.At(300.Milliseconds, () => sim.Faults.Crash("Replica A"));
        },
        sim =>
        {
            sim.Faults.Partition("Primary", "Replica B");
            sim.Faults.Partition("Ann", "Replica A");
        },
        sim =>
        {
            sim.Faults.Crash("Replica B");
            sim.At(200.Milliseconds, () => sim.Faults.Restart("Replica B"));
            sim.At(450.Milliseconds, () => sim.Faults.Pause("Replica A"));
        },
    ];

    protected override Replies WrongAnswers =>
    [
        ("Replica A answered", sim => sim.Faults.Hold("Primary", "Replica B")),
        ("Replica B answered", sim => sim.At(300.Milliseconds, () => sim.Faults.Crash("Replica A"))),
        ("never told", sim => sim.Faults.Crash("Replica A")),
        ("Neither replica", sim => sim.Faults.Partition(["Ann"], ["Replica A", "Replica B"])),
    ];
}
