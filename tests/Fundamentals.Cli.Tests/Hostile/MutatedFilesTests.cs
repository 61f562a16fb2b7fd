using System.Text.Json.Nodes;
using Fundamentals.Cli.Running;
using Fundamentals.Cli.Verifying;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Tests.Hostile;

/// <summary>Whatever a file holds, the verbs that read it end with a verdict or a line, and leave it as it is.</summary>
[Collection(CliInProcess.Collection)]
[Trait("Runs", "InCi")]
public sealed class MutatedFilesTests : IDisposable
{
    private const string Kernelspec = """{"argv":["python","-m","other","-f","{connection_file}"],"display_name":"Other","language":"C#","metadata":{"product":"Other","debugger":true}}""";

    private static readonly string[] Histories =
    [
        """
        {"process":"a","type":"invoke","f":"write","key":"x","value":1,"time":0}
        {"process":"b","type":"invoke","f":"read","key":"x","time":1000000}
        {"process":"a","type":"ok","f":"write","key":"x","value":[1,{"a":2.5}],"time":2000000}
        {"process":"b","type":"info","f":"read","key":"x","value":null,"time":3000000,"error":"timeout"}
        """,
        """
        [{:process 0, :type :invoke, :f :write, :value [1 2], :time 5, :index 0}
         {:process 1, :type :invoke, :f :read, :value nil, :time 6} ; a remark
         #jepsen.history.Op{:process 0, :type :ok, :f :write, :value [1 2], :time 7}
         {:process 1, :type :ok, :f :read, :value #{1 "a" \b 2.5M}, :time 8}]
        """,
        "0\t:invoke\t:write\t1\n1\t:invoke\t:read\tnil\n0\t:ok\t:write\t1\n1\t:ok\t:read\t1\n:nemesis\t:info\t:start\tnil\n",
        "INFO  jepsen.util - 0\t:invoke\t:cas\t[1 2]\nother\nINFO  jepsen.util - 0\t:fail\t:cas\t[1 2]\n",
    ];

    private readonly TemporaryFolder _folder = new();

    [Fact]
    public async Task Check_MutatedHistories_EndWithAVerdictOrALine()
    {
        for (var seed = 0; seed < Sweep.Of(10_000, sample: 300); seed++)
        {
            var text = new Mutation(seed).Text(Histories[seed % Histories.Length]);
            var file = _folder.Write("history", text);
            var consistency = seed % 3 == 0 ? "causal" : "linearizable";

            var result = await TryAsync(seed, text, "check", "--model", "register", "--consistency", consistency, "--time-limit", "5", file);

            Assert.True(result.ErrorLines.Length == (result.ExitCode == ExitCodes.BadInput ? 1 : 0), $"Seed {seed}, exit code {result.ExitCode}: {result.Error}");
            Assert.Equal(text, await File.ReadAllTextAsync(file, TestContext.Current.CancellationToken));
        }
    }

    [Fact]
    public async Task InstallAndUninstall_MutatedKernelspecsOfOthers_AreOneLine()
    {
        for (var seed = 0; seed < Sweep.Of(2_000); seed++)
        {
            var mutation = new Mutation(seed);
            var text = seed % 2 == 0 ? mutation.Text(Kernelspec) : mutation.Json(Kernelspec);
            var file = _folder.Write("share/jupyter/kernels/other/kernel.json", text);

            var result = await TryAsync(seed, text, seed % 3 == 0 ? "install" : "uninstall", "--prefix", _folder.Path, "--name", "other");

            Assert.Equal((ExitCodes.BadInput, 1), (result.ExitCode, result.ErrorLines.Length));
            Assert.Equal(text, await File.ReadAllTextAsync(file, TestContext.Current.CancellationToken));
        }
    }

