using System.Diagnostics;
using System.Globalization;
using Fundamentals.Benchmarks.Live;
using Fundamentals.Notebooks.Session;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace Fundamentals.Benchmarks.Libraries;

/// <summary>What probes cost a library outside a simulation, against the same cells without setup.csx.</summary>
internal static class ProbeCosts
{
    public const string ChildCommand = "library-probes-child";

    private const int Rounds = 5;

    private const string HotLoops = """
        using System;
        public static class Hot
        {
            public static long Clock(int n) { long s = 0; while (n-- > 0) s += DateTime.UtcNow.Ticks; return s; }
            public static long Hash(int n) { long s = 0; while (n-- > 0) s += "order-42".GetHashCode(); return s; }
            public static long Draw(int n) { long s = 0; Random r = new(1); while (n-- > 0) s += r.Next(); return s; }
        }
        """;

    public static async Task PrintAsync()
    {
        var folder = Directory.CreateTempSubdirectory("fundamentals-probes-");
        var hot = $"#r \"{WriteHotLoops(folder.FullName)}\"\nHot.Clock(1);";
        const string Labs = "#r \"artifacts/bin/Fundamentals.Labs";
        (string Name, string Untimed, string Timed)[] cases =
        [
            ("First use of a 3 KB library", "1", hot),
            ("First use of Npgsql", "1", $"{Labs}/Npgsql.dll\"\nnew Npgsql.NpgsqlConnection();"),
            ("First use of Npgsql, after another library", hot, $"{Labs}/Npgsql.dll\"\nnew Npgsql.NpgsqlConnection();"),
            ("10 million `DateTime.UtcNow`", hot, "Hot.Clock(10_000_000);"),
            ("10 million `string.GetHashCode()`", hot, "Hot.Hash(10_000_000);"),
            ("10 million `Random.Next()`", hot, "Hot.Draw(10_000_000);"),
        ];
        Console.WriteLine("| median, ms | unchanged | with probes | ratio |\n|---|--:|--:|--:|");
        foreach (var (name, untimed, timed) in cases)
        {
            var plain = await MedianAsync("1", untimed, timed);
            var probed = await MedianAsync("#!import \"notebooks/setup.csx\"", untimed, timed);
            Console.WriteLine($"| {name} | {plain:N0} | {probed:N0} | {probed / plain:F1} |");
        }

        folder.Delete(recursive: true);
    }

    /// <summary>Runs cells in this process, and prints the milliseconds that the last one took.</summary>
    public static async Task PrintLastAsync(string[] cells)
    {
        var console = Console.Out; // The session redirects it.
        using var session = new CSharpSession(new());
        var elapsed = TimeSpan.Zero;
        foreach (var cell in cells)
        {
            var start = Stopwatch.GetTimestamp();
            if ((await session.RunAsync(cell, 1, _ => { })).Error is { } error)
                throw new InvalidOperationException(string.Join('\n', error.Traceback));
            elapsed = Stopwatch.GetElapsedTime(start);
        }

        await console.WriteLineAsync(elapsed.TotalMilliseconds.ToString(CultureInfo.InvariantCulture));
    }

    // Only a new process is cold, because the rewriter's compiled code outlives a session.
    private static async Task<double> MedianAsync(params string[] cells)
    {
        var self = typeof(ProbeCosts).Assembly.Location;
        string[] arguments = ["exec", "--runtimeconfig", ChallengeCosts.KernelSettings, self, ChildCommand, .. cells];
        var start = new ProcessStartInfo("dotnet", arguments) { RedirectStandardOutput = true, UseShellExecute = false };
        var times = new List<double>();
        while (times.Count < Rounds)
        {
            using var process = Process.Start(start)!;
            times.Add(double.Parse(await process.StandardOutput.ReadToEndAsync(), CultureInfo.InvariantCulture));
        }

        return times.Order().ElementAt(Rounds / 2);
    }

    private static string WriteHotLoops(string folder)
    {
        var path = Path.Combine(folder, "Hot.dll");
        var packs = Path.Combine(typeof(object).Assembly.Location, "../../../../packs/Microsoft.NETCore.App.Ref");
        var runtime = Directory.EnumerateFiles(Path.GetFullPath(packs), "System.Runtime.dll", SearchOption.AllDirectories)
            .First(file => file.Contains($"net{Environment.Version.Major}.0", StringComparison.Ordinal));
        var result = CSharpCompilation.Create(
            "Hot",
            [CSharpSyntaxTree.ParseText(HotLoops)],
            [MetadataReference.CreateFromFile(runtime)],
            new(OutputKind.DynamicallyLinkedLibrary, optimizationLevel: OptimizationLevel.Release)).Emit(path);
        return result.Success ? path : throw new InvalidOperationException(string.Join('\n', result.Diagnostics));
    }
}
