using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Fundamentals.Cli.Verifying;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using Fundamentals.Notebooks.Markup;

namespace Chapters.Tests.Live;

/// <summary>The notebooks in a browser, from plain files: what cells show there is what is committed.</summary>
[Collection(LiveEngine.Collection)]
[Trait("Runs", "InCi")]
public sealed partial class LiveEngineTests(LiveEngine engine, SessionWithTheCourse desktop) : IClassFixture<SessionWithTheCourse>
{
    [Fact]
    public Task Run_FirstChapter_ShowsWhatIsCommitted() => AssertSameAsync("00-start-here.ipynb");

    [Fact]
    public async Task Run_CellsOfAllKinds_EndAsOnADesktop()
    {
        var page = await engine.OpenAsync();

        await AssertShowsAsync("<pre class=\"value\">2</pre>\n", "1 + 1");
        await AssertShowsAsync("<pre class=\"stream\">0\n1\n</pre>\n", "foreach (var i in new[] { 0, 1 }) { await Task.Delay(1); Console.WriteLine(i); }");
        await AssertShowsAsync("<pre class=\"value\">after</pre>\n", "var shown = display(\"before\"); shown.Update(\"after\");");
        await AssertFailsAsync("DivideByZeroException</span>: Attempted to divide by zero.\n<span class=\"ansi-dim\">   at Half in Cell 4, line 2</span>", "int Half(int none) =>\n    1 / none;\nHalf(0)");
        await AssertFailsAsync("InsufficientExecutionStackException", "int Deep(int n) => Deep(n + 1) + 1; Deep(0)");
        await AssertFailsAsync("Cell 6, line 1: NuGet packages cannot be restored in a browser.", "#r \"nuget: Dapper\"");
        await AssertFailsAsync("Cell 7, line 1: Missing.dll is not among the libraries that came with this page.", "#r \"../Missing.dll\"");
        await AssertShowsAsync(
            "<pre class=\"stream stderr\">An exception in unawaited code: <span class=\"ansi-red\">TimeoutException</span>: late\n<span class=\"ansi-dim\">   at Lose in Cell 8, line 1</span>\n</pre>\n",
            "async void Lose() { await Task.Yield(); throw new TimeoutException(\"late\"); } Lose(); await Task.Delay(50);");
        Assert.Equal("It needs a native library: some-library", (await page.RunAsync("throw new AggregateException(new DllNotFoundException(\"some-library\"));")).Unsupported);
        Assert.Null((await page.RunAsync("throw new NotSupportedException();")).Unsupported);
        Assert.True((await page.RunAsync("#!import \"../../setup.csx\"\nProgressFile.Here.MarkSolved(\"0.1\");")).Ok);
        Assert.Contains("\"0.1\"", await page.ProgressAsync(), StringComparison.Ordinal);
        await AssertFailsAsync("InsufficientExecutionStackException", "Func<int, int> f = n => f(n + 1) + 1; f(0)");
        await AssertFailsAsync("InsufficientExecutionStackException", "f = new Func<int, int>(n => f(n + 1) + 1); f(0)");
        await page.RunAsync("Chapter00.DroppedMessages.Check(_ => []);");
        Assert.Contains("Not right yet", await page.LastOutputsAsync(), StringComparison.Ordinal);
        var (loaded, total) = await page.LoadedAsync();
        Assert.Equal(total, loaded);
        Assert.InRange(engine.Bytes, total, 13_100_000);
        await page.CloseAsync();

        async Task AssertShowsAsync(string expected, string code)
        {
            Assert.True((await page.RunAsync(code)).Ok);
            Assert.Equal(expected, await page.LastOutputsAsync());
        }

        async Task AssertFailsAsync(string expected, string code)
        {
            Assert.False((await page.RunAsync(code)).Ok);
            Assert.Contains(expected, await page.LastOutputsAsync(), StringComparison.Ordinal);
        }
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Run_CellWithSqlite_ShowsWhatItDoesOnADesktop()
    {
        const string Cell = """
            var said = new List<string>();
            void Say(Func<object> ask)
            {
                try { said.Add(ask() is { } value ? $"{value} {value.GetType().Name}" : "nothing"); }
                catch (SqliteException refusal) { said.Add($"{refusal.Message} {refusal.SqliteErrorCode} {refusal.SqliteExtendedErrorCode}"); }
            }

            var tables = "CREATE TABLE t (key TEXT PRIMARY KEY); /* ; */ CREATE TABLE u (key REFERENCES t); -- the end";
            foreach (var db in Worker.KilledAtEveryStep(tables, db => db.Transaction(() => db.Execute($"INSERT INTO t VALUES ('ä;')")), Ask))
                Say(() => db.KilledBefore + db.ExecuteScalar<string>($"SELECT group_concat(key) FROM t"));

            void Ask(Worker db)
            {
                foreach (var value in new object[] { null, true, -7, long.MaxValue, 2.0, 0.1, 20m, "", "'; é😀", 'c', DayOfWeek.Friday, Guid.AllBitsSet })
                    Say(() => db.ExecuteScalar<object>($"SELECT {value}"));
                Say(() => db.Execute($"INSERT INTO t VALUES ({"a"}), ('😀'); SELECT 1; INSERT INTO t VALUES ({"b"})"));
                Say(() => db.Execute($"INSERT OR IGNORE INTO t VALUES ('a')"));
                Say(() => db.Execute($"INSERT INTO t VALUES ('a')"));
                Say(() => db.Execute($"INSERT INTO u VALUES ('unknown')"));
                Say(() => db.Execute($"UPDATE missing SET key = 1"));
                Say(() => db.Execute($"SELECT key FROM t"));
                Say(() => db.ExecuteScalar<string>($"SELECT key FROM u"));
                Say(() => db.ExecuteScalar<string>($"DELETE FROM t WHERE key = 'b' RETURNING key"));
            }

            string.Join("\n", said)
            """;
        var expected = new List<CellOutput>();
        Assert.Null((await desktop.Session.RunAsync(Cell, 1, expected.Add).WaitAsync(Patience.Limit)).Error);
        var page = await engine.OpenAsync();

        await page.RunAsync("#!import \"setup.csx\"");
        await page.RunAsync(Cell);

        Assert.Equal(new OutputHtml(html => html).Render(Assert.Single(expected)).Split('\n'), (await page.LastOutputsAsync()).Split('\n'));
        Assert.Equal(
            "Here SQLite takes no DateTime: give it a number or a text.",
            (await page.RunAsync("Worker.KilledAtEveryStep(tables, db => db.ExecuteScalar<object>($\"SELECT {DateTime.UnixEpoch}\"), Ask).Count()")).Unsupported);
        await page.CloseAsync();
    }

    private async Task AssertSameAsync(string notebook)
    {
        var page = await engine.OpenAsync();
        var cells = NotebookDocument.Load(Book.PathOf(notebook)).Cells.Where(NotebookRunner.IsRunnable).ToList();
        foreach (var cell in cells)
            Assert.Null((await page.RunAsync(cell.Source)).Unsupported);

        // A cell may change what one before it shows.
        var committed = new OutputHtml(html => html);
        for (var i = 0; i < cells.Count; i++)
        {
            var isMeasured = cells[i].HasTag(OutputComparison.MeasuresTag);
            Assert.Equal(
                $"{notebook}, cell {i + 1}: {Comparable(string.Concat(cells[i].Outputs.Select(committed.Render)), isMeasured)}",
                $"{notebook}, cell {i + 1}: {Comparable(await page.OutputsAsync(i + 1), isMeasured)}");
        }

        await page.CloseAsync();
    }

    // Members of figures and controls may come in any order, and ids differ from session to session.
    private static string Comparable(string html, bool isMeasured)
    {
        html = Figure().Replace(ChartId().Replace(html, "chart"), figure => InOrder(figure.Groups["json"].Value));
        html = Controls().Replace(html, controls => InOrder(WebUtility.HtmlDecode(controls.Value)));
        return isMeasured ? Shape.Of(html) : html;

        string InOrder(string text)
        {
            var json = JsonNode.Parse(text)!;

            // The browser plays an attack, so it doesn't draw the failing run that the file keeps for previews.
            json.AsObject().Remove("still");
            return JsonInOrder.Of(isMeasured ? Shape.Of(json) : json)!.ToJsonString();
        }
    }

    [GeneratedRegex("<script type=\"application/json\">(?<json>[^<]*)</script>", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Figure();

    [GeneratedRegex("(?<=<control-panel data-state=\")[^\"]*", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Controls();

    [GeneratedRegex("(?<=\")(live-[a-z0-9]+-)?chart-[0-9]+", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex ChartId();
}
