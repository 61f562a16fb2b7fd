using System.Diagnostics;
using Fundamentals.Cli.Running;
using Fundamentals.Cli.Serving;

namespace Fundamentals.Cli.Tests.Commands;

[Trait("Runs", "InCi")]
public sealed class ServeCommandTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly int _port = Ports.Free();

    public ServeCommandTests() => _folder.Write("Fundamentals.sln", "");

    [Fact]
    public async Task Serve_Restarted_WritesThePagesOnlyAfterAChange()
    {
        WriteChapter("Apples");
        Assert.Contains("Apples", await ServeChapterAsync());
        var written = File.GetLastWriteTimeUtc(_folder["book/01-a.html"]);

        Assert.Contains("Apples", await ServeChapterAsync());
        Assert.Equal(written, File.GetLastWriteTimeUtc(_folder["book/01-a.html"]));

        WriteChapter("Bananas");
        Assert.Contains("Bananas", await ServeChapterAsync());
    }

    [Fact]
    public async Task Serve_ABrokenNotebook_SaysSoAndEnds()
    {
        _folder.Write("a b.ipynb", "{");

        var result = await CliProcess.RunAsync(_folder.Path, "serve", "--port", $"{_port}", "a b.ipynb");

        Assert.Equal(ExitCodes.BadInput, result.ExitCode);
        Assert.StartsWith("a b.ipynb", Assert.Single(result.ErrorLines));
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public async Task Serve_WhenTheEngineFails_KeepsServingTheChaptersWithTheError()
    {
        WriteChapter("Apples");
        _folder.Write("src/Tools/Fundamentals.Browser/Fundamentals.Browser.csproj", """
            <Project>
              <Target Name="Restore" />
              <Target Name="Publish"><Error Text="Out of bananas" /></Target>
            </Project>
            """);
        using var serve = StartServe();

        await serve.SaysAsync("The build failed");

        Assert.Contains("Apples", await GetAsync("/01-a.html"));
        Assert.Contains("Out of bananas", await GetAsync(Draft.StatusPath));
    }

    [Fact]
    public async Task Build_WhenTheServerIsGone_Stops()
    {
        WriteChapter("Apples");
        var program = Path.Combine(AppContext.BaseDirectory, "Fundamentals.Cli.dll");
        using var build = Process.Start(
            new ProcessStartInfo("dotnet", [program, BuildProcess.Verb])
            {
                WorkingDirectory = _folder.Path,
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                UseShellExecute = false,
            })!;

        build.StandardInput.Close();

        Assert.Equal(ExitCodes.Stopped, (await CliProcess.FinishAsync(build)).ExitCode);
    }

    public void Dispose() => _folder.Dispose();

    private void WriteChapter(string text) =>
        _folder.Write("notebooks/01-a.ipynb", NotebookText.Of(NotebookText.Markdown($"# {text}")));

    private ProgramRun StartServe()
    {
        var program = Path.Combine(AppContext.BaseDirectory, "Fundamentals.Cli.dll");
        return new ProgramRun("dotnet", [program, "serve", "--port", $"{_port}"], _folder.Path);
    }

    private async Task<string> GetAsync(string path)
    {
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        return await client.GetStringAsync(
            new Uri($"http://localhost:{_port}{path}"), TestContext.Current.CancellationToken);
    }

    private async Task<string> ServeChapterAsync()
    {
        using var serve = StartServe();
        await serve.SaysAsync("Press Ctrl-C");
        var page = await GetAsync("/01-a.html");
        using var process = Process.GetProcessById(serve.Id);
        process.Kill();
        await serve.EndAsync();
        return page;
    }
}
