namespace Chapters.Tests.Advice;

/// <summary>What chapter 16 and lab 9 say about <c>EnableRetryOnFailure</c> holds on PostgreSQL.</summary>
[Trait("Runs", "InCi")]
public sealed class EfCoreRetryTests(PostgresServerSession lab) : IClassFixture<PostgresServerSession>
{
    // A proxy in front of the test's own server, which closes the connection instead of passing on one response.
    private const string LossyProxy = """
        using System.Net;
        using System.Net.Sockets;

        sealed class LossyProxy : IDisposable
        {
            readonly TcpListener listener = new(IPAddress.Loopback, 0);
            int responsesLeft = int.MaxValue;

            public LossyProxy(NpgsqlDataSource server)
            {
                listener.Start();
                var settings = new NpgsqlConnectionStringBuilder(server.ConnectionString);
                _ = Accept(settings.Port);
                settings.Port = ((IPEndPoint)listener.LocalEndpoint).Port;
                Database = NpgsqlDataSource.Create(settings);
            }

            public NpgsqlDataSource Database { get; }

            public async Task<bool> TryLoseResponse(int number, Func<Task> during)
            {
                responsesLeft = number;
                await during();
                return Interlocked.Exchange(ref responsesLeft, int.MaxValue) <= 0;
            }

            public void Dispose()
            {
                Database.Dispose();
                listener.Dispose();
            }

            async Task Accept(int port)
            {
                while (true)
                    _ = Forward(await listener.AcceptTcpClientAsync(), new TcpClient("127.0.0.1", port));
            }

            async Task Forward(TcpClient client, TcpClient server)
            {
                using (client)
                using (server)
                {
                    _ = client.GetStream().CopyToAsync(server.GetStream());
                    var buffer = new byte[65536];
                    while (await server.GetStream().ReadAsync(buffer) is > 0 and var length)
                    {
                        // Each response ends with a ReadyForQuery message, however TCP splits or joins them.
                        var count = buffer.AsSpan(0, length).Count("Z\0\0\0\u0005"u8);
                        if (Interlocked.Add(ref responsesLeft, -count) is <= 0 and var left && left + count > 0)
                            return;
                        await client.GetStream().WriteAsync(buffer.AsMemory(0, length));
                    }
                }
            }
        }
        """;

    // Sells one copy again and again, losing the first response, then the second, and so on. Lists the endings.
    private const string LoseEachResponse = """"
        class Product
        {
            public int Id { get; set; }
            public int Stock { get; set; }
        }

        class ShopContext(NpgsqlDataSource database, bool retries) : DbContext
        {
            public DbSet<Book> Books => Set<Book>();
            public DbSet<Product> Products => Set<Product>();
            public DbSet<Order> Orders => Set<Order>();

            protected override void OnModelCreating(ModelBuilder model) =>
                model.Entity<Order>().HasOne<Book>().WithMany().HasForeignKey(order => order.BookId);

            protected override void OnConfiguring(DbContextOptionsBuilder options) =>
                options.UseNpgsql(database, npgsql => _ = retries ? npgsql.EnableRetryOnFailure() : npgsql);
        }

        async Task<string> LoseEachResponse(Func<ShopContext, Order, Task<bool>> sell, int stock = 3, bool retries = true)
        {
            using var proxy = new LossyProxy(database);
            await using var shop = new ShopContext(database, retries: false);
            await shop.Database.ExecuteSqlRawAsync("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
            await shop.Database.EnsureCreatedAsync();
            SortedSet<string> endings = [];
            for (var (number, isLost) = (1, true); isLost; number++)
            {
                await database.CreateCommand($"""
                    DELETE FROM "Orders"; DELETE FROM "Books"; DELETE FROM "Products";
                    INSERT INTO "Books" ("Id", "Stock", "Version") VALUES (1, {stock}, 1);
                    INSERT INTO "Products" ("Id", "Stock") VALUES (1, {stock});
                    """).ExecuteNonQueryAsync();
                await proxy.Database.CreateCommand("SELECT 1").ExecuteNonQueryAsync(); // Connects.
                await using var db = new ShopContext(proxy.Database, retries);
                var outcome = "throws";
                isLost = await proxy.TryLoseResponse(number, async () =>
                {
                    try { outcome = await sell(db, new(Guid.NewGuid(), 1)) ? "sold" : "refused"; }
                    catch (InvalidOperationException) { }
                });
                var taken = 2 * stock - shop.Books.Sum(b => b.Stock) - shop.Products.Sum(p => p.Stock);
                endings.Add($"{outcome}, {taken} taken");
            }
            return string.Join("; ", endings);
        }
        """";

    private const string ShopOrder = """
        int BookId)
        {
            public int ProductId => BookId;
            public int Quantity => 1;
            public OrderStatus Status { get; set; }
        }

        enum OrderStatus { Pending, SoldOut }
        """;

    private static string RetryLoop => ReaderSession.ListingOf("16-transactions.ipynb", "occ-text");

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Retry_KeepsTheChangeTracker_Oversells() =>
        Assert.Equal("Sold: 20. In stock: 1.", await SellAsync(lab.Source("ef-trap")));

