namespace Fundamentals.Checkers;

/// <summary>A lower bound on how stale one read was.</summary>
/// <param name="Read">The read.</param>
/// <param name="Source">The write whose value it returned, or null if it found no value.</param>
/// <param name="Missed">
/// The newer writes that it missed, in completion order. Each started after the source had completed or been read, and
/// completed before this read started.
/// </param>
public sealed record ReadStaleness(Operation Read, Operation? Source, ImmutableArray<Operation> Missed)
{
    /// <summary>Gets the number of acknowledged writes that the read missed, or 0 if it was fresh.</summary>
    public int VersionsBehind => Missed.Length;

    /// <summary>Gets how long the value had been out of date when the read started, or zero if it was fresh.</summary>
    public TimeSpan TimeBehind => Missed.IsEmpty ? TimeSpan.Zero : Read.InvokedAt - Missed[0].ReturnedAt!.Value;
}

/// <summary>
/// Measures the staleness of reads in versions (k) and in time (t), following Bailis et al., "Probabilistically Bounded
/// Staleness for Practical Partial Quorums" (PVLDB 5(8), 2012, section 3). Missing a concurrent write doesn't count, so
/// a slow client is never mistaken for a stale store. A stale read rules out linearizability, but having none doesn't
/// prove it.
/// </summary>
public static class Staleness
{
    /// <summary>Measures every successful read.</summary>
    /// <param name="history">
    /// A history of <c>read</c> and <c>write</c> operations on registers that are initially null.
    /// </param>
    /// <returns>One measurement per read, in invocation order.</returns>
    /// <exception cref="UnsuitableHistoryException">
    /// A value is written to a key twice or read without being written, or an action is not read or write.
    /// </exception>
    public static ImmutableArray<ReadStaleness> Of(History history)
    {
        ArgumentNullException.ThrowIfNull(history);
        var reads = ReadsFromRelation.Of(history, "staleness");
        if (reads.ThinAirRead is { } thinAirRead)
            throw new UnsuitableHistoryException(thinAirRead.Reason, thinAirRead.Evidence[^1]);
        var writes = reads.Operations.Where(operation => operation.Action == "write" && operation.Outcome == Outcome.Ok)
            .GroupBy(write => write.Key ?? string.Empty, StringComparer.Ordinal)
            .ToDictionary(group => group.Key, group => group.OrderBy(write => write.Return).ToArray(), StringComparer.Ordinal);
        var takenEffect = TakenEffect(reads);
        return [.. Enumerable.Range(0, reads.Operations.Length).Where(reads.IsRead).Select(read => Measure(reads, takenEffect, read, writes.GetValueOrDefault(reads.KeyOf(read), [])))];
    }

    /// <summary>Checks bounded staleness: that no read is too many versions or too much time behind.</summary>
    /// <param name="history">As for <see cref="Of"/>.</param>
    /// <param name="versions">The maximum number of versions that a read may be behind. Must not be negative.</param>
    /// <param name="time">
    /// How long a read's value may have been out of date. Must not be negative. Default: no limit.
    /// </param>
    /// <returns>
    /// <see cref="Satisfied"/> (without an order), or <see cref="Violated"/> with the worst read, its write, and the
    /// versions it missed.
    /// </returns>
    /// <exception cref="UnsuitableHistoryException">As for <see cref="Of"/>.</exception>
    public static Verdict Check(History history, int versions, TimeSpan? time = null)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(versions);
        var limit = time ?? TimeSpan.MaxValue;
        ArgumentOutOfRangeException.ThrowIfLessThan(limit, TimeSpan.Zero, nameof(time));
        var name = time is null ? $"staleness of at most {versions} versions" : $"staleness of at most {versions} versions and {limit.TotalMilliseconds} ms";
        var worst = Of(history).Where(read => read.VersionsBehind > versions || read.TimeBehind > limit).OrderByDescending(read => read.VersionsBehind).ThenByDescending(read => read.TimeBehind).FirstOrDefault();
        if (worst is null)
            return new Satisfied(name, []);
        ImmutableArray<Operation> evidence = worst.Source is null ? [.. worst.Missed, worst.Read] : [worst.Source, .. worst.Missed, worst.Read];
        return new Violated(name, $"'{worst.Read}' was {worst.VersionsBehind} versions behind and {worst.TimeBehind.TotalMilliseconds} ms stale.", evidence);
    }

    /// <summary>
    /// Returns the event position by which each operation had definitely taken effect. A read of a value sets that
    /// bound even for a write that never completed.
    /// </summary>
    private static int[] TakenEffect(ReadsFromRelation reads)
    {
        int[] places = [.. reads.Operations.Select(operation => operation.Return)];
        for (var read = 0; read < places.Length; read++)
        {
            if (reads.SourceOf(read) is not ReadsFromRelation.Initial and var source)
                places[source] = Math.Min(places[source], reads.Operations[read].Return);
        }

        return places;
    }

    private static ReadStaleness Measure(ReadsFromRelation reads, int[] takenEffect, int read, Operation[] writes)
    {
        var (operation, source) = (reads.Operations[read], reads.SourceOf(read));
        var since = source == ReadsFromRelation.Initial ? -1 : takenEffect[source];
        var missed = new List<Operation>();

        // Scan back from the last write that precedes the read. Writes that completed before the source took effect
        // can't be newer.
        for (var i = Sorted.CountWhile<Operation, Operation>(writes, operation, static (write, read) => write.Precedes(read)) - 1; i >= 0 && writes[i].Return > since; i--)
        {
            if (writes[i].Invoke > since)
                missed.Add(writes[i]);
        }

        missed.Reverse();
        return new ReadStaleness(operation, source == ReadsFromRelation.Initial ? null : reads.Operations[source], [.. missed]);
    }
}
