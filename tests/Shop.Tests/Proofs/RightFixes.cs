using static Shop.Tests.Proofs.Variant;

namespace Shop.Tests.Proofs;

/// <summary>Correct fixes. Each is made to the broken shop, which shows that its ticket needs no other.</summary>
internal static class RightFixes
{
    public const string SendCharge = "using var response = await http.SendAsync(request);";
    public const string Reserve = "var product = (await db.Products.FindAsync(order.ProductId))!;";
    public const string AwardPoints = "db.Points.Add(PointsEntry.For(order));";
    public const string Abandon = "await queue.AbandonAsync(message);";
    public const string Invalidate = """await cache.RemoveAsync($"product:{id}");""";
    public const string StandardHandler = ".AddStandardResilienceHandler();";
    public const string ShortTimeout = "http.Timeout = TimeSpan.FromMilliseconds(500);";
    public const string Publish = "await queue.PublishAsync(OrderPaid.From(order).ToJson());";
    public const string DeleteFromOutbox = "await db.Outbox.Where(m => m.Id == message.Id).ExecuteDeleteAsync();";

    public const string ConditionalUpdate = """
        var isReserved = await db.Products.Where(p => p.Id == order.ProductId && p.Stock >= order.Quantity)
            .ExecuteUpdateAsync(s => s.SetProperty(p => p.Stock, p => p.Stock - order.Quantity)) == 1;
        """;

    public const string Release = """
        await db.Products.Where(p => p.Id == order.ProductId)
            .ExecuteUpdateAsync(s => s.SetProperty(p => p.Stock, p => p.Stock + order.Quantity));
        """;

