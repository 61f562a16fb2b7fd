using Shop.Tests.Proofs;

namespace Shop.Tests;

/// <summary>What makes the repaired shop fit to copy, beyond what its tickets ask for.</summary>
[Trait("Runs", "InCi")]
public sealed class RepairedShopTests
{
    [Fact]
    public Task Relays_OnTwoServers_PublishEachOrderOnce() => Scenario.ForEachStep(world =>
    {
        var ann = world.Customer("Ann");
        _ = (world.ServerA, world.ServerB);
        world.Steps.PauseBefore(step => step is { Actor: "OutboxRelay", IsChange: true });

        ann.Buy(ann.NewPurchase());
        world.Wait(TimeSpan.FromSeconds(5));
        world.Steps.Resume();
        world.Settle();

        world.Require(CallsTo(world, "warehouse") == 1, "The order was published more than once.");
    });

    [Theory]
    [InlineData("?id=1")]
    [InlineData("")]
    public Task DeadLetter_ReplayedAfterALongOutage_Ships(string query) => Scenario.Run(world =>
    {
        var ann = world.Customer("Ann");
        var purchase = ann.NewPurchase();
        world.Network.Break(Service.Warehouse, Fault.RefusesConnections);
        ann.Buy(purchase);
        world.Skip(TimeSpan.FromHours(5), step: TimeSpan.FromMinutes(15));
        world.Require(world.IsDeadLettered($"{purchase.OrderId}"), "The order should be a dead letter by now.");

        Assert.Equal(404, ann.Await(ann.Start(HttpMethod.Post, "/admin/dead-letters/replay?id=2")).Status);
        var replay = ann.Await(ann.Start(HttpMethod.Post, $"/admin/dead-letters/replay{query}"));
        world.Wait(TimeSpan.FromSeconds(2));

        Assert.Equal(1, (int?)replay.Body?["replayed"]);
        world.RequireBooksBalance(Ledgers.All);
    });

    [Fact]
    public Task TwentyFailingOrders_DelayAGoodOne_ByLessThanFiveMinutes() => Scenario.ForEach(
        [Fault.Fails(500), Fault.StallsTheBody],
        (world, fault) =>
        {
            var (bob, ann) = (world.Customer("Bob"), world.Customer("Ann"));
            var good = ann.NewPurchase();
            world.Network.Break(Service.Warehouse, fault, containing: "Crash Lane");

            for (var i = 0; i < 20; i++)
                bob.Buy(bob.NewPurchase() with { Address = "7 Crash Lane" });
            ann.Buy(good);
            world.Scheduler.RunFor(TimeSpan.FromMinutes(5), until: () => world.HasShipped(good));

            world.Require(world.HasShipped(good), "Ann's order is stuck behind Bob's.");
        });

    [Fact]
    public Task PendingOrder_ThatThrows_DoesNotBlockTheNext() => Scenario.ForEachStep(world =>
    {
        var purchases = LeavePending(world, "Ann", "Bob");
        world.Steps.Inject(Mishap.DatabaseError, step => step is { Actor: "PendingOrders", IsChange: true }
            && world.Steps.All.Count(other => other is { Actor: "PendingOrders", Kind: StepKind.Call }) == 1);

        world.Scheduler.Leap(TimeSpan.FromMinutes(2));

        world.Require(purchases.Exists(world.IsPaid), "One failure ended the job's whole pass.");
        world.RequireBooksBalance(Ledgers.All);
    });

    [Fact]
    public Task Charge_ThatTheProviderRefuses_IsNotRetriedAndIsCanceledAfterTheQuietPeriod() => Scenario.Run(world =>
    {
        var ann = world.Customer("Ann");
        var purchase = ann.NewPurchase() with { Card = "invalid" };

        Assert.Equal(202, ann.Buy(purchase).Status);
        world.Scheduler.Leap(TimeSpan.FromMinutes(14));
        Assert.Equal("Pending", world.StatusOf(purchase));
        world.Scheduler.Leap(TimeSpan.FromMinutes(2));

        Assert.Equal("Canceled", world.StatusOf(purchase));
        Assert.Equal(424, ann.Buy(purchase).Status);
        Assert.Single(world.Network.Calls, call => call.Url.AbsolutePath == "/charges");
        Assert.Contains($"logs The charge for order {purchase.OrderId}", world.Story.ToString());
        world.RequireBooksBalance(Ledgers.All);
    });

