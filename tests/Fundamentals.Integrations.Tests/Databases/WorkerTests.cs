using Microsoft.Data.Sqlite;

namespace Fundamentals.Integrations.Tests.Databases;

public sealed class WorkerTests
{
    private const string Account = "CREATE TABLE account (balance INTEGER); INSERT INTO account VALUES (100)";

    [Fact]
    public void KilledAtEveryStep_WorkThatIsRepeated_IsTriedWithACrashBeforeEachStep()
    {
        var ends = Worker.KilledAtEveryStep(Account, Pay, Pay).Select(worker => (worker.KilledBefore, Balance(worker), worker.Sent.Count));

        Assert.Equal([("UPDATE account SET balance = balance - 20", 80, 1), ("send: receipt", 60, 1), ("never", 80, 1)], ends);
    }

    [Fact]
    public void Transaction_AsyncVoidThatTheCompilerCannotSee_IsRefusedBeforeItBegins()
    {
        using var worker = Worker.Start(Account);
#pragma warning disable MA0147 // This is the mistake under test.
        Action pay = async () =>
        {
            worker.Execute($"UPDATE account SET balance = 0");
            await Task.CompletedTask;
        };
#pragma warning restore MA0147

        Assert.Throws<ArgumentException>("steps", () => worker.Transaction(pay));
        Assert.Equal(100, Balance(worker));
    }

    [Fact]
    public void Transaction_KilledInside_LeavesNothing()
    {
        static void PayTwice(Worker worker) => worker.Transaction(() =>
        {
            worker.Execute($"UPDATE account SET balance = balance - {20}");
            worker.Send("receipt");
            worker.Execute($"UPDATE account SET balance = balance - {30}");
        });

        var ends = Worker.KilledAtEveryStep(Account, PayTwice, _ => { }).Select(worker => (worker.KilledBefore, Balance(worker), worker.Sent.Count));

        Assert.Equal(
            [
                ("UPDATE account SET balance = balance - 20", 100, 0),
                ("send: receipt", 100, 0),
                ("UPDATE account SET balance = balance - 30", 100, 1),
                ("COMMIT", 100, 1),
                ("never", 50, 1),
            ],
            ends);
    }

    [Fact]
    public void Transaction_StepThatFails_IsRolledBackAndTheNextOneWorks()
    {
        // The inbox as many write it: a plain INSERT, and a catch for the key that is there.
        static void Charge(Worker worker)
        {
            try
            {
                worker.Transaction(() =>
                {
                    worker.Execute($"UPDATE account SET balance = balance - 20");
                    worker.Execute($"INSERT INTO charged VALUES ('order 1')");
                });
            }
            catch (SqliteException)
            {
                // Charged before.
            }
        }

        var ends = Worker.KilledAtEveryStep($"{Account}; CREATE TABLE charged (key TEXT PRIMARY KEY)", Work, Work).Select(Balance);

        Assert.Equal([80, 80, 80, 80, 80, 80], ends);

        static void Work(Worker worker)
        {
            Charge(worker);
            Charge(worker);
        }
    }

    [Fact]
    public void KilledAtEveryStep_WorkThatCatchesEverything_StaysDownUntilTheRestart()
    {
        static void Stubborn(Worker worker)
        {
            _ = Record.Exception(() => worker.Transaction(() => Pay(worker)));
            _ = Record.Exception(() => worker.ExecuteScalar<long>($"UPDATE account SET balance = balance - 1"));
            _ = Record.Exception(() => worker.Send("done"));
        }

        var ends = Worker.KilledAtEveryStep(Account, Stubborn, worker => worker.Send("restarted"))
            .Select(worker => (worker.KilledBefore, Balance(worker), string.Join(' ', worker.Sent)));

        Assert.Equal(
            [
                ("UPDATE account SET balance = balance - 20", 100, "restarted"),
                ("send: receipt", 100, "restarted"),
                ("COMMIT", 100, "receipt restarted"),
                ("send: done", 79, "receipt restarted"),
                ("never", 79, "receipt done"),
            ],
            ends);
    }

    [Fact]
    public void ExecuteScalar_AnotherTypeThanSqliteReturns_Converts()
    {
        using var worker = Worker.Start(Account);

        Assert.Equal(100, worker.ExecuteScalar<int>($"SELECT balance FROM account"));
        Assert.Equal(100m, worker.ExecuteScalar<decimal?>($"SELECT balance FROM account"));
        Assert.True(worker.ExecuteScalar<bool>($"SELECT EXISTS (SELECT * FROM account)"));
        Assert.Null(worker.ExecuteScalar<int?>($"SELECT balance FROM account WHERE balance < 0"));
        Assert.Throws<OverflowException>(() => worker.ExecuteScalar<int>($"SELECT {long.MaxValue}"));
    }

    [Fact]
    public void Sql_ValueThatLooksLikeSql_IsAValue()
    {
        const string name = "'); DROP TABLE customer; --";

        var found = Worker.KilledAtEveryStep("CREATE TABLE customer (name TEXT)", worker => worker.Execute($"INSERT INTO customer VALUES ({name})"), _ => { })
            .Select(worker => worker.ExecuteScalar<string>($"SELECT name FROM customer WHERE name = {name}"));

        Assert.Equal([null, name], found);
    }

    [Fact]
    public void Sql_Wrong_SaysWhat()
    {
        var failure = Assert.Throws<SqliteException>(() => Worker.KilledAtEveryStep(Account, worker => worker.Execute($"UPDATE acount SET balance = 0"), _ => { }).Last());

        Assert.Contains("no such table: acount", failure.Message);
    }

    private static void Pay(Worker worker)
    {
        worker.Execute($"UPDATE account SET balance = balance - 20");
        worker.Send("receipt");
    }

    private static long Balance(Worker worker) => worker.ExecuteScalar<long>($"SELECT balance FROM account");
}
