/// <summary>The stock with which round 1 starts.</summary>
const int SignedCopies = 3;

/// <summary>Round 1, in which you order the statements of three checkouts.</summary>
Func<Diagram> ScheduleCheckouts(ControlPanel ui, Isolation level)
{
    var db = new MultiVersionStore(level, ("stock", SignedCopies));
    var sales = 0;
    var hasRisen = false;
    Dictionary<string, Action> statements = [];

    string[] AddCheckout(string customer)
    {
        StoreTransaction transaction = null!;
        var stockSeen = 0;
        var read = $"{customer} reads";
        var save = $"{customer} saves";
        statements[read] = () =>
        {
            transaction = db.Begin(customer);
            stockSeen = transaction.Read("stock");
        };
        statements[save] = () =>
        {
            var stockBefore = db["stock"];
            transaction.Write("stock", stockSeen - 1);
            if (transaction.TryCommit())
                sales++;
            hasRisen |= db["stock"] > stockBefore;
        };
        return [read, save];
    }

    var steps = ui.Order("Steps", [AddCheckout("Ann"), AddCheckout("Bob"), AddCheckout("Cleo")]);
    foreach (var step in steps)
        statements[step]();

    var isRight = db["stock"] == SignedCopies - sales;
    ui.Outcome(isRight ? "right" : "wrong", isRight ? OutcomeKind.Safe : OutcomeKind.Harm);
    var goal = isRight
        ? "Make one checkout raise the stock, from 1 back to 2."
        : "The stock is wrong now, but can you raise it, from 1 back to 2?";
    ui.AttackGoal(goal, hasRisen,
        success: $"{sales} copies are sold, and the stock says {db["stock"]}.");
    NetworkAttack.Confirm(ui, SellInEveryOrder(level), "every order of two checkouts' statements");
    return () => TransactionTimeline.Of(db);
}

/// <summary>Judges an isolation level by every order of two checkouts' statements.</summary>
IEnumerable<DesignCase> SellInEveryOrder(Isolation level)
{
    int SellOneCopy(StoreTransaction checkout)
    {
        checkout.Write("stock", checkout.Read("stock") - 1);
        return 1;
    }

    var runs = StatementOrders.Of<int>(
        level, [("stock", SignedCopies)], ("Ann", SellOneCopy), ("Bob", SellOneCopy));
    foreach (var (db, sales) in runs)
    {
        var isRight = db["stock"] == SignedCopies - sales.Count;
        var harm = isRight ? null : "a sale is lost";
        yield return new("When two checkouts overlap", harm, () => TransactionTimeline.Of(db));
    }
}
