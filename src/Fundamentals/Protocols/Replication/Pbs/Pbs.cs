using System.Runtime.InteropServices;

namespace Fundamentals.Replication;

/// <summary>
/// Probabilistically bounded staleness (PBS): how likely a read is to return a recent write when quorums may not
/// overlap, and how much latency larger quorums add.
/// </summary>
/// <remarks>
/// See Bailis, Venkataraman, Franklin, Hellerstein and Stoica, "Probabilistically Bounded Staleness for Practical
/// Partial Quorums" (PVLDB 5(8), 2012): section 3.1 for k-staleness, 3.3 for t-visibility and 4.1 for the WARS model.
/// </remarks>
public static class Pbs
{
    // Each block of trials has its own random stream, so results don't depend on the number of cores.
    private const int BlockSize = 1 << 13;

    /// <summary>
    /// Runs a Monte Carlo simulation of a write followed by a read. Uses all cores, and 24 bytes per trial.
    /// </summary>
    /// <param name="options">The store's latencies and quorums.</param>
    /// <param name="trials">
    /// The number of trials; at least 1. The 99.9th percentiles are accurate to about 1% with a million trials and 10%
    /// with ten thousand, or worse with heavy tails.
    /// </param>
    /// <param name="seed">The seed. The same seed gives the same result on any number of cores.</param>
    /// <exception cref="ArgumentException">A quorum is larger than the number of replicas.</exception>
    public static PbsResult Run(WarsOptions options, int trials, ulong seed)
    {
        ArgumentNullException.ThrowIfNull(options);
        return Run(options, [(options.ReadQuorum, options.WriteQuorum)], trials, seed)[0];
    }

    /// <summary>
    /// Evaluates several quorum configurations on the same trials, which is faster than separate runs.
    /// </summary>
    /// <param name="options">The store's latencies. Its quorums are ignored.</param>
    /// <param name="quorums">The pairs of R and W to evaluate.</param>
    /// <param name="trials">The number of trials; at least 1.</param>
    /// <param name="seed">The seed. Each result equals that of a separate run with this seed.</param>
    /// <returns>One result per configuration, in the same order.</returns>
    /// <exception cref="ArgumentException">A quorum is larger than the number of replicas.</exception>
    public static IReadOnlyList<PbsResult> Run(WarsOptions options, IReadOnlyList<(int Reads, int Writes)> quorums, int trials, ulong seed)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(quorums);
        ArgumentOutOfRangeException.ThrowIfLessThan(trials, 1);
        WarsOptions[] stores = [.. quorums.Select(quorum => WarsOptions.Checked(options with { ReadQuorum = quorum.Reads, WriteQuorum = quorum.Writes }))];
        var reads = stores.Select(store => store.ReadQuorum).Distinct().ToDictionary(quorum => quorum, _ => new TimeSpan[trials]);
        var writes = stores.Select(store => store.WriteQuorum).Distinct().ToDictionary(quorum => quorum, _ => new TimeSpan[trials]);
        var visible = stores.Select(_ => new TimeSpan[trials]).ToArray();
        var blocks = (int)(((long)trials + BlockSize - 1) / BlockSize);
        Parallel.For(0, blocks, block =>
        {
            var trial = new WarsTrial(options, new RandomStream(seed, $"pbs {block}"));
            var first = block * BlockSize;
            var end = (int)Math.Min(trials, first + (long)BlockSize);
            for (var i = first; i < end; i++)
            {
                trial.Next();
                foreach (var (quorum, times) in reads)
                    times[i] = new TimeSpan(trial.Read(quorum));
                foreach (var (quorum, times) in writes)
                    times[i] = new TimeSpan(trial.Write(quorum));
                for (var store = 0; store < stores.Length; store++)
                    visible[store][i] = new TimeSpan(trial.Visible(stores[store].ReadQuorum, stores[store].WriteQuorum));
            }
        });
        Parallel.ForEach([.. reads.Values, .. writes.Values, .. visible], Sort);
        return [.. stores.Zip(visible, (store, times) => new PbsResult(
            store, DurationSummary.OfSorted(reads[store.ReadQuorum]), DurationSummary.OfSorted(writes[store.WriteQuorum]), times))];
    }

    /// <summary>
    /// Returns the probability that a read returns one of the last k versions, if quorums are chosen at random and
    /// writes spread no further: 1 - (C(N-W, R) / C(N, R))^k (equations 1 and 2).
    /// </summary>
    /// <param name="replicas">N, the number of replicas; at least 1.</param>
    /// <param name="readQuorum">R, the read quorum; from 1 to N.</param>
    /// <param name="writeQuorum">W, the write quorum; from 1 to N.</param>
    /// <param name="versions">k, the number of latest versions that are acceptable; at least 1. Default: 1.</param>
    /// <returns>The probability, which is 1 if the quorums must overlap.</returns>
    public static double KStaleness(int replicas, int readQuorum, int writeQuorum, int versions = 1)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(replicas, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(readQuorum, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(readQuorum, replicas);
        ArgumentOutOfRangeException.ThrowIfLessThan(writeQuorum, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(writeQuorum, replicas);
        ArgumentOutOfRangeException.ThrowIfLessThan(versions, 1);
        return 1 - Math.Pow(MissProbability(replicas, readQuorum, writeQuorum), versions);
    }

    /// <summary>Returns the probability that a random read quorum and write quorum are disjoint.</summary>
    private static double MissProbability(int replicas, int readQuorum, int writeQuorum)
    {
        var miss = 1.0;
        for (var asked = 0; asked < readQuorum; asked++)
            miss *= Math.Max(0, (double)replicas - writeQuorum - asked) / (replicas - asked);
        return miss;
    }

    /// <summary>Sorts as ticks, which is several times faster. With overlapping quorums all may be equal.</summary>
    private static void Sort(TimeSpan[] durations)
    {
        var ticks = MemoryMarshal.Cast<TimeSpan, long>(durations.AsSpan());
        if (ticks.ContainsAnyExcept(ticks[0]))
            ticks.Sort();
    }
}
