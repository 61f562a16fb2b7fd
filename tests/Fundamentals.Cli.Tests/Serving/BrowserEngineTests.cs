using Fundamentals.Cli.Running;
using Fundamentals.Cli.Serving;

namespace Fundamentals.Cli.Tests.Serving;

/// <summary>Runs the real SDK on a project that only copies a file.</summary>
[Trait("Runs", "InCi")]
public sealed class BrowserEngineTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public BrowserEngineTests()
    {
        _folder.Write("Fundamentals.sln", "");
        _folder.Write("notebooks/01-a.ipynb", NotebookText.Of(NotebookText.Markdown("# A")));
        _folder.Write("src/Tools/Fundamentals.Browser/Fundamentals.Browser.csproj", """
            <Project>
              <Target Name="Restore" />
              <Target Name="Publish">
                <Copy SourceFiles="worker.js" DestinationFolder="../../../artifacts/live" />
              </Target>
            </Project>
            """);
    }

    private ServedBook Book => new(_folder.Path, [], output: null, live: null);

    [Fact]
    public async Task Build_PutsTheEngineInTheBook_AndStaysUpToDateUntilItsSourcesChange()
    {
        _folder.Write("src/Tools/Fundamentals.Browser/worker.js", "// The engine");
        var source = _folder.Write("src/Fundamentals/Node.cs", "");
        var engine = new BrowserEngine(new Repository(_folder.Path));

        await Book.BuildAsync(TextWriter.Null, TextWriter.Null, TestContext.Current.CancellationToken);

        Assert.EndsWith("// The engine", _folder.Read("book/live/worker.js"));
        Assert.True(_folder.Has("book/playground.html"));
        Assert.True(Book.IsUpToDate());
        _folder.Write("notebooks/01-a.ipynb", NotebookText.Of(NotebookText.Markdown("# B")));
        _folder.Write("src/Tools/FrontEnd/node_modules/a.js", "");
        Assert.True(engine.IsUpToDate());
        File.Delete(source);
        Assert.False(engine.IsUpToDate());
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public async Task Build_WithTheEngine_AnnouncesTheFrontPageAndTheChaptersFirst_AndGivesTheSameBook()
    {
        _folder.Write("src/Tools/Fundamentals.Browser/worker.js", "// The engine");
        Directory.CreateDirectory(_folder["artifacts/live/playground"]);
        _folder.Write("docs/guide.md", "# Guide");
        _folder.Write("notebooks/00-z.ipynb", NotebookText.Of(NotebookText.Markdown("# Z\n\n[guide](../docs/guide.md)")));
        using var first = new StringWriter();
        using var second = new StringWriter();

        await Book.BuildAsync(TextWriter.Synchronized(first), TextWriter.Null, TestContext.Current.CancellationToken);
        var manifest = _folder.Read("book/assets/edition.json");
        Directory.Delete(_folder["book"], recursive: true);
        await Book.BuildAsync(second, TextWriter.Null, TestContext.Current.CancellationToken);

        string[] pages = ["index.html", "00-z.html", "01-a.html", "source/docs/guide.md.html", "playground.html"];
        var lines = first.ToString().Split(Environment.NewLine);
        Assert.Equal(pages.Select(BuildProcess.LineFor), lines.Where(line => line.EndsWith(".html", StringComparison.Ordinal)));
        Assert.DoesNotContain(".html", second.ToString());
        Assert.Equal(manifest, _folder.Read("book/assets/edition.json"));
    }

    [Fact]
    public async Task Build_WhenTheEngineFails_ShowsWhatTheSdkSaid()
    {
        var error = await Assert.ThrowsAsync<UserException>(
            () => Book.BuildAsync(TextWriter.Null, TextWriter.Null, TestContext.Current.CancellationToken));

        Assert.Contains("worker.js", error.Message);
        Assert.False(Book.IsUpToDate());
    }

    public void Dispose() => _folder.Dispose();
}
