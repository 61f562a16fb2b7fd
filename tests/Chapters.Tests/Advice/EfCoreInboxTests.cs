namespace Chapters.Tests.Advice;

/// <summary>What chapter 12 says about the shop's inbox excerpts holds on PostgreSQL.</summary>
[Trait("Runs", "InFull")]
public sealed class EfCoreInboxTests(PostgresServerSession lab) : IClassFixture<PostgresServerSession>
{
    private const string TableMatch = "postgres.TableName == table";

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

        // EF Core inserts in the order of the tables' names, so here the points come before the key.
        class SnakeCaseDb(NpgsqlDataSource database) : ShopDb(database)
        {
            protected override void OnModelCreating(ModelBuilder model)
            {
                model.Entity<InboxEntry>().ToTable("inbox").HasKey(entry => entry.OrderId).HasName("pk_inbox");
                model.Entity<InboxEntry>().Property(entry => entry.OrderId).HasColumnName("key");
                model.Entity<PointsEntry>().ToTable("awards");
            }
        }
        """;

    // The consumer acknowledges a message if its handler returns, and leaves it to be redelivered if it throws.
    private const string Consumer = """
        ShopDb shop;
        Func<ShopDb> open;

        async Task CreateTables(bool isSnakeCase = false, string then = "SELECT 1")
        {
            open = () => isSnakeCase ? new SnakeCaseDb(database) : new ShopDb(database);
            shop = open();
            await shop.Database.ExecuteSqlRawAsync("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
            await shop.Database.EnsureCreatedAsync();
            await shop.Database.ExecuteSqlRawAsync(then);
        }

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
            await using var db = open();
            return await DeliverWith(db, orderId, points);
        }

        string Report(params IEnumerable<string> results) =>
            $"{string.Join(' ', results)}; awarded {shop.Points.Sum(entry => entry.Points)}";
        """;

    [Fact]
    public async Task Handle_ConcurrentDuplicates_AcknowledgesAllAndAwardsOnce() => Assert.Equal(
        "ack; awarded 20",
        await ConsumeAsync("""
            await CreateTables();
            Report((await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => Deliver("a", 20)))).Distinct())
            """));

    [Fact]
    public async Task Handle_WhateverTheConstraintIsCalled_AcknowledgesADuplicate()
    {
        var chapterTable = ReaderSession.SourceOf("12-messages.ipynb", "tables").Split('\n')
            .Single(line => line.Contains("CREATE TABLE inbox", StringComparison.Ordinal));

        Assert.Equal("ack ack; awarded 20 / ack ack; awarded 20", await ConsumeAsync($$"""
            await CreateTables(isSnakeCase: true);
            var withSnakeCase = Report(await Deliver("a", 20), await Deliver("a", 20));
            await CreateTables(isSnakeCase: true, "DROP TABLE inbox; {{chapterTable}}");
            $"{withSnakeCase} / {Report(await Deliver("a", 20), await Deliver("a", 20))}"
            """));
    }

    [Fact]
    public async Task Handle_ClashOnAnotherTablesPrimaryKey_FailsAndLeavesTheKeyUnused() => Assert.Equal(
        "ack error ack; awarded 25",
        await ConsumeAsync("""
            await CreateTables(then: "ALTER TABLE \"Points\" ALTER \"Id\" DROP IDENTITY, ALTER \"Id\" SET DEFAULT 1");
            List<string> results = [await Deliver("a", 20), await Deliver("b", 5)];
            await shop.Database.ExecuteSqlRawAsync("ALTER TABLE \"Points\" ALTER \"Id\" SET DEFAULT 2");
            Report([.. results, await Deliver("b", 5)])
            """));

    [Fact]
    public async Task Handle_RepeatClashesInBothTables_IsRecognizedOnlyIfTheKeyIsSavedFirst() => Assert.Equal(
        "ack error ack ack; awarded 25",
        await ConsumeAsync("""
            async Task<string> DeliverKeyFirst(string orderId, int points)
            {
                await using var db = open();
                await using var transaction = await db.Database.BeginTransactionAsync();
                try
                {
                    db.Inbox.Add(new InboxEntry(orderId));
                    await db.SaveChangesAsync();
                    db.Points.Add(new PointsEntry { Points = points });
                    await db.SaveChangesAsync();
                    await transaction.CommitAsync();
                }
                catch (DbUpdateException error) when (error.IsDuplicateKey<InboxEntry>(db)) { }
                return "ack";
            }

            await CreateTables(isSnakeCase: true, "CREATE UNIQUE INDEX ON awards (\"Points\")");
            Report(await Deliver("a", 20), await Deliver("a", 20),
                await DeliverKeyFirst("a", 20), await DeliverKeyFirst("b", 5))
            """));

    [Theory]
    [InlineData(TableMatch, "ack error ack; awarded 25")]
    [InlineData("""postgres.TableName is "inbox_0" or "inbox_1" """, "ack ack ack; awarded 25")]
    public async Task Handle_WithAPartitionedInbox_RecognizesARepeatOnlyByThePartitionsNames(string match, string expected) =>
        Assert.Equal(expected, await ConsumeAsync(
            """
            await CreateTables(isSnakeCase: true, "DROP TABLE inbox; "
                + "CREATE TABLE inbox (key text PRIMARY KEY) PARTITION BY HASH (key); "
                + "CREATE TABLE inbox_0 PARTITION OF inbox FOR VALUES WITH (MODULUS 2, REMAINDER 0); "
                + "CREATE TABLE inbox_1 PARTITION OF inbox FOR VALUES WITH (MODULUS 2, REMAINDER 1)");
            Report(await Deliver("a", 20), await Deliver("a", 20), await Deliver("b", 5))
            """,
            match));

    [Fact]
    public async Task Handle_WithASharedContext_AcknowledgesTheNextOrderWithoutItsPoints() => Assert.Equal(
        "ack ack; awarded 20",
        await ConsumeAsync("""
            await CreateTables();
            await Deliver("a", 20);
            Report(await DeliverWith(shop, "a", 20), await DeliverWith(shop, "b", 5))
            """));

    private Task<string?> ConsumeAsync(string deliveries, string match = TableMatch)
    {
        var isDuplicateKey = ReaderSession.ListingsOf("12-messages.ipynb", "shop-outbox")[0].Replace(TableMatch, match);
        var handler = $$"""
            async Task HandleAsync(ShopDb db, OrderPaid order)
            {
                {{ReaderSession.ListingOf("12-messages.ipynb", "together-why")}}
            }
            """;
        return lab.RunOnPostgresAsync(string.Join('\n', Model, isDuplicateKey, handler, Consumer, deliveries));
    }
}
