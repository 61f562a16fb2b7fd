using System.Net;
using Chapters.Tests.Determinism;
using Fundamentals.Notebooks.Session;

namespace Chapters.Tests.Live;

[Collection(LiveEngine.Collection)]
[Trait("Runs", "InCi")]
public sealed class LiveSearchTests(LiveEngine engine)
{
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
