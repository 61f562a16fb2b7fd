using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests.Advice;

/// <summary>A reader who breaks a rule of chapters 08, 13, 14 or 15 in its cell sees the experiment change.</summary>
/// <remarks>Each case edits the first of its cells, and runs them all. The last one is the experiment.</remarks>
[Trait("Runs", "InFull")]
public sealed class ServiceChapterRuleTests(
    FailureModesChapterTests.Chapter failureModes,
    ResilienceChapterTests.Chapter resilience,
    ObservabilityChapterTests.Chapter observability,
    CachingChapterTests.Chapter caching)
    : IClassFixture<FailureModesChapterTests.Chapter>,
        IClassFixture<ResilienceChapterTests.Chapter>,
        IClassFixture<ObservabilityChapterTests.Chapter>,
        IClassFixture<CachingChapterTests.Chapter>
{
    [Theory]
    [InlineData("bulkhead helper-chart", "new(maxCalls)", "new(1000)", "a bulkhead: is still down")]
    [InlineData("bulkhead helper-chart", "slots.Release();", "", "A bulkhead lets 0 of the workers")]
    [InlineData("breaker helper-chart", "return false;", "{ }", "a breaker: is still down")]
    [InlineData("shedding expired-chart", "> maxWait", "> maxWait / 4", "The shop is back at")]
    public Task FailureModes_RuleBroken_ChangesTheExperiment(string cells, string rule, string broken, string result) =>
        AssertChangesAsync(failureModes, "08-failure-modes.ipynb", cells, rule, broken, result);

    // The chart's text gives only the highest point, so this reads the plotted line, whose second bump is one worker.
    [Theory]
    [InlineData("state = State.HalfOpen;", "state = State.Closed;")]
    [InlineData("state = State.HalfOpen;", "(state, consecutiveFailures) = (State.HalfOpen, 0);")]
    public async Task Breaker_WithMoreThanOneTrial_DrawsASecondStall(string rule, string broken)
    {
        await failureModes.RunAsync(failureModes.Source("breaker").Replace(rule, broken, StringComparison.Ordinal));
        await failureModes.RunCellsAsync("helper-chart", "breaker");

        Assert.Equal("True", await failureModes.RunAsync("""$"{withBreaker.Seconds[13..22].Max(second => second.Stuck) > 5}" """));
    }

    [Theory]
    [InlineData("price price-run waiting-same", ", cancellationToken: token", "", "the discounted price arrives too late")]
    [InlineData("retry-loop attempts-run attempts", " * app.Random.NextDouble()", "", "takes 240 ms")]
    [InlineData("degrading slow-discounts", "service.Name == \"price\"", "false", "Ann sees an error")]
    [InlineData("instead degrading basic-run grid", "cacheAge > 2.Minutes", "cacheAge > 1.Hours", "no page for 0 minutes")]
    public Task Resilience_RuleBroken_ChangesTheExperiment(string cells, string rule, string broken, string result) =>
        AssertChangesAsync(resilience, "13-staying-up.ipynb", cells, rule, broken, result);

    [Theory]
    [InlineData("payment unsampled", "isRemote: true", "isRemote: false", "lost")]
    [InlineData("payment unsampled", "Consumer, parent)", "Consumer, header)", "lost")]
    [InlineData("links links-run", "Activity.Current = null;", "", "poll queue")]
    public Task Observability_RuleBroken_ChangesTheExperiment(string cells, string rule, string broken, string result) =>
        AssertChangesAsync(observability, "14-observability.ipynb", cells, rule, broken, result);

    [Theory]
    [InlineData("coalescing stampede-bars", "load is null || load.IsCompleted", "true", "With coalescing (queries: 5)")]
    [InlineData("coalescing stampede-bars", "LoadAndFillAsync(app);", "LoadAndFillAsync(app).WaitAsync(token);",
        "waits, canceled")]
    [InlineData("versioned-key any-timing", "cache.Set(key", "cache.Set(Key", "14 times with the versioned key")]
    [InlineData("versioned-key any-timing", "await app.Call(\"Database\", new SetPrice(euros));",
        "_ = app.Call(\"Database\", new SetPrice(euros));", "18 times with the versioned key")]
    [InlineData("versioned", "invalidate => invalidate.Version", "invalidate => newestVersion", "gets 20 EUR (v1)")]
    public async Task Caching_RuleBroken_ChangesTheExperiment(string cells, string rule, string broken, string result)
    {
        if (cells == "versioned")
            await caching.RunCellsAsync("cache-server", "race-clients", "trace-race");
        await AssertChangesAsync(caching, "15-caches.ipynb", cells, rule, broken, result);
    }

    private static async Task AssertChangesAsync(
        ReaderSession chapter, string notebook, string cells, string rule, string broken, string result)
    {
        var ids = cells.Split(' ');
        var committed = NotebookDocument.Load(Book.PathOf(notebook)).Cells.Single(cell => cell.Id == ids[^1]);
        Assert.DoesNotContain(result, string.Concat(committed.Outputs.Select(TextOf)));
        Assert.Contains(rule, chapter.Source(ids[0]));

        var output = await chapter.RunAsync(chapter.Source(ids[0]).Replace(rule, broken, StringComparison.Ordinal));
        foreach (var id in ids[1..])
            output = await chapter.RunAsync(chapter.Source(id));

        // The next case starts from the chapter's own code.
        await chapter.RunCellsAsync(ids[..^1]);
        Assert.Contains(result, output);

        static string? TextOf(CellOutput shown) => ((shown as ResultOutput)?.Data ?? (shown as DisplayOutput)?.Data)?.Text;
    }
}