    public static (int Ticket, string Name, Func<Variant> Make)[] All =>
    [
        (1, "the order ID as the key", () => WithKey("order.Id.ToString()")),
        (1, "insert the order first and never retry", () => Broken
            .Edit("PaymentSetup.cs", StandardHandler, ".AddStandardResilienceHandler().Configure(NoRetries.Apply);")
            .Add("""
                static class NoRetries
                {
                    public static void Apply(HttpStandardResilienceOptions o) => o.Retry.ShouldHandle = _ => new(false);
                }
                """)
            .Edit("Checkout.cs", "db.Orders.Add(order);", "")
            .Edit("Checkout.cs", "order.Status = await", "db.Orders.Add(order); await db.SaveChangesAsync(); order.Status = await")),
        (2, "pending unless declined", () => WithOtherResponses("OrderStatus.Pending")),
        (2, "throw unless declined", () => WithOtherResponses("throw new HttpRequestException()")),
        (3, "a conditional update", () => WithReservation(ConditionalUpdate)),
        (3, "hint 3: reserve and insert in one transaction", () => Broken
            .Edit("Checkout.cs", Reserve, "await db.SaveChangesAsync();", $$"""
                await using (var transaction = await db.Database.BeginTransactionAsync())
                {
                    {{ConditionalUpdate}}
                    if (!isReserved) { order.Status = OrderStatus.SoldOut; return order; }
                    db.Orders.Add(order);
                    await db.SaveChangesAsync();
                    await transaction.CommitAsync();
                }
                order.Status = await payments.ChargeAsync(order);
                if (order.Status == OrderStatus.Declined) {{Release}}
                await db.SaveChangesAsync();
                """)),
        (3, "a concurrency token, retried with a clean context", () => WithTokenRetry("db.ChangeTracker.Clear();")),
        (3, "synchronous calls in a transaction", () => WithReservation("""
            using var transaction = db.Database.BeginTransaction();
            _ = db.Products.Find(order.ProductId);
            var isReserved = db.Products.Where(p => p.Id == order.ProductId && p.Stock >= order.Quantity)
                .ExecuteUpdate(s => s.SetProperty(p => p.Stock, p => p.Stock - order.Quantity)) == 1;
            transaction.Commit();
            """)),
        (4, "record first, charge again with a key, and then reconcile", () =>
            RecordFirst(Broken.WithRepaired("PaymentClient.cs"), "payments.ChargeAsync")
                .WithRepaired("PendingOrders.cs", "Order.cs")
                .Edit("PaymentClient.cs", "await CheckRefusalAsync(order)", "await ReconcileAsync(order)")),
        (4, "record first, cancel what has no charge, and refund late charges", () => WithCancellation()
            .Edit("PendingOrders.cs", "o.Status == OrderStatus.Pending", "o.Status != OrderStatus.Paid")
            .Edit("PaymentClient.cs", "FindAsync(Order order) =>", """
                FindAsync(Order order) => order.Status == OrderStatus.Declined
                    && await http.PostAsync($"charges/{order.Id}/refund", null) is not null ? OrderStatus.Declined :
                """)),
        (4, "pass the request's token, and leave the rest to the job", () => WithRequestToken(Repaired)),
        (5, "an outbox", WithOutbox),
        (5, "insert into the queue's table", () => Broken
            .Edit("Checkout.cs", Publish, "{ }")
            .Edit("Checkout.cs", "db.Orders.Add(order);", """
                db.Orders.Add(order);
                if (order.Status == OrderStatus.Paid)
                    db.Queue.Add(new() { Body = OrderPaid.From(order).ToJson(), HeadersJson = "null" });
                """)),
        (6, "an inbox", WithInbox),
        (6, "a unique order ID in the ledger", () => WithLedgerCheck()
            .Edit("PointsEntry.cs", "public sealed class", "[Index(nameof(OrderId), IsUnique = true)] public sealed class")),
        (7, "backoff and a delivery limit", () => Broken.WithRepaired("OrderConsumer.cs", "WarehouseClient.cs")),
        (7, "a hundred deliveries in eight hours", () => WithWarehouseTimeout().Edit("OrderConsumer.cs", Abandon, """
            if (message.Deliveries >= 100) await queue.DeadLetterAsync(message, error.Message);
            else await queue.AbandonAsync(message, TimeSpan.FromSeconds(Math.Min(300, Math.Pow(2, message.Deliveries))));
            """)),
        (7, "dead-letter rejections at once", () => WithWarehouseTimeout().Edit("OrderConsumer.cs", Abandon, """
            if (error is HttpRequestException { StatusCode: System.Net.HttpStatusCode.UnprocessableEntity } || message.Deliveries > 20)
                await queue.DeadLetterAsync(message, error.Message);
            else
                await queue.AbandonAsync(message, TimeSpan.FromMinutes(1));
            """)),
        (8, "HybridCache", () => Broken.WithRepaired("Bestsellers.cs")),
        (8, "a lock around the cache", WithCacheLock),
        (8, "a static field", () => Broken.Edit("Bestsellers.cs", "IMemoryCache cache)", "});", """
            TimeProvider clock)
            {
                static readonly SemaphoreSlim Gate = new(1);
                static (int[] List, DateTimeOffset Expires) Cached;
                public async Task<int[]> GetAsync()
                {
                    await Gate.WaitAsync();
                    try
                    {
                        await using var db = replica.CreateDbContext();
                        if (clock.GetUtcNow() >= Cached.Expires)
                            Cached = (await db.Orders.TopProductIds().ToArrayAsync(), clock.GetUtcNow().AddMinutes(1));
                        return Cached.List;
                    }
                    finally { Gate.Release(); }
                }
            """)),
        (8, "the output cache, which no visitor can cancel", () => Broken
            .Edit("Bestsellers.cs", "TimeSpan.FromMinutes(1)", "TimeSpan.FromTicks(1)")
            .Edit("Program.cs", "services.AddHybridCache();", "services.AddHybridCache(); services.AddOutputCache();")
            .Edit("Program.cs", "app.MapCatalog();", """
                app.Use((http, next) =>
                {
                    if (http.Request.Path == "/bestsellers") http.RequestAborted = CancellationToken.None;
                    return next(http);
                });
                app.UseOutputCache();
                app.MapCatalog();
                """)
            .Edit("CatalogEndpoints.cs", "bestsellers.GetAsync())", "bestsellers.GetAsync()).CacheOutput()")),
        (8, "a shared task that no visitor can cancel", () => WithSharedTask("CancellationToken.None", "IsFaulted")),
        (9, "a version in the key", () => Broken.WithRepaired("ProductCatalog.cs")),
        (9, "one lock for loading and invalidating", WithCatalogLock),
        (10, "HttpClient.Timeout and a fallback", () => Broken.WithRepaired("RecommendationsClient.cs")),
        (10, "CancelAfter, which uses a real timer", () => Broken.WithRepaired("RecommendationsClient.cs")
            .Edit("RecommendationsClient.cs", ShortTimeout, "")
            .Edit("RecommendationsClient.cs", "return await", "?? [];", """
                using var timeout = new CancellationTokenSource(300);
                return await http.GetFromJsonAsync<string[]>(path, timeout.Token) ?? [];
                """)),
        (11, "a cookie per order", () => Broken.WithRepaired("OrderEndpoints.cs", "OrderHistory.cs")),
        (11, "the primary for an hour after an order", () => WithStickyPrimary("MaxAge = TimeSpan.FromHours(1)")),
        (11, "the same, by the system's clock", () => WithStickyPrimary("Expires = DateTimeOffset.UtcNow.AddHours(1)")),
        (12, "traceparent in a header", () => WithTraceHeader().WithRepaired("OrderConsumer.cs")),
        (12, "a span link", () => WithTraceHeader().Edit("OrderConsumer.cs", "ActivityKind.Consumer);", """
            ActivityKind.Consumer, parentContext: default,
            links: [new(ActivityContext.Parse(message.GetHeader("traceparent")!, null))]);
            """)),
    ];

