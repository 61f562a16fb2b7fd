/// <summary>A request to the database for a count.</summary>
record Query(FormattableString Sql)
{
    public override string ToString() => "SELECT";
}

/// <summary>A request to the database for the first column of every row.</summary>
record ListQuery(FormattableString Sql)
{
    public override string ToString() => "SELECT";
}

/// <summary>The database's response to a <see cref="Query"/>.</summary>
record Found(long Rows)
{
    public override string ToString() => $"{Rows} found";
}

/// <summary>A request to the database to run statements in one transaction.</summary>
record Commit(FormattableString[] Statements)
{
    public override string ToString() => string.Join(" + ", Statements.Select(KeywordOf));

    static string KeywordOf(FormattableString sql) => sql.Format.Split(' ')[0];
}

/// <summary>A connection to a real SQLite database, in which every call is a round trip.</summary>
class Db(Service app)
{
    /// <summary>Runs a query that returns one number.</summary>
    public async Task<long> Count(FormattableString sql)
    {
        var found = await app.Call<Found>("Database", new Query(sql));
        return found.Rows;
    }

    /// <summary>Runs a query, and returns the first column of every row.</summary>
    public Task<IReadOnlyList<string>> List(FormattableString sql) =>
        app.Call<IReadOnlyList<string>>("Database", new ListQuery(sql));

    /// <summary>Runs one transaction. A duplicate key rolls it back, and returns false.</summary>
    public async Task<bool> TryCommit(params FormattableString[] statements) =>
        await app.Call<string>("Database", new Commit(statements)) == "OK";
}

/// <summary>Adds the service that a <see cref="Db"/> calls.</summary>
/// <param name="sim">The run.</param>
/// <param name="data">The tables at the start.</param>
/// <param name="describe">Says what the pictures show. It's called after every commit.</param>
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
        try
        {
            return statements();
        }
        catch (System.Data.Common.DbException error)
        {
            sim.Never($"the database refuses a statement ({error.Message})", () => true);
            throw;
        }
    }
}

/// <summary>The shop's empty tables, with which the opening game starts.</summary>
var shopDatabase = new SqlSnapshot("""
    CREATE TABLE orders (id TEXT PRIMARY KEY);
    CREATE TABLE outbox (id INTEGER PRIMARY KEY, message TEXT);
    """);

/// <summary>A customer's request to the shop.</summary>
record Buy(string OrderId)
{
    public override string ToString() => "buy";
}

/// <summary>Adds the shop, which runs a checkout for each <see cref="Buy"/>.</summary>
void AddCheckout(Simulation sim, Func<Service, string, Task> checkout, Action<Service>? startup) =>
    sim.AddService("Shop", app =>
    {
        app.Map((Buy buy) => checkout(app, buy.OrderId));
        startup?.Invoke(app);
    });

/// <summary>Adds the warehouse, which ships each order that it receives, and then acks.</summary>
void AddWarehouse(Simulation sim, List<string> shipped) =>
    sim.AddService("Warehouse", app => app.Map(async (Deliver message) =>
    {
        await app.Delay(10.Milliseconds);
        shipped.Add($"{message.Body}");
        app.Note("ships the book");
        await app.Delay(5.Milliseconds);
        app.Send("Queue", new Acknowledge(message.Number));
    }));

/// <summary>The opening game, in which every order that the shop saves has to ship.</summary>
void RunDeployment(
    Simulation sim, Func<Service, string, Task> checkout, Action<Service>? startup = null)
{
    sim.Network.Options = new() { Latency = 5.Milliseconds };
    IReadOnlyList<string> saved = [];
    List<string> shipped = [];
    List<string> confirmed = [];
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

/// <summary>The goal, the moves and the lessons of the opening game.</summary>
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

/// <summary>The timeline of the game in which you crash the payment service.</summary>
var paymentPicture = new LifelineOptions { Order = ["shop", "queue", "payment", "bank"] };

/// <summary>The captions and the lesson for each crash of the payment service.</summary>
(Story, string)[] paymentLessons =
[
    (new Story("Ann pays twice")
        .Then("payment → bank: charge order 1", "No crash can undo this charge.")
        .Then("queue → payment: redeliver order 1", "Without an ack, the queue tries again.")
        .Harm("payment → bank: charge order 1", "To the bank, it looks like a new order."),
        "The queue can't tell that Ann has paid. It only knows that no ack came."),
    (new Story("Ann never pays")
        .Harm("payment → queue: ack message 1", "This deletes the order before Ann has paid."),
        "After the ack, nobody retries the charge."),
    (new Story("shop finishes", title: "Ann pays 20 euros, which is right"),
        "The charge and the ack are two steps. What if only one of them happens?"),
];

/// <summary>The timeline of the game against an inbox without a primary key.</summary>
var debitPicture = new LifelineOptions
{
    Order = ["Shop", "Queue", "Payment A", "Database", "Payment B"],
};

/// <summary>The captions and the lesson for each delay in the game against the inbox.</summary>
(Story, string)[] debitLessons =
[
    (new Story("Ann pays twice")
        .Then("Queue → Payment B: redeliver*", "The first handler looks dead, but it's only slow.")
        .Then("Database → Payment B: 0 found", "Payment A hasn't saved the key yet.")
        .Harm("Database holds 60 euros", "Both handlers were told that the order is new."),
        "A SELECT says what was true a moment ago."),
    (new Story("Shop publishes*", title: "The key stops the second debit, so Ann pays once")
        .Then("Database → Payment *: duplicate key", "The whole transaction is rolled back."),
        "The database lets only one handler insert the key."),
    (new Story("Shop publishes*", title: "Ann pays once")
        .Then("Database → Payment *: 1 found", "The key is saved, so this handler only acks."),
        "One handler had committed before the other looked. Can both look first?"),
];
