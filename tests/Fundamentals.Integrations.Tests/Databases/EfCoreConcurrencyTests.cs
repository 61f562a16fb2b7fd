using System.ComponentModel.DataAnnotations;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace Fundamentals.Integrations.Tests.Databases;

/// <summary>EF Core is too large for the browser, so chapter 16 only prints its code. This runs that code.</summary>
public sealed partial class EfCoreConcurrencyTests : IDisposable
{
    private const string ThisFile = "tests/Fundamentals.Integrations.Tests/Databases/EfCoreConcurrencyTests.cs";

    private readonly SqliteConnection _connection = new("Data Source=:memory:");
    private readonly List<string> _commands = [];
    private readonly Order _order = new(Guid.NewGuid(), BookId: 1);
    private readonly ShopContext _db;
    private readonly ShopContext _rival;

    public EfCoreConcurrencyTests()
    {
        _connection.Open();
        var options = new DbContextOptionsBuilder().UseSqlite(_connection).LogTo(
            (id, _) => id == RelationalEventId.CommandExecuting,
            data => _commands.Add(((CommandEventData)data).Command.CommandText)).Options;
        (_db, _rival) = (new(options), new(options));
        _db.Database.ExecuteSqlRaw(Between(Read("notebooks/scaffolding/16-sale.csx"), "CREATE TABLE", ";"));
        _db.Database.ExecuteSqlRaw("INSERT INTO Books VALUES (1, 10, 1)");
        _db.Database.ExecuteSqlRaw("CREATE TABLE Orders (Id TEXT PRIMARY KEY, BookId INTEGER)");
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public void Listing_IsTheCodeInThisFile()
    {
        var source = Whitespace().Replace(Read(ThisFile), " ");
        var declarations = Between(Cell("occ-text"), "class Book", "```").Split("\n\n");

        Assert.Equal(3, declarations.Length);
        Assert.All(declarations, declaration => Assert.Contains(Whitespace().Replace(declaration, " "), source));
    }

    [Fact]
    public async Task TrySellCopy_WithoutARival_SendsTheChapterUpdate()
    {
        Assert.True(await TrySellCopyAsync(_db, _order, Cancellation));

        Assert.Contains(Normalize(Between(Cell("occ-run"), "UPDATE", "\"\"\"")) + " RETURNING 1;", _commands.Select(Normalize));
        Assert.Equal((9, 2), Saved());
    }

    [Theory]
    [InlineData(1)]
    [InlineData(10)]
    public async Task TrySellCopy_TheSameOrderCommitsFirst_SucceedsWithoutAnotherCopy(int copies)
    {
        _db.SavingChanges += (_, _) =>
        {
            SellToRival(copies);
            _rival.Orders.Add(_order);
            _rival.SaveChanges();
        };

        Assert.True(await TrySellCopyAsync(_db, _order, Cancellation));
        Assert.Equal(10 - copies, Saved().Stock);
    }

    [Theory]
    [InlineData(1, 1, true, 8)]
    [InlineData(4, 2, true, 1)]
    [InlineData(2, 5, false, 0)]
    public async Task TrySellCopy_AfterConflicts_DecidesFromTheCurrentStock(int conflicts, int copies, bool isSold, int stock)
    {
        SellToRivalBeforeEachSave(conflicts, copies);

        Assert.Equal(isSold, await TrySellCopyAsync(_db, _order, Cancellation));
        Assert.Equal(stock, Saved().Stock);
    }

    [Fact]
    public async Task TrySellCopy_FiveConflicts_Throws()
    {
        SellToRivalBeforeEachSave(conflicts: 5, copies: 1);

        await Assert.ThrowsAsync<DbUpdateConcurrencyException>(() => TrySellCopyAsync(_db, _order, Cancellation));
        Assert.Equal(5, Saved().Stock);
    }

    [Fact]
    public async Task Query_AfterAConflict_ReturnsTheFailedAttemptsBookUntilItIsReloaded()
    {
        var book = await LoseAConflictAsync();

        Assert.Same(book, await _db.Books.SingleAsync(Cancellation));
        Assert.Equal(9, book.Stock);
        await Assert.ThrowsAsync<DbUpdateConcurrencyException>(() => _db.SaveChangesAsync(Cancellation));
        await _db.Entry(book).ReloadAsync(Cancellation);
        Assert.Equal(7, book.Stock);
        Assert.Contains("`db.Entry(book).ReloadAsync()`", Cell("forms"));
    }

    [Fact]
    public async Task Retry_RefreshesOnlyTheVersion_LosesTheRivalsUpdate()
    {
        var book = await LoseAConflictAsync();

        _db.Entry(book).Property(b => b.Version).OriginalValue = Saved().Version;
        await _db.SaveChangesAsync(Cancellation);

        Assert.Equal(9, Saved().Stock);
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public async Task EditForm_SetsTheOriginalVersion_ConflictsOnlyIfTheFormIsOutOfDate(int formVersion, bool conflicts)
    {
        SellToRival(copies: 1);
        var book = await _db.Books.SingleAsync(Cancellation);
        book.Stock = 100;
        book.Version++;

        _db.Entry(book).Property(b => b.Version).OriginalValue = formVersion;
        var error = await Record.ExceptionAsync(() => _db.SaveChangesAsync(Cancellation));

        Assert.Equal(conflicts, error is DbUpdateConcurrencyException);
        Assert.Equal(conflicts ? (9, 2) : (100, 3), Saved());
        Assert.Contains("db.Entry(book).Property(b => b.Version).OriginalValue", Cell("edit-form"));
    }

    [Fact]
    public async Task ExecuteUpdate_LeavesTheVersionAlone_IsOverwritten()
    {
        _db.SavingChanges += (_, _) => _rival.Books.ExecuteUpdate(s => s.SetProperty(b => b.Stock, b => b.Stock - 1));

        Assert.True(await TrySellCopyAsync(_db, _order, Cancellation));
        Assert.Equal(9, Saved().Stock);
    }

    public void Dispose()
    {
        _db.Dispose();
        _rival.Dispose();
        _connection.Dispose();
    }

    private static string Normalize(string sql) =>
        Whitespace().Replace(Parameter().Replace(sql.Replace("\"", ""), "?"), " ").Trim();

    private static string Between(string text, string start, string end)
    {
        var rest = text[text.IndexOf(start, StringComparison.Ordinal)..];
        return rest[..rest.IndexOf(end, StringComparison.Ordinal)];
    }

    private static string Cell(string id) =>
        string.Concat(JsonNode.Parse(Read("notebooks/16-transactions.ipynb"))!["cells"]!
            .AsArray().Single(cell => (string?)cell!["id"] == id)!["source"]!.AsArray().GetValues<string>());

    private static string Read(string path)
    {
        var root = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(root.FullName, "Fundamentals.sln")))
            root = root.Parent ?? throw new DirectoryNotFoundException("The tests must run inside the repository.");
        return File.ReadAllText(Path.Combine(root.FullName, path));
    }

