using Fundamentals.Exercises.Checking;
using Fundamentals.Integrations;

namespace Fundamentals.Exercises;

/// <summary>Exercise 12.4: a consumer with an inbox and an outbox, under crashes, errors and races.</summary>
internal static class CrashSafeConsumer
{
    private const string WrongAcks = "Your handler must send exactly one \"ack\" per delivery, including a duplicate. "
        + "Without an ack, the queue keeps redelivering the message.";

    public static Exercise<Action<Worker, string>, OrderDeliveries, Finding> Make() => new(
        "12.4",
        "A crash-safe consumer",
        nudge: "Suppose that the debit commits and the service crashes right afterward. The redelivery finds the key "
            + "in the inbox. What must already be in the database by then?",
        idea: "Use one transaction. Insert the key and, only if it's new, debit the account and insert the outbox "
            + "row. Send the ack after the transaction, whether the key was new or not.",
        nearly: "payment.Transaction(() => { if (payment.Execute($\"INSERT OR IGNORE INTO inbox VALUES ({orderId})\") "
            + "== 0) return; payment.Execute($\"UPDATE account SET balance = balance - 20\"); "
            + "payment.Execute($\"INSERT INTO outbox (message) VALUES ({orderId})\"); }); payment.Send(\"ack\");")
    {
        Cases =
        [
            new(["order 1"]),
            new(["order 1", "order 1"]),
            new(["order 7", "order 8", "order 7"]),
            new(["order 7", "order 8", "order 7"], HasRelay: true),
            new(["order 1"], ConsumerFault.Crash),
            new(["order 7", "order 8", "order 7"], ConsumerFault.Crash),
            new(["order 1"], ConsumerFault.Crash, HasRelay: true),
            new(["order 1", "order 1"], ConsumerFault.Overlap),
            new(["order 7", "order 8"], ConsumerFault.Overlap),
            new(["order 1"], ConsumerFault.DatabaseError),
        ],
        Ask = (handler, deliveries, _) => Test(handler, deliveries),
        Right = deliveries => new Finding(deliveries.Expected.ToString()),
        WhenSolved = "The key, the debit and the outgoing message commit together, and the ack follows. Each order is "
            + "paid once and reaches the outbox once, despite crashes, database errors and overlapping deliveries.",
    };

    private static Finding Test(Action<Worker, string> handler, OrderDeliveries deliveries)
    {
        var expected = deliveries.Expected;
        if (ConsumerRun.All(handler, deliveries).FirstOrDefault(run => run.Outcome != expected) is not { } run)
            return new Finding(expected.ToString());

        return new Finding(run.Outcome.ToString(), Explain(run, deliveries))
        {
            Counterexample = ($"{deliveries}{run.FaultText}", expected.ToString()),
        };
    }

    private static string Explain(ConsumerRun run, OrderDeliveries deliveries) => deliveries.Fault switch
    {
        _ when run.Outcome.OtherMessage is not null =>
            "Your handler sends something other than \"ack\". No transaction covers a send, so insert the "
            + "warehouse's message into the outbox, and leave the sending to the relay.",
        _ when run.IsAckedEarly =>
            "Your handler acks before its work has committed, so after a crash the queue doesn't redeliver "
            + "the order. A rollback can't take back an ack. Send it after the transaction.",
        _ when run.Outcome.Acks != deliveries.Expected.Acks => WrongAcks,
        ConsumerFault.DatabaseError =>
            "A statement fails, and your handler acks although its work isn't saved, so the queue never redelivers "
            + "the order. Don't ack in a finally block, and don't treat every SqliteException as a duplicate.",
        _ when run.IsInboxEmpty && (deliveries.OrderIds.Length > 1 || deliveries.Fault != ConsumerFault.None) =>
            "Your handler doesn't save the order ID in the inbox. Nothing else can recognize a duplicate, because "
            + "a crash wipes the process's memory and the relay deletes each outbox row that it has sent.",
        ConsumerFault.Overlap => ExplainOverlap(deliveries),
        _ when deliveries.HasRelay =>
            "Your handler looks in the outbox to decide what it has already done, but the relay deletes each row "
            + "that it has sent. Write the debit and the outbox row only in the transaction that inserts a new key.",
        _ => ExplainWrites(deliveries.Fault, isBalanceRight: run.Outcome.Balance == deliveries.Expected.Balance),
    };

    private static string ExplainOverlap(OrderDeliveries deliveries) => deliveries.OrderIds is [var a, var b] && a == b
        ? "Two overlapping deliveries both treat the order as new. A SELECT can't prevent that, because on most "
            + "databases it doesn't lock a missing row, even in a transaction. Let the INSERT into the inbox decide."
        : "Your handler writes a value that it read earlier, so it overwrites the work of an overlapping order. "
            + "Subtract from the balance in the UPDATE itself, and let the database choose the outbox row's id.";

    private static string ExplainWrites(ConsumerFault fault, bool isBalanceRight) => (fault, isBalanceRight) switch
    {
        (ConsumerFault.None, false) => "The balance is wrong even without a crash. Debit 20 euros once per order ID, "
            + "and use the inbox to recognize an ID that you've already processed.",
        (ConsumerFault.None, true) => "The outbox is wrong even without a crash. Insert one row whose message is the "
            + "order ID, and only when that ID is new.",
        (_, false) => "A crash separates the debit from the key, so the redelivery makes the wrong decision. Write "
            + "both in one transaction.",
        (_, true) => "A crash separates the outbox row from the key, so the warehouse doesn't get exactly one "
            + "message. Insert that row in the same transaction as the key and the debit.",
    };
}

/// <summary>What happens once to the consumer of exercise 12.4.</summary>
internal enum ConsumerFault
{
    None,
    Crash,
    Overlap,
    DatabaseError,
}

/// <summary>A case of exercise 12.4.</summary>
/// <param name="OrderIds">What the queue delivers.</param>
/// <param name="Fault">The fault, which is tried at every step.</param>
/// <param name="HasRelay">Whether a relay empties the outbox after each delivery.</param>
internal sealed record OrderDeliveries(string[] OrderIds, ConsumerFault Fault = default, bool HasRelay = false)
{
    public ConsumerOutcome Expected
    {
        get
        {
            var orders = OrderIds.Distinct(StringComparer.Ordinal).ToList();
            return new(100 - (20 * orders.Count), string.Join(", ", orders), OrderIds.Length);
        }
    }

    public override string ToString() =>
        $"deliveries = {Results.Write(OrderIds)}{(HasRelay ? ", while a relay empties the outbox" : "")}";
}

/// <summary>What a consumer has done. <c>Outbox</c> is sorted, and includes the rows that the relay has sent.</summary>
internal sealed record ConsumerOutcome(long Balance, string Outbox, int Acks, string? OtherMessage = null)
{
    public override string ToString() =>
        OtherMessage is null ? $"balance {Balance}, outbox [{Outbox}], acks {Acks}" : $"sent \"{OtherMessage}\"";
}
