namespace Chapters.Tests.Advice;

/// <summary>Chapter 01's idempotency key keeps the guarantee that the text claims for it.</summary>
[Trait("Runs", "InCi")]
public sealed class FallaciesChapterTests(FallaciesChapterTests.Chapter chapter)
    : IClassFixture<FallaciesChapterTests.Chapter>
{
    // Requests are lost, or overtaken by their retries. A run is wrong if a charge is repeated or is missing.
    private const string CountWrongRuns = """
        int CountWrongRuns(Func<HttpCall, HttpReply> handler) => Enumerable.Range(1, 100).Count(seed =>
        {
            List<string> confirmed = [];
            async Task RunShop(Client shop)
            {
                for (var i = 1; i <= 20; i++)
                {
                    if (await PayWithRetries(shop, $"order {i}") == PaymentResult.Paid)
                        confirmed.Add($"order {i}");
                }
                await shop.Delay(1.Hours);
            }
            var link = new LinkOptions { Loss = 0.2, Latency = Latency.LogNormal(50.Milliseconds, 1.5) };
            Simulate((ulong)seed, link, RunShop, ("payment", HttpService.From(handler)));
            return charges.Distinct().Count() < charges.Count || confirmed.Except(charges).Any();
        });
        """;

    [Fact]
    public async Task Retries_OnALossyAndSlowNetwork_ChargeOnceOnlyWithTheKeyCheck()
    {
        await chapter.RunAsync(CountWrongRuns);

        Assert.Equal("0", await chapter.RunAsync("CountWrongRuns(ChargeOncePerKey)"));
        Assert.Equal("100", await chapter.RunAsync("CountWrongRuns(ChargeCard)"));
    }

    [Fact]
    public async Task PayNaively_OverManySeeds_HasChargedAboutHalfOfThoseItDeclines() =>
        Assert.Equal("0.5", await chapter.RunAsync("""
            var runs = Enumerable.Range(1, 10)
                .Select(seed => PlaceOrders("", PayNaively, ChargeCard, seed: (ulong)seed)).ToList();
            $"{runs.Sum(run => run.NotConfirmedButCharged) / (double)runs.Sum(run => run.NotConfirmed):F1}"
            """));

    [Fact]
    public async Task KeyCheck_WithTheLossThatThePromptSets_LeavesOrdersUnconfirmedButChargesNoneTwice() =>
        Assert.Equal("True 0", await chapter.RunAsync("""
            var stats = PlaceOrders("", PayWithRetries, ChargeOncePerKey, loss: 0.3);
            $"{stats.NotConfirmedButCharged > 0} {stats.ChargedTwice}"
            """));

    public sealed class Chapter() : ReaderSession("01-fallacies.ipynb")
    {
        public override async ValueTask InitializeAsync() => await RunCellsAsync(
            "setup", "world-run", "sell", "naive", "buy-run", "retry-loop", "key-check");
    }
}
