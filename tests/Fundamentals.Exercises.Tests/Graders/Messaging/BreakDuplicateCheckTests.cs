using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Messaging;

public sealed class BreakDuplicateCheckTests() : AnswerTests<Action<Simulation>>(Chapter12.BreakDuplicateCheck, cases: 1)
{
    protected override Answers RightAnswers =>
    [
        During(0, 150, Fault.Pause("database")),
        During(15, 300, Fault.Pause("payment")),
        During(25, 200, Fault.Hold(["payment"], ["database"])),
        During(0, 200, Fault.Hold(["queue"], ["payment"])),
        During(0, 500, Fault.Slow("database", 10)),
    ];

    protected override Replies WrongAnswers =>
    [
        ("found the row", During(55, 85, Fault.Crash("payment"))),
        ("found the row", During(45, 200, Fault.Pause("database"))),
        ("get that response and commit", During(35, 65, Fault.Crash("payment"))),
        ("only one SELECT", During(25, 50, Fault.Pause("database"))),
        ("only one SELECT", During(0, 500, Fault.Duplicate("database", 1.Milliseconds))),
        ("never answered", During(0, 5000, Fault.Crash("database"))),
    ];

    private static Action<Simulation> During(int fromMs, int toMs, Fault fault) =>
        new FaultSchedule(new ScheduledFault(fault, fromMs.Milliseconds, (toMs - fromMs).Milliseconds)).Install;
}
