using static Shop.Tests.Proofs.Variant;

namespace Shop.Tests.Proofs;

/// <summary>Changes to the repaired shop, whose soundness shows only when faults overlap or last.</summary>
internal static class WeekFixes
{
    private const string Key = "order.Id.ToString());";
    private const string NextVersion = "_versions.AddOrUpdate(id, 1, (_, version) => version + 1);";
    private const string Abandon = "queue.AbandonAsync(message, TimeSpan.FromMinutes(message.Deliveries));";

    /// <summary>Gets wrong fixes from public bug reports, each with the ticket that its harm belongs to.</summary>
    public static (int Ticket, string Name, Func<Variant> Make)[] Reported =>
    [
        (1, "the date in the key", () => WithKeySuffix("""clock.GetUtcNow().ToString("yyyyMMdd")""")),
        (5, "a relay that gives up after five tries", () => WithRelayThatGivesUp(tries: 5)),
        (6, "an inbox that is kept for an hour", () => WithInboxKeptFor(hours: 1)),
        (7, "acknowledge, and then schedule a copy", () => WithCopies("await queue.CompleteAsync(message); COPY")),
        (9, "the time in seconds as the version", () => WithVersion("(int)clock.GetUtcNow().ToUnixTimeSeconds()")),
        (11, "the replica has the row", () => Repaired
            .Edit("OrderHistory.cs", " && o.Status != OrderStatus.Pending", "")),
    ];

    /// <summary>Gets those, and others of the same kinds.</summary>
    public static (int Ticket, string Name, Func<Variant> Make)[] Wrong =>
    [
        .. Reported,
        (1, "the hour in the key", () => WithKeySuffix("clock.GetUtcNow().Hour")),
        (4, "retry for two days", () => Repaired.Edit("PendingOrders.cs", "FromHours(12)", "FromHours(48)")),
        (4, "look only at the last day's orders", () => Repaired.Edit(
            "PendingOrders.cs", "o.PlacedAt < cutoff", "o.PlacedAt < cutoff && o.PlacedAt > cutoff.AddHours(-30)")),
        (4, "a repeated checkout charges a pending order of any age", () => Repaired.Edit(
            "Checkout.cs",
            "// The browser sent the same order again",
            "had worked.",
            """
            if (await db.Orders.AnyAsync(o => o.Id == order.Id && o.Status == OrderStatus.Pending))
                try { await PayAsync(order); } catch { }
            """)),
        (5, "a relay that gives up after twenty tries", () => WithRelayThatGivesUp(tries: 20)),
        (6, "an inbox that is kept for two days", () => WithInboxKeptFor(hours: 48)),
        (6, "a balance that is read and then written", WithRunningBalance),
        (6, "acknowledge when the copy can't be scheduled", () =>
            WithCopies("try { COPY } finally { await queue.CompleteAsync(message); }")),
        (9, "the price as the version", () => WithVersion("priceCents")),
        (11, "cookies for ten minutes", () => Repaired.Edit("OrderEndpoints.cs", "FromHours(12)", "FromMinutes(10)")),
    ];

    /// <summary>Gets designs that differ from ours, some of them at the edge of the stated bounds.</summary>
    public static (string Name, Func<Variant> Make)[] Sound =>
    [
        ("a flag instead of an outbox", WithFlagOnTheOrder),
        ("a list that a worker refreshes", WithRefreshedList),
        ("schedule a copy, and then acknowledge", () => WithCopies("COPY await queue.CompleteAsync(message);")),
        ("at the edge of every bound", () => WithInboxKeptFor(hours: 7 * 24)
            .Edit("OrderEndpoints.cs", "FromHours(12)", "FromMinutes(31)")
            .Edit("PendingOrders.cs", "FromHours(12)", "FromHours(23.8)")
            .Edit("PendingOrders.cs", "FromMinutes(15)", "FromMinutes(10)")),
        ("a hundred deliveries, whatever the error", () => Repaired
            .Edit("OrderConsumer.cs", "isPermanent || message.Deliveries >= MaxDeliveries", "message.Deliveries >= 100")
            .Edit("OrderConsumer.cs", "Minutes(message.Deliveries)", "Minutes(Math.Min(5, message.Deliveries))")),
    ];

    private static Variant WithKeySuffix(string suffix) => Repaired
        .Edit("PaymentClient.cs", "(HttpClient http)", "(HttpClient http, TimeProvider clock)")
        .Edit("PaymentClient.cs", Key, $"order.Id.ToString() + {suffix});");

    private static Variant WithVersion(string version) => Repaired
        .Edit("ProductCatalog.cs", "HybridCache cache)", "HybridCache cache, TimeProvider clock)")
        .Edit("ProductCatalog.cs", NextVersion, $"_versions[id] = {version};");

    private static Variant WithRelayThatGivesUp(int tries) => Repaired
        .Edit("Outbox.cs", "public DateTime ClaimedUntil", "public int Failures")
        .Edit("Outbox.cs", "m.ClaimedUntil <= now", $"m.Failures < {tries}")
        .Edit("Outbox.cs", "// Every server runs", "return true;", "")
        .Edit("Outbox.cs", "await services.GetRequiredService<MessageQueue>()", "headers);", """
            try { await services.GetRequiredService<MessageQueue>().PublishAsync(message.Body, headers); }
            catch
            {
                await db.Outbox.Where(m => m.Id == message.Id)
                    .ExecuteUpdateAsync(s => s.SetProperty(m => m.Failures, m => m.Failures + 1));
                return false;
            }
            """);

