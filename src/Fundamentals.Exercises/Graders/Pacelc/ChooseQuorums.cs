using System.Collections.Concurrent;
using Fundamentals.Exercises.Checking;
using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 3.3: choosing R and W for a workload.</summary>
internal static class ChooseQuorums
{
    public static Exercise<Func<Requirement, Func<int, int, PbsResult>, (int Reads, int Writes)?>, WorkloadCase, (int Reads, int Writes)?> Make() => new(
        "3.3",
        "Choose R and W",
        nudge: "There are only N × N settings, so you can measure them all. Which ones meet the requirement, and "
            + "how would you rank those?",
        idea: "Loop over reads and writes from 1 to requirement.Replicas and call measure(reads, writes). Skip "
            + "a setting if ConsistentAt(FreshAfter) is below Fresh or either Percentile(0.999) exceeds its "
            + "limit. Return the remaining setting with the lowest mean latency, weighted by ReadShare, or null "
            + "if none remain.",
        nearly: "Start with (int, int)? best = null; var lowestMs = double.MaxValue; For each setting that "
            + "qualifies: var meanMs = requirement.ReadShare * result.ReadLatency.Mean.TotalMilliseconds + (1 - "
            + "requirement.ReadShare) * result.WriteLatency.Mean.TotalMilliseconds; if (meanMs < lowestMs) { "
            + "best = (reads, writes); lowestMs = meanMs; }")
    {
        Cases = WorkloadCase.All(),
        Ask = (answer, one, input) => answer(one.Requirement, input.Count<int, int, PbsResult>((reads, writes) => one.Store.Measure(reads, writes).Result)),
        Right = one => one.Best(one.Fits),
        Write = quorums => quorums is var (reads, writes) ? $"R = {reads}, W = {writes}" : "null: no setting",
        WhenSolved = "The best setting depends on the hardware, the mix of reads and writes, and how much staleness "
            + "the application can tolerate.",
        WhenWrong = "This is not the setting with the lowest mean latency among those that meet the requirement.",
        IsExtra = one => one.Best(one.Fits) is null,
        Mistakes = Mistakes,
    };

