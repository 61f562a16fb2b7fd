using Fundamentals.Integrations;
using Microsoft.Data.Sqlite;

namespace Fundamentals.Exercises;

/// <summary>Plays the queue and the relay for one run of exercise 12.4, with a fault at one step.</summary>
internal sealed class ConsumerRun(Worker payment, Action<Worker, string> handler, OrderDeliveries deliveries)
{
    private const string Ack = "ack";
    private const int SqliteIoError = 10;
    private const int SqlitePrimaryKeyViolation = 1555;

    private const string Schema = """
        CREATE TABLE account (balance INTEGER);
        INSERT INTO account VALUES (100);
        CREATE TABLE inbox (key TEXT PRIMARY KEY);
        CREATE TABLE outbox (id INTEGER PRIMARY KEY, message TEXT);
        """;

    private readonly List<string> _relayed = [];
    private int _finishedCount;

    public ConsumerOutcome Outcome { get; private set; } = null!;

    /// <summary>Gets the fault as the end of a sentence, or null if the run had none.</summary>
    public string? FaultText { get; private set; }

    /// <summary>Gets whether the handler that crashed had already sent its ack.</summary>
    public bool IsAckedEarly { get; private set; }

    public bool IsInboxEmpty { get; private set; }

    private int AckCount => payment.Sent.Count(message => message == Ack);

    /// <summary>Runs the deliveries once for each step at which the fault can strike, and once without it.</summary>
    public static IEnumerable<ConsumerRun> All(Action<Worker, string> handler, OrderDeliveries deliveries) =>
        deliveries.Fault == ConsumerFault.Crash
            ? AtEveryStep(handler, deliveries)
            : AtEveryStatement(handler, deliveries);

    private static IEnumerable<ConsumerRun> AtEveryStep(Action<Worker, string> handler, OrderDeliveries deliveries)
    {
        ConsumerRun run = null!;
        void Start(Worker payment) => (run = new(payment, handler, deliveries)).DeliverUnacked();
        return Worker.KilledAtEveryStep(Schema, Start, _ => run.Restart()).Select(_ => run.Finish());
    }

    private static IEnumerable<ConsumerRun> AtEveryStatement(Action<Worker, string> handler, OrderDeliveries deliveries)
    {
        for (var index = 0; ; index++)
        {
            using var payment = Worker.Start(Schema);
            var run = new ConsumerRun(payment, handler, deliveries);
            if (deliveries.Fault == ConsumerFault.DatabaseError)
                run.DeliverWithError(index);
            if (deliveries.Fault == ConsumerFault.Overlap)
                run.DeliverOverlapping(index);
            run.DeliverUnacked();
            yield return run.Finish();
            if (run.FaultText is null)
                yield break;
        }
    }

    // Like a FIFO queue, this goes on to the next message only after an ack.
    private void DeliverUnacked()
    {
        foreach (var orderId in deliveries.OrderIds.Skip(AckCount))
        {
            var acksBefore = AckCount;
            Deliver(orderId);
            Relay();
            _finishedCount++;
            if (AckCount == acksBefore)
                return;
        }
    }

    private void Deliver(string orderId)
    {
        try
        {
            handler(payment, orderId);
        }
        catch (SqliteException error) when (error.SqliteExtendedErrorCode == SqlitePrimaryKeyViolation
            && deliveries.OrderIds.Take(AckCount).Contains(orderId, StringComparer.Ordinal))
        {
            // The feedback explains that a duplicate needs an ack, which helps more than the exception.
        }
    }

    // This queries even without a relay, because that ends the deliveries if the handler has caught its own crash.
    private void Relay()
    {
        var rows = ReadOutbox();
        if (!deliveries.HasRelay)
            return;
        _relayed.AddRange(rows);
        payment.ExecuteScalar<long>($"DELETE FROM outbox"); // Unlike Execute, this isn't a step that can crash.
    }

    private void Restart()
    {
        FaultText = $", with a crash before {payment.KilledBefore}";
        IsAckedEarly = AckCount > _finishedCount;
        Relay();
        DeliverUnacked();
    }

    private void DeliverWithError(int index) => DeliverWithHook(deliveries.OrderIds[0], statement =>
    {
        if (index-- > 0)
            return;
        FaultText = $", with a database error in {statement}";
        throw new SqliteException("SQLite Error 10: 'disk I/O error'.", SqliteIoError);
    });

    // The first delivery runs from start to end in the middle of the second one, so its ack still comes first.
    private void DeliverOverlapping(int index)
    {
        var committedChanges = 0L;
        DeliverWithHook(deliveries.OrderIds[1], statement =>
        {
            var changes = payment.ExecuteScalar<long>($"SELECT total_changes()");
            var isInTransaction = IsInTransaction();
            committedChanges = isInTransaction ? committedChanges : changes;

            // SQLite runs one transaction at a time. At read committed, only one that has written holds locks.
            if (changes > committedChanges || index-- > 0)
                return;
            FaultText = $", with one delivery overtaking the other before {statement}";
            RollBack();
            Deliver(deliveries.OrderIds[0]);
            if (isInTransaction)
                payment.Execute($"BEGIN");
        });
        if (FaultText is null)
            Deliver(deliveries.OrderIds[0]);
    }

    // Calls the hook before each of the handler's statements, until it has injected its fault.
    private void DeliverWithHook(string orderId, Action<string> hook)
    {
        void BeforeStatement(string statement)
        {
            payment.BeforeStatement = null;
            hook(statement);
            payment.BeforeStatement = FaultText is null ? BeforeStatement : null;
        }

        payment.BeforeStatement = BeforeStatement;
        try
        {
            handler(payment, orderId);
        }
        catch (Exception error) when (error.GetBaseException() is SqliteException)
        {
            // Throwing is a correct response to the fault. An error that persists comes up again in the redelivery.
        }

        payment.BeforeStatement = null;
        RollBack(); // As closing the handler's connection would.
    }

    private bool IsInTransaction()
    {
        try
        {
            payment.Execute($"BEGIN; COMMIT");
            return false;
        }
        catch (SqliteException)
        {
            return true;
        }
    }

    private void RollBack()
    {
        if (IsInTransaction())
            payment.Execute($"ROLLBACK");
    }

    private string[] ReadOutbox() =>
        payment.ExecuteScalar<string>($"SELECT group_concat(message, char(10)) FROM outbox")?.Split('\n') ?? [];

    private ConsumerRun Finish()
    {
        IsInboxEmpty = payment.ExecuteScalar<long>($"SELECT COUNT(*) FROM inbox") == 0;
        Outcome = new(
            payment.ExecuteScalar<long>($"SELECT CAST(balance AS INTEGER) FROM account"),
            string.Join(", ", _relayed.Concat(ReadOutbox()).Order(StringComparer.Ordinal)),
            AckCount,
            payment.Sent.FirstOrDefault(message => message != Ack));
        return this;
    }
}
