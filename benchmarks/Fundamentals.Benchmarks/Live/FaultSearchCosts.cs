using Fundamentals.Notebooks.Session;

namespace Fundamentals.Benchmarks.Live;

/// <summary>Times a passing fault search of each design in the tests, as a notebook cell.</summary>
internal static class FaultSearchCosts
{
    private const string Setup = "#!import \"setup.csx\"";

    // The failing search comes first, and so takes the cost of starting up.
    private static readonly string[] Searches =
    [
        """if (FaultSearch.Run(sim => Run(sim, false)).Failure is null) throw new Exception("It missed the bug.");""",
        """if (FaultSearch.Run(sim => Run(sim, true)).Failure is { } failure) throw new Exception(failure);""",
    ];

    /// <summary>Measures and prints. Throws unless the search finds each bug and passes its fix.</summary>
    /// <param name="chromium">The browser's program, or null to measure natively.</param>
    public static async Task PrintAsync(string? chromium)
    {
        var (designs, notebooks) = (Path.GetFullPath("tests/Chapters.Tests/Designs"), Path.GetFullPath("notebooks"));
        await using var browser = chromium is null ? null : await LiveCosts.LaunchAsync(chromium);
        Console.WriteLine("| Design | CPU s |\n|---|--:|");
        foreach (var file in Directory.GetFiles(designs, "*.csx").Order(StringComparer.Ordinal))
        {
            var seconds = await TimeLastAsync([Setup, await File.ReadAllTextAsync(file), .. Searches]);
            Console.WriteLine($"| {Path.GetFileNameWithoutExtension(file)} | {seconds:F2} |");
        }

        async Task<double> TimeLastAsync(string[] cells) => browser is null
            ? await TimeLastNativelyAsync(cells, notebooks)
            : (await browser.TimeEachAsync(cells))[^1].Processor;
    }

    private static async Task<double> TimeLastNativelyAsync(string[] cells, string folder)
    {
        using var session = new CSharpSession(new() { WorkingDirectory = folder });
        var before = TimeSpan.Zero;
        foreach (var cell in cells)
        {
            before = Environment.CpuUsage.TotalTime;
            if ((await session.RunAsync(cell, 1, static _ => { })).Error is { } error)
                throw new InvalidOperationException(string.Join('\n', error.Traceback));
        }

        return (Environment.CpuUsage.TotalTime - before).TotalSeconds;
    }
}
