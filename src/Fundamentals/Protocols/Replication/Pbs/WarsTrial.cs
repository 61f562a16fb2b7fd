namespace Fundamentals.Replication;

/// <summary>
/// One trial: a write, and a read that starts when it is acknowledged. The sampled delays don't depend on R or W, so
/// one trial serves every quorum configuration. Times are in ticks of 100 ns. Not thread-safe.
/// </summary>
internal sealed class WarsTrial(WarsOptions options, RandomStream random)
{
    private readonly long[] _acknowledged = new long[options.Replicas];
    private readonly long[] _responded = new long[options.Replicas];
    private readonly long[] _lead = new long[options.Replicas];

    /// <summary>Samples the delays of the next trial.</summary>
    public void Next()
    {
        var writer = random.Next(options.Replicas);
        var reader = random.Next(options.Replicas);
        for (var i = 0; i < options.Replicas; i++)
        {
            var toWriter = i == writer ? 0 : options.RemoteDelay.Ticks;
            var toReader = i == reader ? 0 : options.RemoteDelay.Ticks;
            var written = options.Write.Ticks(random) + toWriter;
            _acknowledged[i] = written + options.Ack.Ticks(random) + toWriter;
            var asked = options.Read.Ticks(random) + toReader;
            _responded[i] = asked + options.Response.Ticks(random) + toReader;
            _lead[i] = written - asked;
        }

        Array.Sort(_acknowledged);
        Array.Sort(_responded, _lead);
    }

    /// <summary>Returns the latency of a write with this quorum.</summary>
    public long Write(int quorum) => _acknowledged[quorum - 1];

    /// <summary>Returns the latency of a read with this quorum.</summary>
    public long Read(int quorum) => _responded[quorum - 1];

    /// <summary>Returns how long after the acknowledgment a read must start to see the write; not negative.</summary>
    public long Visible(int readQuorum, int writeQuorum)
    {
        // The read sees the write if it reached one of the first R responders before the read request did.
        var earliest = _lead[0];
        for (var i = 1; i < readQuorum; i++)
            earliest = Math.Min(earliest, _lead[i]);
        return Math.Max(0, earliest - Write(writeQuorum));
    }
}
