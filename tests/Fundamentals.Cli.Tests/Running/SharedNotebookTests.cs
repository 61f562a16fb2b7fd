using System.Text.Json.Nodes;
using Fundamentals.Cli.Running;

namespace Fundamentals.Cli.Tests.Running;

/// <summary>Reading a notebook that came from another person or another tool.</summary>
[Collection(CliInProcess.Collection)]
public sealed class SharedNotebookTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    [Theory]
    [InlineData("run --no-execute")]
    [InlineData("run --no-execute notebooks/A.IPYNB")]
    public async Task Run_UppercaseExtension_WritesThePage(string command)
    {
        _folder.Write("notebooks/A.IPYNB", NotebookText.Of(NotebookText.Markdown("Hello")));

        var result = await CliInProcess.RunAsync(_folder.Path, command.Split(' '));

        Assert.Equal((ExitCodes.Success, ""), (result.ExitCode, result.Error));
        Assert.Contains(">Hello</p>", _folder.Read("book/A.html"));
    }

    [Theory]
    [InlineData("#!import \"setup.csx\"")]
    [InlineData("#load \"setup.csx\"")]
    [InlineData("#r \"bin/Shop.dll\"")]
    public async Task Run_MissingImport_MattersOnlyIfCellsRun(string directive)
    {
        _folder.Write("a.ipynb", NotebookText.Of(NotebookText.Code(directive)));

        var executing = await CliInProcess.RunAsync(_folder.Path, "run", "a.ipynb", "-o", "out");
        var reading = await CliInProcess.RunAsync(_folder.Path, "run", "--no-execute", "a.ipynb", "-o", "out");

        Assert.StartsWith($"a.ipynb, cell 1: {directive}", executing.Error);
        Assert.Equal((ExitCodes.Success, ""), (reading.ExitCode, reading.Error));
        Assert.True(_folder.Has("out/a.html"));
    }

    [Theory]
    [InlineData("""{"output_type": "<pyout>"}""", "its output_type &quot;&lt;pyout&gt;&quot; is unknown")]
    [InlineData("""{"text": "1"}""", "it has no &quot;output_type&quot;")]
    [InlineData("1", "it has no &quot;output_type&quot;")]
    public async Task Run_UnknownOutput_ShowsAWarningInItsPlace(string output, string reason)
    {
        var cell = NotebookText.Code("1");
        cell["outputs"] = new JsonArray(JsonNode.Parse(output));
        _folder.Write("a.ipynb", NotebookText.Of(cell));

        await CliInProcess.RunAsync(_folder.Path, "run", "--no-execute", "a.ipynb", "-o", "out");

        Assert.Contains($"A saved output of this cell cannot be shown: {reason}.", _folder.Read("out/a.html"));
    }

    public void Dispose() => _folder.Dispose();
}