    public static Variant WithKey(string key) =>
        Broken.Edit("PaymentClient.cs", SendCharge, $"""request.Headers.Add("Idempotency-Key", {key}); {SendCharge}""");

    public static Variant WithOtherResponses(string status) => Broken.Edit(
        "PaymentClient.cs", ": OrderStatus.Declined;", $": (int)response.StatusCode == 402 ? OrderStatus.Declined : {status};");

    /// <summary>Reserves before charging, with code that sets isReserved, and releases the stock after a decline.</summary>
    public static Variant WithReservationPerClick(string code) => Broken
        .Edit("Checkout.cs", Reserve, "if (product.Stock < order.Quantity)", $"{code}\nif (!isReserved)")
        .Edit("Checkout.cs", "if (order.Status == OrderStatus.Paid)\n            product", "Quantity;", $"""
            if (order.Status == OrderStatus.Declined) {Release}
            """);

    /// <summary>The same, but a click that finds the order already saved gives its copies back.</summary>
    public static Variant WithReservation(string code) => WithReservationPerClick(code)
        .Edit("Checkout.cs", "db.Orders.Add(order);", "SaveChangesAsync();", $$"""
            db.Orders.Add(order);
            try { await db.SaveChangesAsync(); }
            catch (DbUpdateException) when (order.Status == OrderStatus.Paid) { {{Release}} throw; }
            """);

    public static Variant WithTokenRetry(string afterConflict) => WithReservation($$"""
        var isReserved = false;
        for (var attempt = 0; attempt < 5 && !isReserved; attempt++)
        {
            var product = await db.Products.SingleAsync(p => p.Id == order.ProductId);
            if (product.Stock < order.Quantity) break;
            product.Stock -= order.Quantity;
            try { await db.SaveChangesAsync(); isReserved = true; }
            catch (DbUpdateConcurrencyException) { {{afterConflict}} }
        }
        """).Edit("Product.cs", "public int Stock", "[System.ComponentModel.DataAnnotations.ConcurrencyCheck] public int Stock");

