// A service's connection to a real SQLite database, in which every call is a round trip.
record Query(FormattableString Sql) { public override string ToString() => "SELECT"; }
record ListQuery(FormattableString Sql) { public override string ToString() => "SELECT"; }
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

    // Returns the first column of every row.
    public Task<IReadOnlyList<string>> List(FormattableString sql) =>
        app.Call<IReadOnlyList<string>>("Database", new ListQuery(sql));

    // Runs the statements in one transaction. A duplicate key rolls it back, and returns false.
    public async Task<bool> TryCommit(params FormattableString[] statements) =>
        await app.Call<string>("Database", new Commit(statements)) == "OK";
}

// Describe is called after every commit.
void AddDatabase(Simulation sim, SqlSnapshot data, Func<SqlSnapshot, string> describe)
{
    var state = describe(data);
    sim.AddDurableService("Database", db =>
    {
        db.Map((Query query) => new Found(long.Parse(List(query.Sql).FirstOrDefault("0"))));
        db.Map((ListQuery query) => List(query.Sql));
        db.Map((Commit commit) =>
        {
            if (RunSql(() => data.TryCommit(commit.Statements)) is not { } committed)
                return "duplicate key";
            data = committed;
            state = describe(data);
            return "OK";
        });
        db.Show(() => state);
    });

    IReadOnlyList<string> List(FormattableString sql) => RunSql(() => data.List(sql));

    // The caller gets only an error status, so the verdict has to quote the mistake.
    T RunSql<T>(Func<T> statements)
    {
        try { return statements(); }
        catch (System.Data.Common.DbException error)
        {
            sim.Never($"the database refuses a statement ({error.Message})", () => true);
            throw;
        }
    }
}

// The opening game.
var shopDatabase = new SqlSnapshot("""
    CREATE TABLE orders (id TEXT PRIMARY KEY);
    CREATE TABLE outbox (id INTEGER PRIMARY KEY, message TEXT);
    """);

record Buy(string OrderId) { public override string ToString() => "buy"; }

void AddCheckout(Simulation sim, Func<Service, string, Task> checkout, Action<Service>? startup) =>
    sim.AddService("Shop", app =>
    {
        app.Map((Buy buy) => checkout(app, buy.OrderId));
        startup?.Invoke(app);
    });

void AddWarehouse(Simulation sim, List<string> shipped) =>
    sim.AddService("Warehouse", app => app.Map(async (Deliver message) =>
    {
        await app.Delay(10.Milliseconds);
        shipped.Add($"{message.Body}");
        app.Note("ships the book");
        await app.Delay(5.Milliseconds);
        app.Send("Queue", new Acknowledge(message.Number));
    }));

void RunDeployment(
    Simulation sim, Func<Service, string, Task> checkout, Action<Service>? startup = null)
{
    sim.Network.Options = new() { Latency = 5.Milliseconds };
    IReadOnlyList<string> saved = [];
    List<string> shipped = [], confirmed = [];
    AddDatabase(sim, shopDatabase, data =>
    {
        saved = data.List($"SELECT id FROM orders");
        return string.Join(", ", saved.DefaultIfEmpty("no orders"));
    });
    AddCheckout(sim, checkout, startup);
    sim.AddNode("Queue", new MessageQueue("Warehouse"));
    AddWarehouse(sim, shipped);

    var customers = NetworkAttack.Vary<string[]>(["Ann"], ["Ann", "Bob"]);
    foreach (var (index, name) in customers.Index())
    {
        sim.AddUser(name, after: (100 * index).Milliseconds, async customer =>
        {
            var orderId = $"order {index + 1}";
            await customer.Call("Shop", new Buy(orderId));
            confirmed.Add(orderId);
            return "has ordered";
        });
    }

    // A relay can race with a checkout that publishes too, but it mustn't go on forever.
    bool HasFault() => sim.Faults.Schedule.Faults.Count > 0;
    sim.Never("an order ships again and again",
        () => shipped.Count > 2 * customers.Length && !HasFault());
    sim.Eventually("every saved order ships", () => saved.All(shipped.Contains));
    sim.Eventually("every shipped order is saved", () => shipped.All(saved.Contains));
    sim.Eventually("every confirmed order is saved", () => confirmed.All(saved.Contains));
    sim.Eventually("everyone can order", () => confirmed.Count == customers.Length || HasFault());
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