    [Fact]
    public async Task Retry_KeepsTheChangeTrackerWithOneRival_HidesTheBug() => Assert.Equal(
        "Sold: 2. In stock: 1.",
        await SellAsync(lab.Source("ef-trap").Edit("customers: 20", "customers: 2")));

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Retry_ClearsTheChangeTracker_SellsTheStock() =>
        Assert.Equal("Sold: 3. In stock: 0.", await SellAsync(lab.Source("ef-fix")));

    [Fact]
    [Trait("Runs", "InFull")]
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
    [Trait("Runs", "InFull")]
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
    [Trait("Runs", "InFull")]
    public async Task TrySellCopy_AnyResponseIsLost_TakesOneCopy() => Assert.Equal(
        "sold, 1 taken / sold, 1 taken / sold, 1 taken",
        await LoseResponsesAsync(RetryLoop, """
            Task<bool> Sell(ShopContext db, Order order) => TrySellCopyAsync(db, order, default);
            async Task<bool> SellAgainAfterAnError(ShopContext db, Order order)
            {
                try { return await Sell(db, order); }
                catch (Exception error) when (error is NpgsqlException or DbUpdateException)
                {
                    return await Sell(db, order);
                }
            }

            string.Join(" / ",
                await LoseEachResponse(Sell),
                await LoseEachResponse(Sell, stock: 1),
                await LoseEachResponse(SellAgainAfterAnError, retries: false))
            """));

    // How many give up in the rush depends on the machine, so only the books are checked.
    [Theory]
    [InlineData(2)]
    [InlineData(40)]
    [Trait("Runs", "InFull")]
    public async Task BothWaysToSell_AtLowAndHighTraffic_KeepTheBooks(int customers) => Assert.Equal(
        $"token: balanced; atomic: {customers} sold, 0 left",
        await LoseResponsesAsync(RetryLoop.Edit("int BookId);", ShopOrder), $$"""
            {{Checkout("RushCheckout", level: "")}}

            var rushShop = new ShopContext(database, retries: false);
            await rushShop.Database.ExecuteSqlRawAsync("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
            await rushShop.Database.EnsureCreatedAsync();
            rushShop.AddRange(new Book { Id = 1, Stock = {{customers}} }, new Product { Id = 1, Stock = {{customers}} });
            await rushShop.SaveChangesAsync();
            Func<Func<ShopContext, Order, Task<bool>>, Task<int>> rush = async sell =>
                (await Task.WhenAll(Enumerable.Range(0, {{customers}}).Select(async _ =>
                {
                    await using var db = new ShopContext(database, retries: false);
                    try { return await sell(db, new(Guid.NewGuid(), 1)); }
                    catch (DbUpdateConcurrencyException) { return false; }
                }))).Count(isSold => isSold);
            var withToken = await rush((db, order) => TrySellCopyAsync(db, order, default));
            var atomically = await rush((db, order) => new RushCheckout(db).Place(order));
            var isBalanced = withToken >= 2 && withToken + rushShop.Books.Sum(b => b.Stock) == {{customers}};
            $"token: {(isBalanced ? "balanced" : withToken)}; "
                + $"atomic: {atomically} sold, {rushShop.Products.Sum(p => p.Stock)} left"
            """));

    [Fact]
    public async Task TrySellCopy_WithoutTheOrder_TakesTwoCopies() => Assert.Equal(
        "sold, 1 taken; sold, 2 taken",
        await LoseResponsesAsync(
            RetryLoop.Edit("db.Orders.Add(order);", ""),
            "await LoseEachResponse((db, order) => TrySellCopyAsync(db, order, default))"));