    public static Variant WithSerializableRetry(string beforeAttempt) => WithReservation($$"""
        var isReserved = await db.Database.CreateExecutionStrategy().ExecuteAsync(async () =>
        {
            {{beforeAttempt}}
            await using var transaction = await db.Database.BeginTransactionAsync(IsolationLevel.Serializable);
            var product = await db.Products.SingleAsync(p => p.Id == order.ProductId);
            if (product.Stock < order.Quantity) return false;
            product.Stock -= order.Quantity;
            await db.SaveChangesAsync();
            await transaction.CommitAsync();
            return true;
        });
        """).Edit("Databases.cs", "UseNpgsql(connection)", "UseNpgsql(connection, npgsql => npgsql.EnableRetryOnFailure())");

    public static Variant RecordFirst(Variant shop, string findOutcome) => shop.WithRepaired("PendingOrders.cs", "PaymentSetup.cs")
        .Edit("PendingOrders.cs", "var refusedAt =", "ReconcileAsync(order));", "await checkout.PayAsync(order);")
        .Edit("Workers.cs", "<OrderConsumer>();", "<OrderConsumer>().AddHostedService<PendingOrders>();")
        .Edit("Checkout.cs", "order.Status = await", "ToJson());\n        return order;", $$"""
                db.Orders.Add(order);
                await db.SaveChangesAsync();
                return await SettleAsync(order, await payments.ChargeAsync(order));
            }
            public async Task PayAsync(Order order) => await SettleAsync(order, await {{findOutcome}}(order));
            public async Task<Order> SettleAsync(Order order, OrderStatus status)
            {
                await using var transaction = await db.Database.BeginTransactionAsync();
                var isFirst = await db.Orders.Where(o => o.Id == order.Id && o.Status == OrderStatus.Pending)
                    .ExecuteUpdateAsync(s => s.SetProperty(o => o.Status, status)) == 1;
                if (isFirst && status == OrderStatus.Paid)
                    await db.Products.Where(p => p.Id == order.ProductId)
                        .ExecuteUpdateAsync(s => s.SetProperty(p => p.Stock, p => p.Stock - order.Quantity));
                await transaction.CommitAsync();
                order.Status = status;
                if (isFirst && status == OrderStatus.Paid)
                    {{Publish}}
                return order;
            """);

    public static Variant WithCancellation() => RecordFirst(Broken, "payments.FindAsync")
        .Edit("PaymentClient.cs", "/// <summary>Charges", """
            public async Task<OrderStatus> FindAsync(Order order) =>
                (await http.GetAsync($"charges/{order.Id}")).IsSuccessStatusCode ? OrderStatus.Paid : OrderStatus.Declined;
            /// <summary>Charges
            """);

    public static Variant WithCacheLock() => Broken
        .Edit("Bestsellers.cs", "public async Task<int[]?> GetAsync() =>", """
            static readonly SemaphoreSlim Gate = new(1);
            public async Task<int[]?> GetAsync()
            {
                await Gate.WaitAsync();
                try { return await GetUnlockedAsync(); } finally { Gate.Release(); }
            }
            async Task<int[]?> GetUnlockedAsync() =>
            """);

    public static Variant WithCatalogLock() => Broken
        .Edit("ProductCatalog.cs", Invalidate, $"await _gate.WaitAsync(); {Invalidate} _gate.Release();")
        .Edit("ProductCatalog.cs", "public ValueTask<ProductDetails?> FindAsync(", """
            readonly SemaphoreSlim _gate = new(1);
            public async Task<ProductDetails?> FindAsync(int id, CancellationToken cancellationToken)
            {
                await _gate.WaitAsync();
                try { return await FindUnlockedAsync(id, default); } finally { _gate.Release(); }
            }
            ValueTask<ProductDetails?> FindUnlockedAsync(
            """);

