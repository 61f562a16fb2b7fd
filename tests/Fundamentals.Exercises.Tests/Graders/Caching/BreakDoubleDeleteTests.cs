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
        During(70, 600, Fault.Pause("Bob")),
        During(70, 1500, Fault.Pause("Bob")),
    ];

    protected override Replies WrongAnswers =>
    [
        ("finishes without an error", During(0, 5000, Fault.Partition(["Maya"], ["Cache"]))),
        ("never reached the cache", During(0, 600, Fault.Hold(["Bob"], ["Database"]))),
        ("removals came after", During(70, 300, Fault.Hold(["Bob"], ["Database"]))),
        ("removals came after", During(90, 600, Fault.Pause("Cache"))),
        ("removals came after", During(70, 300, Fault.Pause("Bob"))),
        ("never reached the cache", During(70, 600, Fault.Crash("Bob"))),
        ("his call timed out", During(70, 1500, Fault.Hold(["Bob"], ["Database"]))),
        ("still stalled", From(70, Fault.Hold(["Bob"], ["Database"]))),
        ("still stalled", From(70, Fault.Hold(["Cache"], ["Bob"]))),
        ("still stalled", From(70, Fault.Pause("Bob"))),
    ];

    private static Action<Simulation> From(int fromMs, Fault fault) =>
        sim => sim.At(fromMs.Milliseconds, () => sim.Faults.Begin(fault));

    private static Action<Simulation> During(int fromMs, int toMs, Fault fault) =>
        new FaultSchedule(new ScheduledFault(fault, fromMs.Milliseconds, (toMs - fromMs).Milliseconds)).Install;
}
