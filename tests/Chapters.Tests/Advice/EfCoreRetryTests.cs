namespace Chapters.Tests.Advice;

/// <summary>What lab 9 says about <c>EnableRetryOnFailure</c> holds on PostgreSQL.</summary>
[Trait("Runs", "InFull")]
public sealed class EfCoreRetryTests(PostgresServerSession lab) : IClassFixture<PostgresServerSession>
{
    // Loses the response to the first commit. NpgsqlException around IOException is what a broken connection throws.
    private const string LoseFirstCommitResponse = """
        var commitCount = 0;
        bool LoseFirstResponse(bool isSold) =>
            ++commitCount == 1 ? throw new NpgsqlException("Connection lost", new IOException()) : isSold;
        """;

    [Fact]
    public async Task Retry_KeepsTheChangeTracker_Oversells() =>
        Assert.Equal("Sold: 20. In stock: 1.", await SellAsync(lab.Source("ef-trap")));

    [Fact]
    public async Task Retry_KeepsTheChangeTrackerWithOneRival_HidesTheBug() => Assert.Equal(
        "Sold: 2. In stock: 1.",
        await SellAsync(lab.Source("ef-trap").Replace("customers: 20", "customers: 2", StringComparison.Ordinal)));

    [Fact]
    public async Task Retry_ClearsTheChangeTracker_SellsTheStock() =>
        Assert.Equal("Sold: 3. In stock: 0.", await SellAsync(lab.Source("ef-fix")));

    [Fact]
    public async Task Retry_ClearsTheChangeTrackerAndRivalsRunAtOnce_SellsTheStock()
    {
        var result = await SellAsync(lab.Source("ef-fix"), """
            var arrivals = 0;
            var everyoneHasRead = new TaskCompletionSource();
            await RunSale(customers: 20, (db, _) => ClearAndSellCopy(db, () =>
            {
                if (Interlocked.Increment(ref arrivals) == 20)
                    everyoneHasRead.SetResult();
                return everyoneHasRead.Task;
            }))
            """);

        Assert.Equal("Sold: 3. In stock: 0.", result);
    }

    [Fact]
    public async Task Retry_CreatesANewContext_SellsTheStock()
    {
        var result = await SellAsync("""
            await RunSale(customers: 20, async (_, waitForTurn) =>
            {
                await using var db = new ShopContext(database);
                return await SellCopy(db, waitForTurn);
            })
            """);

        Assert.Equal("Sold: 3. In stock: 0.", result);
    }

    [Fact]
    public async Task Retry_CommitResponseIsLost_TakesTwoCopiesForOneCustomer()
    {
        var result = await SellAsync(
            lab.Source("ef-fix"),
            LoseFirstCommitResponse,
            "await RunSale(customers: 1, async (db, wait) => LoseFirstResponse(await ClearAndSellCopy(db, wait)))");

        Assert.Equal("Sold: 1. In stock: 1.", result);
    }

    [Fact]
    public async Task Retry_CommitResponseIsLostButTheOrderIdIsChecked_TakesOneCopy()
    {
        var result = await SellAsync(LoseFirstCommitResponse, """
            await database.CreateCommand("CREATE TABLE orders (id uuid PRIMARY KEY)").ExecuteNonQueryAsync();
            var orderId = Guid.NewGuid();
            await RunSale(customers: 1, async (db, _) =>
            {
                db.ChangeTracker.Clear();
                if (await db.Database.SqlQuery<Guid>($"SELECT id FROM orders WHERE id = {orderId}").AnyAsync())
                    return true;

                // SellCopy calls this inside its transaction.
                Task SaveOrder() => db.Database.ExecuteSqlAsync($"INSERT INTO orders VALUES ({orderId})");
                return LoseFirstResponse(await SellCopy(db, SaveOrder));
            })
            """);

        Assert.Equal("Sold: 1. In stock: 2.", result);
    }

    private Task<string?> SellAsync(params string[] cells) => lab.RunOnPostgresAsync(
        ["const int stock = 3;", lab.Source("ef-model"), lab.Source("ef-sell"), lab.Source("ef-sale"), .. cells]);
}
