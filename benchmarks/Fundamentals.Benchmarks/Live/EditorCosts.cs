using System.Diagnostics;
using System.Text.Json;
using Chapters.Tests.Live;
using Fundamentals.Notebooks.Documents;
using Microsoft.Playwright;

namespace Fundamentals.Benchmarks.Live;

/// <summary>Times the editor's queries at the end of a chapter, relative to running a small cell.</summary>
internal sealed class EditorCosts(IPage page, string[] above)
{
    private const int Rounds = 21;

    // Sends a message to the worker of EnginePage, and times the response.
    private const string Send = """
        message => new Promise((resolve, reject) => {
          const started = performance.now();
          worker.onmessage = ({ data }) => {
            if (data.type === "refused" || data.type === "failed") reject(new Error(data.message));
            if (data.type === "answer" || data.type === "done") resolve({ ms: performance.now() - started, ...data });
          };
          worker.postMessage(message);
        })
        """;

    // The position is the end of the code.
    private static readonly (string Label, string Query, string Code)[] Cases =
    [
        ("completion of a name", "complete", "var next = S"),
        ("completion after a dot", "complete", "list."),
        ("signature help", "signatures", "list.Select("),
        ("hover", "hover", "list.Where(n => n > 1).Count"),
        ("diagnostics", "diagnose", "list.Where(n => n > 1).Summ()"),
    ];

    /// <summary>Measures and prints. Call it in the repository's folder, after publishing the engine.</summary>
    /// <param name="chromium">The browser's executable.</param>
    /// <param name="notebook">The chapter whose cells are the context.</param>
    public static async Task PrintAsync(string chromium, string notebook)
    {
        using var server = new FolderServer(Path.GetFullPath("artifacts"), EnginePage.Html);
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await playwright.Chromium.LaunchAsync(
            new() { ExecutablePath = chromium, Args = ["--no-sandbox", "--disable-gpu"] });
        var page = await browser.NewPageAsync();
        await page.GotoAsync(server.Address);
        var cells = NotebookDocument.Load(notebook).Cells.Where(NotebookRunner.IsRunnable).Select(cell => cell.Source);
        await new EditorCosts(page, [.. cells]).PrintAsync(await browser.NewBrowserCDPSessionAsync());
    }

    private static double Median(List<double> values) => values.Order().ElementAt(values.Count / 2);

    // Different in every round, so that no compilation is reused.
    private static string Declaration(int round) => $"var list = new List<int> {{ {round}, 2 }};\n";

    private static async Task<long> MemoryMiBAsync(ICDPSession browser)
    {
        var processes = (await browser.SendAsync("SystemInfo.getProcessInfo"))!.Value.GetProperty("processInfo");
        return processes.EnumerateArray().Where(info => info.GetProperty("type").GetString() == "renderer").Max(info =>
        {
            using var process = Process.GetProcessById(info.GetProperty("id").GetInt32());
            return process.WorkingSet64 / 1024 / 1024;
        });
    }

    private async Task PrintAsync(ICDPSession browser)
    {
        await RunAsync(above[0]);
        for (var round = 0; round < Rounds; round++)
            await RunSmallCellAsync(round);
        var memoryBefore = await MemoryMiBAsync(browser);
        var names = await PrepareAsync(forDiagnostics: false);
        var bodies = await PrepareAsync(forDiagnostics: true);

        // Interleaved, so that a change in the machine's load affects both sides of the ratio.
        var runs = new List<double>();
        var times = Cases.ToDictionary(each => each, _ => new List<double>());
        for (var round = 0; round < Rounds; round++)
        {
            runs.Add(await RunSmallCellAsync(round));
            foreach (var each in Cases)
                times[each].Add(await AskAsync(each.Query, Declaration(round) + each.Code));
        }

        Console.WriteLine("| what | first, ms | warm median, ms | ratio to a small cell |\n|---|--:|--:|--:|");
        Console.WriteLine($"| running a small cell | | {Median(runs):F0} | 1.00 |");
        foreach (var (each, all) in times)
        {
            var warm = Median(all[1..]);
            Console.WriteLine($"| {each.Label} | {all[0]:F0} | {warm:F0} | {warm / Median(runs):F2} |");
        }

        Console.WriteLine($"\nPreparing {above.Length} cells: {names.Sum():F0} ms, longest step {names.Max():F0} ms.");
        Console.WriteLine($"Then for diagnostics: {bodies.Sum():F0} ms, longest step {bodies.Max():F0} ms.");
        Console.WriteLine($"Page memory: {memoryBefore} MiB before, {await MemoryMiBAsync(browser)} MiB after.");
    }

    private async Task<List<double>> PrepareAsync(bool forDiagnostics)
    {
        var steps = new List<double>();
        for (var isReady = false; !isReady;)
        {
            var (milliseconds, output) = await QueryAsync("prepare", new { above, forDiagnostics });
            steps.Add(milliseconds);
            isReady = output.GetBoolean();
        }

        return steps;
    }

    // Like the page, it checks that the cells above are prepared before every query.
    private async Task<double> AskAsync(string name, string code)
    {
        var steps = await PrepareAsync(forDiagnostics: name == "diagnose");
        var (milliseconds, output) = await QueryAsync(name, new { above, code, position = code.Length });
        return output.ValueKind is JsonValueKind.Object or JsonValueKind.Array
            ? steps.Sum() + milliseconds
            : throw new InvalidOperationException($"The query {name} has no answer for: {code}");
    }

    private async Task<(double Milliseconds, JsonElement Output)> QueryAsync(string name, object input)
    {
        var response = await page.EvaluateAsync<JsonElement>(Send, new { type = "query", id = 1, name, input });
        return (response.GetProperty("ms").GetDouble(), response.GetProperty("output"));
    }

    private Task<double> RunSmallCellAsync(int round) => RunAsync(Declaration(round) + "list.Where(n => n > 1).Sum()");

    private async Task<double> RunAsync(string code)
    {
        var response = await page.EvaluateAsync<JsonElement>(Send, new { type = "run", run = 1, name = "Cell", code });
        return response.GetProperty("ok").GetBoolean()
            ? response.GetProperty("ms").GetDouble()
            : throw new InvalidOperationException($"The cell failed: {code}");
    }
}