    [Fact]
    public async Task Run_MutatedNotebooksThatAreOnlyRead_BecomePagesOrLines()
    {
        var notebook = Notebook();
        var refused = 0;
        for (var seed = 0; seed < Sweep.Of(600, sample: 20); seed++)
        {
            var mutation = new Mutation(seed);
            var text = seed % 4 == 0 ? mutation.Text(notebook) : mutation.Json(notebook);
            var file = _folder.Write("notebooks/01-a.ipynb", text);

            var result = await TryAsync(seed, text, "run", "--no-execute", "--output", _folder["out"], file);

            if (result.ExitCode == ExitCodes.BadInput)
            {
                refused++;
                var verified = await TryAsync(seed, text, "verify", file);
                Assert.Equal((result.ExitCode, result.Error), (verified.ExitCode, verified.Error));
            }
            else
            {
                Assert.True(result.ExitCode == ExitCodes.Success, $"Seed {seed}: {result.Error}");
                Compare(seed, NotebookDocument.Load(file), NotebookDocument.Parse(notebook, file));
            }

            Assert.Equal(text, await File.ReadAllTextAsync(file, TestContext.Current.CancellationToken));
        }

        Assert.InRange(refused, 1, Sweep.Of(600, sample: 20) - 1);
    }

    public void Dispose() => _folder.Dispose();

    // What verify does once it has run a notebook again.
    private static void Compare(int seed, NotebookDocument committed, NotebookDocument now)
    {
        foreach (var (before, after) in committed.Cells.Zip(now.Cells).Where(pair => pair.First.Kind == CellKind.Code))
        {
            var problem = Record.Exception(() => OutputComparison.FirstDifference(before, after));
            Assert.True(problem is null, $"Seed {seed}: {problem}");
        }
    }

    private async Task<CliResult> TryAsync(int seed, string text, params string[] arguments)
    {
        try
        {
            var result = await CliInProcess.RunAsync(_folder.Path, arguments);
            var shown = result.Output + result.Error;
            Assert.True(shown.All(c => c is '\n' or '\t' or '\r' || !char.IsControl(c)), $"Seed {seed}, '{arguments[0]}' shows control characters: {shown}");
            return result;
        }
        catch (Exception e) when (e is not Xunit.Sdk.XunitException)
        {
            throw new InvalidOperationException($"Seed {seed}, '{arguments[0]}' throws for: {(text.Length < 5_000 ? text : text[..5_000])}", e);
        }
    }

    /// <summary>A notebook with one of everything.</summary>
    private string Notebook()
    {
        _folder.Write("notebooks/setup.csx", "using System.Text;\nvar zero = 0;");
        _folder.Write("docs/x.md", "# X");
        var figure = JsonNode.Parse("""{"data":[{"y":[1,2.5]}],"layout":{"title":{"text":"T"}}}""")!;
        var shown = new JsonObject
        {
            ["output_type"] = "display_data",
            ["data"] = new JsonObject { ["application/vnd.plotly.v1+json"] = figure, ["image/png"] = "AQID", ["text/plain"] = new JsonArray("a\n", "b") },
            ["metadata"] = new JsonObject { ["fundamentals"] = new JsonObject { ["figure"] = FigurePicture.HashOf(figure), ["drawnBy"] = "x" }, ["image/png"] = new JsonObject { ["width"] = 4, ["height"] = 3 } },
        };
        var code = NotebookText.Code("#!import \"setup.csx\"\nrecord Point(int X);\nnew Point(zero) // seen", "measures");
        code["id"] = "code-1";
        code["execution_count"] = 1;
        code["outputs"] = new JsonArray(
            new JsonObject { ["output_type"] = "stream", ["name"] = "stdout", ["text"] = "took \u001b[31m3\u001b[0m ms\n" },
            shown,
            new JsonObject { ["output_type"] = "execute_result", ["execution_count"] = 1, ["metadata"] = new JsonObject(), ["data"] = new JsonObject { ["text/html"] = "<b>x</b>", ["image/svg+xml"] = "<svg/>" } },
            new JsonObject { ["output_type"] = "error", ["ename"] = "E", ["evalue"] = "m", ["traceback"] = new JsonArray("at 1") });
        var text = NotebookText.Markdown("# One\n\nIt takes about 5 minutes. See [x](../docs/x.md), [gone](gone.md) and ![p](attachment:p.png).\n\n```csharp\nvar x = 1;\n```");
        text["attachments"] = new JsonObject { ["p.png"] = new JsonObject { ["image/png"] = "AQID" } };
        return NotebookText.Of(text, code);
    }
}
