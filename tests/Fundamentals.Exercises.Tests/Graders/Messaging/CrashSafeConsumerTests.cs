using Fundamentals.Integrations;
using Microsoft.Data.Sqlite;

namespace Fundamentals.Exercises.Tests.Messaging;

public sealed class CrashSafeConsumerTests() : AnswerTests<Action<Worker, string>>(Chapter12.CrashSafeConsumer, cases: 10)
{
    protected override Answers RightAnswers =>
    [
        ThenAck((db, id) => db.Transaction(() => IfNew(db, id, Debit, Enqueue))),
        ThenAck((db, id) =>
        {
            if (db.ExecuteScalar<long>($"SELECT COUNT(*) FROM inbox WHERE key = {id}") > 0)
                return;
            db.Transaction(() =>
            {
                Enqueue(db, id);
                Debit(db, id);
                db.Execute($"INSERT INTO inbox VALUES ({id})");
            });
        }),
        ThenAck((db, id) => db.Transaction(() =>
        {
            if (db.ExecuteScalar<int>($"SELECT COUNT(*) FROM inbox WHERE key = {id}") == 0)
                InsertAndPay(db, id);
        })),
        ThenAck((db, id) => Catch(error => error.SqliteErrorCode == 19, () => db.Transaction(() => InsertAndPay(db, id)))),
        (db, id) =>
        {
            // Catches everything, and returns without an ack.
            if (Record.Exception(() => db.Transaction(() => IfNew(db, id, Debit, Enqueue))) is null)
                db.Send("ack");
        },
        ThenAck((db, id) =>
        {
            db.Execute($"BEGIN");
            IfNew(db, id, (_, _) => SetBalance(db, GetBalance(db) - 20), Enqueue);
            db.Execute($"COMMIT");
        }),
    ];

    protected override Replies WrongAnswers =>
    [
        ("exactly one \"ack\"", (db, id) => db.Transaction(() => IfNew(db, id, Debit, Enqueue))),
        ("including a duplicate", (db, id) =>
        {
            var isNew = false;
            db.Transaction(() => IfNew(db, id, Debit, Enqueue, (_, _) => isNew = true));
            if (isNew)
                db.Send("ack");
        }),
        ("acks before its work has committed … with a crash before COMMIT", (db, id) => db.Transaction(() =>
        {
            IfNew(db, id, Debit, Enqueue);
            db.Send("ack");
        })),
        ("leave the sending to the relay", ThenAck((db, id) => IfNew(db, id, Debit, (_, _) => db.Send(id)))),
        ("balance is wrong even without a crash", ThenAck((_, _) => { })),
        ("balance is wrong even without a crash", ThenAck((db, _) => db.Transaction(() => IfNew(db, "order 1", Debit, Enqueue)))),
        ("outbox is wrong even without a crash", ThenAck((db, id) => db.Transaction(() => IfNew(db, id, Debit)))),
        ("separates the debit from the key … balance 100", ThenAck((db, id) => IfNew(db, id, Debit, Enqueue))),
        ("separates the outbox row from the key … outbox []", ThenAck((db, id) =>
        {
            var isNew = false;
            db.Transaction(() => IfNew(db, id, Debit, (_, _) => isNew = true));
            if (isNew)
                Enqueue(db, id);
        })),
        ("including a duplicate", ThenAck((db, id) => db.Transaction(() => InsertAndPay(db, id)))),
        ("acks before its work has committed … balance 100", (db, id) =>
        {
            db.Send("ack");
            _ = Record.Exception(() => db.Transaction(() => IfNew(db, id, Debit, Enqueue)));
        }),
        ("doesn't save the order ID in the inbox … relay empties the outbox … balance 40", ThenAck((db, id) =>
        {
            if (!IsInOutbox(db, id))
                db.Transaction(() => Pay(db, id));
        })),
        ("a crash wipes the process's memory", KeepKeysInMemory()),
        ("looks in the outbox … outbox [order 7, order 7, order 8]", ThenAck((db, id) => db.Transaction(() =>
        {
            IfNew(db, id, Debit);
            if (!IsInOutbox(db, id))
                Enqueue(db, id);
        }))),
        ("looks in the outbox … with a crash before", ThenAck((db, id) =>
        {
            if (!IsInInbox(db, id) && !IsInOutbox(db, id))
                Enqueue(db, id);
            db.Transaction(() => IfNew(db, id, Debit));
        })),
        ("both treat the order as new … overtaking the other before BEGIN … balance 60", ThenAck((db, id) =>
        {
            if (!IsInInbox(db, id))
                db.Transaction(() => IgnoreKeyAndPay(db, id));
        })),
        ("even in a transaction … before INSERT OR IGNORE … balance 60", ThenAck((db, id) => db.Transaction(() =>
        {
            if (!IsInInbox(db, id))
                IgnoreKeyAndPay(db, id);
        }))),
        ("overwrites the work of an overlapping order … balance 60 … balance 80", ThenAck((db, id) =>
        {
            var balance = GetBalance(db);
            db.Transaction(() => IfNew(db, id, (_, _) => SetBalance(db, balance - 20), Enqueue));
        })),
        ("Don't ack in a finally block … with a database error in BEGIN … balance 100", (db, id) =>
        {
            try
            {
                db.Transaction(() => IfNew(db, id, Debit, Enqueue));
            }
            finally
            {
                db.Send("ack");
            }
        }),
        ("every SqliteException as a duplicate",
            ThenAck((db, id) => Catch(_ => true, () => db.Transaction(() => InsertAndPay(db, id))))),
        ("acks although its work isn't saved … error in INSERT INTO outbox … outbox []", ThenAck((db, id) =>
            db.Transaction(() => IfNew(db, id, Debit, (_, _) => Catch(_ => true, () => Enqueue(db, id)))))),
        ("threw SqliteException … no such table", ThenAck((db, id) => db.Execute($"INSERT INTO keys VALUES ({id})"))),
    ];