    /// <summary>Caches the query's task, and evicts it if it ends in the given state.</summary>
    public static Variant WithSharedTask(string queryToken, string evictedIf) => Broken
        .Edit("CatalogEndpoints.cs", "bestsellers) => bestsellers.GetAsync()", "list, CancellationToken aborted) => list.GetAsync(aborted)")
        .Edit("Bestsellers.cs", "public async Task<int[]?> GetAsync()", "});", $$"""
            public async Task<int[]> GetAsync(CancellationToken aborted)
            {
                Lazy<Task<int[]>> load;
                lock (cache)
                    load = cache.Get<Lazy<Task<int[]>>>("list")
                        ?? cache.Set("list", new Lazy<Task<int[]>>(() => LoadAsync({{queryToken}})), TimeSpan.FromMinutes(1));
                try { return await load.Value.WaitAsync(aborted); }
                catch when (load.Value.{{evictedIf}}) { cache.Remove("list"); throw; }
            }
            async Task<int[]> LoadAsync(CancellationToken token)
            {
                await using var db = replica.CreateDbContext();
                return await db.Orders.TopProductIds().ToArrayAsync(token);
            }
            """);

    /// <summary>Gives the checkout the request's token, which it passes to the provider's call.</summary>
    public static Variant WithRequestToken(Variant shop) => shop
        .Edit("Program.cs", "services.AddWorkers();", "services.AddWorkers(); services.AddHttpContextAccessor();")
        .Edit("PaymentClient.cs", "(HttpClient http)", "(HttpClient http, IHttpContextAccessor web)")
        .Edit("PaymentClient.cs", "SendAsync(request)", "SendAsync(request, web.HttpContext?.RequestAborted ?? default)");

    public static Variant WithOutbox() => WithInboxAndOutboxTables()
        .Edit("Workers.cs", "<OrderConsumer>();", "<OrderConsumer>().AddHostedService<OutboxRelay>();")
        .Edit("Checkout.cs", Publish, "{ }")
        .Edit("Checkout.cs", "db.Orders.Add(order);", """
            db.Orders.Add(order);
            if (order.Status == OrderStatus.Paid) db.Outbox.Add(OutboxMessage.For(OrderPaid.From(order)));
            """);

    public static Variant WithRelayInATransaction(string query) => Repaired
        .Edit("Outbox.cs", "if (await unclaimed.OrderBy(m => m.Id)", $"await using var transaction = await db.Database.BeginTransactionAsync(); if (await {query}")
        .Edit("Outbox.cs", DeleteFromOutbox, $"{DeleteFromOutbox} await transaction.CommitAsync();");

    public static Variant WithWarehouseTimeout() => Broken.Edit("WarehouseClient.cs", StandardHandler, """
        .AddStandardResilienceHandler().Services.AddHttpClient<WarehouseClient>(http => http.Timeout = TimeSpan.FromSeconds(35));
        """);

    public static Variant WithInbox() => Broken.WithRepaired("ShopSchema.cs", "Outbox.cs", "Fulfillment.cs", "DuplicateKeys.cs");

    public static Variant WithLedgerCheck() => Broken
        .Edit("PointsEntry.cs", "public int Points", "public Guid OrderId { get; set; } public int Points")
        .Edit("PointsEntry.cs", "new() {", "new() { OrderId = order.OrderId,")
        .Edit("Fulfillment.cs", AwardPoints, $"if (await db.Points.AnyAsync(p => p.OrderId == order.OrderId)) return; {AwardPoints}");

    public static Variant WithStickyPrimary(string expiry) => Broken.WithRepaired("OrderEndpoints.cs", "OrderHistory.cs")
        .Edit("OrderEndpoints.cs", "MaxAge = TimeSpan.FromHours(12)", expiry)
        .Edit("OrderHistory.cs", "var orders =", "(primary, customer);", "return await ListAsync(recentOrderIds is [] ? replica : primary, customer);");

    private static Variant WithInboxAndOutboxTables() =>
        Broken.WithRepaired("ShopSchema.cs", "Outbox.cs").Add("[PrimaryKey(\"OrderId\")] public record InboxEntry(Guid OrderId);");

    private static Variant WithTraceHeader() => Broken.Edit(
        "Checkout.cs", ".ToJson());", """.ToJson(), new Dictionary<string, string?> { ["traceparent"] = Activity.Current?.Id });""");
}
