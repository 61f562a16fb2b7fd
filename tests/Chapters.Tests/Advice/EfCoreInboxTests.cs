namespace Chapters.Tests.Advice;

/// <summary>What chapter 12 says about the shop's inbox excerpts holds on PostgreSQL.</summary>
[Trait("Runs", "InFull")]
public sealed class EfCoreInboxTests(PostgresServerSession lab) : IClassFixture<PostgresServerSession>
{
    private const string Model = """
        using Microsoft.EntityFrameworkCore;

        record OrderPaid(string OrderId, int Points);

        record InboxEntry([property: System.ComponentModel.DataAnnotations.Key] string OrderId);

        class PointsEntry
        {
            public int Id { get; set; }
            public int Points { get; set; }
            public static PointsEntry For(OrderPaid order) => new() { Points = order.Points };
        }

        class ShopDb(NpgsqlDataSource database) : DbContext
        {
            public DbSet<InboxEntry> Inbox => Set<InboxEntry>();
            public DbSet<PointsEntry> Points => Set<PointsEntry>();
            protected override void OnConfiguring(DbContextOptionsBuilder options) => options.UseNpgsql(database);
        }

        var shop = new ShopDb(database);
        await shop.Database.ExecuteSqlRawAsync("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
        await shop.Database.EnsureCreatedAsync();
        """;

    // The consumer acknowledges a message if its handler returns, and leaves it to be redelivered if it throws.
    private const string Consumer = """
        async Task<string> DeliverWith(ShopDb db, string orderId, int points)
        {
            try
            {
                await HandleAsync(db, new OrderPaid(orderId, points));
                return "ack";
            }
            catch (DbUpdateException)
            {
                return "error";
            }
        }

        async Task<string> Deliver(string orderId, int points)
        {
            await using var db = new ShopDb(database);
            return await DeliverWith(db, orderId, points);
        }

        string Report(params IEnumerable<string> results) =>
            $"{string.Join(' ', results)}; awarded {shop.Points.Sum(entry => entry.Points)}";
        """;

    [Fact]
    public async Task Handle_ConcurrentDuplicates_AcknowledgesAllAndAwardsOnce() => Assert.Equal(
        "ack; awarded 20",
        await ConsumeAsync("""
            Report((await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => Deliver("a", 20)))).Distinct())
            """));

    [Fact]
    public async Task Handle_AnotherUniqueViolation_FailsAndLeavesTheKeyUnused() => Assert.Equal(
        "ack error ack; awarded 25",
        await ConsumeAsync("""
            await shop.Database.ExecuteSqlRawAsync("CREATE UNIQUE INDEX ON \"Points\" (\"Points\")");
            Report(await Deliver("a", 20), await Deliver("b", 20), await Deliver("b", 5))
            """));

    [Fact]
    public async Task Handle_WithASharedContext_AcknowledgesTheNextOrderWithoutItsPoints() => Assert.Equal(
        "ack ack; awarded 20",
        await ConsumeAsync("""
            await Deliver("a", 20);
            Report(await DeliverWith(shop, "a", 20), await DeliverWith(shop, "b", 5))
            """));

    private Task<string?> ConsumeAsync(string deliveries)
    {
        var isDuplicateKey = ReaderSession.ListingsOf("12-messages.ipynb", "shop-outbox")[0];
        var handler = $$"""
            async Task HandleAsync(ShopDb db, OrderPaid order)
            {
                {{ReaderSession.ListingOf("12-messages.ipynb", "together-why")}}
            }
            """;
        return lab.RunOnPostgresAsync(Model, isDuplicateKey + handler, Consumer, deliveries);
    }
}
