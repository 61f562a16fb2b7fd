using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Session;

namespace Chapters.Tests;

/// <summary>A simulation wants its run on one thread without a synchronization context; cells give it that. These tests share a session, and each makes its own world.</summary>
[Trait("Runs", "InCi")]
public sealed class SimulationInCellsTests(SessionWithTheCourse course) : IClassFixture<SessionWithTheCourse>
{
    private const string World = """
        var sim = new Simulation(seed: 1);
        sim.AddNode("clock", new Clock());
        var answers = new List<object>();
        sim.AddClient("ann", async ann => { await ann.Delay(TimeSpan.FromHours(2)); answers.Add(await ann.Call("clock", "?")); });
        """;

    private readonly CSharpSession _session = course.Session;

    [Fact]
    public async Task Run_InALaterCellThanTheOneThatMadeIt_Works()
    {
        await ValueAsync(World);
        Assert.Equal("2", await ValueAsync("sim.Run(); answers.Single()"));
    }

    [Theory]
    [InlineData("""Worker.Start("SELECT 1").Transaction(async () => await Task.Delay(1));""")]
    [InlineData("""Worker.Start("SELECT 1").Transaction(() => Task.Delay(1));""")]
    [InlineData("""Worker.KilledAtEveryStep("SELECT 1", async _ => await Task.Delay(1), _ => { });""")]
    [InlineData("""Worker.KilledAtEveryStep("SELECT 1", _ => { }, async _ => await Task.Delay(1));""")]
    [InlineData("""Worker.KilledAtEveryStep("SELECT 1", async _ => await Task.Delay(1), _ => Task.Delay(1));""")]
    public async Task Worker_AsyncLambda_DoesNotCompile(string code)
    {
        var error = await FailureAsync(code);

        Assert.Contains("CS0619", error);
        Assert.Contains("can't be async", error);
    }

    [Fact]
    public async Task Run_BetweenAwaitsOfACell_Works()
    {
        Assert.Equal("2", await ValueAsync($"await Task.Delay(1);\n{World}\nawait Task.Yield();\nsim.Run();\nawait Task.Delay(1);\nanswers.Single()"));
    }

    [Fact]
    public async Task Run_ThatNeverEnds_CanBeInterruptedAndGoneOnWith()
    {
        await ValueAsync(World);
        var result = await InterruptAtFirstOutputAsync(
            "Console.Write(\"on\"); sim.RunUntil(TimeSpan.FromDays(100_000));");

        Assert.Equal("Interrupted", result.Error!.Name);
        Assert.Equal("1", await ValueAsync("sim.RunFor(TimeSpan.FromHours(3)); answers.Count"));
        Assert.Equal("2", await ValueAsync($"{World}\nsim.Run(); answers.Single()"));
    }

    [Theory]
    [InlineData("await Task.Run(gate.Wait);")]
    [InlineData("await Task.Yield();")]
    public async Task Run_AScriptLeavesTheSimulation_FailsTheCell(string leave)
    {
        var error = await FailureAsync($$"""
            var sim = new Simulation(seed: 1, new() { EventBudget = long.MaxValue, Trace = false });
            var gate = new ManualResetEventSlim();
            sim.AddClient("ann", async ann => { {{leave}} await ann.Delay(TimeSpan.FromSeconds(1)); });
            sim.At(TimeSpan.FromSeconds(1), gate.Set);
            sim.AddClient("bob", async bob => { while (!sim.Clients[0].IsFinished) await bob.Delay(1.Seconds); });
            sim.Run();
            """);

        Assert.Contains("Client ann", error);
        Assert.Contains("outside the simulation's thread", error);
    }

    [Fact]
    public async Task Run_AScriptBlocks_SaysWhereAndTheSessionGoesOn()
    {
        await ValueAsync(World);
        var error = await FailureAsync("""
            sim.AddClient("eve", eve =>
            {
                eve.Call("clock", "?").Wait();
                return Task.CompletedTask;
            });
            sim.Run();
            """);

        Assert.Contains("Client eve blocks the simulation's thread at 00:00:00 in Task.Wait (Cell 9, line 3), while it waits for clock to answer ?.", error);
        Assert.Equal("2", await ValueAsync($"{World}\nsim.Run(); answers.Single()"));
    }

    [Fact]
    public async Task Run_ANodeBlocksAndTheCellIsInterrupted_IsAnInterrupt()
    {
        await ValueAsync("class Blocker : IStateMachine { public void Start(INode node) { Console.Write(\"on\"); new SemaphoreSlim(0).Wait(); } public void Receive(INode node, Message message) { } }");
        var result = await InterruptAtFirstOutputAsync(
            "var blocked = new Simulation(1); blocked.AddNode(\"a\", new Blocker()); blocked.RunUntilIdle();");

        Assert.Equal("Interrupted", result.Error!.Name);
    }

    // From the cell's own thread: the thread pool could be later than the event budget or the watch for blocked runs.
    private async Task<CellResult> InterruptAtFirstOutputAsync(string code)
    {
        using var interrupt = new CancellationTokenSource();
        return await _session.RunAsync(code, 9, _ => interrupt.Cancel(), interrupt.Token)
            .WaitAsync(Patience.Limit, TestContext.Current.CancellationToken);
    }

    private async Task<string> FailureAsync(string code)
    {
        var result = await _session.RunAsync(code, 9, _ => { }).WaitAsync(Patience.Limit, TestContext.Current.CancellationToken);
        return string.Join('\n', result.Error!.Traceback);
    }

    private async Task<string?> ValueAsync(string code)
    {
        var outputs = new List<CellOutput>();
        var result = await _session.RunAsync(code, 1, outputs.Add).WaitAsync(Patience.Limit, TestContext.Current.CancellationToken);
        Assert.Null(result.Error is { } error ? string.Join('\n', error.Traceback) : null);
        return outputs.OfType<ResultOutput>().SingleOrDefault()?.Data.Text;
    }
}

/// <summary>A session in which the course is imported, which takes longer than most of what a test does in it.</summary>
public sealed class SessionWithTheCourse : IAsyncLifetime
{
    private const string Clock = """
        class Clock : IStateMachine
        {
            public void Start(INode node) => node.SetTimer(TimeSpan.FromSeconds(1), "tick");
            public void Receive(INode node, Message message) => node.Reply(message, node.Now.Hour);
            public void TimerFired(INode node, object timer) => node.SetTimer(TimeSpan.FromSeconds(1), "tick");
        }
        """;

    public CSharpSession Session { get; } = new(new SessionOptions { WorkingDirectory = Path.Combine(Book.Root, "notebooks") });

    public async ValueTask InitializeAsync()
    {
        foreach (var cell in new[] { "#!import \"setup.csx\"", Clock })
            Assert.Null((await Session.RunAsync(cell, 1, _ => { }).WaitAsync(Patience.Limit)).Error);
    }

    public ValueTask DisposeAsync()
    {
        Session.Dispose();
        return ValueTask.CompletedTask;
    }
}