    private static Mistake<WorkloadCase, (int Reads, int Writes)?>[] Mistakes =>
    [
        new("Your function returns a setting or throws when no setting qualifies. Return null so that the "
            + "caller knows the requirement cannot be met.")
            { OnlyWhere = attempt => attempt.Right is null && !attempt.IsEndless },
        new("Your function never finds a setting. Check your comparisons: ConsistentAt(FreshAfter) must be at "
            + "least Fresh, and each p99.9 latency must be at most its limit.")
            { When = attempts => attempts.All(attempt => attempt is { Error: null, Value: null }) },
        new("Your function takes the first or last qualifying setting, or ranks by only reads or only writes. "
            + "Rank all qualifying settings by their weighted mean latency.",
            one => one.Best(one.Fits, _ => 0),
            one => one.Best(one.Fits, setting => (setting.Writes * one.Store.Replicas) + setting.Reads),
            one => one.Best(one.Fits, setting => -(setting.Reads * one.Store.Replicas) - setting.Writes)),
        new("Your function always picks R = 1, W = 1. That is the fastest setting, but it may be too stale. "
            + "Filter by Fresh and the latency limits first.",
            _ => (1, 1)),
        new("Your function always picks majorities. They are too slow for some requirements and stronger than "
            + "necessary for others.",
            one => ((one.Store.Replicas / 2) + 1, (one.Store.Replicas / 2) + 1)),
        new("Your function ignores FreshAfter. Writes have that long to become visible, so compare "
            + "ConsistentAt(FreshAfter) with Fresh.",
            one => one.Best(setting => one.Fits(setting) && setting.Result.ConsistentAt(TimeSpan.Zero) >= one.Requirement.Fresh)),
        new("Your function insists on R + W > N. If the requirement allows some staleness, a partial quorum "
            + "may qualify and be faster.",
            one => one.Best(setting => one.Fits(setting) && setting.Result.Options.IsStrict)),
        new("Your function ignores ReadLimit.",
            one => one.Best(setting => one.IsFresh(setting) && one.WritesInTime(setting))),
        new("Your function ignores WriteLimit.",
            one => one.Best(setting => one.IsFresh(setting) && one.ReadsInTime(setting))),
        new("Your function swaps ReadLimit and WriteLimit.",
            one => one.Best(setting => one.IsFresh(setting) && setting.SlowRead <= one.Requirement.WriteLimit && setting.SlowWrite <= one.Requirement.ReadLimit)),
        new("Your function ignores both ReadLimit and WriteLimit.",
            one => one.Best(one.IsFresh)),
        new("Your function compares means with the limits. The limits apply to tail latency, so use "
            + "Percentile(0.999).",
            one => one.Best(setting => one.IsFresh(setting) && setting.MeanRead <= one.Requirement.ReadLimit && setting.MeanWrite <= one.Requirement.WriteLimit)),
        new("Your function swaps the weights of reads and writes. ReadShare is the fraction of requests that "
            + "are reads.",
            one => one.Best(one.Fits, setting => setting.Mean(1 - one.Requirement.ReadShare))),
        new("Your function weights reads and writes equally. Weight their means by ReadShare and 1 - "
            + "ReadShare.",
            one => one.Best(one.Fits, setting => setting.Mean(0.5))),
        new("Your function ranks settings by tail latency. Use p99.9 to check the limits and the mean to rank "
            + "the settings.",
            one => one.Best(one.Fits, setting => (one.Requirement.ReadShare * setting.SlowRead.Ticks) + ((1 - one.Requirement.ReadShare) * setting.SlowWrite.Ticks))),
        new("Your function picks the freshest qualifying setting. Pick the fastest one that is fresh enough.",
            one => one.Best(one.Fits, setting => -setting.Result.ConsistentAt(one.Requirement.FreshAfter))),
        new("Your function swaps R and W. The read quorum comes first, both in the call to measure and in "
            + "your result.",
            one => one.Best(one.Fits) is var (reads, writes) ? (writes, reads) : null),
        new("Your function does not try all settings. R and W each range from 1 to requirement.Replicas "
            + "inclusive, which is not always 3.",
            one => one.Best(setting => one.Fits(setting) && setting.Reads <= 3 && setting.Writes <= 3),
            one => one.Best(setting => one.Fits(setting) && setting.Reads < one.Store.Replicas && setting.Writes < one.Store.Replicas)),
        new("Your function only tries settings where R equals W. Vary them independently: a read-heavy "
            + "workload often does best with a small R and a large W.",
            one => one.Best(setting => one.Fits(setting) && setting.Reads == setting.Writes)),
        new("Your function minimizes R + W. Minimize the weighted mean latency instead.",
            one => one.Best(one.Fits, setting => setting.Reads + setting.Writes),
            one => one.Best(one.Fits, setting => ((setting.Reads + setting.Writes) * (double)TimeSpan.TicksPerDay) + setting.Mean(one.Requirement.ReadShare))),
        new("Your function requires a probability strictly above Fresh. Use >=, or no setting can qualify "
            + "when Fresh is 1.",
            one => one.Best(setting => one.Fits(setting) && setting.Result.ConsistentAt(one.Requirement.FreshAfter) > one.Requirement.Fresh)),
        new("Your function uses the wrong percentile. The limits apply to Percentile(0.999).",
            one => one.Best(setting => one.IsFresh(setting) && one.IsInTime(setting, 0.99)),
            one => one.Best(setting => one.IsFresh(setting) && one.IsInTime(setting, 0.5))),
        new("Your function returns the same setting in every case. The result depends on the requirement.")
            { When = Attempts.AreAlike },
    ];
}

/// <summary>A workload's read/write mix and its freshness and latency targets.</summary>
public sealed record Requirement
{
    /// <summary>Gets the replication factor N, at least 1.</summary>
    public required int Replicas { get; init => field = AtLeastOne(value, nameof(Replicas)); }

    /// <summary>Gets the fraction of requests that are reads, from 0 to 1.</summary>
    public required double ReadShare { get; init => field = Chance(value, nameof(ReadShare)); }

