namespace Chapters.Tests.Advice;

/// <summary>Chapter 14's tracing and fingerprinting code does what the text claims for it.</summary>
[Trait("Runs", "InCi")]
public sealed class ObservabilityChapterTests(ObservabilityChapterTests.Chapter chapter)
    : IClassFixture<ObservabilityChapterTests.Chapter>
{
    // A whole trace leads from an order's checkout to its charge, and holds that order's log entry.
    private const string CountWholeTraces = """
        int CountWholeTraces(bool dropHeaders) => Enumerable.Range(1, 20).Sum(seed =>
        {
            var run = RunShop(MakeOrders((ulong)seed).TakeLast(25), dropHeaders, (ulong)seed);
            var spans = run.Spans.ToDictionary(span => span.SpanId);
            return run.Spans.Count(charge => charge.DisplayName == "POST /charges"
                && spans[charge.ParentSpanId] is { DisplayName: "process order" } process
                && spans.GetValueOrDefault(process.ParentSpanId) is { DisplayName: "checkout" } checkout
                && checkout.TraceId == charge.TraceId
                && run.Logs.Last(entry => entry.Trace == charge.TraceId).Fields["OrderId"]
                    .Equals(checkout.GetTagItem("order.id")));
        });

        $"{CountWholeTraces(dropHeaders: false)} {CountWholeTraces(dropHeaders: true)}"
        """;

    [Fact]
    public async Task Traces_OfEveryOrder_AreWholeOnlyWithTheHeader() =>
        Assert.Equal("500 0", await chapter.RunAsync(CountWholeTraces));

    [Fact]
    public async Task GetFingerprint_WithAnyTraffic_FindsOneIssuePerBug() => Assert.Equal(
        "InvalidOperationException in Receipts.GetAddress, KeyNotFoundException in ExchangeRates.GetRate, "
            + "KeyNotFoundException in Loyalty.GetPoints",
        await chapter.RunAsync("""
            Enumerable.Range(1, 10)
                .Select(seed => RunShop(MakeOrders((ulong)seed).Where(order => order.PlacedAt.Minutes == 6)))
                .Select(run => run.Logs.Select(entry => entry.Exception).OfType<Exception>().Select(GetFingerprint))
                .Select(fingerprints => string.Join(", ", fingerprints.Distinct().Order()))
                .Distinct()
                .Single()
            """));

    [Fact]
    public async Task GetFingerprint_ChangedAsThePromptSays_HidesTheNewIssue()
    {
        await chapter.RunAsync(chapter.Source("fingerprint").Replace("First(IsOurCode)", "First()", StringComparison.Ordinal));
        var firstReleases = await chapter.RunAsync("string.Join(' ', issues.Select(issue => issue.First().Release))");
        await chapter.RunCellsAsync("fingerprint");

        Assert.Equal("41 41", firstReleases);
    }

    [Fact]
    public async Task Freeze_ChangedAsThePromptSays_ShowsOnlyInTheOpenLoopsHighestPercentile()
    {
        await chapter.RunCellsAsync("percentile");
        await chapter.RunAsync("using System.Diagnostics.Metrics;");
        await chapter.RunCellsAsync("measure", "omission-run");

        var table = await chapter.RunAsync(
            chapter.Source("omission-table").Replace("100.Seconds", "1.Seconds", StringComparison.Ordinal));

        Assert.Matches(@"p99 +0\.001 s +0\.001 s\s+p99\.9 +0\.001 s +0\.[1-9]", table);
    }

    [Fact]
    public async Task StartActivity_WithoutAListener_ReturnsNull() =>
        Assert.Equal("True", await chapter.RunAsync("""$"{new ActivitySource("Unheard").StartActivity("a") is null}" """));

    [Fact]
    public async Task AddService_WithAVersion_NamesTheRelease() => Assert.Equal("42", await chapter.RunAsync("""
        using OpenTelemetry.Resources;

        ResourceBuilder.CreateEmpty().AddService("shop", serviceVersion: "42").Build()
            .Attributes.Single(attribute => attribute.Key == "service.version").Value
        """));

    public sealed class Chapter() : ReaderSession("14-observability.ipynb")
    {
        public override async ValueTask InitializeAsync() => await RunCellsAsync(
            "setup", "order", "payment", "payment-steps", "payments", "bank", "traffic", "shop", "draw", "header",
            "error-events", "fingerprint");
    }
}
