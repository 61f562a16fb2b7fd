namespace Chapters.Tests.Advice;

/// <summary>Chapter 17's checkout keeps the ledger and the provider in agreement, wherever it crashes.</summary>
[Trait("Runs", "InCi")]
public sealed class DesignChapterTests(DesignChapterTests.Chapter chapter) : IClassFixture<DesignChapterTests.Chapter>
{
    // The run has no randomness, so every crash point stands in for every seed.
    private const string ListOutcomes = """
        string.Join("; ",
            from isDeclined in new[] { false, true }
            from step in Enumerable.Range(1, 4)
            select CheckoutRun.Of(Checkout, step, RecoverPendingOrders, isDeclined))
        """;

    [Fact]
    public async Task Checkout_CrashingBeforeAnyStep_ChargesOnceIfPaidAndOtherwiseNever()
    {
        await chapter.RunCellsAsync("checkout");

        Assert.Equal(
            "0 charges, no order; 1 charge, order Paid; 1 charge, order Paid; 1 charge, order Paid; "
            + "0 charges, no order; 0 charges, order Canceled; 0 charges, order Canceled; 0 charges, order Canceled",
            await chapter.RunAsync(ListOutcomes));
    }

    [Fact]
    public async Task Checkout_WithoutTheKeyAsThePromptSays_ChargesTwiceOnlyAfterTheThirdCrash()
    {
        await chapter.RunAsync(chapter.Source("checkout").Replace("idempotencyKey: orderId", "idempotencyKey: null", StringComparison.Ordinal));

        Assert.StartsWith(
            "0 charges, no order; 1 charge, order Paid; 2 charges, order Paid; 1 charge, order Paid;",
            await chapter.RunAsync(ListOutcomes));
    }

    [Fact]
    public async Task Workbench_WithStockOnRaftAsThePromptSays_TradesItsViolationsForErrors()
    {
        await chapter.RunCellsAsync("summarize");
        await chapter.RunAsync(chapter.Source("my-design").Replace("AllLocal.Stock", "AllRaft.Stock", StringComparison.Ordinal));

        Assert.Equal("stock: 0, payments unsafe: True, errors: True", await chapter.RunAsync("""
            int CountViolations(ShopService service) =>
                Enum.GetValues<ShopIncident>().Sum(incident => myScorecard[service, incident].Violations);
            $"stock: {CountViolations(ShopService.Stock)}, payments unsafe: {CountViolations(ShopService.Payments) > 0}, "
                + $"errors: {myScorecard[ShopService.Stock, ShopIncident.Partition].Availability < 1}"
            """));
    }

    public sealed class Chapter() : ReaderSession("17-design.ipynb")
    {
        public override async ValueTask InitializeAsync() => await RunCellsAsync("setup");
    }
}