    /// <summary>
    /// Gets the minimum probability, from 0 to 1, that a read sees a write once <see cref="FreshAfter"/> has passed.
    /// Default: 0 (no requirement).
    /// </summary>
    public double Fresh { get; init => field = Chance(value, nameof(Fresh)); }

    /// <summary>Gets the time allowed for an acknowledged write to become visible. Default: zero.</summary>
    public TimeSpan FreshAfter { get; init; }

    /// <summary>Gets the maximum p99.9 read latency. Default: unlimited.</summary>
    public TimeSpan ReadLimit { get; init; } = TimeSpan.MaxValue;

    /// <summary>Gets the maximum p99.9 write latency. Default: unlimited.</summary>
    public TimeSpan WriteLimit { get; init; } = TimeSpan.MaxValue;

    /// <summary>Says it in words.</summary>
    public override string ToString() =>
        $"N = {Replicas}; {ReadShare * 100:0.#}% reads; a read {FreshAfter.TotalMilliseconds:0.#} ms after a write must be fresh with probability at least {Fresh}; "
        + $"read p99.9 {Limit(ReadLimit)}, write p99.9 {Limit(WriteLimit)}";

    private static string Limit(TimeSpan limit) => limit == TimeSpan.MaxValue ? "unlimited" : $"at most {limit.TotalMilliseconds:0.#} ms";

    private static int AtLeastOne(int value, string name) => value >= 1
        ? value
        : throw new ArgumentOutOfRangeException(name, value, $"{name} must be at least 1.");

    private static double Chance(double value, string name) => value is >= 0 and <= 1
        ? value
        : throw new ArgumentOutOfRangeException(name, value, $"{name} must be from 0 to 1.");
}

/// <summary>One setting, and what was measured of it.</summary>
internal sealed record Measured(int Reads, int Writes, PbsResult Result)
{
    public TimeSpan SlowRead => Result.ReadLatency.Percentile(0.999);

    public TimeSpan SlowWrite => Result.WriteLatency.Percentile(0.999);

    public TimeSpan MeanRead { get; } = Result.ReadLatency.Mean;

    public TimeSpan MeanWrite { get; } = Result.WriteLatency.Mean;

    public double Mean(double readShare) => (readShare * MeanRead.Ticks) + ((1 - readShare) * MeanWrite.Ticks);
}

/// <summary>A store whose settings can be measured. Each is measured once, and the same whoever asks.</summary>
internal sealed class MeasuredStore(string name, WarsOptions fit, int replicas)
{
    private const int Trials = 5_000;

    private readonly ConcurrentDictionary<(int Reads, int Writes), Measured> _settings = [];

    public string Name => name;

    public int Replicas => replicas;

    /// <summary>Gets all settings, by reads and then by writes.</summary>
    public IReadOnlyList<Measured> Settings =>
        [.. Enumerable.Range(1, replicas).SelectMany(reads => Enumerable.Range(1, replicas).Select(writes => Measure(reads, writes)))];

    public Measured Measure(int reads, int writes) => _settings.GetOrAdd((reads, writes), setting => new Measured(
        setting.Reads,
        setting.Writes,
        Pbs.Run(fit with { Replicas = replicas, ReadQuorum = setting.Reads, WriteQuorum = setting.Writes }, Trials, seed: 303)));
}

/// <summary>A requirement to a store, to choose R and W for.</summary>
internal sealed class WorkloadCase(MeasuredStore store, Requirement requirement)
{
    public MeasuredStore Store => store;

    public Requirement Requirement => requirement;

    /// <summary>The setting with the least mean latency of those that some test lets pass.</summary>
    public (int Reads, int Writes)? Best(Func<Measured, bool> isFit) => Best(isFit, setting => setting.Mean(requirement.ReadShare));

    /// <summary>The setting with the least cost of those that some test lets pass; of equal ones the first.</summary>
    public (int Reads, int Writes)? Best(Func<Measured, bool> isFit, Func<Measured, double> cost) =>
        store.Settings.Where(isFit).MinBy(cost) is { } best ? (best.Reads, best.Writes) : null;

