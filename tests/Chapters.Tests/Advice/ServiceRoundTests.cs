namespace Chapters.Tests.Advice;

/// <summary>The rounds with controls in chapters 12, 15 and 16 are green only for a fix that serves its users.</summary>
[Trait("Runs", "InCi")]
public sealed class ServiceRoundTests(
    ServiceRoundTests.Messages messages, ServiceRoundTests.Caches caches, ServiceRoundTests.Transactions transactions)
    : IClassFixture<ServiceRoundTests.Messages>, IClassFixture<ServiceRoundTests.Caches>,
        IClassFixture<ServiceRoundTests.Transactions>
{
    private const string Share = "app.Share(\"dune\",";
    private const string Key = "$\"{work.Kind} {work.Order}\"";

    [Theory]
    [InlineData(Share, "app.Share(key,", "unbroken")]
    [InlineData("\"Database\", query)", "\"Database\", query, 5.Minutes)", "breakable")]
    [InlineData("price, 5.Minutes", "price, 1.Minutes", "breakable")]
    [InlineData(Share, "app.Share($\"{app.Random.NextDouble()}\",", "breakable")]
    [InlineData("var key =", "await app.Delay(1.Hours); var key =", "breakable")]
    public async Task PoisonedKey_IsGreenOnlyIfLoadsAreSharedByKey(string find, string edit, string verdict) =>
        Assert.Equal(verdict, await caches.JudgeAsync("coalescing", find, edit, "poison-attack"));

    [Theory]
    [InlineData("65 ms", false)]
    [InlineData("75 ms", true)]
    [InlineData("95 ms", true)]
    [InlineData("105 ms", false)]
    public async Task PoisonedKey_NeedsAVisitBetweenTheChangeAndTheOldAnswer(string time, bool isWon)
    {
        await caches.RunCellsAsync("coalescing", "poison-attack");

        Assert.Equal(isWon, (await caches.MoveAsync(("Cleo opens the page at", time))).IsGoalMet);
    }

    [Theory]
    [InlineData("The bestseller: 40% of the views", false)]
    [InlineData("Nine popular books: 20% of the views", false)]
    [InlineData("200 ordinary books: 40% of the views", true)]
    public async Task ClearedKeys_HurtOnlyIfTheyAreMany(string group, bool isWon)
    {
        await caches.RunCellsAsync("cold-settings", "draw-flush", "clear-attack");

        var moved = await caches.MoveAsync((group, "on"));

        Assert.Equal(isWon, moved.IsGoalMet);
        Assert.Equal(isWon, !moved.Text.Contains(" 0% of the requests", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("ReadUncommitted", "breakable")]
    [InlineData("Snapshot", "unbroken")]
    [InlineData("Serializable", "unbroken")]
    public async Task RisingStock_IsGreenFromSnapshotIsolationUp(string level, string verdict)
    {
        await transactions.RunAsync(transactions.Source("stock-attack").Edit("ReadCommitted", level));

        Assert.Equal(verdict, (await (await transactions.MoveAsync()).JudgeAsync()).Kind);
    }

    [Theory]
    [InlineData("Isolation.Snapshot", "Isolation.Serializable", "unbroken")]
    [InlineData("Isolation.Snapshot", "Isolation.ReadCommitted", "breakable")]
    [InlineData("    return true;", "    return transaction.Read(otherWallet) >= 0;", "breakable")]
    [InlineData("< amount", "< 1000", "breakable")]
    public async Task Overspending_IsGreenOnlyIfReadsConflictToo(string find, string edit, string verdict) =>
        Assert.Equal(verdict, await transactions.JudgeAsync("payments", find, edit, "write-skew-run"));

    [Theory]
    [InlineData("in basket)", "in basket.Order(StringComparer.Ordinal))", "unbroken")]
    [InlineData("in basket)", "in basket.Order())", "unbroken")]
    [InlineData("in basket)", "in Enumerable.Reverse(basket))", "breakable")]
    [InlineData("in basket)", "in basket.OrderBy(title => title.Length))", "breakable")]
    [InlineData("in basket)", "in basket.Take(1))", "breakable")]
    [InlineData("transaction.Commit();", "", "breakable")]
    public async Task Deadlock_IsGreenOnlyIfEveryBasketIsLockedInOneOrder(string find, string edit, string verdict) =>
        Assert.Equal(verdict, await transactions.JudgeAsync("basket", find, edit, "deadlock"));

    [Theory]
    [InlineData("work.Id", "unbroken")]
    [InlineData("$\"{work.Kind} {work.Order} {work.Euros}\"", "breakable")]
    [InlineData("$\"{work.Number}\"", "breakable")]
    [InlineData("\"always the same\"", "breakable")]
    public async Task SharedKey_IsGreenOnlyWithTheProducersId(string key, string verdict) =>
        Assert.Equal(verdict, await messages.JudgeAsync("key-design", Key, key, "key-attack"));

    public sealed class Messages() : ReaderSession("12-messages.ipynb")
    {
        public override async ValueTask InitializeAsync() => await RunCellsAsync("setup");
    }

    public sealed class Caches() : ReaderSession("15-caches.ipynb")
    {
        public override async ValueTask InitializeAsync() => await RunCellsAsync("setup", "count-queries");
    }

    public sealed class Transactions() : ReaderSession("16-transactions.ipynb")
    {
        public override async ValueTask InitializeAsync() => await RunCellsAsync("setup", "draw-locks");
    }
}
