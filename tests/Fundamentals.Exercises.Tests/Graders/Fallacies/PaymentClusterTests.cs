using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Fallacies;

public sealed class PaymentClusterTests() : AnswerTests<Action<Simulation>>(Chapter01.BreakPayments, cases: 1)
{
    protected override Answers RightAnswers =>
    [
        sim => sim.Faults.PartitionOneWay(["pay-1"], ["shop", "pay-2"]),
        sim => sim.Faults.Slow("pay-1", 7),
        sim => sim.Faults.PartitionOneWay("ledger", "pay-1"),
        sim =>
        {
            sim.Faults.Pause("pay-1");
            sim.At(1.Seconds, () => sim.Faults.Resume("pay-1"));
        },
        sim =>
        {
            sim.Faults.PartitionOneWay("pay-1", "shop");
            sim.At(100.Milliseconds, () => sim.Faults.Crash("pay-2"));
            sim.At(200.Milliseconds, () => sim.Faults.Restart("pay-2", loseMemory: true));
        },
    ];

    protected override Replies WrongAnswers =>
    [
        ("never retried", _ => { }),
        ("never retried", sim => sim.Faults.Partition("pay-1", "pay-2")),
        ("never retried", sim => sim.Faults.Slow("pay-1", 3)),
        ("already had the key", sim => sim.Faults.PartitionOneWay("pay-1", "shop")),
        ("pay-1 never handled", sim => sim.Faults.Crash("pay-1")),
        ("didn't both reach the ledger", sim => sim.Faults.Partition("pay-1", "ledger")),
        ("pay-1 never handled", sim => sim.Faults.Pause("pay-1")),
        ("pay-2 never handled", sim =>
        {
            sim.Faults.PartitionOneWay("pay-1", "shop");
            sim.Faults.Crash("pay-2");
        }),
    ];
}
