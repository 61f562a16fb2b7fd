namespace Fundamentals.Replication;

/// <summary>
/// A replica in primary-backup replication. The primary orders all writes in its log. Followers apply that log, serve
/// reads from their own possibly stale copy, and forward writes to the primary.
/// </summary>
/// <remarks>
/// <para>Guarantees, despite lost, duplicated or delayed messages, partitions, crashes, pauses and clock errors: the
/// history is sequentially consistent if each client stays on one replica or uses a <see cref="SessionClient"/>, and
/// linearizable if all clients use the primary. A live replica serves a plain read immediately, unless it is a primary
/// whose lease has expired. An acknowledged write is on at least <see cref="PrimaryOptions.SyncFollowers"/> followers.
/// Once faults end, all replicas converge.</para>
/// <para>Limits: reads from a follower may be stale, even if all followers are synchronous. A client that switches
/// replicas without a session token has no guarantees. Writes fail while the primary is unreachable, unless a
/// <see cref="FailoverMonitor"/> promotes another, in which case only that class's guarantees apply. The log must
/// survive a crash.</para>
/// <para>See Alsberg and Day, "A Principle for Resilient Sharing of Distributed Resources" (ICSE 1976). Local reads,
/// with writes that wait until they are applied locally, are the fast-read algorithm of Attiya and Welch, "Sequential
/// Consistency versus Linearizability" (ACM TOCS 12(2), 1994).</para>
/// </remarks>
public sealed class PrimaryReplica : Protocol, IDurable, ITrackedReplica
{
    /// <summary>
    /// Lower than any position, so that a new primary contacts its followers even if its log is empty.
    /// </summary>
    private const long Unknown = -1;

    private readonly PrimaryOptions _options;
    private readonly PrimaryLog _log;
    private readonly Dictionary<string, long> _ackedPositions = new(StringComparer.Ordinal);
    private readonly Dictionary<long, (long Position, long Term)> _forwardedWrites = [];
    private string _primary;
    private long _term;
    private DateTimeOffset? _leaseExpiry;

    /// <summary>Creates an empty replica.</summary>
    /// <param name="peers">This replica's name and the names of the others.</param>
    /// <param name="primary">The initial primary. Any name that isn't among the peers means this replica.</param>
    /// <param name="options">The settings, or null for the defaults.</param>
    /// <exception cref="ArgumentOutOfRangeException"><see cref="PrimaryOptions.SyncFollowers"/> is not from 0 to the number of followers.</exception>
    public PrimaryReplica(Peers peers, string primary, PrimaryOptions? options = null)
        : base(peers)
    {
        ArgumentException.ThrowIfNullOrEmpty(primary);
        _options = options ?? new PrimaryOptions();
        if (_options.SyncFollowers < 0 || _options.SyncFollowers > Peers.Count)
            throw new ArgumentOutOfRangeException(nameof(options), _options.SyncFollowers, $"PrimaryOptions.SyncFollowers must be from 0 to {Peers.Count}, the number of followers.");
        _primary = Peers.Contains(primary) ? primary : Me;
        _log = new PrimaryLog(_options.InOrder);
        SetPrimary(_primary, term: 0);
        Every(_options.ResendInterval, "resend the log",
            () => _ackedPositions.Values.Any(received => received < _log.Position), ResendLog);
        if (_options.FailoverMonitor is not null)
            Every(_options.LeaseDuration / 3, "renew the lease", () => _primary == Me, RenewLease);
    }

    /// <inheritdoc/>
    public IReadOnlyDictionary<string, string> Contents => _log.Contents.TakeSnapshot().Entries;

    StoreSnapshot ITrackedReplica.TakeSnapshot() => _log.Contents.TakeSnapshot();

    /// <summary>Gets this replica's log, oldest first. A follower may have only part of the primary's.</summary>
    public IReadOnlyList<LogEntry> Log => _log.After(0);

    /// <summary>
    /// Gets the writes that this replica discarded because a new primary didn't have them, oldest first.
    /// </summary>
    public IReadOnlyList<LogEntry> Discarded => _log.Discarded;

    /// <summary>
    /// Gets a value indicating whether this replica believes it is the primary. It may have been replaced.
    /// </summary>
    public bool IsPrimary => _primary == Me;

