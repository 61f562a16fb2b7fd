namespace Chapters.Tests.Advice;

/// <summary>The chapters' locks and versions work on PostgreSQL when other tables refer to the row.</summary>
[Trait("Runs", "InCi")]
public sealed class RelatedTablesTests(PostgresServerSession lab) : IClassFixture<PostgresServerSession>
{
    private const string Counter = "[ConcurrencyCheck] public int", Xmin = "[Timestamp] public uint";

    [Theory]
    [InlineData(Counter, "*", "NO KEY UPDATE", "ok; 10 sold")]
    [InlineData(Counter, "*", "UPDATE", "40P01")]
    [InlineData(Xmin, "*, xmin", "NO KEY UPDATE", "ok; 10 sold")]
    [InlineData(Xmin, "*", "NO KEY UPDATE", "InvalidOperationException; 0 sold")]
    public async Task LockingQuery_AfterTenOrdersAreInserted_WorksOnlyAsAdvised(
        string token, string columns, string rowLock, string expected)
    {
        var query = ReaderSession.ListingOf("16-transactions.ipynb", "ef-locks")
            .Edit("*", columns)
            .Edit("NO KEY UPDATE", rowLock);

        Assert.StartsWith(expected, await RunAsync(token, $$""""
            int[] bookIds = [1];
            var (inserts, allInserted) = (0, new TaskCompletionSource());
            var endings = await Task.WhenAll(Enumerable.Range(0, 10).Select(_ => Try(async () =>
            {
                await using var db = new ShopDb(database);
                await using var transaction = await db.Database.BeginTransactionAsync();
                db.Add(new Order { BookId = 1 });
                await db.SaveChangesAsync();
                if (Interlocked.Increment(ref inserts) == 10)
                    allInserted.SetResult();
                await allInserted.Task;
                var books = await db.Books.FromSql($"""
            {{query}}""").ToListAsync();
                books[0].Stock--;
                await db.SaveChangesAsync();
                await transaction.CommitAsync();
            })));
            $"{string.Join(' ', endings.Distinct().Order())}; {100 - shop.Books.Sum(book => book.Stock)} sold"
            """"));
    }

    [Theory]
    [InlineData(Counter, "book.Orders.Add(new()); book.Version++;", "DbUpdateConcurrencyException")]
    [InlineData(Xmin, "book.Stock--;", "DbUpdateConcurrencyException")]
    [InlineData(Xmin, "book.Orders.Add(new());", "ok")]
    [InlineData("[Timestamp] public byte[]?", "book.Stock--;", "ok")]
    [Trait("Runs", "InFull")]
    public async Task EditForm_SavedAfterAnother_ConflictsOnlyIfTheRowsVersionChanges(
        string token, string edit, string second) => Assert.Equal($"ok, {second}", await RunAsync(token, $$"""
        var formVersion = shop.Books.Single().Version;
        Func<Task> saveForm = async () =>
        {
            await using var db = new ShopDb(database);
            var book = await db.Books.SingleAsync();
            {{edit}}
            db.Entry(book).Property(b => b.Version).OriginalValue = formVersion;
            await db.SaveChangesAsync();
        };
        $"{await Try(saveForm)}, {await Try(saveForm)}"
        """));

    // Ten transactions each insert a related row and then send the same update. A lock's holder may repeat its own.
    [Theory]
    [InlineData("00-start-here.ipynb", "at-work", "carts", 1)]
    [InlineData("05-clocks.ipynb", "at-work", "products", 1)]
    [InlineData("06-replication.ipynb", "fencing-why", "orders", 10)]
    [Trait("Runs", "InFull")]
    public async Task ConditionalUpdate_AfterRelatedInserts_AppliesWithoutADeadlock(
        string notebook, string cell, string table, int applied) => Assert.Equal($"{applied}", await RunAsync(Counter, $$"""
        await shop.Database.ExecuteSqlRawAsync(@"
            CREATE TABLE {{table}} (id int PRIMARY KEY, version int, token int, items int, price int, status int);
            CREATE TABLE notes (parent int REFERENCES {{table}});
            INSERT INTO {{table}} VALUES (1, 1, 1)");
        var connections = Enumerable.Range(0, 10).Select(_ => database.OpenConnection()).ToList();
        connections.ForEach(c => new NpgsqlCommand("BEGIN; INSERT INTO notes VALUES (1)", c).ExecuteNonQuery());
        var rows = await Task.WhenAll(connections.Select(async connection =>
        {
            await using var closing = connection;
            var update = new NpgsqlCommand(@"{{ReaderSession.ListingOf(notebook, cell)}}", connection);
            foreach (var name in "id versionSeen version token items price status".Split(' '))
                update.Parameters.AddWithValue(name, name is "id" or "versionSeen" ? 1 : 2);
            var changed = await update.ExecuteNonQueryAsync();
            await new NpgsqlCommand("COMMIT", connection).ExecuteNonQueryAsync();
            return changed;
        }));
        rows.Count(changed => changed > 0).ToString()
        """));

    // Two admins have loaded chapter 05's form, and each save loads the row again.
    [Theory]
    [InlineData(Counter, "book.Version++;", "ok DbUpdateConcurrencyException")]
    [InlineData(Counter, "", "ok ok")]
    [InlineData(Xmin, "", "ok DbUpdateConcurrencyException")]
    [Trait("Runs", "InFull")]
    public async Task EditForm_SavedTwice_ConflictsOnlyIfTheVersionIsIncremented(
        string token, string increment, string expected) => Assert.Equal(expected, await RunAsync(token, $$"""
        var formVersion = shop.Books.Single().Version;
        Task<string> Save(int stock) => Try(async () =>
        {
            await using var db = new ShopDb(database);
            var book = await db.Books.SingleAsync();
            book.Stock = stock;
            db.Entry(book).Property(p => p.Version).OriginalValue = formVersion;
            {{increment}}
            await db.SaveChangesAsync();
        });
        $"{await Save(1)} {await Save(2)}"
        """));

    private Task<string?> RunAsync(string token, string code) => lab.RunOnPostgresAsync($$"""
        using System.ComponentModel.DataAnnotations;
        using Microsoft.EntityFrameworkCore;

        class Book
        {
            public int Id { get; set; }
            public int Stock { get; set; } = 100;
            public List<Order> Orders { get; } = [];
            {{token}} Version { get; set; }
        }

        class Order
        {
            public int Id { get; set; }
            public int BookId { get; set; }
        }

        class ShopDb(NpgsqlDataSource database) : DbContext
        {
            public DbSet<Book> Books => Set<Book>();
            protected override void OnConfiguring(DbContextOptionsBuilder options) => options.UseNpgsql(database);
        }

        async Task<string> Try(Func<Task> work)
        {
            try { await work(); }
            catch (Exception e) { return (e.GetBaseException() as PostgresException)?.SqlState ?? e.GetType().Name; }
            return "ok";
        }

        var shop = new ShopDb(database);
        await shop.Database.ExecuteSqlRawAsync("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
        await shop.Database.EnsureCreatedAsync();
        shop.Add(new Book());
        await shop.SaveChangesAsync();
        {{code}}
        """);
}
