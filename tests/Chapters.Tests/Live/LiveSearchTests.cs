using System.Net;
using Chapters.Tests.Determinism;
using Chapters.Tests.Pages;
using Fundamentals.Notebooks.Session;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Live;

[Collection(LiveEngine.Collection)]
[Trait("Runs", "InCi")]
public sealed class LiveSearchTests(LiveEngine engine)
{
    /// <summary>A search that passes until it's stopped, so that a test doesn't depend on its speed.</summary>
    internal const string EndlessSearch = """
        #!import "setup.csx"
        FaultSearch.Run(Idle, new NemesisOptions(), seeds: int.MaxValue);
        void Idle(Simulation sim)
        {
            sim.AddService("left", app => app.Every(1.Seconds, () => { }));
            sim.AddService("right", _ => { });
            sim.RunFor(3.Seconds);
        }
        """;

    private const string Searches = """
        var texts = new[] { false, true }.Select(isFixed => $"{FaultSearch.Run(sim => Run(sim, isFixed))}");
        var verdicts = string.Join(" ", texts).ReplaceLineEndings(" ");
        """;

    // This design has random latencies, and its text counts the runs, the faults and the clients that were served.
    [Fact]
    public async Task Search_OfABugAndItsFix_SaysTheSameAsOnADesktop()
    {
        var design = File.ReadAllText(Path.Combine(Book.Root, "tests", "Chapters.Tests", "Designs", "mail-sent-twice.csx"));
        var page = await engine.OpenAsync();
        using var session = new CSharpSession(new() { WorkingDirectory = Book.FolderOf("17-design.ipynb") });
        var expected = "";

        foreach (var cell in (string[])["#!import \"setup.csx\"", design, Searches, "Console.Write(verdicts);"])
        {
            expected = await session.TextOfAsync(cell);
            Assert.True((await page.RunAsync(cell)).Ok, await page.LastOutputsAsync());
        }

        Assert.Matches(@"^Run \d+ fails.*No failure in", expected);
        Assert.Contains(expected, WebUtility.HtmlDecode(await page.LastOutputsAsync()));
        await page.CloseAsync();
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Search_ThatGoesOn_CountsOutsideTheOutputsAndWhatIsAnnounced()
    {
        var open = await engine.OpenBookAsync("00-start-here");
        var cell = open.Cell("setup");
        var count = cell.GetByText("so far");
        await cell.Locator("summary").ClickAsync();
        await open.EditCellAsync("setup", EndlessSearch);

        await cell.Locator(".run").ClickAsync();

        await Expect(count).ToBeVisibleAsync();
        var first = await count.InnerTextAsync();
        Assert.StartsWith("Survived", first, StringComparison.Ordinal);
        await Expect(count).Not.ToHaveTextAsync(first);
        await Expect(cell.Locator("[role=status]", new() { HasText = "so far" })).ToHaveCountAsync(0);
        await Expect(cell.Locator(".state")).ToHaveTextAsync("Running");
        await Expect(open.Outputs("setup").Locator("> *")).ToHaveCountAsync(0);

        await cell.Locator(".run.stop").ClickAsync();

        await Expect(cell.Locator(".state")).ToContainTextAsync("Stopped");
        await Expect(count).ToHaveCountAsync(0);
        Assert.Empty(open.Problems);
    }

    // The browser's runtime has stack traces of its own, and its lambdas get no checks.
    [Fact]
    public async Task Log_OfAStagedRun_SaysTheSameAsOnADesktop()
    {
        var page = await engine.OpenAsync();
        using var session = new CSharpSession(new() { WorkingDirectory = Book.FolderOf("17-design.ipynb") });
        var scenario = $"{RunLogInCellsTests.Helper}\n{RunLogInCellsTests.StagedRace}";
        var expected = "";

        foreach (var cell in (string[])["#!import \"setup.csx\"", scenario, "Console.Write(log);"])
        {
            expected = await session.TextOfAsync(cell);
            Assert.True((await page.RunAsync(cell)).Ok, await page.LastOutputsAsync());
        }

        Assert.Contains("the crash ends this await", expected);
        Assert.Contains(expected, WebUtility.HtmlDecode(await page.LastOutputsAsync()));
        await page.CloseAsync();
    }
}
