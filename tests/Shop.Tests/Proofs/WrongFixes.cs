using static Shop.Tests.Proofs.RightFixes;
using static Shop.Tests.Proofs.Variant;

namespace Shop.Tests.Proofs;

/// <summary>Tempting fixes that don't work, each with a phrase from the failure that it should get.</summary>
internal static class WrongFixes
{
    public const string ReadModifyWrite = """
        var product = await db.Products.SingleAsync(p => p.Id == order.ProductId);
        var isReserved = product.Stock >= order.Quantity;
        if (isReserved) product.Stock -= order.Quantity;
        await db.SaveChangesAsync();
        """;

    private const string IsDuplicate = "error.IsDuplicateKey<InboxEntry>(db)";

    public static (int Ticket, string Name, string Failure, Func<Variant> Make)[] All =>
    [
        (1, "a new key per attempt", "charged 2 times", () => Broken
            .Edit("Program.cs", "services.AddWorkers();", """
                services.AddWorkers();
                services.AddHttpClient<PaymentClient>().AddHttpMessageHandler(() => new NewKey());
                """)
            .Add("""
                class NewKey : DelegatingHandler
                {
                    protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken token)
                    {
                        request.Headers.Remove("Idempotency-Key");
                        request.Headers.Add("Idempotency-Key", Guid.NewGuid().ToString());
                        return base.SendAsync(request, token);
                    }
                }
                """)),
        (1, "a new key per call", "different idempotency keys", () => WithKey("Guid.NewGuid().ToString()")),
        (1, "the customer and product as the key", "two separate orders", () => WithKey("order.Customer + order.ProductId")),
        (1, "the order and its total as the key", "different idempotency keys", () => WithKey("order.Id.ToString() + order.TotalCents")),
        (1, "no retries", "charged 2 times", () => Broken.Edit("PaymentSetup.cs", StandardHandler, ";")),
        (2, "assume that it was paid", "wasn't charged", () => WithOtherResponses("OrderStatus.Paid")),
        (2, "every 4xx is a decline", "nobody tried it", () =>
            WithOtherResponses("(int)response.StatusCode < 500 ? OrderStatus.Declined : OrderStatus.Pending")),
        (2, "nothing is a decline", "didn't get a 402", () =>
            Broken.Edit("PaymentClient.cs", "OrderStatus.Declined", "OrderStatus.Pending")),
        (2, "a timeout is a decline", "it was charged", () => Repaired.Edit("Checkout.cs", "catch (Exception", """
            catch (TaskCanceledException) { await SettleAsync(order, OrderStatus.Declined); } catch (Exception
            """)),
        (2, "a refused connection means no charge", "canceled, but her card was charged", WithRefusalAsNoCharge),
        (2, "every 4xx but 429 is a decline", "it was charged", () =>
            WithOtherResponses("(int)response.StatusCode is < 500 and not 429 ? OrderStatus.Declined : OrderStatus.Pending")),
        (2, "an invalid card is a decline", "request invalid", () =>
            WithOtherResponses("(int)response.StatusCode == 400 ? OrderStatus.Declined : OrderStatus.Pending")),
        (2, "ask, and decline if there's no charge", "nobody tried it", () => WithOtherResponses("""
            (int)(await http.GetAsync($"charges/{order.Id}")).StatusCode == 404 ? OrderStatus.Declined : OrderStatus.Pending
            """)),
        (2, "a failed lookup means no charge", "canceled, but her card was charged", () =>
            Repaired.Edit("PaymentClient.cs", "HttpStatusCode.NotFound when", "=>", ">= HttpStatusCode.NotFound =>")),
        (2, "a 409 means that it was paid", "hasn't decided yet", () =>
            WithOtherResponses("(int)response.StatusCode == 409 ? OrderStatus.Paid : throw new HttpRequestException()")
                .Edit("PaymentClient.cs", SendCharge, $"""request.Headers.Add("Idempotency-Key", order.Id.ToString()); {SendCharge}""")),
        (3, "an in-process lock", "sold 3", () => WithReservation($"await Gate.One.WaitAsync(); {ReadModifyWrite} Gate.One.Release();")
            .Add("static class Gate { public static readonly SemaphoreSlim One = new(1); }")),
        (3, "a transaction", "sold 3", WithTransaction),
        (3, "a concurrency token, retried with a dirty context", "but it sold 2", () => WithTokenRetry("")),
        (3, "an atomic decrement without a condition", "sold 3", () => Broken.Edit("Checkout.cs", "product.Stock -= order.Quantity;", """
            await db.Products.Where(p => p.Id == product.Id).ExecuteUpdateAsync(s => s.SetProperty(p => p.Stock, p => p.Stock - 1));
            """)),
        (3, "a concurrency token after the charge", "charged for 3", () => Broken
            .Edit("Product.cs", "public int Stock", "[System.ComponentModel.DataAnnotations.ConcurrencyCheck] public int Stock")),
        (3, "never release a reservation", "its stock is 0", () => Repaired.Edit("Checkout.cs", "await ReleaseStockAsync(order);", "{ }")),
        (3, "release by writing a stock that was read earlier", "its stock is 4", () => Repaired
            .Edit("Checkout.cs", "await ReleaseStockAsync(order);", "(await db.Products.SingleAsync(p => p.Id == 1)).Stock = _stock + order.Quantity;")
            .Edit("Checkout.cs", "await PayAsync", "_stock = (await db.Products.SingleAsync(p => p.Id == 1)).Stock; await PayAsync")
            .Edit("Checkout.cs", "/// <summary>Takes", "int _stock;\n/// <summary>Takes")),
        (3, "a decline returns one copy", "had 4 copies and sold 2, but its stock is 1", () =>
            Repaired.Edit("Checkout.cs", "p.Stock + order.Quantity", "p.Stock + 1")),
        (3, "any stock is enough", "had 3 copies and sold 4", () =>
            Repaired.Edit("Checkout.cs", "p.Stock >= order.Quantity", "p.Stock > 0")),
        (3, "take first, and give back if that was too many", "was turned away", () => WithReservation($"""
            {ConditionalUpdate.Replace("p.Stock >= order.Quantity", "p.Stock > 0")}
            var isOverdrawn = isReserved && await db.Products.AnyAsync(p => p.Id == order.ProductId && p.Stock < 0);
            if (isOverdrawn) {Release}
            isReserved &= !isOverdrawn;
            """)),
        (3, "reserve for every click", "had 5 copies and sold 2, but its stock is 1", () =>
            WithReservationPerClick(ConditionalUpdate)),
        (3, "stop when the customer leaves", "sold 0, but its stock is 3", () => WithRequestToken(WithReservation(ConditionalUpdate))),
        (3, "release in a finally block", "charged both Ann and Bob", () => WithReservation(ConditionalUpdate)
            .Edit("Checkout.cs", "order.Status = await", "if (order.Status == OrderStatus.Declined)", """
                try { order.Status = await payments.ChargeAsync(order); }
                finally { if (order.Status != OrderStatus.Paid)
                """)
            .Edit("Checkout.cs", "db.Orders.Add(order);", "} db.Orders.Add(order);")),
        (3, "release whatever isn't paid", "charged both Ann and Bob", () => WithReservation(ConditionalUpdate)
            .Edit("Checkout.cs", "order.Status == OrderStatus.Declined", "order.Status != OrderStatus.Paid")
            .WithRepaired("PaymentClient.cs")
            .Edit("PaymentClient.cs", "// A retry can't help.", "\nHttpStatusCode.BadGateway => OrderStatus.Pending,")),
        (4, "refund in a catch block", "no record of her order", () => Broken
            .Edit("PaymentClient.cs", "/// <summary>Charges", """
                public Task RefundAsync(Order order) => http.PostAsync($"charges/{order.Id}/refund", null);
                /// <summary>Charges
                """)
            .Edit("Checkout.cs", "await db.SaveChangesAsync();", """
                try { await db.SaveChangesAsync(); } catch { await payments.RefundAsync(order); throw; }
                """)),
        (4, "a refused connection means no charge", "status is Canceled", WithRefusalAsNoCharge),
        (4, "record first and never finish", "still pending", () =>
            Repaired.Edit("Workers.cs", "services.AddHostedService<PendingOrders>();", "")),
        (4, "charge again without a key", "charged 2 times", () => RecordFirst(Broken, "payments.ChargeAsync")),
        (4, "cancel whatever is pending", "status is Declined", () => RecordFirst(Broken, "Give.UpAsync")
            .Add("static class Give { public static async Task<OrderStatus> UpAsync(Order order) => OrderStatus.Declined; }")),
        (4, "cancel what has no charge yet", "status is Declined", WithCancellation),
        (4, "finish without checking the status", "its stock is 102", () =>
            Repaired.Edit("Checkout.cs", " && o.Status == OrderStatus.Pending", "")),
        (4, "give up after ten minutes", "status is Declined", () => Repaired.Edit("PendingOrders.cs", "if (now < retriesEnd)", """
            if (now > order.PlacedAt.AddMinutes(10)) await checkout.SettleAsync(order, OrderStatus.Declined);
            else if (now < retriesEnd)
            """)),
        (4, "retry for as long as it takes", "had forgotten", () => Repaired.Edit("PendingOrders.cs", "FromHours(12)", "FromDays(99)")),
        (4, "no limit on the body", "set it after that", () => Repaired.WithBroken("PaymentSetup.cs")),
        (4, "a job on the real clock", "TimeProvider", () => Repaired
            .Edit("PendingOrders.cs", "return false;", "await Task.Delay(TimeSpan.FromMinutes(10)); return true;")),
        (4, "ask, and then charge without a key", "charged 2 times", () => Repaired
            .Edit("PaymentClient.cs", """request.Headers.Add("Idempotency-Key", order.Id.ToString());""", "")
            .Edit("PaymentSetup.cs", "Handler();", "Handler(o => o.Retry.DisableForUnsafeHttpMethods());")
            .Edit("PendingOrders.cs", "if (now < retriesEnd)", """
                if (await payments.ReconcileAsync(order) == OrderStatus.Paid) await checkout.SettleAsync(order, OrderStatus.Paid);
                else if (now < retriesEnd)
                """)),
        (4, "retry an invalid card", "still pending", () =>
            Repaired.Edit("PaymentClient.cs", "HttpStatusCode.BadRequest => await CheckRefusalAsync(order),", "")),
        (4, "one bad order stops the job", "stuck behind another", () =>
            Repaired.Edit("PendingOrders.cs", """Logger.LogError(error, "Order {OrderId} is still pending", order.Id);""", "throw;")),
        (4, "the key in the client's default headers", "charged 2 times", () =>
            Repaired.Edit("PaymentClient.cs", "request.Headers.Add", "http.DefaultRequestHeaders.Add")),
        (4, "a canceled order keeps its copies", "its stock is 98", () =>
            Repaired.Edit("Checkout.cs", "status != OrderStatus.Paid", "status == OrderStatus.Declined")),
        (4, "cancel the order of a customer who leaves", "status is Canceled", () => WithRequestToken(Repaired)
            .Edit("Checkout.cs", "catch (Exception", """
                catch (OperationCanceledException e) when (e.InnerException is not TimeoutException)
                {
                    await SettleAsync(order, OrderStatus.Canceled);
                }
                catch (Exception
                """)),
        (4, "only the checkout announces an order", "never heard of it", () => Repaired
            .Edit("Checkout.cs", "db.Outbox.Add(", "if (_isCheckout) db.Outbox.Add(")
            .Edit("Checkout.cs", "await ReserveAsync", "_isCheckout = true; await ReserveAsync")
            .Edit("Checkout.cs", "/// <summary>Takes", "bool _isCheckout;\n/// <summary>Takes")),
        (4, "a job that claims an order forever", "still pending", () => Repaired
            .Edit("Order.cs", "public DateTime PlacedAt", "public bool IsClaimed { get; set; } public DateTime PlacedAt")
            .Edit("PendingOrders.cs", "await FinishAsync(order, services);", """
                var row = services.GetRequiredService<ShopDb>().Orders.Where(o => o.Id == order.Id);
                if (await row.Where(o => !o.IsClaimed).ExecuteUpdateAsync(s => s.SetProperty(o => o.IsClaimed, true)) == 0) continue;
                try { await FinishAsync(order, services); }
                finally { await row.ExecuteUpdateAsync(s => s.SetProperty(o => o.IsClaimed, false)); }
                """)),
        (5, "empty the whole outbox", "never heard of it", () =>
            WithOutbox().Edit("Outbox.cs", DeleteFromOutbox, "await db.Outbox.ExecuteDeleteAsync();")),
        (5, "publish before saving", "no paid order", () => Broken
            .Edit("Checkout.cs", Publish, "{ }")
            .Edit("Checkout.cs", "db.Orders.Add(order);", $"if (order.Status == OrderStatus.Paid) {Publish} db.Orders.Add(order);")),
        (5, "retry the publish", "never heard of it", () =>
            Broken.Edit("Checkout.cs", Publish, $"while (true) try {{ {Publish} break; }} catch {{ }}")),
        (5, "delete from the outbox before publishing", "never heard of it", () => WithOutbox()
            .Edit("Outbox.cs", "var headers =", "await db.Outbox.Where(m => m.Id == message.Id).ExecuteDeleteAsync(); var headers =")),
        (6, "remember orders in memory", "She has 40", () => Broken
            .Edit("Fulfillment.cs", AwardPoints, $"if (!Seen.Orders.GetOrCreateValue(warehouse.Key).Add(order.OrderId)) return; {AwardPoints}")
            .Edit("WarehouseClient.cs", "WarehouseClient(HttpClient http)\n{", "WarehouseClient(HttpClient http, TimeProvider clock) { public object Key => clock;")
            .Add("static class Seen { public static System.Runtime.CompilerServices.ConditionalWeakTable<object, HashSet<Guid>> Orders = []; }")),
        (6, "check before inserting", "She has 40", WithLedgerCheck),
        (6, "acknowledge before handling", "She has 0", () =>
            Broken.Edit("OrderConsumer.cs", "var fulfillment =", "await queue.CompleteAsync(message); var fulfillment =")),
        (6, "save the inbox row separately", "She has 0", () => WithInbox().Edit("Fulfillment.cs", AwardPoints, $$"""
            try { await db.SaveChangesAsync(); } catch (DbUpdateException) { return; }
            {{AwardPoints}}
            """)),
        (6, "let the duplicate key throw", "keeps coming back", () => WithInbox().Edit("Fulfillment.cs", IsDuplicate, "false")),
        (6, "every failed save is a duplicate", "She has 0", () => WithInbox().Edit("Fulfillment.cs", IsDuplicate, "true")),
        (6, "one context for all messages", "Zoe spent 15 EUR", () => WithInbox()
            .Edit("Program.cs", "AddScoped<Fulfillment>()", """
                AddSingleton(root => new Fulfillment(
                    root.GetRequiredService<IDbContextFactory<ShopDb>>().CreateDbContext(), root.GetRequiredService<WarehouseClient>()))
                """)
            .Edit("Fulfillment.cs", "db.Inbox.Add(new InboxEntry(order.OrderId));", """
                if (await db.Inbox.AnyAsync(entry => entry.OrderId == order.OrderId)) return;
                if (db.Inbox.Local.FindEntry(order.OrderId) is not null) { await db.SaveChangesAsync(); return; }
                db.Inbox.Add(new InboxEntry(order.OrderId));
                """)),
        (6, "remember only the latest order", "should have 60", () => WithInbox().Edit("Fulfillment.cs", "db.Inbox.Add(", """
            await using var transaction = await db.Database.BeginTransactionAsync();
            await db.Inbox.Where(entry => entry.OrderId != order.OrderId).ExecuteDeleteAsync();
            db.Inbox.Add(
            """).Edit("Fulfillment.cs", "await db.SaveChangesAsync();", "await db.SaveChangesAsync(); await transaction.CommitAsync();")),
        (7, "a refused connection is permanent", "never shipped", () =>
            Repaired.Edit("OrderConsumer.cs", "HttpStatusCode.UnprocessableEntity", "HttpStatusCode.UnprocessableEntity or null")),
        (7, "drop what fails", "can't find it", () => Broken.Edit("OrderConsumer.cs", Abandon, "await queue.CompleteAsync(message);")),
        (7, "back off forever", "can't find it", () =>
            Broken.Edit("OrderConsumer.cs", Abandon, "await queue.AbandonAsync(message, TimeSpan.FromMinutes(30));")),
        (7, "five deliveries without backoff", "never shipped", () => WithWarehouseTimeout().Edit("OrderConsumer.cs", Abandon, $"""
            if (message.Deliveries >= 5) await queue.DeadLetterAsync(message, error.Message); else {Abandon}
            """)),
        (7, "no limit on the body", "set it after that", () => Repaired.WithBroken("WarehouseClient.cs")),
        (7, "a timeout that the consumer doesn't catch", "hasn't shipped", () => WithWarehouseTimeout()
            .WithRepaired("OrderConsumer.cs")
            .Edit("WarehouseClient.cs", "FromSeconds(35)", "FromSeconds(60)")
            .Edit("OrderConsumer.cs", "(Exception error)", "(Exception error) when (error is not OperationCanceledException)")),
        (7, "every 4xx is permanent", "never shipped", () =>
            Repaired.Edit("OrderConsumer.cs", "HttpStatusCode.UnprocessableEntity", "< HttpStatusCode.InternalServerError")),
        (8, "cache the task", "still down", () => Broken
            .Edit("Bestsellers.cs", "cache.GetOrCreateAsync(\"bestsellers\", async entry", "cache.GetOrCreate(\"bestsellers\", async entry")),
        (8, "remove the cache", "10 times", () => Broken.Edit("Bestsellers.cs", "TimeSpan.FromMinutes(1)", "TimeSpan.FromTicks(1)")),
        (8, "a sliding expiration", "still doesn't show it", () =>
            WithCacheLock().Edit("Bestsellers.cs", "AbsoluteExpirationRelativeToNow", "SlidingExpiration")),
        (8, "cache for an hour", "still doesn't show it", () => Broken.WithRepaired("Bestsellers.cs")
            .Edit("Bestsellers.cs", "FromMinutes(1)", "FromHours(1)")),
        (8, "share a task that its first visitor can cancel", "Ann left, and Bob", () => WithSharedTask("aborted", "IsFaulted")),
        (8, "cache an empty list after an error", "still down", () => WithCacheLock().Edit(
            "Bestsellers.cs", "return await db.Orders.TopProductIds().ToArrayAsync();",
            "try { return await db.Orders.TopProductIds().ToArrayAsync(); } catch { return []; }")),
        (8, "release a lock that was never taken", "Bob left, and the expensive query ran 2 times", () => WithCacheLock()
            .Edit("CatalogEndpoints.cs", "bestsellers) => bestsellers.GetAsync()", "list, CancellationToken token) => list.GetAsync(token)")
            .Edit("Bestsellers.cs", "public async Task<int[]?> GetAsync()", "try {", """
                public async Task<int[]?> GetAsync(CancellationToken token) { try { await Gate.WaitAsync(token);
                """)),
        (8, "an empty list for those who would wait", "Every visitor", () =>
            WithCacheLock().Edit("Bestsellers.cs", "await Gate.WaitAsync();", "if (!await Gate.WaitAsync(0)) return [];")),
        (9, "remove again after half a minute", "20 EUR", () => Broken
            .Edit("ProductCatalog.cs", "HybridCache cache", "HybridCache cache, TimeProvider clock")
            .Edit("ProductCatalog.cs", Invalidate, $"{Invalidate} await Task.Delay(TimeSpan.FromSeconds(30), clock); {Invalidate}")),
        (9, "a key that changes only once", "change to 12 EUR", () =>
            Repaired.Edit("ProductCatalog.cs", "version + 1", "1")),
        (9, "a lock that an error leaves locked", "still waiting", () =>
            WithCatalogLock().Edit("ProductCatalog.cs", "finally { _gate.Release(); }", "finally { if (isLoaded) _gate.Release(); }")
                .Edit("ProductCatalog.cs", "try { return await FindUnlockedAsync(id, default); }", """
                    var isLoaded = false;
                    try { var product = await FindUnlockedAsync(id, default); isLoaded = true; return product; }
                    """)),
        (9, "remove the cache", "too busy", () =>
            Broken.Edit("ProductCatalog.cs", "cache.GetOrCreateAsync(", "cancellationToken);", "LoadAsync(id, cancellationToken);")),
        (9, "write the new price to the cache", "20 EUR", () => Broken.Edit("ProductCatalog.cs", Invalidate, """
            await cache.SetAsync($"product:{id}", await LoadAsync(id, default), OneMinute);
            """)),
        (9, "a sliding expiration", "20 EUR", () => Broken.WithRepaired("ProductCatalog.cs")
            .Edit("ProductCatalog.cs", "HybridCache cache", "Microsoft.Extensions.Caching.Memory.IMemoryCache cache")
            .Edit("ProductCatalog.cs", "cache.GetOrCreateAsync(", "cancellationToken);", """
                new(Microsoft.Extensions.Caching.Memory.CacheExtensions.GetOrCreateAsync(cache, KeyOf(id), entry =>
                {
                    entry.SlidingExpiration = TimeSpan.FromMinutes(1);
                    return LoadAsync(id, cancellationToken).AsTask();
                }));
                """)),
        (9, "load from the replica", "20 EUR", () => Broken.WithRepaired("ProductCatalog.cs")
            .Edit("ProductCatalog.cs", "HybridCache cache", "HybridCache cache, IDbContextFactory<ReplicaDb> replica")
            .Edit("ProductCatalog.cs", "databases.CreateDbContextAsync(cancellationToken)", "replica.CreateDbContextAsync()")),
        (9, "remove by tag", "with the tag prices", () => Broken
            .Edit("ProductCatalog.cs", "OneMinute, cancellationToken:", "OneMinute, [\"prices\"], cancellationToken:")
            .Edit("ProductCatalog.cs", Invalidate, "await cache.RemoveByTagAsync(\"prices\");")),
        (9, "change the key before the commit", "20 EUR", () => Broken.WithRepaired("ProductCatalog.cs")
            .Edit("ProductCatalog.cs", "_versions.AddOrUpdate(id, 1, (_, version) => version + 1);", "")
            .Edit("ProductCatalog.cs", "var rows =", "_versions.AddOrUpdate(id, 1, (_, version) => version + 1); var rows =")),
        (9, "write through, and let readers fill only an empty entry", "database says 12 EUR", () => Broken
            .Edit("ProductCatalog.cs", "Caching.Hybrid;", "Caching.Memory;")
            .Edit("ProductCatalog.cs", "HybridCache cache)", "cancellationToken: cancellationToken);", """
                IMemoryCache cache)
                {
                    static readonly TimeSpan Lifetime = TimeSpan.FromSeconds(45);
                    public async Task<ProductDetails?> FindAsync(int id, CancellationToken cancellationToken)
                    {
                        if (cache.Get<ProductDetails>($"product:{id}") is { } cached) return cached;
                        var loaded = await LoadAsync(id, cancellationToken);
                        lock (cache) return cache.Get<ProductDetails>($"product:{id}") ?? cache.Set($"product:{id}", loaded, Lifetime);
                    }
                """)
            .Edit("ProductCatalog.cs", Invalidate, """
                lock (cache) cache.Set($"product:{id}", new ProductDetails(id, "Dune", priceCents), Lifetime);
                """)),
        (10, "a fallback without a timeout", "still waiting", () => Broken.WithRepaired("RecommendationsClient.cs")
            .Edit("RecommendationsClient.cs", "FromMilliseconds(500)", "FromSeconds(30)")),
        (10, "catch only HttpRequestException", "can't see", () => Broken.WithRepaired("RecommendationsClient.cs")
            .Edit("RecommendationsClient.cs", "catch (Exception", "catch (HttpRequestException")),
        (10, "catch a list of exceptions", "HttpIOException", () => Broken.WithRepaired("RecommendationsClient.cs")
            .Edit("RecommendationsClient.cs", "!cancellationToken.IsCancellationRequested", """
                error is HttpRequestException or OperationCanceledException or System.Text.Json.JsonException
                """)),
        (10, "a timeout that healthy calls miss", "recommends nothing", () => Broken.WithRepaired("RecommendationsClient.cs")
            .Edit("RecommendationsClient.cs", "FromMilliseconds(500)", "FromMilliseconds(250)")),
        (10, "a timeout in a resilience handler", "end at the headers", () => Broken.WithRepaired("RecommendationsClient.cs")
            .Edit("RecommendationsClient.cs", ShortTimeout, "Handlers();", """
                }).AddResilienceHandler("optional", p => Polly.TimeoutResiliencePipelineBuilderExtensions.AddTimeout(p, TimeSpan.FromSeconds(1)));
                """)),
        (11, "always read the primary", "queried the primary", () => Broken.Edit("OrderHistory.cs", "ReplicaDb", "ShopDb")),
        (11, "the primary for five seconds after an order", "doesn't show that", () => WithStickyPrimary("MaxAge = TimeSpan.FromSeconds(5)")),
        (11, "one cookie for the last order", "doesn't show that", () => Repaired
            .Edit("OrderEndpoints.cs", """$"order-{order.Id}", $"{order.Id}",""", """ "last", $"{order.Id}",""")
            .Edit("OrderEndpoints.cs", "RecentOrders(http)", """http.Cookies["last"] is { } id ? [id] : []""")),
        (11, "the primary if the list is empty", "doesn't show that", () => Broken.WithRepaired("OrderEndpoints.cs", "OrderHistory.cs")
            .Edit("OrderHistory.cs", "return hasCaughtUp", "return orders.Count > 0")),
        (11, "a cookie only for a paid order", "doesn't list it", () =>
            Repaired.Edit("OrderEndpoints.cs", "order.Status != OrderStatus.SoldOut", "order.Status == OrderStatus.Paid")),
        (12, "a parent that isn't marked as remote", "Bob's order is in a different trace", () =>
            Repaired.Edit("OrderConsumer.cs", "ActivityKind.Consumer, parent)", "ActivityKind.Consumer, header)")),
        (12, "capture the trace in the relay", "different trace", () =>
            Repaired.Edit("Outbox.cs", "= message.TraceParent", "= Activity.Current?.Id")),
    ];

    public static Variant WithRefusalAsNoCharge() => Repaired.Edit("Checkout.cs", "catch (Exception", """
        catch (HttpRequestException error) when (error.HttpRequestError == HttpRequestError.ConnectionError)
        {
            await SettleAsync(order, OrderStatus.Canceled);
        }
        catch (Exception
        """);

    public static Variant WithTransaction() => WithReservation($"""
        await using var transaction = await db.Database.BeginTransactionAsync();
        {ReadModifyWrite}
        await transaction.CommitAsync();
        """);
}
