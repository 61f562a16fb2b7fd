// A service's connection to a real SQLite database, in which every call is a round trip.
record Query(FormattableString Sql) { public override string ToString() => "SELECT"; }
record Found(long Rows) { public override string ToString() => $"{Rows} found"; }
record Commit(FormattableString[] Statements)
{
    public override string ToString() =>
        string.Join(" + ", Statements.Select(sql => sql.Format.Split(' ')[0]));
}

class Db(Service app)
{
    public async Task<long> Count(FormattableString sql) =>
        (await app.Call<Found>("Database", new Query(sql))).Rows;

    // Runs the statements in one transaction. A duplicate key rolls it back, and returns false.
    public async Task<bool> TryCommit(params FormattableString[] statements) =>
        await app.Call<string>("Database", new Commit(statements)) == "OK";
}

void AddDatabase(Simulation sim, Worker sqlite, Func<string> describe)
{
    var state = describe();
    sim.AddDurableService("Database", db =>
    {
        db.Map((Query query) => new Found(sqlite.ExecuteScalar<long>(query.Sql)));
        db.Map((Commit commit) =>
        {
            try
            {
                sqlite.Transaction(() =>
                    Array.ForEach(commit.Statements, sql => sqlite.Execute(sql)));
            }
            catch (Exception error) when (error.Message.StartsWith("SQLite Error 19:"))
            {
                return "duplicate key";
            }
            state = describe();
            return "OK";
        });
        db.Show(() => state);
    });
}

// The opening game.
void AddCheckout(Simulation sim, Func<Service, string, Task> checkout) =>
    sim.AddService("Shop", app => app.Map("buy", () => checkout(app, "order 1")));

void AddWarehouse(Simulation sim, Action ship) =>
    sim.AddService("Warehouse", app => app.Map(async (Deliver message) =>
    {
        await app.Delay(10.Milliseconds);
        ship();
        app.Note("ships the book");
        await app.Delay(5.Milliseconds);
        app.Send("Queue", new Acknowledge(message.Number));
    }));

void RunDeployment(Simulation sim, Func<Service, string, Task> checkout)
{
    sim.Network.Options = new() { Latency = 5.Milliseconds };
    using var sqlite = Worker.Start("CREATE TABLE orders (id TEXT PRIMARY KEY);");
    var (isSaved, isShipped) = (false, false);
    AddDatabase(sim, sqlite, () =>
    {
        isSaved = sqlite.ExecuteScalar<long>($"SELECT COUNT(*) FROM orders") > 0;
        return isSaved ? "order 1" : "no orders";
    });
    AddCheckout(sim, checkout);
    sim.AddNode("Queue", new MessageQueue("Warehouse"));
    AddWarehouse(sim, ship: () => isShipped = true);
    sim.AddUser("Ann", async ann =>
    {
        await ann.Call("Shop", "buy");
        return "has ordered";
    });
    sim.Eventually("every saved order ships", () => isShipped || !isSaved);
    sim.Eventually("every shipped order is saved", () => isSaved || !isShipped);
    sim.Eventually("Ann can order", () => isSaved || sim.Faults.Schedule.Faults.Count > 0);
    sim.RunFor(10.Seconds);
}

var deploymentAttack = new AttackOptions
{
    Goal = "Restart one server, so that a saved order never ships.",
    Faults = [FaultKind.Crash],
    OneFaultAtATime = true,
    Spared = ["Ann", "Database", "Queue"],
    Picture = new() { Order = ["Ann", "Database", "Shop", "Queue", "Warehouse"] },
    Lessons =
    [
        (new Story("*every saved order ships*", title: "The order is saved, but it never ships")
            .Harm("Database holds order 1", "The order is saved, and nobody will publish it."),
            "The queue protects an order only once it has the order."),
        (new Story("Ann has ordered")
            .Then("Queue → Warehouse: redeliver*", "The queue kept the order, so it tries again."),
            "The queue covers for the warehouse. Who covers for the shop?"),
    ],
};
