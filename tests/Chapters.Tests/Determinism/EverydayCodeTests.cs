namespace Chapters.Tests.Determinism;

/// <summary>The analyzer and the run-time guards, as a notebook that imports setup.csx gets them.</summary>
[Trait("Runs", "InCi")]
public sealed class EverydayCodeTests(SessionWithTheCourse course) : IClassFixture<SessionWithTheCourse>
{
    [Fact]
    public async Task Run_HelperFromAnEarlierCell_WarnsAtTheSimulatedCallAndStillRuns()
    {
        Assert.Equal("", await RunAsync("DateTime Stamp() { for (;;) return DateTime.UtcNow; } Stamp();"));

        var output = await RunAsync("""
            var sim = new Simulation(seed: 1);
            sim.AddClient("ann", async ann => { for (var i = 0; i < 2; i++) Stamp(); });
            sim.Run();
            Console.Write("Finished.");
            """);

        Assert.Equal(
            "Cell 2, line 2, column 65: warning SIM001: DateTime.UtcNow (reached through Stamp) runs on the wall "
            + "clock, not on virtual time, so the results may be wrong. In a simulation, use app.Now, node.Now or "
            + "sim.GetUtcNow().\nFinished.",
            output);
    }

    // The host rewrites loops, using declarations, namespaces and extension methods before it compiles a cell.
    [Theory]
    [InlineData("async Task A(Client c) { using var limit = new CancellationTokenSource(200); }", "SIM001")]
    [InlineData("async Task B(Client c) { var s = new CancellationTokenSource(); s.CancelAfter(1); }", "SIM001")]
    [InlineData("namespace My { static class Ids { static Guid Next(this Client c) => Guid.NewGuid(); } }", "SIM002")]
    [InlineData("var dice = new Random(); int C(Client c) => dice.Next();", "SIM002")]
    [InlineData("var stock = new System.Collections.Concurrent.ConcurrentDictionary<string, int>(); "
        + "void D(Client c) { foreach (var item in stock) c.Note(item.Key); }", "SIM002")]
    public async Task Run_CodeThatTheHostRewrites_Warns(string code, string id) =>
        Assert.Contains($"warning {id}: ", await RunAsync(code));

    [Fact]
    public async Task Run_TimedFromOutside_IsSilent() => Assert.Equal("", await RunAsync("""
        var watch = System.Diagnostics.Stopwatch.StartNew();
        var timed = new Simulation(seed: 1);
        timed.AddClient("ann", ann => ann.Delay(ann.Random.Next(9).Seconds));
        timed.Run();
        var elapsed = watch.Elapsed;
        """));

    [Fact]
    public async Task Run_DiscardedTaskThrows_FailsTheCell() => Assert.Matches(
        @"(?s)InvalidOperationException.*Out of stock\..*A background task of client ann failed at 00:00:01",
        await RunAsync("""
            var sim = new Simulation(seed: 1);
            sim.AddClient("ann", async ann =>
            {
                async Task Watch() { await ann.Delay(1.Seconds); throw new InvalidOperationException("Out of stock."); }
                _ = Watch();
                await ann.Delay(5.Seconds);
            });
            sim.Run();
            """));

    [Fact]
    public async Task Run_DiscardedTaskOfAnEarlierCellThrows_Warns()
    {
        await RunAsync("async Task Audit(Client c) { await c.Delay(1.Seconds); throw new Exception(\"No stock.\"); }");

        Assert.StartsWith(
            "Warning: Client ann has not awaited a task that failed with Exception: No stock.",
            await RunAsync("""
                var sim = new Simulation(seed: 1);
                sim.AddClient("ann", async ann => { _ = Audit(ann); await ann.Delay(5.Seconds); });
                sim.Run();
                """));
    }

    private Task<string> RunAsync(string code) => course.Session.TextOfAsync(code);
}
