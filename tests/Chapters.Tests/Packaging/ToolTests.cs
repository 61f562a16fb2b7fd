using Chapters.Tests.Pages;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using Microsoft.Playwright;

namespace Chapters.Tests.Packaging;

/// <summary>The tool's commands, in a folder that has nothing to do with the course.</summary>
[Collection(InstalledTool.Collection)]
[Trait("Runs", "InFull")]
public sealed class ToolTests(InstalledTool tool) : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    [Fact]
    public async Task Serve_RunsCellsInTheBrowser_AndItsDownloadRunsInAWorkspace()
    {
        Chromium.Require();
        await tool.RunAsync(_folder.Path, "init", "mine");
        _folder.Write("notebooks/unrelated.ipynb", "not ours");
        var port = Ports.Free();
        using var serve = new ProgramRun(tool.Program, ["serve", "--port", $"{port}"], _folder.Path);
        await serve.SaysAsync("Press Ctrl-C");
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await OfflineBrowser.LaunchAsync(playwright);

        var page = await EditedCell.RunAsync(browser, port);
        await page.Locator(".opener").ClickAsync();
        var download = await page.RunAndWaitForDownloadAsync(() => page.GetByText("Download as a notebook").ClickAsync());
        await download.SaveAsAsync(_folder["mine/downloaded.ipynb"]);
        await tool.RunAsync(_folder["mine"], "run", "downloaded.ipynb");

        Assert.Contains(EditedCell.Result, _folder.Read("mine/book/downloaded.html"));
        Assert.False(Directory.Exists(_folder["book"]), "serve rendered the book again instead of using the packaged one.");
    }

    [Fact]
    public async Task Run_WithoutANotebook_WritesTheCourseIntoTheCurrentFolder()
    {
        await tool.RunAsync(_folder.Path, "run", "--no-execute");

        Assert.All(Book.Notebooks, notebook => Assert.True(_folder.Has($"book/{Path.ChangeExtension(notebook.Data, "html")}")));
    }

    [Fact]
    public async Task Init_WritesAShop_ThatRunsAndFailsItsTicketsUntilItIsRepaired()
    {
        await tool.RunAsync(_folder.Path, "init", "my course");
        var (shop, port) = (_folder["my course/shop"], Ports.Free());
        // Shop.Tests runs every ticket on both databases.
        string[] testOneTicket = ["test", "--filter-class", "*HappyPath", "*Ticket01"];

        using (var tests = new ProgramRun("dotnet", testOneTicket, shop))
        {
            var (exitCode, output, _) = await tests.EndAsync();
            Assert.True(exitCode == 2 && output.Contains("charged 2 times") && output.Contains("failed: 5"), output);
        }

        using (var tests = new ProgramRun("dotnet", ["test", "--no-build", "--filter-class", "*BadWeek"], shop))
        {
            var (_, output, _) = await tests.EndAsync();
            Assert.Contains("Solve tickets 1, 2, 3,", output);
            Assert.Matches(@"total: 1\s", output);
        }

        using (var server = new ProgramRun("dotnet", ["run", "--project", "Shop", "--urls", $"http://127.0.0.1:{port}"], shop))
        {
            await server.SaysAsync("Now listening");
            using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
            Assert.Contains("Solaris", await http.GetStringAsync($"http://127.0.0.1:{port}/products/1"));
        }

        var repairs = Path.Combine(shop, "Repaired");
        foreach (var file in Directory.GetFiles(repairs, "*", SearchOption.AllDirectories))
            File.Copy(file, Path.Combine(shop, "Shop", Path.GetRelativePath(repairs, file)), overwrite: true);
        await tool.RunAsync(_folder["my course"], "init");
        string[] onPostgres = ["-e", "Database=Postgres", "--fail-skips", "on"];
        var passes = await tool.SucceedAsync("dotnet", shop, [.. testOneTicket, .. onPostgres]);
        Assert.Contains("Ticket 1 passes. The bad week is still to come", passes);
    }

    [Fact]
    public async Task Check_DecidesAHistory()
    {
        _folder.Write("history.edn", """
            {:process 0, :type :invoke, :f :write, :value 1}
            {:process 0, :type :ok, :f :write, :value 1}
            """);

        Assert.Contains("yes", await tool.RunAsync(_folder.Path, "check", "--model", "register", "history.edn"));
    }

    /// <summary>Chapter 12 needs SQLite's native library, and the lab needs the second set of libraries.</summary>
    [Theory]
    [InlineData("12-messages.ipynb")]
    [InlineData("labs/3-acknowledged-and-lost.ipynb")]
    public async Task Install_GivesAKernelThatRunsTheWorkspace(string notebook)
    {
        var python = await Jupyter.RequirePythonAsync("jupyter_client", "nbclient");
        var installed = await tool.RunAsync(_folder.Path, "install");
        await tool.RunAsync(_folder.Path, "init");
        var path = _folder[$"my-course/{notebook}"];

        var execute = Path.Combine(AppContext.BaseDirectory, "jupyter", "execute.py");
        await tool.SucceedAsync(python, _folder.Path, execute, path, Path.GetDirectoryName(path)!, _folder["executed.ipynb"]);

        Assert.DoesNotContain("Building", installed);
        Assert.Contains("fundamentals code", installed);
        Assert.Equal(CountResults(Book.PathOf(notebook)), CountResults(_folder["executed.ipynb"]));
    }

    public void Dispose() => _folder.Dispose();

    private static int CountResults(string notebook) =>
        NotebookDocument.Load(notebook).Cells.SelectMany(cell => cell.Outputs).OfType<ResultOutput>().Count();
}
