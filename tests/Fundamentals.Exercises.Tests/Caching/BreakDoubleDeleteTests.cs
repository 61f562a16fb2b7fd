using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Caching;

public sealed class BreakDoubleDeleteTests() : AnswerTests<Action<Simulation>>(Chapter15.BreakDoubleDelete, cases: 1)
{
    protected override Answers RightAnswers =>
    [
        During(70, 600, Fault.Hold(["Bob"], ["Database"])),
        During(45, 500, Fault.Hold(["Bob"], ["Cache"])),
        During(95, 1500, Fault.Hold(["Bob"], ["Cache"])),
    ];

    protected override Replies WrongAnswers =>
    [
        ("finishes without an error", During(0, 5000, Fault.Partition(["Maya"], ["Cache"]))),
        ("never reached the cache", During(0, 600, Fault.Hold(["Bob"], ["Database"]))),
        ("removals came after", During(70, 300, Fault.Hold(["Bob"], ["Database"]))),
        ("removals came after", During(90, 600, Fault.Pause("Cache"))),
    ];

    private static Action<Simulation> During(int fromMs, int toMs, Fault fault) =>
        new FaultSchedule(new ScheduledFault(fault, fromMs.Milliseconds, (toMs - fromMs).Milliseconds)).Install;
}
