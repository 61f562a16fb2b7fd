namespace Chapters.Tests.Advice;

/// <summary>Chapter 08's rounds are won only as their explanations say, and no edit is called a fix.</summary>
[Trait("Runs", "InFull")]
public sealed class FailureModesRoundTests(FailureModesRoundTests.Chapter chapter)
    : IClassFixture<FailureModesRoundTests.Chapter>
{
    private const string Delay = "Recommendations take";
    private const string Crowd = "The crowd arrives over";
    private const string NoCap = "maxCalls: 10";
    private const string Cap = "maxCalls: 3";

    [Theory]
    [InlineData("10 ms", false, "no customers, and the breaker never opens")]
    [InlineData("300 ms", true, "the breaker never opens")]
    [InlineData("900 ms", true, "the breaker never opens")]
    [InlineData("1,500 ms", false, "no customers, and the breaker opens")]
    [InlineData("10,000 ms", false, "no customers, and the breaker opens")]
    public async Task Round1_IsWonOnlyByCallsThatAreSlowButSucceed(string delay, bool wins, string title)
    {
        await chapter.RunCellsAsync("breaker-attack");

        var run = await chapter.MoveAsync((Delay, delay));

        Assert.Equal(wins, run.IsGoalMet);
        Assert.Contains(title, run.Text);
    }

    [Theory]
    [InlineData("Recommendations", "Delivery dates", true)]
    [InlineData("Recommendations", "Reviews", false)]
    [InlineData("Recommendations", "Gift wrap", false)]
    [InlineData("Reviews", "Delivery dates", false)]
    [InlineData("Reviews", "Gift wrap", false)]
    [InlineData("Delivery dates", "Gift wrap", false)]
    public async Task Round2_IsWonByOnePair_WhichTheCapStops(string first, string second, bool wins)
    {
        await chapter.RunCellsAsync("bulkheads-design", "bulkheads-attack");
        var uncapped = await chapter.MoveAsync(("Slow down", first), ("and also", second));

        await chapter.RunAsync(chapter.Source("bulkheads-design").Edit(NoCap, Cap));
        await chapter.RunCellsAsync("bulkheads-attack");
        var capped = await chapter.MoveAsync(("Slow down", first), ("and also", second));

        Assert.Equal(wins, uncapped.IsGoalMet);
        Assert.Contains("loses no customers", capped.Text);
    }

    [Theory]
    [InlineData("1 s", false)]
    [InlineData("3 s", false)]
    [InlineData("5 s", true)]
    [InlineData("8 s", true)]
    [InlineData("16 s", false)]
    public async Task Round3_IsWonOnlyByACrowdThatTheLimiterAdmits(string duration, bool wins)
    {
        await chapter.RunCellsAsync("crowd-design", "crowd-attack");

        Assert.Equal(wins, (await chapter.MoveAsync((Crowd, duration))).IsGoalMet);
    }

    // Each round gets a huge timeout or limit, a half fix, a design that serves nobody and one that no setting beats.
    [Theory]
    [InlineData("1.Seconds", "5.Minutes", "breakable")]
    [InlineData("1.Seconds", "500.Milliseconds", "breakable")]
    [InlineData("90.Milliseconds", "Timeout.InfiniteTimeSpan", "breakable")]
    [InlineData("1.Seconds", "50.Milliseconds", "unclear")]
    public async Task Round1_AfterAnEdit_IsNeverGreen(string from, string to, string verdict)
    {
        await chapter.RunAsync(chapter.Source("breaker-attack").Edit(from, to));

        var controls = await chapter.MoveAsync();

        Assert.Equal(verdict, (await controls.JudgeAsync()).Kind);
    }

    [Theory]
    [InlineData("bulkheads-design", "bulkheads-attack", "1.Seconds", "5.Minutes", "breakable")]
    [InlineData("bulkheads-design", "bulkheads-attack", NoCap, "maxCalls: 5", "breakable")]
    [InlineData("bulkheads-design", "bulkheads-attack", "TryCall(app, service, timeout: 1.Seconds)",
        "Task.FromResult(false)", "breakable")]
    [InlineData("bulkheads-design", "bulkheads-attack", NoCap, Cap, "breakable")]
    [InlineData("crowd-design", "crowd-attack", "= 150", "= 100_000", "breakable")]
    [InlineData("crowd-design", "crowd-attack", "= 150", "= 135", "breakable")]
    [InlineData("crowd-design", "crowd-attack", "= 150", "= 0", "breakable")]
    [InlineData("crowd-design", "crowd-attack", "= 150", "= 90", "unclear")]
    public async Task LaterRound_AfterHalfAFix_IsNotGreen(
        string design, string game, string from, string to, string verdict) =>
        Assert.Equal(verdict, await chapter.JudgeAsync(design, from, to, game));

    public sealed class Chapter() : ReaderSession("08-failure-modes.ipynb")
    {
        public override async ValueTask InitializeAsync() =>
            await RunCellsAsync("setup", "service", "recommend", "worker", "open-shop", "bulkhead");
    }
}