    private bool HasLease => _options.FailoverMonitor is null || !_options.EnforceLease || Node.Now < _leaseExpiry;

    /// <inheritdoc/>
    protected override void Start() => _leaseExpiry ??= Node.Now + _options.LeaseDuration; // The initial lease is implicit.

    /// <inheritdoc/>
    protected override void Receive(Message message)
    {
        switch (message.Body)
        {
            case ReadRequest or SessionRead or WriteRequest or SessionWrite when !IsNew(message):
                break; // A duplicate must not execute a refused write, or refuse one that has executed.
            case ReadRequest or SessionRead or WriteRequest or SessionWrite when IsPrimary && !HasLease:
                Reply(message, new Refusal($"{Me} no longer holds the lease, so another replica may be the primary", HadNoEffect: true));
                break;
            case ReadRequest read:
                Reply(message, new ReadAnswer(_log[read.Key]));
                break;
            case SessionRead read:
                ReplyWhen(message, () => _log.Position >= read.After, () => new SessionAnswer(_log[read.Key], _log.Position));
                break;
            case WriteRequest write:
                Write(message, write.Key, write.Value, _ => new WriteAnswer());
                break;
            case SessionWrite write:
                Write(message, write.Key, write.Value, position => new SessionAnswer(null, position));
                break;
            case PassedWrite write when IsPrimary && HasLease:
                OnForwardedWrite(message, write);
                break;
            case LogPart part when part.Term >= _term:
                OnLogEntries(message, part);
                break;
            case LogReceived received when received.Term == _term:
                // A delayed acknowledgment must not move the position backward.
                _ackedPositions[message.From] = Math.Max(_ackedPositions[message.From], received.Position);
                break;
            case FailoverMonitor.HowFar poll:
                Reply(message, new FailoverMonitor.SoFar(_term, _log.Position, poll.LeaseNumber));
                break;
            case FailoverMonitor.Appointment appointment when appointment.Term > _term:
                _leaseExpiry = DateTimeOffset.MinValue;
                SetPrimary(Me, appointment.Term);
                RenewLease();
                ResendLog();
                break;
        }
    }

    /// <summary>Adopts the primary of a term, which may be this replica.</summary>
    private void SetPrimary(string primary, long term)
    {
        (_primary, _term) = (primary, term);
        _ackedPositions.Clear();
        if (!IsPrimary)
            return;
        foreach (var follower in Peers)
            _ackedPositions.Add(follower, term == 0 ? 0 : Unknown);
    }

    /// <summary>Applies a primary's entries. A higher term means a new primary, whose log replaces this one.</summary>
    private void OnLogEntries(Message message, LogPart part)
    {
        if (part.Term == _term)
        {
            _log.ApplyNext(part.Entries);
        }
        else if (part.Entries is [] or [{ Position: 1 }, ..]) // Only a whole log shows where the two diverge.
        {
            SetPrimary(message.From, part.Term);
            _log.ReplaceWith(part.Entries);
        }
        else
        {
            return;
        }

        Reply(message, new LogReceived(_log.Position, _term));
    }

    /// <summary>
    /// The lease counts from the request. The monitor counts from when it grants it, and its response may be delayed.
    /// </summary>
    private void RenewLease()
    {
        var expiry = Node.Now + _options.LeaseDuration;
        CollectReplies<FailoverMonitor.Renewed>(
            [_options.FailoverMonitor!], new FailoverMonitor.Renewal(_term),
            quorum: 1, retryInterval: null, _options.LeaseDuration,
            then: _ => _leaseExpiry = expiry > _leaseExpiry ? expiry : _leaseExpiry);
    }

    /// <summary>
    /// The primary logs a write and responds once enough followers have it. A follower forwards the write, and responds
    /// once it has applied it.
    /// </summary>
    private void Write(Message request, string key, string? value, Func<long, object> answer)
    {
        // In another term, the same position may hold a different write.
        var term = _term;
        if (IsPrimary)
        {
            var position = Append(key, value);
            ReplyWhen(request, () => IsCommitted(position, term), () => answer(position));
            return;
        }

        WriteLogged? logged = null;
        CollectReplies<WriteLogged>(
            [_primary], new PassedWrite(key, value), quorum: 1, _options.ResendInterval, _options.Timeout,
            then: answers => logged = answers[0]);
        ReplyWhen(request, IsReady, () => answer(logged!.Position));

        bool IsReady() =>
            logged is not null && _term == term && (_log.Position >= logged.Position || !_options.AnswerWhenApplied);
    }

