namespace Chapters.Tests.Advice;

/// <summary>Chapter 16's edit form keeps another admin's change on PostgreSQL, and a retry loop doesn't.</summary>
[Trait("Runs", "InCi")]
public sealed class EditFormTests(PostgresServerSession lab) : IClassFixture<PostgresServerSession>
{
    private const string Shop = """
        using System.ComponentModel.DataAnnotations;
        using Microsoft.EntityFrameworkCore;

        class Book
        {
            public int Id { get; set; }
            public string Title { get; set; } = "Dune";
            public int PriceCents { get; set; } = 2000;
            [ConcurrencyCheck] public int Version { get; set; }
        }

        record BookForm(int Id, string Title, int PriceCents, int Version);

        class ShopContext(NpgsqlDataSource database) : DbContext
        {
            public DbSet<Book> Books => Set<Book>();
            protected override void OnConfiguring(DbContextOptionsBuilder options) => options.UseNpgsql(database);
        }

        async Task<bool> ReloadAndRetry(ShopContext db, BookForm form)
        {
            while (true)
            {
                db.ChangeTracker.Clear();
                var book = await db.Books.SingleAsync();
                (book.Title, book.PriceCents) = (form.Title, form.PriceCents);
                book.Version++;
                try
                {
                    return await db.SaveChangesAsync() > 0;
                }
                catch (DbUpdateConcurrencyException)
                {
                    // Load the row again.
                }
            }
        }

        var shop = new ShopContext(database);
        await shop.Database.ExecuteSqlRawAsync("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
        await shop.Database.EnsureCreatedAsync();
        shop.Add(new Book());
        await shop.SaveChangesAsync();

        BookForm OpenForm() => shop.Books.Select(b => new BookForm(b.Id, b.Title, b.PriceCents, b.Version)).Single();

        async Task<bool> Submit(BookForm form, Func<ShopContext, BookForm, Task<bool>> save, Action? beforeUpdate = null)
        {
            await using var db = new ShopContext(database);
            db.SavingChanges += (_, _) => Interlocked.Exchange(ref beforeUpdate, null)?.Invoke();
            return await save(db, form);
        }

        void SaveLeosPrice() => shop.Books.ExecuteUpdate(set => set
            .SetProperty(b => b.PriceCents, 2500)
            .SetProperty(b => b.Version, b => b.Version + 1));
        """;

    [Theory]
    [InlineData("TrySaveFormAsync", "SaveLeosPrice();", "null", "False 2500")]
    [InlineData("TrySaveFormAsync", "", "SaveLeosPrice", "False 2500")]
    [InlineData("ReloadAndRetry", "SaveLeosPrice();", "null", "True 2000")]
    [InlineData("ReloadAndRetry", "", "SaveLeosPrice", "True 2000")]
    public async Task LeosPrice_SavedBeforeOrDuringMayasRequest_SurvivesOnlyTheFormsVersion(
        string save, string before, string during, string expected) => Assert.Equal(expected, await RunAsync($$"""
        var mayas = OpenForm() with { Title = "Dune, signed" };
        {{before}}
        $"{await Submit(mayas, {{save}}, {{during}})} {OpenForm().PriceCents}"
        """));

    [Fact]
    public async Task Form_SubmittedByTenAdminsAtOnce_SavesOnlyTheOneThatSucceeds() =>
        Assert.Equal("1 True", await RunAsync("""
            var opened = OpenForm();
            var results = await Task.WhenAll(Enumerable.Range(0, 10)
                .Select(admin => Submit(opened with { PriceCents = admin }, TrySaveFormAsync)));
            $"{results.Count(isSaved => isSaved)} {results[OpenForm().PriceCents]}"
            """));

    [Fact]
    public async Task Form_ResentAfterALostResponse_IsRefusedUntilItIsOpenedAgain() =>
        Assert.Equal("True False 2500 True", await RunAsync("""
            var mayas = OpenForm() with { Title = "Dune, signed" };
            var first = await Submit(mayas, TrySaveFormAsync);
            SaveLeosPrice();
            var repeat = await Submit(mayas, TrySaveFormAsync);
            $"{first} {repeat} {OpenForm().PriceCents} {await Submit(OpenForm(), TrySaveFormAsync)}"
            """));

    [Fact]
    public async Task Form_OfABookThatIsDeleted_IsRefused() => Assert.Equal("False False", await RunAsync("""
        var mayas = OpenForm();
        var during = await Submit(mayas, TrySaveFormAsync, () => shop.Books.ExecuteDelete());
        $"{during} {await Submit(mayas, TrySaveFormAsync)}"
        """));

    private Task<string?> RunAsync(string code) =>
        lab.RunOnPostgresAsync($"{Shop}\n{ReaderSession.ListingOf("16-transactions.ipynb", "edit-form")}\n{code}");
}