    [Fact]
    public Task Charge_RefusedWhileAnEarlierAttemptIsOnItsWay_IsPaid() => Scenario.ForEachStep(world =>
    {
        var (ann, bob) = (world.Customer("Ann"), world.Customer("Bob"));
        var purchase = ann.NewPurchase() with { Card = "visa" };
        _ = (world.ServerA, world.ServerB);
        world.Steps.PauseBefore(step => step is { Actor: "Ann", Kind: StepKind.Call });
        var checkout = ann.StartBuying(purchase);
        world.Wait(TimeSpan.FromSeconds(1));

        world.Network.Break(Service.Payments, Fault.Fails(400), containing: "visa");
        world.Scheduler.Leap(TimeSpan.FromMinutes(2));
        Assert.Equal(201, bob.Buy(bob.NewPurchase() with { Card = "amex" }).Status);
        world.Network.HealAll();
        world.Steps.Resume();
        ann.Await(checkout);

        world.RequireBooksBalance(Ledgers.All);
        Assert.Equal("Paid", world.StatusOf(purchase));
    });

    [Fact]
    public Task Charge_RefusedAfterAnAttemptThatWorked_IsPaid() => Scenario.Run(world =>
    {
        var ann = world.Customer("Ann");
        world.Network.Break(Service.Payments, Fault.FailsAfterTheWork(400), times: 1);

        Assert.Equal(201, ann.Buy(ann.NewPurchase()).Status);

        world.RequireBooksBalance(Ledgers.All);
    });

    [Fact]
    public Task LastRetry_StillOnItsWayWhenRetriesEnd_IsNotCanceled() => Scenario.ForEachStep(world =>
    {
        LeavePending(world, "Ann");
        world.Steps.PauseBefore(step => step is { Actor: "PendingOrders", Kind: StepKind.Call, Server.Name: "A" });

        world.Scheduler.Leap(TimeSpan.FromHours(12) - TimeSpan.FromMinutes(1));
        world.Scheduler.Leap(TimeSpan.FromMinutes(10));
        _ = world.ServerB;

        world.RequireBooksBalance(Ledgers.All);
    });

    [Fact]
    public Task OrderId_ReusedForAnotherOrder_RevealsAndChangesNothing() => Scenario.Run(world =>
    {
        var (ann, bob) = (world.Customer("Ann"), world.Customer("Bob"));
        var first = ann.NewPurchase();
        ann.Buy(first);

        Assert.All(
            [first with { Customer = "Bob" }, first with { Quantity = 2 }, first with { Card = "other" }],
            other => Assert.Equal(
                "422: Another order has this ID. Use a new one.",
                bob.Await(bob.Start(HttpMethod.Post, "/orders", other)).ToString()));

        Assert.Single(world.Network.Outside.Charges);
        world.RequireBooksBalance(Ledgers.All);
    });

    // With a foreign key, MySQL deadlocks two checkouts that insert first. A repeat can also deadlock with a decline.
    [Fact]
    public Task Checkout_InBothTransactions_WritesTheProductFirstAndChargesInNeither() => Scenario.Run(world =>
    {
        var ann = world.Customer("Ann");

        ann.Buy(ann.NewPurchase() with { Card = "declined" });

        Assert.Equal(
            [
                "update Products (Stock = Stock - 1)", "insert into Orders", "commit",
                "call Payments with key #1",
                "update Products (Stock = Stock + 1)", "update Orders (Status = Declined)", "commit",
            ],
            world.Steps.All.Where(step => step is { Actor: "Ann", IsChange: true }).Select(step => step.Text));
    });

    [Fact]
    public Task Order_RepeatedAfterItTookTheLastCopy_IsStillPaid() => Scenario.Run(world =>
    {
        var ann = world.Customer("Ann");
        var purchase = ann.NewPurchase();
        world.SetStock(1);

        Assert.Equal([201, 201], [ann.Buy(purchase).Status, ann.Buy(purchase).Status]);

        world.RequireBooksBalance(Ledgers.All);
    });

    [Fact]
    public Task SoldOutOrder_RepeatedAfterACopyComesBack_IsStillRefused() => Scenario.Run(world =>
    {
        var ann = world.Customer("Ann");
        var purchase = ann.NewPurchase();
        world.SetStock(0);
        Assert.Equal(409, ann.Buy(purchase).Status);
        world.SetStock(1);

        Assert.Equal(409, ann.Buy(purchase).Status);

        Assert.Empty(world.Network.Outside.Charges);
        world.RequireBooksBalance(Ledgers.All);
        Assert.Empty(ann.Get("/customers/Ann/orders").Body!.AsArray());
    });

