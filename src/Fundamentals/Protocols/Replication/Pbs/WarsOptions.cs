namespace Fundamentals.Replication;

/// <summary>
/// A Dynamo-style store in the WARS model: four latency distributions, plus N, R and W. The coordinator sends each
/// request to all replicas. A write completes after <see cref="WriteQuorum"/> acknowledgments, and a read returns the
/// newest of the first <see cref="ReadQuorum"/> responses.
/// </summary>
/// <remarks>
/// See Bailis, Venkataraman, Franklin, Hellerstein and Stoica, "Probabilistically Bounded Staleness for Practical
/// Partial Quorums" (PVLDB 5(8), 2012), section 4.1. Message delays are independent, and there are no failures, read
/// repair or anti-entropy.
/// </remarks>
public sealed record WarsOptions
{
    /// <summary>Gets the W in WARS: the time for a write to reach a replica and become visible there.</summary>
    public required Latency Write { get; init => field = value ?? throw new ArgumentNullException(nameof(value)); }

    /// <summary>Gets the A in WARS: the time for a replica's acknowledgment to reach the coordinator.</summary>
    public required Latency Ack { get; init => field = value ?? throw new ArgumentNullException(nameof(value)); }

    /// <summary>Gets the R in WARS: the time for a read request to reach a replica.</summary>
    public required Latency Read { get; init => field = value ?? throw new ArgumentNullException(nameof(value)); }

    /// <summary>Gets the S in WARS: the time for a replica's read response to reach the coordinator.</summary>
    public required Latency Response { get; init => field = value ?? throw new ArgumentNullException(nameof(value)); }

    /// <summary>Gets N, the number of replicas of a key; at least 1. Default: 3.</summary>
    public int Replicas { get; init => field = Require.AtLeastOne(value, nameof(Replicas)); } = 3;

    /// <summary>Gets R, the read quorum, from 1 to <see cref="Replicas"/>. Default: 1.</summary>
    public int ReadQuorum { get; init => field = Require.AtLeastOne(value, nameof(ReadQuorum)); } = 1;

    /// <summary>Gets W, the write quorum, from 1 to <see cref="Replicas"/>. Default: 1.</summary>
    public int WriteQuorum { get; init => field = Require.AtLeastOne(value, nameof(WriteQuorum)); } = 1;

    /// <summary>
    /// Gets the extra one-way delay between data centers; not negative. If it is positive, each replica is in its own
    /// data center, and each request starts in a random one. Default: zero (a single data center).
    /// </summary>
    public TimeSpan RemoteDelay { get; init => field = Require.NotNegative(value, nameof(RemoteDelay)); }

    /// <summary>Gets a value indicating whether every read quorum overlaps every write quorum: R + W &gt; N.</summary>
    public bool IsStrict => (long)ReadQuorum + WriteQuorum > Replicas;

    /// <summary>Validates the constraints that involve several options.</summary>
    internal static WarsOptions Checked(WarsOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        if (options.ReadQuorum > options.Replicas || options.WriteQuorum > options.Replicas)
            throw new ArgumentException($"Reads wait for {options.ReadQuorum} and writes for {options.WriteQuorum} of {options.Replicas} replicas. A quorum cannot exceed the number of replicas.", nameof(options));
        return options;
    }
}

/// <summary>
/// Production latencies, as fitted in Table 3 of the <see cref="Pbs"/> paper. Each has N = 3 and R = W = 1, which you
/// can change as in <c>with { ReadQuorum = 2 }</c>.
/// </summary>
public static class WarsFits
{
    private static readonly Latency Ssd = Mixture(0.9122, minMilliseconds: 0.235, shape: 10, ratePerMillisecond: 1.66);

    private static readonly Latency YammerRead = Mixture(0.982, minMilliseconds: 1.5, shape: 3.8, ratePerMillisecond: 0.0217);

    /// <summary>Gets LNKD-SSD: Voldemort at LinkedIn on SSDs, where network and CPU time dominate.</summary>
    public static WarsOptions LinkedInSsd { get; } = new() { Write = Ssd, Ack = Ssd, Read = Ssd, Response = Ssd };

    /// <summary>
    /// Gets LNKD-DISK: the same on spinning disks, where a write reads first and sometimes waits for a flush.
    /// </summary>
    public static WarsOptions LinkedInDisk { get; } = LinkedInSsd with { Write = Mixture(0.38, minMilliseconds: 1.05, shape: 1.51, ratePerMillisecond: 0.183) };

    /// <summary>Gets YMMR: Riak at Yammer, where about 6% of writes take hundreds of milliseconds.</summary>
    /// <remarks>
    /// The paper gives 3.35 as the shape of the writes' Pareto distribution, but the authors' code uses 3.5. Only 3.5
    /// reproduces their 89.3% of consistent reads right after a write; 3.35 gives 88.7%.
    /// </remarks>
    public static WarsOptions Yammer { get; } = new()
    {
        Write = Mixture(0.939, minMilliseconds: 3, shape: 3.5, ratePerMillisecond: 0.0028),
        Ack = YammerRead,
        Read = YammerRead,
        Response = YammerRead,
    };

    /// <summary>Gets WAN: LNKD-DISK with each replica in its own data center, 75 ms one way from the others.</summary>
    public static WarsOptions WideArea { get; } = LinkedInDisk with { RemoteDelay = 75.Milliseconds };

    /// <summary>Creates a mixture with a Pareto body and an exponential tail.</summary>
    private static Latency Mixture(double body, double minMilliseconds, double shape, double ratePerMillisecond) => Latency.Mixture(
        (body, Latency.Pareto(minMilliseconds.Milliseconds, shape)),
        (1 - body, Latency.Exponential((1 / ratePerMillisecond).Milliseconds)));
}
