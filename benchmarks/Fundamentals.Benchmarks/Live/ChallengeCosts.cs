using System.Diagnostics;
using System.Text;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Session;

namespace Fundamentals.Benchmarks.Live;

/// <summary>How long each stage of a challenge takes to check from cold, natively and in the browser.</summary>
internal static class ChallengeCosts
{
    /// <summary>The command with which the benchmark starts itself to time one check.</summary>
    public const string ChildCommand = "time-check";

    /// <summary>The runtime settings under which a child process behaves like the kernel.</summary>
    public const string KernelSettings = "artifacts/bin/Fundamentals.Kernel/Fundamentals.Kernel.runtimeconfig.json";

    /// <summary>Measures and prints a table. Run it at the root of the repository, after a build.</summary>
    /// <param name="chromium">The browser's executable, or <c>none</c> to measure only natively.</param>
    /// <param name="notebooks">The solutions notebooks.</param>
    public static async Task PrintAsync(string chromium, string[] notebooks)
    {
        if (!File.Exists(KernelSettings))
            throw new InvalidOperationException($"{KernelSettings} is missing. Run `dotnet build -c Release` first.");
        await using var browser = chromium == "none" ? null : await LiveCosts.LaunchAsync(chromium);
        Console.WriteLine("| stage | native, s (CPU) | browser, s (CPU) |");
        Console.WriteLine("|---|--:|--:|");
        foreach (var notebook in notebooks)
        {
            foreach (var (index, check) in StageCheck.Load(notebook).Index())
            {
                var native = await TimeInNewProcessAsync(Path.GetFullPath(notebook), index);
                var inBrowser = browser is null ? "" : Format(await browser.TimeOnFreshPageAsync(check));
                Console.WriteLine($"| {check.Name} | {native} | {inBrowser} |");
            }
        }
    }

    /// <summary>Prints each design check's CPU time in the browser, and its ratio to the slowest challenge's.</summary>
    /// <param name="chromium">The browser's executable.</param>
    /// <param name="notebooks">The solutions of chapters and of at least one challenge.</param>
    public static async Task PrintRepairsAsync(string chromium, string[] notebooks)
    {
        var checks = notebooks.SelectMany(StageCheck.Load).ToList();
        if (!checks.Exists(check => check.IsChallenge))
            throw new InvalidOperationException("Also name a notebook in notebooks/challenges/solutions.");
        await using var browser = await LiveCosts.LaunchAsync(chromium);
        Console.WriteLine("| Check | CPU s | Ratio to the slowest challenge |\n|---|--:|--:|");
        var slowest = 0.0;
        foreach (var stage in checks.Where(check => check.IsChallenge))
        {
            var (_, seconds) = await browser.TimeOnFreshPageAsync(stage);
            slowest = Math.Max(slowest, seconds);
            Console.WriteLine($"| {stage.Name} | {seconds:F2} | |");
        }

        foreach (var repair in checks.Where(check => check.JudgesADesign))
        {
            var (_, seconds) = await browser.TimeOnFreshPageAsync(repair);
            Console.WriteLine($"| {repair.Name} | {seconds:F2} | {seconds / slowest:F2} |");
        }
    }

    /// <summary>Times one check in this process and prints the result.</summary>
    public static async Task PrintOneAsync(string notebook, int index)
    {
        var check = StageCheck.Load(notebook)[index];
        var console = Console.Out; // The session redirects it.
        using var session = new CSharpSession(new() { WorkingDirectory = Path.GetDirectoryName(notebook)! });
        foreach (var code in check.Prerequisites)
            await RunAsync(session, code);
        var (cpuBefore, clock) = (Environment.CpuUsage.TotalTime, Stopwatch.StartNew());
        var output = await RunAsync(session, check.Code);
        var time = (clock.Elapsed.TotalSeconds, (Environment.CpuUsage.TotalTime - cpuBefore).TotalSeconds);
        check.RequireSolved(output);
        await console.WriteLineAsync(Format(time));
    }

    // Only a new process is cold, because compiled code outlives a session.
    private static async Task<string> TimeInNewProcessAsync(string notebook, int index)
    {
        var self = typeof(ChallengeCosts).Assembly.Location;
        string[] arguments = ["exec", "--runtimeconfig", KernelSettings, self, ChildCommand, notebook, $"{index}"];
        var start = new ProcessStartInfo("dotnet", arguments) { RedirectStandardOutput = true, UseShellExecute = false };
        var progress = Directory.CreateTempSubdirectory("fundamentals-progress-");
        start.Environment["FUNDAMENTALS_PROGRESS_FOLDER"] = progress.FullName;
        using var process = Process.Start(start)!;
        var output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        progress.Delete(recursive: true);
        return process.ExitCode == 0
            ? output.Trim()
            : throw new InvalidOperationException($"Check {index + 1} of {notebook} failed. See the error above.");
    }

    private static async Task<string> RunAsync(CSharpSession session, string code)
    {
        var text = new StringBuilder();
        var result = await session.RunAsync(code, 1, output => text.Append(output switch
        {
            ResultOutput value => value.Data.Text,
            DisplayOutput display => display.Data.Text,
            _ => null,
        }));
        return result.Error is { } error
            ? throw new InvalidOperationException($"{error.Name}: {error.Message}\nin this cell:\n{code}")
            : text.ToString();
    }

    private static string Format((double Clock, double Cpu) seconds) => $"{seconds.Clock:F2} ({seconds.Cpu:F2})";
}