    [Fact]
    [Trait("Runs", "InFull")]
    public Task PriceChange_ThatCommitsAndThenTimesOut_StillChangesTheKey()
    {
        const string update = "p.PriceCents, priceCents));";
        var build = Variant.Repaired
            .Edit("ProductCatalog.cs", update, $"{update} throw new TimeoutException();")
            .Build("Sqlite");

        return Verdict.RunAsync(build, world =>
        {
            var ann = world.Customer("Ann");
            var maya = world.Customer("Maya");
            ann.Get("/products/1");

            var change = maya.Await(maya.Start(HttpMethod.Put, "/admin/products/1/price", new { PriceCents = 1500 }));

            Assert.Equal(500, change.Status);
            Assert.Equal(1500, (int?)ann.Get("/products/1").Body?["priceCents"]);
        });
    }

    [Fact]
    public Task Name_WithACurlyApostrophe_CanOrder() => Scenario.Run(world =>
    {
        var customer = world.Customer("O’Neil");

        Assert.Equal(201, customer.Buy(customer.NewPurchase() with { Card = "visa" }).Status);
    });

    [Fact]
    public Task Shutdown_DuringASlowCharge_FinishesThatOrderAndStartsNoOther() => Scenario.Run(world =>
    {
        var purchases = LeavePending(world, "Ann", "Bob");
        world.Network.Break(Service.Payments, Fault.Takes(TimeSpan.FromSeconds(5)));
        world.Scheduler.Leap(TimeSpan.FromMinutes(2));

        var stopped = world.ServerA.StopWorkers();
        Assert.False(stopped.IsCompleted);
        world.Wait(TimeSpan.FromSeconds(5));

        Assert.True(stopped.IsCompletedSuccessfully);
        Assert.Single(purchases, world.IsPaid);
        Assert.Single(world.Network.Outside.Charges);
    });

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task EnableRetryOnFailure_ACommitsResponseIsLost_KeepsTheBooks()
    {
        LabServers.Require();
        var build = Variant.Repaired
            .Edit("Databases.cs", "UseNpgsql(connection)", """
                UseNpgsql(connection, npgsql => npgsql.EnableRetryOnFailure(6, TimeSpan.Zero, null)).AddInterceptors(new LostCommits())
                """)
            .Add("""
                class LostCommits : Microsoft.EntityFrameworkCore.Diagnostics.DbTransactionInterceptor
                {
                    readonly HashSet<DbContextId> _hit = [];
                    public override async Task TransactionCommittedAsync(
                        System.Data.Common.DbTransaction transaction,
                        Microsoft.EntityFrameworkCore.Diagnostics.TransactionEndEventData data, CancellationToken token)
                    {
                        // The first commit of each request and job fails, but not the schema's or Zoe's.
                        var isZoe = data.Context!.ChangeTracker.Entries<Order>().Any(order => order.Entity.Customer == "Zoe");
                        if (data.Context.ChangeTracker.Entries().Any() && _hit.Add(data.Context.ContextId) && !isZoe)
                            throw new Npgsql.NpgsqlException("Lost", new System.IO.IOException());
                    }
                }
                """)
            .Build("Postgres");

        await Verdict.RunAsync(build, world =>
        {
            var (ann, bob) = (world.Customer("Ann"), world.Customer("Bob"));

            Assert.Equal(202, ann.Buy(ann.NewPurchase()).Status);
            Assert.Equal(202, bob.Buy(bob.NewPurchase() with { Card = "declined" }).Status);
            world.Settle();

            Assert.Single(world.Network.Outside.Charges);
            world.RequireBooksBalance(Ledgers.All);
        });
    }

    private static int CallsTo(World world, string service) =>
        world.Network.Calls.Count(call => call.Url.Host == $"{service}.example");

    // A 403 isn't retried, so no time passes.
    private static List<Purchase> LeavePending(World world, params string[] names)
    {
        world.Network.Break(Service.Payments, Fault.Fails(403));
        foreach (var customer in names.Select(world.Customer))
            Assert.Equal(202, customer.Buy(customer.NewPurchase()).Status);
        world.Network.HealAll();
        return [.. world.Purchases];
    }
}