    private static Variant WithInboxKeptFor(int hours) => Repaired
        .Edit("Fulfillment.cs", "InboxEntry(Guid OrderId)", "InboxEntry(Guid OrderId, DateTime HandledAt)")
        .Edit("Fulfillment.cs", "WarehouseClient warehouse)", "WarehouseClient warehouse, TimeProvider clock)")
        .Edit("Fulfillment.cs", "InboxEntry(order.OrderId)", "InboxEntry(order.OrderId, clock.GetUtcNow().UtcDateTime)")
        .Edit("Workers.cs", "<PendingOrders>();", "<PendingOrders>().AddHostedService<InboxCleanup>();")
        .Add($$"""
            class InboxCleanup(IServiceProvider root) : PollingWorker(root, TimeSpan.FromMinutes(1))
            {
                protected override async Task<bool> PollAsync(IServiceProvider services)
                {
                    var cutoff = Clock.GetUtcNow().UtcDateTime.AddHours(-{{hours}});
                    var old = services.GetRequiredService<ShopDb>().Inbox.Where(entry => entry.HandledAt < cutoff);
                    if (await old.AnyAsync()) await old.ExecuteDeleteAsync();
                    return false;
                }
            }
            """);

    private static Variant WithRunningBalance() => Repaired
        .Edit("Fulfillment.cs", "db.Points.Add(PointsEntry.For(order));", """
            var entry = PointsEntry.For(order);
            entry.Points += await Balance.OfAsync(db, order.Customer);
            db.Points.Add(entry);
            """)
        .Edit("OrderEndpoints.cs", "db.Points.Where(", "entry.Points)", "Balance.OfAsync(db, name)")
        .Add("""
            static class Balance
            {
                public static Task<int> OfAsync(ShopDb db, string customer) => db.Points
                    .Where(e => e.Customer == customer).OrderByDescending(e => e.Id).Select(e => e.Points)
                    .FirstOrDefaultAsync();
            }
            """);

    /// <summary>Replaces a failed message with a later copy, in the given steps, of which COPY publishes it.</summary>
    private static Variant WithCopies(string steps) => Repaired
        .Edit("MessageQueue.cs", "headers = null)", "headers = null, TimeSpan delay = default)")
        .Edit("MessageQueue.cs", "Body = body,", "Body = body, VisibleAt = Now + delay,")
        .Edit("OrderConsumer.cs", "private static Task OnFailureAsync", "private static async Task OnFailureAsync")
        .Edit("OrderConsumer.cs", "return isPermanent", Abandon, $$"""
            var attempt = int.Parse(message.GetHeader("attempt") ?? "1");
            if (isPermanent || attempt >= MaxDeliveries)
            {
                await queue.DeadLetterAsync(message, error.Message);
                return;
            }
            var headers = new Dictionary<string, string?>
            {
                ["attempt"] = (attempt + 1).ToString(),
                ["traceparent"] = message.GetHeader("traceparent"),
            };
            {{steps.Replace("COPY", "await queue.PublishAsync(message.Body, headers, TimeSpan.FromMinutes(attempt));")}}
            """);

    private static Variant WithFlagOnTheOrder() => Repaired
        .Edit("Order.cs", "public DateTime PlacedAt", """
            [JsonIgnore] public bool IsAnnounced { get; set; }
            [JsonIgnore] public string? TraceParent { get; set; } = Activity.Current?.Id;
            public DateTime PlacedAt
            """)
        .Edit("Checkout.cs", "db.Outbox.Add(OutboxMessage.For(OrderPaid.From(order)));", "{ }")
        .Edit("Outbox.cs", "var now =", "ExecuteDeleteAsync();", """
            var waiting = db.Orders.Where(o => o.Status == OrderStatus.Paid && !o.IsAnnounced);
            if (await waiting.OrderBy(o => o.PlacedAt).FirstOrDefaultAsync() is not { } order) return false;
            var headers = new Dictionary<string, string?> { ["traceparent"] = order.TraceParent };
            await services.GetRequiredService<MessageQueue>().PublishAsync(OrderPaid.From(order).ToJson(), headers);
            await db.Orders.Where(o => o.Id == order.Id)
                .ExecuteUpdateAsync(s => s.SetProperty(o => o.IsAnnounced, true));
            """);

    private static Variant WithRefreshedList() => Repaired
        .Edit("Workers.cs", "<PendingOrders>();", "<PendingOrders>().AddHostedService<Refresher>();")
        .Edit("Workers.cs", "<Refresher>();", "<Refresher>().AddSingleton<Latest>();")
        .Edit("Bestsellers.cs", "HybridCache cache)", "Latest latest)")
        .Edit("Bestsellers.cs", """cache.GetOrCreateAsync("bestsellers", LoadAsync, OneMinute)""", "latest.List.Task")
        .Add("""
            public class Latest { public TaskCompletionSource<int[]> List = new(); }
            class Refresher(IServiceProvider root) : PollingWorker(root, TimeSpan.FromSeconds(5))
            {
                DateTimeOffset _due;
                protected override async Task<bool> PollAsync(IServiceProvider services)
                {
                    if (Clock.GetUtcNow() < _due) return false;
                    var ids = await services.GetRequiredService<ReplicaDb>().Orders.TopProductIds().ToArrayAsync();
                    var latest = services.GetRequiredService<Latest>();
                    if (latest.List.Task.IsCompleted) latest.List = new();
                    latest.List.SetResult(ids);
                    _due = Clock.GetUtcNow().AddMinutes(1);
                    return false;
                }
            }
            """);
}
