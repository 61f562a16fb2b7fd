namespace Chapters.Tests.Advice;

/// <summary>Chapter 16's concurrency token listing prevents a lost update on PostgreSQL.</summary>
[Trait("Runs", "InFull")]
public sealed class ConcurrencyTokenTests(PostgresServerSession lab) : IClassFixture<PostgresServerSession>
{
    private const string Imports = """
        using System.ComponentModel.DataAnnotations;
        using Microsoft.EntityFrameworkCore;
        """;

    private const string Context = """
        class ShopContext(NpgsqlDataSource database) : DbContext
        {
            public DbSet<Book> Books => Set<Book>();
            protected override void OnConfiguring(DbContextOptionsBuilder options) => options.UseNpgsql(database);
        }
        """;

    private const string TwoSales = """
        var annsDb = new ShopContext(database);
        var bobsDb = new ShopContext(database);
        await annsDb.Database.ExecuteSqlRawAsync(
            "CREATE TABLE \"Books\" AS SELECT 1 AS \"Id\", 10 AS \"Stock\", 1 AS \"Version\"");
        var annsBook = await annsDb.Books.SingleAsync();
        var bobsBook = await bobsDb.Books.SingleAsync();

        await SellCopyAsync(annsDb, annsBook);
        var bobsResult = "sold";
        try
        {
            await SellCopyAsync(bobsDb, bobsBook);
        }
        catch (DbUpdateConcurrencyException)
        {
            bobsResult = "conflict";
        }

        var saved = await annsDb.Books.AsNoTracking().SingleAsync();
        $"{bobsResult}; stock {saved.Stock}, version {saved.Version}"
        """;

    [Fact]
    public async Task SellCopy_BothLoadBeforeEitherSaves_SecondSaveThrows()
    {
        // The listing and the context refer to each other, so they share a cell.
        var model = string.Join('\n', Imports, Context, ReaderSession.ListingOf("16-transactions.ipynb", "occ-text"));

        Assert.Equal("conflict; stock 9, version 2", await lab.RunOnPostgresAsync(model, TwoSales));
    }
}