    // Each database gets its own set, which is filled only after the commit, so only an overlap can fool it.
    private static Action<Worker, string> KeepKeysInMemory()
    {
        HashSet<(Worker, string)> keys = [];
        return ThenAck((db, id) =>
        {
            if (!keys.Contains((db, id)))
                db.Transaction(() => Pay(db, id));
            keys.Add((db, id));
        });
    }

    private static void Catch(Func<SqliteException, bool> isExpected, Action work)
    {
        try
        {
            work();
        }
        catch (SqliteException error) when (isExpected(error))
        {
            // The handler carries on.
        }
    }

    private static void InsertAndPay(Worker db, string id)
    {
        db.Execute($"INSERT INTO inbox VALUES ({id})");
        Pay(db, id);
    }

    private static void IgnoreKeyAndPay(Worker db, string id)
    {
        IfNew(db, id);
        Pay(db, id);
    }

    private static void Pay(Worker db, string id)
    {
        Debit(db, id);
        Enqueue(db, id);
    }

    private static bool IsInInbox(Worker db, string id) =>
        db.ExecuteScalar<bool>($"SELECT EXISTS (SELECT * FROM inbox WHERE key = {id})");

    private static bool IsInOutbox(Worker db, string id) =>
        db.ExecuteScalar<bool>($"SELECT EXISTS (SELECT * FROM outbox WHERE message = {id})");

    private static int GetBalance(Worker db) => db.ExecuteScalar<int>($"SELECT balance FROM account");

    private static void SetBalance(Worker db, int balance) => db.Execute($"UPDATE account SET balance = {balance}");

    private static Action<Worker, string> ThenAck(Action<Worker, string> work) => (db, id) =>
    {
        work(db, id);
        db.Send("ack");
    };

    private static void IfNew(Worker db, string id, params Action<Worker, string>[] steps)
    {
        if (db.Execute($"INSERT OR IGNORE INTO inbox VALUES ({id})") == 0)
            return;
        foreach (var step in steps)
            step(db, id);
    }

    private static void Debit(Worker db, string id) => db.Execute($"UPDATE account SET balance = balance - 20");

    private static void Enqueue(Worker db, string id) => db.Execute($"INSERT INTO outbox (message) VALUES ({id})");
}
