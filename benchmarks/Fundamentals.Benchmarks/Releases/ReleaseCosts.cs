using System.Globalization;
using System.Text.RegularExpressions;
using Fundamentals.Benchmarks.Live;
using Fundamentals.Benchmarks.Simulator;

namespace Fundamentals.Benchmarks.Releases;

/// <summary>Runs the same simulations and searches in this checkout and in a built checkout of a release.</summary>
internal static partial class ReleaseCosts
{
    private const string WorkloadsFile = "benchmarks/Fundamentals.Benchmarks/Releases/Workloads.csx";
    private const string DesignFile = "tests/Chapters.Tests/Designs/lock-release.csx";
    private const double BytesPerMegabyte = 1e6;

    // Small enough that every sample pays for several garbage collections.
    private const int Gen0Bytes = 16 * 1024 * 1024;

    private static readonly Effort Native = new(Rounds: 9, Simulations: 300);
    private static readonly Effort InBrowser = new(Rounds: 3, Simulations: 100);

    [GeneratedRegex(@"\d+(?= simulations counted)", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex RunCount { get; }

    public static async Task PrintNativeAsync(string release)
    {
        using var released = await NativeEngine.StartAsync(release, Gen0Bytes);
        using var current = await NativeEngine.StartAsync(".", Gen0Bytes);
        await CompareAsync(released.TimeAsync, current.TimeAsync, release, Native);
    }

    public static async Task PrintInBrowserAsync(string release, string chromium)
    {
        await using var released = await LiveCosts.LaunchAsync(chromium, release);
        await using var current = await LiveCosts.LaunchAsync(chromium);
        await CompareAsync(await released.OpenEngineAsync(), await current.OpenEngineAsync(), release, InBrowser);
    }

    /// <summary>Searches a large model once in each checkout, and prints the kernels' peak memory.</summary>
    public static async Task PrintMemoryAsync(string release)
    {
        Console.WriteLine("| Checkout | Runs | CPU s | Peak before, MB | Peak, MB |\n|---|--:|--:|--:|--:|");
        var released = await SearchAsync("Release", release);
        var current = await SearchAsync("Current", ".");
        Console.WriteLine($"| Ratio | | {current.Seconds / released.Seconds:F2} | | {current.Mb / released.Mb:F2} |");

        async Task<(double Seconds, double Mb)> SearchAsync(string name, string checkout)
        {
            using var engine = await NativeEngine.StartAsync(checkout);
            await LoadAsync(engine.TimeAsync, release);
            var idleMb = engine.PeakBytes / BytesPerMegabyte;
            var sample = await SampleAsync(engine.TimeAsync, "SearchOutbox(users: 20, apis: 10, seconds: 100)");
            var peakMb = engine.PeakBytes / BytesPerMegabyte;
            Console.WriteLine($"| {name} | {sample.Runs} | {sample.Seconds:F1} | {idleMb:F0} | {peakMb:F0} |");
            return (sample.Seconds, peakMb);
        }
    }

    private static async Task CompareAsync(CellTimer released, CellTimer current, string release, Effort effort)
    {
        (string Name, string Call)[] workloads =
        [
            ("State machines and clients", $"RunStateMachines({effort.Simulations})"),
            ("Services and users", $"RunServices({effort.Simulations})"),
            ("Search: outbox", "SearchOutbox(users: 1, apis: 1, seconds: 10)"),
            ("Search: lock release", "Search(sim => Run(sim, isFixed: true))"),
        ];
        if (Environment.ProcessorCount > 1)
            Console.WriteLine("For steady ratios, run this on one core, such as with `taskset -c 0`.");
        await Task.WhenAll(LoadAsync(released, release), LoadAsync(current, release));
        Console.WriteLine("| Release / current | CPU s | Ratio (range) | Runs | CPU ms per run | Ratio per run |");
        Console.WriteLine("|---|--:|--:|--:|--:|--:|");
        foreach (var (name, call) in workloads)
        {
            await Task.WhenAll(SampleAsync(released, call), SampleAsync(current, call)); // Warms them up.
            List<Sample> before = [];
            List<Sample> now = [];
            for (var round = 0; round < effort.Rounds; round++)
            {
                // On one core, they take turns every few milliseconds, so whatever slows one also slows the other.
                var samples = await Task.WhenAll(SampleAsync(released, call), SampleAsync(current, call));
                before.Add(samples[0]);
                now.Add(samples[1]);
            }

            PrintRow(name, before, now);
        }
    }

    private static async Task LoadAsync(CellTimer engine, string release)
    {
        await engine("#!import \"setup.csx\"");
        await engine(await File.ReadAllTextAsync(WorkloadsFile));
        await engine(await File.ReadAllTextAsync(Path.Combine(release, DesignFile)));
    }

    private static async Task<Sample> SampleAsync(CellTimer engine, string call)
    {
        var (seconds, output) = await engine($"Workloads.{call} + \" simulations counted\"");
        var runs = int.Parse(RunCount.Match(output).Value, CultureInfo.InvariantCulture);
        return new Sample(seconds, runs);
    }

    private static void PrintRow(string name, List<Sample> before, List<Sample> now)
    {
        var released = Sample.Median(before);
        var current = Sample.Median(now);
        var ratios = now.Zip(before, (sample, baseline) => sample.Seconds / baseline.Seconds).ToList();
        var ratio = Rounds.Median(ratios);
        string[] columns =
        [
            name,
            $"{released.Seconds:F2} / {current.Seconds:F2}",
            $"{ratio:F2} ({ratios.Min():F2} to {ratios.Max():F2})",
            $"{released.Runs} / {current.Runs}",
            $"{released.MsPerRun:F3} / {current.MsPerRun:F3}",
            $"{ratio * released.Runs / current.Runs:F2}",
        ];
        Console.WriteLine($"| {string.Join(" | ", columns)} |");
    }

    private sealed record Effort(int Rounds, int Simulations);

    private sealed record Sample(double Seconds, int Runs)
    {
        public double MsPerRun => Seconds * TimeSpan.MillisecondsPerSecond / Runs;

        // A workload is deterministic, so all its samples have the same number of runs.
        public static Sample Median(List<Sample> samples) =>
            samples[0] with { Seconds = Rounds.Median(samples.Select(sample => sample.Seconds)) };
    }
}