    /// <summary>
    /// Responds once a condition holds, or refuses after the timeout. A refused write may still take effect.
    /// </summary>
    private void ReplyWhen(Message request, Func<bool> condition, Func<object> answer) =>
        Until(condition, () => Reply(request, answer()), _options.Timeout, otherwise: () => RefuseOnTimeout(request));

    private void RefuseOnTimeout(Message request)
    {
        var isRead = request.Body is SessionRead;
        var reason = isRead
            ? "did not catch up with the client's session position"
            : "could not confirm that the write was replicated";
        Reply(request, new Refusal($"{Me} {reason} within {_options.Timeout.TotalMilliseconds} ms",
            HadNoEffect: isRead));
    }

    /// <summary>Logs a forwarded write once, however often it is resent, and responds when it is committed.</summary>
    private void OnForwardedWrite(Message message, PassedWrite write)
    {
        // Remembered across terms, because a duplicate can arrive after this replica has been promoted again.
        if (!_forwardedWrites.TryGetValue(message.Request, out var logged))
            _forwardedWrites.Add(message.Request, logged = (Append(write.Key, write.Value), _term));
        if (logged.Term == _term)
            Until(() => IsCommitted(logged.Position, logged.Term), () => Reply(message, new WriteLogged(logged.Position)));
    }

    private long Append(string key, string? value)
    {
        var position = _log.Append(key, value);
        foreach (var follower in _ackedPositions.Keys)
            Send(follower, new LogPart(_log.After(position - 1), _term));
        return position;
    }

    /// <summary>Sends each follower all entries that it hasn't acknowledged.</summary>
    private void ResendLog()
    {
        foreach (var (follower, received) in _ackedPositions.Where(follower => follower.Value < _log.Position))
            Send(follower, new LogPart(_log.After(received), _term));
    }

    /// <summary>Returns whether enough followers have a write, and this replica is still the primary.</summary>
    private bool IsCommitted(long position, long term) =>
        _term == term && HasLease
        && _ackedPositions.Values.Count(received => received >= position) >= _options.SyncFollowers;

    /// <summary>A write in the primary's log.</summary>
    /// <param name="Position">The log position, starting at 1.</param>
    /// <param name="Key">The key.</param>
    /// <param name="Value">The value, or null to delete the key.</param>
    public sealed record LogEntry(long Position, string Key, string? Value)
    {
        /// <summary>Returns the label shown in diagrams.</summary>
        public override string ToString() => $"{Position}: {Key} = {Value ?? "nothing"}";
    }

    /// <summary>Consecutive log entries from the primary. The response is <see cref="LogReceived"/>.</summary>
    internal sealed record LogPart(IReadOnlyList<LogEntry> Entries, long Term)
    {
        public override string ToString() => string.Join(", ", Entries);
    }

    /// <summary>Acknowledges all entries up to a position.</summary>
    internal sealed record LogReceived(long Position, long Term)
    {
        public override string ToString() => $"ack (position {Position})";
    }

    /// <summary>A write that a follower forwards to the primary. The response is <see cref="WriteLogged"/>.</summary>
    internal sealed record PassedWrite(string Key, string? Value)
    {
        public override string ToString() => $"write {Key} = {Value ?? "nothing"}";
    }

    /// <summary>Confirms that a forwarded write is logged and has reached enough followers.</summary>
    internal sealed record WriteLogged(long Position)
    {
        public override string ToString() => $"committed (position {Position})";
    }
}

/// <summary>Settings for <see cref="PrimaryReplica"/>.</summary>
public sealed record PrimaryOptions
{
    /// <summary>
    /// Gets how many followers must have a write before the primary acknowledges it. 0 means asynchronous replication,
    /// in which a failover can lose acknowledged writes. The replica's constructor rejects a value below 0 or above the
    /// number of followers. Default: 0.
    /// </summary>
    public int SyncFollowers { get; init; }

