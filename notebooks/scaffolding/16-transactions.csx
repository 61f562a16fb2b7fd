// Round 1. A checkout's first step reads the stock, and its second saves one fewer and commits.
Func<Diagram> ScheduleCheckouts(ControlPanel ui, Isolation level)
{
    const int Copies = 3;
    string[] customers = ["Ann", "Bob", "Cleo"];
    var steps = ui.Order("Steps",
        [.. customers.Select(name => new[] { $"{name} reads", $"{name} saves" })]);
    var db = new MultiVersionStore(level, ("stock", Copies));
    Dictionary<string, (StoreTransaction Transaction, int Stock)> checkouts = [];
    var (sales, hasRisen) = (0, false);
    foreach (var name in steps.Select(step => step.Split(' ')[0]))
    {
        if (!checkouts.TryGetValue(name, out var checkout))
        {
            var transaction = db.Begin(name);
            checkouts[name] = (transaction, transaction.Read("stock"));
            continue;
        }
        var before = db["stock"];
        checkout.Transaction.Write("stock", checkout.Stock - 1);
        sales += checkout.Transaction.TryCommit() ? 1 : 0;
        hasRisen |= db["stock"] > before;
    }

    var isRight = db["stock"] == Copies - sales;
    ui.Outcome(isRight ? "right" : "wrong", isRight ? OutcomeKind.Safe : OutcomeKind.Harm);
    var task = isRight ? "Make one checkout raise the stock, from 1 back to 2."
        : "The stock is wrong now, but can you raise it, from 1 back to 2?";
    ui.AttackGoal(task, hasRisen,
        success: $"{sales} copies are sold, and the stock says {db["stock"]}.");
    NetworkAttack.Confirm(ui, SellInEveryOrder(level), "every order of two checkouts' statements");
    return () => TransactionTimeline.Of(db);
}

IEnumerable<DesignCase> SellInEveryOrder(Isolation level)
{
    const int Copies = 3;
    int Sell(StoreTransaction checkout)
    {
        checkout.Write("stock", checkout.Read("stock") - 1);
        return 1;
    }

    var runs = StatementOrders.Of<int>(level, [("stock", Copies)], ("Ann", Sell), ("Bob", Sell));
    foreach (var (db, sales) in runs)
    {
        var isRight = db["stock"] == Copies - sales.Count;
        yield return new("When two checkouts overlap", isRight ? null : "a sale is lost",
            () => TransactionTimeline.Of(db));
    }
}