    public bool Fits(Measured setting) => IsFresh(setting) && ReadsInTime(setting) && WritesInTime(setting);

    public bool IsFresh(Measured setting) => setting.Result.ConsistentAt(requirement.FreshAfter) >= requirement.Fresh;

    public bool ReadsInTime(Measured setting) => setting.SlowRead <= requirement.ReadLimit;

    public bool WritesInTime(Measured setting) => setting.SlowWrite <= requirement.WriteLimit;

    /// <summary>Tells whether reads and writes keep their limits up to some percentile, from 0 to 1.</summary>
    public bool IsInTime(Measured setting, double percentile) =>
        setting.Result.ReadLatency.Percentile(percentile) <= requirement.ReadLimit && setting.Result.WriteLatency.Percentile(percentile) <= requirement.WriteLimit;

    public override string ToString() => $"{store.Name}; {requirement}";

    /// <summary>
    /// Some to think about, then many drawn for which one replica for both is not enough, and where what must be certain is
    /// not just what no trial happened to refute.
    /// </summary>
    public static IEnumerable<WorkloadCase> All()
    {
        var wide = new MeasuredStore("three continents, 75 ms apart", WarsFits.WideArea, 3);
        var disk = new MeasuredStore("LinkedIn's disks", WarsFits.LinkedInDisk, 3);
        var slow = new MeasuredStore("Yammer's Riak", WarsFits.Yammer, 3);
        var five = new MeasuredStore("five replicas with LinkedIn's disks", WarsFits.LinkedInDisk, 5);
        yield return new WorkloadCase(wide, new Requirement { Replicas = 3, ReadShare = 0.9, Fresh = 1 });
        yield return new WorkloadCase(wide, new Requirement { Replicas = 3, ReadShare = 0.2, Fresh = 1 });
        yield return new WorkloadCase(disk, new Requirement { Replicas = 3, ReadShare = 0.5, Fresh = 0.99, FreshAfter = 1.Milliseconds });
        yield return new WorkloadCase(slow, new Requirement { Replicas = 3, ReadShare = 0.9, Fresh = 0.999, WriteLimit = 500.Milliseconds });
        yield return new WorkloadCase(slow, new Requirement { Replicas = 3, ReadShare = 0.5, Fresh = 1 });
        yield return new WorkloadCase(wide, new Requirement { Replicas = 3, ReadShare = 0.5, Fresh = 1, ReadLimit = 100.Milliseconds, WriteLimit = 100.Milliseconds });

        var random = new RandomStream(303, "requirements");
        MeasuredStore[] stores = [wide, disk, slow, five];
        for (var i = 0; i < 40;)
        {
            var drawn = Draw(random, stores[i % stores.Length]);
            if (drawn.Best(drawn.Fits) is var (reads, writes)
                && ((reads, writes) == (1, 1) || (drawn.Requirement.Fresh == 1 && reads + writes <= drawn.Store.Replicas)))
                continue;
            yield return drawn;
            i++;
        }
    }

    /// <summary>Limits are drawn near what some setting takes, so that they matter.</summary>
    private static WorkloadCase Draw(RandomStream random, MeasuredStore store)
    {
        var (reads, writes) = (random.Pick(store.Settings), random.Pick(store.Settings));
        return new WorkloadCase(store, new Requirement
        {
            Replicas = store.Replicas,
            ReadShare = (1 + random.Next(99)) / 100.0,
            Fresh = random.Pick([0.5, 0.9, 0.99, 0.999, 1]),
            FreshAfter = random.Pick([0, 1, 5, 20, 100]).Milliseconds,
            ReadLimit = random.Chance(0.5) ? TimeSpan.MaxValue : Math.Ceiling(reads.SlowRead.TotalMilliseconds * 1.05).Milliseconds,
            WriteLimit = random.Chance(0.5) ? TimeSpan.MaxValue : Math.Ceiling(writes.SlowWrite.TotalMilliseconds * 1.05).Milliseconds,
        });
    }
}
