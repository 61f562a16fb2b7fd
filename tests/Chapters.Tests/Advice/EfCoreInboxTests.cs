namespace Chapters.Tests.Advice;

/// <summary>Chapter 12's EF Core inbox listing debits each order once on PostgreSQL.</summary>
[Trait("Runs", "InFull")]
public sealed class EfCoreInboxTests(PostgresServerSession lab) : IClassFixture<PostgresServerSession>
{
    // The consumer acknowledges a message if its handler returns, and leaves it to be dead-lettered if it throws.
    private const string Bank = """
        using Microsoft.EntityFrameworkCore;

        class InboxEntry { [System.ComponentModel.DataAnnotations.Key] public string Key { get; set; } = ""; }

        class Debit { public int Id { get; set; } public decimal Euros { get; set; } }

        class BankContext(NpgsqlDataSource database) : DbContext
        {
            public DbSet<InboxEntry> Inbox => Set<InboxEntry>();
            public DbSet<Debit> Debits => Set<Debit>();
            protected override void OnConfiguring(DbContextOptionsBuilder options) => options.UseNpgsql(database);
        }

        class BankFactory(NpgsqlDataSource database) : IDbContextFactory<BankContext>
        {
            public BankContext CreateDbContext() => new(database);
        }

        var bank = new BankContext(database);
        await bank.Database.ExecuteSqlRawAsync("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
        await bank.Database.EnsureCreatedAsync();
        """;

    private const string Consumer = """
        async Task<string> Deliver(string key, decimal euros)
        {
            try
            {
                await DebitOnceAsync(new BankFactory(database), key, euros);
                return "ack";
            }
            catch (DbUpdateException)
            {
                return "error";
            }
        }

        string Report(params IEnumerable<string> results) =>
            $"{string.Join(' ', results)}; debited {bank.Debits.Sum(debit => debit.Euros):F0}";
        """;

    private static readonly string Listing = ReaderSession.ListingOf("12-messages.ipynb", "together-why");

    [Fact]
    public async Task DebitOnce_DuplicateThenNewOrder_AcknowledgesAllAndDebitsEachOrderOnce() => Assert.Equal(
        "ack ack ack; debited 25",
        await ConsumeAsync(Listing, """
            Report(await Deliver("a", 20), await Deliver("a", 20), await Deliver("b", 5))
            """));

    [Fact]
    public async Task DebitOnce_ConcurrentDuplicates_AcknowledgesAllAndDebitsOnce() => Assert.Equal(
        "ack; debited 20",
        await ConsumeAsync(Listing, """
            Report((await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => Deliver("a", 20)))).Distinct())
            """));

    [Fact]
    public async Task DebitOnce_AnotherUniqueViolation_FailsAndLeavesTheKeyUnused() => Assert.Equal(
        "ack error ack; debited 25",
        await ConsumeAsync(Listing, """
            await bank.Database.ExecuteSqlRawAsync("CREATE UNIQUE INDEX ON \"Debits\" (\"Euros\")");
            Report(await Deliver("a", 20), await Deliver("b", 20), await Deliver("b", 5))
            """));

    [Fact]
    public async Task DebitOnce_WithASharedContext_AcknowledgesTheNextOrderWithoutADebit()
    {
        var shared = Listing.Replace(
            "await using var db = await factory.CreateDbContextAsync();", "var db = bank;", StringComparison.Ordinal);

        var result = await ConsumeAsync(shared, """
            await Deliver("a", 20);
            bank.ChangeTracker.Clear(); // The consumer restarts before it acknowledges.
            Report(await Deliver("a", 20), await Deliver("b", 5))
            """);

        Assert.Equal("ack ack; debited 20", result);
    }

    private Task<string?> ConsumeAsync(string handler, string deliveries) =>
        lab.RunOnPostgresAsync(Bank, handler, Consumer, deliveries);
}
