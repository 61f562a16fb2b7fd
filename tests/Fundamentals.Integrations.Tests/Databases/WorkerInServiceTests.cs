using Fundamentals.Faults;
using Fundamentals.Messaging;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations.Tests.Databases;

/// <summary>A search either crashes a service between its SQL statements, or refuses the model.</summary>
public sealed class WorkerInServiceTests
{
    private const string Tables = """
        CREATE TABLE account (balance INTEGER); INSERT INTO account VALUES (100); CREATE TABLE inbox (key TEXT)
        """;

    [Theory]
    [InlineData("debit, record, ack")]
    [InlineData("ack, both")]
    public void Search_CommitWithoutAnAwaitAfterAnotherEffect_IsRefused(string steps)
    {
        var error = Assert.ThrowsAny<SimulationException>(() => FaultSearch.Run(sim => Pay(sim, steps)));

        Assert.Contains("await app.Delay", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("debit, await, record, ack", "Ann pays twice")]
    [InlineData("ack, await, both", "Ann pays")]
    [InlineData("debit, ack", "Ann pays twice")]
    [InlineData("both, ack", "No failure", Traits = ["Runs", "InCi"])]
    public void Search_WithAnAwaitBeforeEachLaterCommit_FindsTheCrashThatHurts(string steps, string verdict) =>
        Assert.Contains(verdict, $"{FaultSearch.Run(sim => Pay(sim, steps))}", StringComparison.Ordinal);

    private static void Pay(Simulation sim, string steps)
    {
        var sql = Worker.Start(Tables); // The rules read it after this method has returned.
        long Balance() => sql.ExecuteScalar<long>($"SELECT balance FROM account");
        sim.AddNode("Queue", new MessageQueue("Payment"));
        sim.AddService("Payment", app => app.Map((Deliver message) => HandleAsync(app, sql, message, steps)));
        sim.AddUser("Shop", shop => shop.Call("Queue", new Publish("order 1")));
        sim.Never("Ann pays twice", () => Balance() < 80);
        sim.Eventually("Ann pays", () => Balance() < 100 || sim.Clients[0].IsServed is false);
        sim.RunFor(1.Minutes);
    }

    private static async Task HandleAsync(Service app, Worker sql, Deliver message, string steps)
    {
        using var oneAtATime = await app.Lock("handler");
        var isNew = sql.ExecuteScalar<long>($"SELECT COUNT(*) FROM inbox") == 0;
        foreach (var step in steps.Split(", "))
        {
            if (step == "ack")
                app.Send("Queue", new Acknowledge(message.Number));
            else if (step == "await")
                await app.Delay(1.Milliseconds);
            else if (isNew)
                sql.Transaction(() => Write(sql, step));
        }
    }

    private static void Write(Worker sql, string what)
    {
        if (what is "debit" or "both")
            sql.Execute($"UPDATE account SET balance = balance - 20");
        if (what is "record" or "both")
            sql.Execute($"INSERT INTO inbox VALUES ('order 1')");
    }
}
