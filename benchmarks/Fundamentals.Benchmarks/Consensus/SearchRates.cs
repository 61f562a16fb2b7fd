using System.Diagnostics;
using Fundamentals.Benchmarks.Simulator;
using Fundamentals.Consensus;

namespace Fundamentals.Benchmarks.Consensus;

/// <summary>Compares the seed search on one thread and on two.</summary>
internal static class SearchRates
{
    private const int Seeds = 500;
    private const int RoundCount = 11;

    public static void Print()
    {
        var trial = new RaftTrial();
        Search[] searches =
        [
            new("one thread", () => trial.FindCounterexample(Seeds)),
            new("two threads", () => trial.FindCounterexample(Seeds, 2)),
        ];

        var rates = Rounds.Measure(RoundCount, [.. searches.Select(search => (Func<double>)search.MeasureRate)]);

        Console.WriteLine("| search | KiB/seed | seeds/s (best) | speedup | seeds/CPU s | CPU speedup |");
        Console.WriteLine("|---|--:|--:|--:|--:|--:|");
        for (var i = 0; i < searches.Length; i++)
        {
            var (search, above) = (searches[i], Math.Max(i - 1, 0));
            Console.WriteLine(
                $"| {search.Name} | {search.BytesPerSeed / 1024:N0} "
                + $"| {Rounds.Median(rates[i]):N0} ({rates[i].Max():N0}) | {Rounds.Ratio(rates[i], rates[above]):F2} "
                + $"| {Rounds.Median(search.CpuRates):N0} "
                + $"| {Rounds.Ratio(search.CpuRates, searches[above].CpuRates):F2} |");
        }
    }

    private sealed class Search(string name, Func<object?> findCounterexample)
    {
        private readonly List<double> _cpuRates = [];

        public string Name => name;

        public long BytesPerSeed { get; private set; }

        /// <summary>Gets the seeds per second of CPU time in each round after the warm-up.</summary>
        public double[] CpuRates => [.. _cpuRates.TakeLast(RoundCount)];

        /// <summary>Runs one round, and returns the seeds per second of wall-clock time.</summary>
        public double MeasureRate()
        {
            var bytesBefore = GC.GetTotalAllocatedBytes();
            var cpuBefore = Environment.CpuUsage.TotalTime;
            var clock = Stopwatch.StartNew();
            if (findCounterexample() is not null)
                throw new InvalidOperationException($"The search '{name}' found a violation, so it stopped early.");
            var rate = Seeds / clock.Elapsed.TotalSeconds;
            _cpuRates.Add(Seeds / (Environment.CpuUsage.TotalTime - cpuBefore).TotalSeconds);
            BytesPerSeed = (GC.GetTotalAllocatedBytes() - bytesBefore) / Seeds;
            return rate;
        }
    }
}
