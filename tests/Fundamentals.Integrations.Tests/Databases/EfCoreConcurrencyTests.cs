using System.ComponentModel.DataAnnotations;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace Fundamentals.Integrations.Tests.Databases;

/// <summary>EF Core is too large for the browser, so chapter 16 only prints its code. This runs that code.</summary>
public sealed partial class EfCoreConcurrencyTests
{
    private const string ThisFile = "tests/Fundamentals.Integrations.Tests/Databases/EfCoreConcurrencyTests.cs";

    [Fact]
    public async Task SaveChanges_ChapterListing_SendsTheChapterUpdateAndThrowsOnTheConflict()
    {
        await using var connection = new SqliteConnection("Data Source=:memory:");
        await connection.OpenAsync(TestContext.Current.CancellationToken);
        List<string> commands = [];
        var options = new DbContextOptionsBuilder().UseSqlite(connection).LogTo(
            (id, _) => id == RelationalEventId.CommandExecuting,
            data => commands.Add(((CommandEventData)data).Command.CommandText)).Options;
        await using ShopContext ann = new(options), bob = new(options), auditor = new(options);
        await auditor.Database.ExecuteSqlRawAsync(Schema(), TestContext.Current.CancellationToken);
        var annsBook = await ann.Books.SingleAsync(TestContext.Current.CancellationToken);
        var bobsBook = await bob.Books.SingleAsync(TestContext.Current.CancellationToken);

        await SellCopyAsync(ann, annsBook);
        await Assert.ThrowsAsync<DbUpdateConcurrencyException>(() => SellCopyAsync(bob, bobsBook));

        var update = Normalize(Between(Cell("occ-run"), "UPDATE", "\"\"\"")) + " RETURNING 1;";
        Assert.Equal([update, update], commands.TakeLast(2).Select(Normalize));
        var saved = await auditor.Books.SingleAsync(TestContext.Current.CancellationToken);
        Assert.Equal((9, 2), (saved.Stock, saved.Version));
        AssertListingIsInThisFile();
    }

    [Fact]
    public async Task Retry_AfterAConflict_FailsAfterARepeatedQueryAndSucceedsAfterAReload()
    {
        var cancellation = TestContext.Current.CancellationToken;
        await using var connection = new SqliteConnection("Data Source=:memory:");
        await connection.OpenAsync(cancellation);
        var options = new DbContextOptionsBuilder().UseSqlite(connection).Options;
        await using ShopContext rival = new(options), db = new(options);
        await db.Database.ExecuteSqlRawAsync(Schema(), cancellation);
        var book = await db.Books.SingleAsync(cancellation);
        await SellCopyAsync(rival, await rival.Books.SingleAsync(cancellation));
        await Assert.ThrowsAsync<DbUpdateConcurrencyException>(() => SellCopyAsync(db, book));

        var queriedAgain = await db.Books.SingleAsync(cancellation);
        await Assert.ThrowsAsync<DbUpdateConcurrencyException>(() => SellCopyAsync(db, queriedAgain));
        await db.Entry(book).ReloadAsync(cancellation);
        await SellCopyAsync(db, book);

        var saved = await db.Books.AsNoTracking().SingleAsync(cancellation);
        Assert.Equal((8, 3), (saved.Stock, saved.Version));
        Assert.Contains("`db.Entry(book).ReloadAsync()`", Cell("occ-why"));
    }

    private static void AssertListingIsInThisFile()
    {
        var source = Whitespace().Replace(Read(ThisFile), " ");
        var declarations = Between(Cell("occ-text"), "class Book", "```").Split("\n\n");
        Assert.Equal(2, declarations.Length);
        Assert.All(declarations, declaration => Assert.Contains(Whitespace().Replace(declaration, " "), source));
    }

    private static string Schema() => Between(Cell("occ-run"), "CREATE TABLE", "\"\"\"");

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

    private static async Task SellCopyAsync(ShopContext db, Book book)
    {
        book.Stock--;
        book.Version++;
        await db.SaveChangesAsync();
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

    private sealed class ShopContext(DbContextOptions options) : DbContext(options)
    {
        public DbSet<Book> Books => Set<Book>();
    }
}
