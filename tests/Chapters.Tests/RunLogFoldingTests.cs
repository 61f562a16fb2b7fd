using AngleSharp.Html.Parser;
using Fundamentals.Notebooks.Display;

namespace Chapters.Tests;

/// <summary>Which rows of a failure's log are open, and what the page around them shows.</summary>
[Trait("Runs", "InCi")]
public sealed class RunLogFoldingTests(SessionWithTheCourse course) : IClassFixture<SessionWithTheCourse>
{
    private const string OpenRows = "tr:not(details tr)";

    [Fact]
    public async Task Search_WithAShortRun_ShowsItWholeBelowThePicture()
    {
        var html = await SearchAsync(steps: 20, "Math.Abs(1);");

        var log = Parse(html).QuerySelector(".run-log")!;
        Assert.Empty(log.QuerySelectorAll("details"));
        Assert.Equal(20, log.TextContent.AsSpan().Count("Math.Abs"));
        Assert.Matches("(?s)<img.*run-log", html);
    }

    [Fact]
    public async Task Search_WithALongHelper_KeepsTheOwnBranchAndOpensTheHelperInPlace()
    {
        var inside = string.Join('\n', Enumerable.Range(0, 40).Select(number => $"var inner{number} = 1 + {number};"));
        await RunAsync($"void Help() {{\n{inside}\n}}", cell: 1);

        var page = Parse(await SearchAsync(steps: 1, "Help();"));

        var open = page.QuerySelectorAll(OpenRows).ToLookup(row => row.QuerySelector("details") is null);
        Assert.Contains(open[true], row => row.TextContent.Contains("if (balance < 100)"));
        Assert.DoesNotContain(open[true], row => row.TextContent.Contains("inner"));
        Assert.Matches("(?s)inner0 .*inner39 ", Assert.Single(open[false]).TextContent);
        Assert.All(open[true], row => Assert.Equal(3, row.Children.Length));
    }

    [Fact]
    public async Task Search_WithAMissedGoal_ShowsTheLastChangeInsteadOfTheLastHeartbeats()
    {
        var result = await RunAsync("""
            FaultSearch.Run(sim =>
            {
                var owner = "nobody";
                sim.AddService("lock", db =>
                {
                    var beats = 0;
                    db.Map("take", () => { owner = "Ann"; });
                    db.Every(1.Seconds, () => { beats++; });
                    db.Show(() => owner);
                });
                sim.AddUser("Ann", after: 50.Seconds, ann => ann.Call("lock", "take"));
                sim.Eventually("the lock is free", () => owner == "nobody");
                sim.RunFor(100.Seconds);
            })
            """);

        var open = Parse(result.TextOf(MimeBundle.Html)!).QuerySelectorAll($"{OpenRows}:not(:has(details))");
        Assert.Contains(open, row => row.TextContent.Contains("owner = \"Ann\""));
        Assert.DoesNotContain(open, row => row.TextContent.Contains("beats = 99"));
    }

    [Fact]
    public async Task Search_WithARemovalLongBeforeTheHarm_KeepsItOpenWithItsCommand()
    {
        var open = await OpenRowsAsync("""
            record Expire;
            FaultSearch.Run(sim =>
            {
                var visits = 0;
                sim.AddService("db", db =>
                {
                    List<string> holders = ["Ann"];
                    db.Map((Expire expire) =>
                    {
                        if (expire is Expire)
                            holders.Clear();
                    });
                    db.Map("visit", () =>
                    {
                        if (visits < 0)
                            visits = 0;
                        visits++;
                    });
                });
                sim.AddUser("Ann", async ann =>
                {
                    await ann.Call("db", new Expire());
                    while (true)
                        await ann.Call("db", "visit");
                });
                sim.Never("the limit is passed", () => visits > 30);
                sim.RunFor(1.Seconds);
            })
            """);

        Assert.Contains(open, row => row.Contains("holders.Clear()"));
        Assert.Contains(open, row => row.Contains("new Expire()"));
        Assert.InRange(open.Count(row => row.Contains("visits < 0")), 1, 2);
    }

    [Fact]
    public async Task Record_ARestart_ShowsWhatTheStartupChangesButNotItsHandlers()
    {
        var open = await OpenRowsAsync("""
            var restarted = new Simulation(seed: 1);
            var restartLog = RunLog.Record(restarted);
            Deploy(disk: []);
            restarted.AddUser("Ann", ann => ann.Call("db", "m1"));
            restarted.At(1.Seconds, () => restarted.Faults.Crash("db").Dispose());
            restarted.RunFor(2.Seconds);

            void Deploy(List<string> disk) => restarted.AddService("db", db =>
            {
                disk.RemoveRange(0, disk.Count);
                db.Map((string entry) => disk.Add(entry));
            });
            restartLog
            """);

        Assert.Matches("RemoveRange.*disk loses \"m1\"", open[^1]);
    }

    [Fact]
    public async Task Repair_WithAHarmlessException_MarksOnlyTheDamageAndStatesItOnce()
    {
        using var progress = new TemporaryFolder();
        var result = await RunAsync($$"""
            void Ledger(Service db, List<string> charges)
            {
                db.OnStart(async () =>
                {
                    await db.Delay(1.Milliseconds);
                    db.Send(db.Name, 7);
                });
                db.Map((int number) => { int.Parse("x"); });
                db.Map((string key) => charges.Add(key));
            }
            Chapter01.RepairPayments.Check(
                () => ((shop, key) => shop.Call("ledger", key), _ => { }, Ledger),
                new() { Progress = ProgressFile.In(@"{{progress.Path}}") })
            """);

        var html = result.TextOf(MimeBundle.Html)!;
        var page = Parse(html);
        var red = Assert.Single(page.QuerySelectorAll("tr[style*='rgba(230,50,30']"));
        Assert.Contains("✘", red.TextContent);
        Assert.Contains("FormatException", page.QuerySelector(".run-log")!.TextContent);
        Assert.DoesNotMatch("FormatException|Invariant broken", page.QuerySelector("[role=status]")!.TextContent);
        Assert.Matches("(?s)<img.*run-log", html);
    }

    private static AngleSharp.Dom.IElement Parse(string html) => new HtmlParser().ParseDocument(html).Body!;

    private async Task<List<string>> OpenRowsAsync(string code)
    {
        var page = Parse((await RunAsync(code)).TextOf(MimeBundle.Html)!);
        return [.. page.QuerySelectorAll($"{OpenRows}:not(:has(details))").Select(row => row.TextContent)];
    }

    private async Task<string> SearchAsync(int steps, string step)
    {
        var result = await RunAsync($$"""
            FaultSearch.Run(sim =>
            {
                var balance = 0;
                sim.AddService("bank", bank => bank.Map("pay", () =>
                {
                    if (balance < 100)
                        Console.Write("");
                    {{string.Join('\n', Enumerable.Repeat(step, steps))}}
                    balance -= 10;
                }));
                sim.AddUser("Ann", ann => ann.Call("bank", "pay"));
                sim.Never("the balance is negative", () => balance < 0);
                sim.RunFor(1.Seconds);
            })
            """);
        return result.TextOf(MimeBundle.Html)!;
    }

    private async Task<MimeBundle> RunAsync(string code, int cell = 2)
    {
        List<CellOutput> outputs = [];
        var result = await course.Session.RunAsync(code, cell, outputs.Add).WaitAsync(Patience.Limit);
        Assert.True(result.Error is null, string.Join('\n', result.Error?.Traceback ?? []));
        return outputs.OfType<ResultOutput>().SingleOrDefault()?.Data!;
    }
}
