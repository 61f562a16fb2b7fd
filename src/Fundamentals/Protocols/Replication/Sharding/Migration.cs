namespace Fundamentals.Replication;

/// <summary>The source's state during a shard migration.</summary>
/// <param name="shard">The name of the shard.</param>
/// <param name="to">The destination node.</param>
/// <param name="epoch">The epoch that begins when the destination receives the token.</param>
/// <param name="contents">The shard's live data, which keeps changing during the migration.</param>
/// <param name="options">The store's settings.</param>
internal sealed class OutgoingMigration(
    string shard, string to, long epoch, SortedDictionary<string, string> contents, ShardedOptions options)
{
    private SortedSet<string> _toSend = new(contents.Keys, StringComparer.Ordinal);
    private SortedSet<string> _dirty = new(StringComparer.Ordinal);
    private int _catchUps;

    public string Shard => shard;

    public string To => to;

    public long Epoch => epoch;

    /// <summary>Gets a value indicating whether the token has been sent, which can't be undone.</summary>
    public bool IsCuttingOver => Part.IsLast;

    /// <summary>Gets the part that is in flight.</summary>
    public ShardedReplica.ShardPart Part { get; private set; } = new(shard, epoch, Number: 0, [], IsLast: false);

    /// <summary>Gets or sets the call that resends the part until it is acknowledged.</summary>
    public IDisposable? PendingCall { get; set; }

    /// <summary>Marks a written key for the next round, unless this round has yet to send it.</summary>
    public void MarkDirty(string key)
    {
        if (!_toSend.Contains(key))
            _dirty.Add(key);
    }

    /// <summary>
    /// Builds the next part. It carries the token and all remaining keys if they fit, or if the catch-up rounds are
    /// used up.
    /// </summary>
    public void PrepareNextPart()
    {
        if (_toSend.Count == 0)
        {
            (_toSend, _dirty) = (_dirty, _toSend);
            _catchUps++;
        }

        var isLast = _catchUps > options.CatchUpRounds || _toSend.Count + _dirty.Count <= options.PartSize;
        List<string> keys = [.. isLast ? _toSend.Concat(_dirty) : _toSend.Take(options.PartSize)];
        _toSend.ExceptWith(keys);
        Part = new ShardedReplica.ShardPart(
            shard,
            epoch,
            Part.Number + 1,
            [.. keys.Select(key => KeyValuePair.Create(key, contents.GetValueOrDefault(key)))],
            isLast);
    }
}

/// <summary>The destination's state during a shard migration.</summary>
internal sealed class IncomingMigration
{
    private int _last;

    /// <summary>Gets the data received so far.</summary>
    public SortedDictionary<string, string> Contents { get; } = new(StringComparer.Ordinal);

    /// <summary>Applies a part if it is the next in sequence.</summary>
    /// <param name="part">The part.</param>
    /// <param name="deduplicate">Whether to enforce the sequence and ignore duplicates.</param>
    /// <returns>False if an earlier part is missing.</returns>
    public bool TryApply(ShardedReplica.ShardPart part, bool deduplicate)
    {
        if (deduplicate && part.Number > _last + 1)
            return false;
        if (deduplicate && part.Number <= _last)
            return true;
        _last = part.Number;
        foreach (var (key, value) in part.Entries)
            Contents.Put(key, value);

        return true;
    }
}