    /// <summary>
    /// Gets a value indicating whether a follower that forwards a write waits until it has applied it before
    /// responding. If false, the client may not see its own write on that follower. Default: true.
    /// </summary>
    public bool AnswerWhenApplied { get; init; } = true;

    /// <summary>
    /// Gets a value indicating whether a follower applies writes strictly in log order. If false, it skips over missing
    /// entries, and can reach a state that the primary never had. Default: true.
    /// </summary>
    public bool InOrder { get; init; } = true;

    /// <summary>
    /// Gets how long a request may wait before the replica refuses it. Must be positive. Default: 600 ms, so that a
    /// refusal arrives before the client's timeout of 1 s.
    /// </summary>
    public TimeSpan Timeout { get; init => field = Require.Positive(value, nameof(Timeout)); } = TimeSpan.FromMilliseconds(600);

    /// <summary>
    /// Gets the node name of the <see cref="Replication.FailoverMonitor"/> that promotes another replica when the primary fails. With
    /// a monitor, the primary renews its lease forever, so use RunFor instead of RunUntilIdle. Default: null (no
    /// failover).
    /// </summary>
    public string? FailoverMonitor { get; init; }

    /// <summary>
    /// Gets how long the primary's lease lasts, counted from the renewal request. It must match the failover monitor's
    /// setting. Default: 1 s.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is zero or negative.</exception>
    public TimeSpan LeaseDuration { get; init => field = Require.Positive(value, nameof(LeaseDuration)); } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Gets a value indicating whether the primary rejects all requests once its lease has expired. If false, a
    /// partitioned primary keeps serving alongside its successor (split brain), and the writes it acknowledges are
    /// lost. Default: true.
    /// </summary>
    public bool EnforceLease { get; init; } = true;

    /// <summary>Gets how long a replica waits before it resends unacknowledged messages. Default: 100 ms.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is zero or negative.</exception>
    public TimeSpan ResendInterval { get; init => field = Require.Positive(value, nameof(ResendInterval)); } = TimeSpan.FromMilliseconds(100);
}

/// <summary>A replica's copy of the primary's log, and the key-value state that it produces.</summary>
/// <param name="inOrder">Whether to ignore entries that follow a gap.</param>
internal sealed class PrimaryLog(bool inOrder)
{
    private readonly List<PrimaryReplica.LogEntry> _entries = [];
    private readonly List<PrimaryReplica.LogEntry> _discarded = [];

    /// <summary>Gets the position of the last entry, or 0 if the log is empty.</summary>
    public long Position => _entries.Count == 0 ? 0 : _entries[^1].Position;

    public StoreContents Contents { get; private set; } = new();

    /// <summary>Gets the entries discarded after failovers, oldest first.</summary>
    public IReadOnlyList<PrimaryReplica.LogEntry> Discarded => _discarded;

    public string? this[string key] => Contents[key];

    public long Append(string key, string? value)
    {
        Apply(new PrimaryReplica.LogEntry(Position + 1, key, value));
        return Position;
    }

    /// <summary>
    /// Applies the next entries, ignoring duplicates and any after a gap, which the primary will resend.
    /// </summary>
    public void ApplyNext(IEnumerable<PrimaryReplica.LogEntry> entries)
    {
        foreach (var entry in entries.Where(entry => inOrder ? entry.Position == Position + 1 : entry.Position > Position))
            Apply(entry);
    }

    /// <summary>Replaces the log with a new primary's, and records the entries that diverge as discarded.</summary>
    public void ReplaceWith(IReadOnlyList<PrimaryReplica.LogEntry> log)
    {
        var same = _entries.Zip(log).TakeWhile(pair => pair.First == pair.Second).Count();
        _discarded.AddRange(_entries.Skip(same));
        _entries.Clear();
        Contents = new StoreContents();
        foreach (var entry in log)
            Apply(entry);
    }

    public IReadOnlyList<PrimaryReplica.LogEntry> After(long position) => [.. _entries.Skip((int)position)];

    private void Apply(PrimaryReplica.LogEntry entry)
    {
        _entries.Add(entry);
        Contents.Put(entry.Key, entry.Value);
    }
}