    private static async Task<bool> TrySellCopyAsync(ShopContext db, Order order, CancellationToken cancellationToken)
    {
        for (var attempt = 1; ; attempt++)
        {
            db.ChangeTracker.Clear(); // Forget what the last attempt read and changed.
            var book = await db.Books.SingleAsync(b => b.Id == order.BookId, cancellationToken);
            if (await db.Orders.AnyAsync(o => o.Id == order.Id, cancellationToken))
                return true; // An earlier attempt has already committed.
            if (book.Stock == 0)
                return false;
            book.Stock--;
            book.Version++;
            db.Orders.Add(order);
            try
            {
                await db.SaveChangesAsync(cancellationToken);
                return true;
            }
            catch (DbUpdateException) when (attempt < 5) // A newer version, or a duplicate order.
            {
                await Task.Delay(Random.Shared.Next(10 << attempt), cancellationToken);
            }
        }
    }

    // Our attempt lowers its own Book to 9, while the rival lowers the row to 7.
    private async Task<Book> LoseAConflictAsync()
    {
        var book = await _db.Books.SingleAsync(Cancellation);
        SellToRival(copies: 3);
        book.Stock--;
        book.Version++;
        await Assert.ThrowsAsync<DbUpdateConcurrencyException>(() => _db.SaveChangesAsync(Cancellation));
        return book;
    }

    private void SellToRivalBeforeEachSave(int conflicts, int copies) => _db.SavingChanges += (_, _) =>
    {
        if (conflicts-- > 0)
            SellToRival(copies);
    };

    private void SellToRival(int copies) => _rival.Books.ExecuteUpdate(s => s
        .SetProperty(b => b.Stock, b => b.Stock - copies)
        .SetProperty(b => b.Version, b => b.Version + 1));

    private (int Stock, int Version) Saved()
    {
        var book = _rival.Books.AsNoTracking().Single();
        return (book.Stock, book.Version);
    }

    [GeneratedRegex(@"\s+", RegexOptions.NonBacktracking)]
    private static partial Regex Whitespace();

    [GeneratedRegex(@"@p\d+|\{[^}]*\}", RegexOptions.NonBacktracking)]
    private static partial Regex Parameter();

    private sealed class Book
    {
        public int Id { get; set; }

        public int Stock { get; set; }

        [ConcurrencyCheck]
        public int Version { get; set; }
    }

    private sealed record Order(Guid Id, int BookId);

    private sealed class ShopContext(DbContextOptions options) : DbContext(options)
    {
        public DbSet<Book> Books => Set<Book>();

        public DbSet<Order> Orders => Set<Order>();
    }
}
