namespace Chapters.Tests.Advice;

/// <summary>Chapter 12's handlers, relay, log and saga keep the guarantees that the text claims for them.</summary>
[Trait("Runs", "InCi")]
public sealed class MessagingChapterTests(MessagingChapterTests.Chapter chapter)
    : IClassFixture<MessagingChapterTests.Chapter>
{
    [Fact]
    public async Task AckLast_WithADeduplicatingBank_ChargesOnceForEverySeed() => Assert.Equal(
        "3000",
        await chapter.RunAsync("""$"{RunTrials("", AckLast, ChargeOncePerOrder, runs: 3000).ChargedOnce}" """));

    // The shop crashes at each step, and for each of those, so does the consumer.
    [Fact]
    public async Task OutboxAndInbox_CrashedAnywhere_DebitOncePerSavedOrder() => Assert.Equal(
        "0 saved, 100 left; 1 saved, 80 left",
        await chapter.RunAsync("""
            IEnumerable<string> CrashConsumer(Worker shop)
            {
                var saved = shop.ExecuteScalar<long>($"SELECT COUNT(*) FROM orders");
                void Deliver(Worker payment)
                {
                    foreach (var orderId in shop.Sent.Skip(payment.Sent.Count))
                        DebitInTransaction(payment, orderId);
                }
                return Worker.KilledAtEveryStep(paymentSchema, Deliver, Deliver)
                    .Select(payment => $"{saved} saved, {GetBalance(payment)} left");
            }

            string.Join("; ", Worker.KilledAtEveryStep(shopSchema, shop => SaveWithOutbox(shop, "order 1"), RelayOutbox)
                .SelectMany(CrashConsumer).Distinct())
            """));

    [Fact]
    public async Task CardLookup_ChangedAsThePromptSays_ShrinksOnlyTheWindowForMissingCharges()
    {
        var changed = chapter.Source("payment").Replace("5.Milliseconds", "1.Milliseconds", StringComparison.Ordinal);

        var grid = await chapter.RunAsync($"{changed}\n{chapter.Source("crash-chart")}");

        Assert.Equal((1, 2), (grid.AsSpan().Count("never"), grid.AsSpan().Count("twice")));
    }

    // The copies get other names, so that the other tests keep the chapter's relay.
    [Fact]
    public async Task Relay_ChangedAsThePromptSays_LosesAMessage()
    {
        var lines = chapter.Source("outbox-run").Replace("Outbox", "Swapped", StringComparison.Ordinal).Split('\n');
        Array.Reverse(lines, Array.FindIndex(lines, line => line.Contains("shop.Send", StringComparison.Ordinal)), 2);

        Assert.Matches("send: order 1 +1 +0", await chapter.RunAsync(string.Join('\n', lines)));
    }

    [Fact]
    public async Task GiveUpByError_WithPoisonAndAnOutage_DeadLettersOnlyThePoison() => Assert.Equal(
        "39 paid, 1 in DLQ",
        await chapter.RunAsync("""
            string.Join("; ", (
                from order in Enumerable.Range(1, 40)
                from maxInFlight in new[] { 1, 40 }
                select RunOrders("", GiveUpByError, order, databaseOutage: true, maxInFlight).Outcome).Distinct())
            """));

    [Fact]
    public async Task ConsumerGroup_AtAnySpeed_KeepsOrdersInSequenceOnlyIfKeyedByOrder() => Assert.Equal(
        "True False",
        await chapter.RunAsync("""
            bool IsAlwaysInSequence(Func<ShopEvent, string> keyOf) => Enumerable.Range(1, 200).All(seed =>
                RunGroup(PublishEvents(keyOf), consumerCount: 1 + seed % 3, (ulong)seed, jitterMs: 100) is { Count: 8 } bars
                && !bars.Exists(bar => bar.IsFault));

            $"{IsAlwaysInSequence(e => e.OrderId)} {IsAlwaysInSequence(e => e.Status)}"
            """));

    [Theory]
    [InlineData("nothing", "reserve charge ship")]
    [InlineData("reserve", "reserve")]
    [InlineData("charge", "reserve charge release")]
    [InlineData("ship", "reserve charge ship refund release")]
    public async Task RunSaga_CrashedAnywhere_CompensatesTheCompletedStepsInReverse(string rejects, string commands) =>
        Assert.Equal(commands, await chapter.RunAsync($$"""
            void Sell(Worker shop) => RunSaga(shop, new Services("{{rejects}}"));

            string.Join("; ", Worker.KilledAtEveryStep(sagaSchema, Sell, Sell)
                .Select(shop => string.Join(' ', shop.Sent.Distinct())).Distinct())
            """));

    [Fact]
    public async Task Saga_ChangedAsThePromptSays_RefundsNothing()
    {
        var changed = chapter.Source("saga-island").Replace("\"ship\"", "\"charge\"", StringComparison.Ordinal);

        Assert.Contains("The saga runs reserve, charge, release.", await chapter.RunAsync(changed));
    }

    public sealed class Chapter() : ReaderSession("12-messages.ipynb")
    {
        // One submission compiles much faster than twenty. Each cell's last expression is only there to be shown.
        public override async ValueTask InitializeAsync()
        {
            string[] declarations =
            [
                "consumer", "bank", "shop", "draw-checkout", "payment", "tables", "cashier", "publish-orders",
                "poison", "log", "log-setup", "group", "group-setup", "saga-services", "saga", "saga-draw",
            ];
            string[] experiments = ["storm", "storm-once", "together", "outbox-run", "away"];
            var sources = declarations.Select(Source)
                .Concat(experiments.Select(Source).Select(cell => cell[..cell.LastIndexOf("\n\n", StringComparison.Ordinal)]));

            await RunCellsAsync("setup");
            await RunAsync(string.Join('\n', sources));
        }
    }
}
