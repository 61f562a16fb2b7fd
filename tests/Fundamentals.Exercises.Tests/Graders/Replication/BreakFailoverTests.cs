using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Replication;

public sealed class BreakFailoverTests() : AnswerTests<Action<Simulation>>(Chapter06.BreakFailover, cases: 1)
{
    private static readonly Fault NoFollowers = Fault.Partition(["East 1"], ["East 2", "West"]);

    protected override Answers RightAnswers =>
    [
        During(0, 9, NoFollowers) + During(3, 9, Fault.Crash("East 1")),
        During(0.5, 6, NoFollowers) + During(1.5, 6, Fault.Isolate("East 1")),
        During(0, 5, Fault.Crash("East 2")) + During(0, 5, Fault.Crash("West")) + During(4, 9, Fault.Pause("East 1")),
    ];

    protected override Replies WrongAnswers =>
    [
        ("A follower stored", During(0.5, 9, Fault.Partition(["East 1", "East 2"], ["West", "Monitor"]))),
        ("A follower stored", During(1.5, 9, Fault.Crash("East 1"))),
        ("Ann never saw", During(0.9, 9, Fault.Isolate("East 1"))),
        ("no other replica has taken over", During(0, 9, NoFollowers)),
        ("caught up", During(0, 3, NoFollowers) + During(4, 9, Fault.Crash("East 1"))),
    ];

    private static Action<Simulation> During(double fromSecond, double toSecond, Fault fault) =>
        new FaultSchedule(new ScheduledFault(fault, fromSecond.Seconds, (toSecond - fromSecond).Seconds)).Install;
}
