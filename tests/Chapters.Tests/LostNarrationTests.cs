using Fundamentals.Cli.Executing;
using Fundamentals.Cli.Verifying;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests;

public sealed class LostNarrationTests
{
    [Fact]
    [Trait("Runs", "InCi")]
    public async Task Verify_PublishedWithoutItsStory_NamesTheMissingQuote()
    {
        using var folder = new TemporaryFolder();
        folder.Write("story.ipynb", NotebookText.Of(
            NotebookText.Code($"#!import \"{Book.PathOf("setup.csx")}\""),
            NotebookText.Code("""
                var sim = new Simulation(seed: 1);
                sim.AddClient("Ann", 1.Seconds, async _ => "pays");
                sim.Run();
                Diagram Draw(string quote) => Lifelines.Of(sim, new() { Stories = [new Story("Ann pays").Then(quote)] });
                Draw("Ann pays")
                """),
            NotebookText.Code("Draw(\"Ann <plays>\")"),
            NotebookText.Code("Interact(ui => ui.Toggle(\"Right\", false) ? Draw(\"End\") : Draw(\"Ann <plays>\"));")));
        await using var worker = new NotebookWorker(folder.Path, recordsMutations: _ => false);
        var run = await worker.RunAsync(
            NotebookDocument.Load(folder["story.ipynb"]), _ => { }, TestContext.Current.CancellationToken);

        var findings = Verification.Of(run with { Document = run.Executed! });

        Assert.Equal(2, findings.Count);
        Assert.All(findings, finding => Assert.Contains("has no “Ann <plays>”", $"{finding}"));
    }
}
