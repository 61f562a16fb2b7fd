using Fundamentals.Cli.Running;

namespace Fundamentals.Cli.Tests.Running;

/// <summary>What <c>run</c> makes of the challenges. One shares its file name with a chapter.</summary>
[Collection(CliInProcess.Collection)]
public sealed class ChallengePagesTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public ChallengePagesTests()
    {
        WriteText("1-ids", "# Chapter");
        WriteText("solutions/1-ids", "# Chapter solutions");
        WriteText("challenges/2-next", "# Challenge 2: Next");
        WriteText("challenges/solutions/1-ids", "# Worked solutions\n\nSpoilers");
        _folder.Write("notebooks/challenges/1-ids.ipynb", NotebookText.Of(
            NotebookText.Markdown("# Challenge 1: IDs\n\nSnowflakes. The challenge takes about 45 minutes."),
            NotebookText.Code("class Node { }", "node"),
            NotebookText.Markdown("## Stage 1.1: no faults\n\n### Rules"),
            NotebookText.Code("new Node()", "exercise"),
            NotebookText.Markdown("## Stage 1.2: crashes"),
            NotebookText.Code("new Node()", "exercise"),
            NotebookText.Code("Challenge1.Progress")));
    }

    [Fact]
    public async Task Run_WholeBook_ListsSearchesAndLinksTheChallenges()
    {
        var result = await CliInProcess.RunAsync(_folder.Path, "run", "--no-execute");

        Assert.Equal((ExitCodes.Success, ""), (result.ExitCode, result.Error));
        var listed = _folder.Read("book/index.html").Split("<h2 id=\"challenges\">")[1];
        Assert.Contains("data-exercises=\"C1.1 C1.2\">\n<span class=\"number\">C1</span>", listed);
        Assert.Contains("45 min for 2 stages · <a href=\"challenges/solutions/1-ids.html\"", listed);
        Assert.Contains("href=\"challenges/1-ids.html\"><span>Next challenge<", _folder.Read("book/1-ids.html"));
        var challenge = _folder.Read("book/challenges/1-ids.html");
        Assert.Contains("href=\"../1-ids.html\"><span>Previous chapter<", challenge);
        Assert.Contains("href=\"2-next.html\"><span>Next challenge<", challenge);
        Assert.Contains("href=\"solutions/1-ids.html\"><span>Solutions</span>Worked solutions<", challenge);
        var solutions = _folder.Read("book/challenges/solutions/1-ids.html");
        Assert.Contains("href=\"../1-ids.html\"><span>Back to the challenge<", solutions);
        Assert.DoesNotContain("chapter-number", solutions);
        string[] words = ["Snowflakes", "Spoilers"];
        Assert.Equal(["Snowflakes"], words.Where(_folder.Read("book/assets/search-index.js").Contains));
    }

    [Fact]
    public async Task Run_OneChallenge_MarksItsNodeStagesAndProgress()
    {
        await CliInProcess.RunAsync(_folder.Path, "run", "--no-execute", "notebooks/challenges/1-ids.ipynb");

        var page = _folder.Read("book/challenges/1-ids.html");
        Assert.Contains("""{"id":"C1.1","title":"No faults","anchor":"stage-11-no-faults","cell":"3","isOptional":false}""", page);
        Assert.Contains(""" "progress":{"cell":"6","title":"Challenge 1"},"node":"1"} """.Trim(), page);
        var stage = page.Split("<section class=\"exercise\"")[1].Split("</section>")[0];
        Assert.Contains("data-key=\"3\"", stage);
        Assert.DoesNotContain("id=\"chapters\"", _folder.Read("book/index.html"));
    }

    public void Dispose() => _folder.Dispose();

    private void WriteText(string name, string markdown) =>
        _folder.Write($"notebooks/{name}.ipynb", NotebookText.Of(NotebookText.Markdown(markdown)));
}