    [Fact]
    public async Task AtomicUpdate_AnyResponseIsLost_TakesOneCopyOnlyWithTheOrderAndTheStrategy() => Assert.Equal(
        "sold, 1 taken; throws, 0 taken / sold, 1 taken / sold, 1 taken; sold, 2 taken / throws",
        await LoseResponsesAsync(RetryLoop.Edit("int BookId);", ShopOrder), $$"""
            {{Checkout("WithSavepoints", level: "").Edit("Enabled = false", "Enabled = true")}}
            {{Checkout("SerializableCheckout", level: "IsolationLevel.Serializable")}}

            async Task<bool> SellOutsideTheStrategy(ShopContext db, Order order)
            {
                await using var transaction = await db.Database.BeginTransactionAsync(IsolationLevel.Serializable);
                return await TrySellCopyAsync(db, order, default);
            }

            string.Join(" / ",
                await LoseEachResponse((db, order) => new WithSavepoints(db).Place(order)),
                await LoseEachResponse((db, order) => new SerializableCheckout(db).Place(order)),
                await LoseEachResponse(async (ShopContext db, Order _) =>
                    await db.Products.ExecuteUpdateAsync(s => s.SetProperty(p => p.Stock, p => p.Stock - 1)) > 0),
                await SellOutsideTheStrategy(new(database, retries: true), new(Guid.NewGuid(), 1)).ContinueWith(sale =>
                    $"{sale.Exception}".Contains("does not support user-initiated transactions") ? "throws" : "works"))
            """));

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task RowLocks_BasketsInBothOrders_SellTheStockAndDeadlockOnlyIfUnsorted() => Assert.Equal(
        "2 locked / 3 sold, 0 left / 40P01, committed / committed, committed",
        await LoseResponsesAsync(RetryLoop, $$""""
            class Baskets(ShopContext db)
            {
                public Task<bool> Buy(int[] bookIds, Action? afterRead = null) => TryCommitAsync(async () =>
                {
                    var books = await db.Books.FromSql($"""
            {{ReaderSession.ListingOf("16-transactions.ipynb", "ef-locks")}}""").ToListAsync();
                    afterRead?.Invoke();
                    if (books.Exists(book => book.Stock == 0))
                        return false;
                    books.ForEach(book => book.Stock--);
                    return await db.SaveChangesAsync() == 2;
                });

                public Task<bool> UpdateInTurn(int[] bookIds, Func<Task> afterEach) => TryCommitAsync(async () =>
                {
                    foreach (var id in bookIds)
                    {
                        await db.Books.Where(b => b.Id == id).ExecuteUpdateAsync(s => s.SetProperty(b => b.Stock, 1));
                        await afterEach();
                    }
                    return true;
                });

                {{ReaderSession.ListingOf("16-transactions.ipynb", "execution-strategy")}}
            }

            async Task<T[]> RunCustomers<T>(int count, bool retries, Func<Baskets, int[], Task<T>> run) =>
                await Task.WhenAll(Enumerable.Range(0, count).Select(async i =>
                {
                    await using var db = new ShopContext(database, retries);
                    return await run(new(db), i % 2 == 0 ? [1, 2] : [2, 1]);
                }));

            async Task<string> UpdateInOppositeOrders(bool retries)
            {
                var (arrivals, bothHoldALock) = (0, new TaskCompletionSource());
                Task Meet()
                {
                    if (Interlocked.Increment(ref arrivals) == 2)
                        bothHoldALock.SetResult();
                    return bothHoldALock.Task;
                }
                var endings = await RunCustomers(2, retries, (baskets, ids) => baskets.UpdateInTurn(ids, Meet)
                    .ContinueWith(sale => (sale.Exception?.GetBaseException().GetBaseException() as PostgresException)
                        ?.SqlState ?? (sale.Result ? "committed" : "refused")));
                return string.Join(", ", endings.Order());
            }

            var basketShop = new ShopContext(database, retries: false);
            await basketShop.Database.ExecuteSqlRawAsync("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
            await basketShop.Database.EnsureCreatedAsync();
            basketShop.AddRange(new Book { Id = 1, Stock = 4 }, new Book { Id = 2, Stock = 4 });
            await basketShop.SaveChangesAsync();
            var lockedRows = 0L;
            await RunCustomers(1, retries: false, (baskets, ids) => baskets.Buy(ids, () => lockedRows = 2 - (long)database
                .CreateCommand("""SELECT COUNT(*) FROM (SELECT 1 FROM "Books" FOR UPDATE SKIP LOCKED) AS free""")
                .ExecuteScalar()));
            var sales = await RunCustomers(20, retries: false, (baskets, ids) => baskets.Buy(ids));
            string.Join(" / ", $"{lockedRows} locked",
                $"{sales.Count(isSold => isSold)} sold, {basketShop.Books.Sum(b => b.Stock)} left",
                await UpdateInOppositeOrders(retries: false), await UpdateInOppositeOrders(retries: true))
            """"));

    // Chapter 16's two excerpts from the shop, with the shop's way of catching a repeat.
    private static string Checkout(string name, string level) => $$"""
        class {{name}}(ShopContext db)
        {
            public async Task<bool> Place(Order order)
            {
                try
                {
                    await ReserveAsync(order);
                    return order.Status != OrderStatus.SoldOut;
                }
                catch (DbUpdateException error) when (error.InnerException is PostgresException { TableName: "Orders" })
                {
                    return true;
                }
            }

            {{ReaderSession.ListingOf("16-transactions.ipynb", "at-work")}}
            {{ReaderSession.ListingOf("16-transactions.ipynb", "execution-strategy")
                .Edit("BeginTransactionAsync(", $"BeginTransactionAsync({level}")}}
        }
        """;

    // Each test declares its own types, so a shared name would be an ambiguous overload of an earlier test's function.
    private Task<string?> LoseResponsesAsync(string listing, string sales) => lab.RunOnPostgresAsync(string.Join(
        '\n', "using System.ComponentModel.DataAnnotations;", "using Microsoft.EntityFrameworkCore;",
        LossyProxy, listing, LoseEachResponse, sales)
        .Edit("LoseEachResponse", $"LoseEachResponse{Guid.NewGuid():N}"));

    private Task<string?> SellAsync(params string[] cells) => lab.RunOnPostgresAsync(
    [
        """await database.CreateCommand("DROP SCHEMA public CASCADE; CREATE SCHEMA public").ExecuteNonQueryAsync();""",
        "const int stock = 3;", lab.Source("ef-model"), lab.Source("ef-sell"), lab.Source("ef-sale"), .. cells,
    ]);
}
