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

    private async Task<string> ServeChapterAsync()
    {
        var program = Path.Combine(AppContext.BaseDirectory, "Fundamentals.Cli.dll");
        using var serve = new ProgramRun("dotnet", [program, "serve", "--port", $"{_port}"], _folder.Path);
        await serve.SaysAsync("Press Ctrl-C");
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        var page = await client.GetStringAsync(
            new Uri($"http://localhost:{_port}/01-a.html"), TestContext.Current.CancellationToken);
        using var process = Process.GetProcessById(serve.Id);
        process.Kill();
        await serve.EndAsync();
        return page;
    }
}
