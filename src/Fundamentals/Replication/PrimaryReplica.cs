namespace Fundamentals.Replication;

/// <summary>
/// One replica, the primary, puts all writes into one order: its log. The others follow: they apply the log, answer reads
/// from their own copy, however old it is, and pass writes on to the primary.
/// </summary>
/// <remarks>
/// <para>Promises: the history of clients that each stay at one replica is sequentially consistent, in the order of the log,
/// whatever is lost, duplicated, delayed or cut off, whoever crashes, pauses or is slow, and however wrong clocks are. If all
/// of them use the primary it is linearizable. A client that moves about has the same as one that stays if it keeps its
/// position (<see cref="SessionClient"/>). A live replica answers every plain read at once. A write that is confirmed is at
/// as many followers as <see cref="PrimaryOptions.SyncFollowers"/> says. Once faults are over, all copies come to be the same.</para>
/// <para>Does not promise: fresh reads at a follower, also not with <see cref="PrimaryOptions.SyncFollowers"/> set to all of them;
/// anything to a client that moves without its position; writes while the primary is down or cut off, unless a
/// <see cref="FailoverMonitor"/> appoints another, and then only what is written there; anything for a replica that loses its memory: its log has to be on disk.</para>
/// <para>From: Alsberg and Day, "A Principle for Resilient Sharing of Distributed Resources" (ICSE 1976), for primary and
/// backups; Attiya and Welch, "Sequential Consistency versus Linearizability" (ACM TOCS 12(2), 1994), the algorithm with fast
/// reads, for reads that are answered at once and writes that wait for their own delivery.</para>
/// </remarks>
public sealed partial class PrimaryReplica : Protocol, IReplica
{
    /// <summary>A new primary has to be heard of even if its log is empty.</summary>
    private const long NotHeardOf = -1;

    private readonly PrimaryOptions _options;
    private readonly PrimaryLog _log;
    private readonly Dictionary<string, long> _followers = new(StringComparer.Ordinal);
    private readonly Dictionary<long, (long Position, long Term)> _passedOn = [];
    private string _primary;
    private long _term;
    private DateTimeOffset? _leaseEnds;

    /// <summary>Makes a replica that holds nothing.</summary>
    /// <param name="peers">Its name, and those of the other replicas.</param>
    /// <param name="primary">The name of the primary: one of the others, or else it is this one.</param>
    /// <param name="options">The knobs; by default as <see cref="PrimaryOptions"/> says.</param>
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
        Follow(_primary, term: 0);
        Every(_options.ResendInterval, "resend the log", () => _followers.Values.Any(received => received < _log.Position), SendLogAgain);
        if (_options.FailoverMonitor is not null)
            Every(_options.LeaseDuration / 3, "renew the lease", () => _primary == Me, RenewLease);
    }

    /// <inheritdoc/>
    public IReadOnlyDictionary<string, string> Contents => _log.Contents;

    /// <summary>Gets the writes that it has, in the order that all copies go by: the primary's whole log, or as much as a follower has of it.</summary>
    public IReadOnlyList<LogEntry> Log => _log.After(0);

    /// <summary>Gets the writes that it had and has thrown away, since another replica was made the primary that did not have them; oldest first.</summary>
    public IReadOnlyList<LogEntry> Discarded => _log.Discarded;

    /// <summary>Gets a value indicating whether it takes itself for the primary, rightly or not.</summary>
    public bool IsPrimary => _primary == Me;

    private bool HasLease => _options.FailoverMonitor is null || !_options.EnforceLease || Node.Now < _leaseEnds;

    /// <inheritdoc/>
    protected override void Start() => _leaseEnds ??= Node.Now + _options.LeaseDuration; // The first lease is given with the name.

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
                AnswerWhen(message, () => _log.Position >= read.After, () => new SessionAnswer(_log[read.Key], _log.Position));
                break;
            case WriteRequest write:
                Write(message, write.Key, write.Value, _ => new WriteAnswer());
                break;
            case SessionWrite write:
                Write(message, write.Key, write.Value, position => new SessionAnswer(null, position));
                break;
            case PassedWrite write when IsPrimary && HasLease:
                LogOnce(message, write);
                break;
            case LogPart part when part.Term >= _term:
                Take(message, part);
                break;
            case LogReceived received when received.Term == _term:
                // An acknowledgement that comes late says less than is known.
                _followers[message.From] = Math.Max(_followers[message.From], received.Position);
                break;
            case FailoverMonitor.HowFar poll:
                Reply(message, new FailoverMonitor.SoFar(_term, _log.Position, poll.LeaseNumber));
                break;
            case FailoverMonitor.Appointment appointment when appointment.Term > _term:
                _leaseEnds = DateTimeOffset.MinValue;
                Follow(Me, appointment.Term);
                RenewLease();
                SendLogAgain();
                break;
        }
    }

    /// <summary>Goes by a primary, which may be itself, from now on.</summary>
    private void Follow(string primary, long term)
    {
        (_primary, _term) = (primary, term);
        _followers.Clear();
        if (!IsPrimary)
            return;
        foreach (var follower in Peers)
            _followers.Add(follower, term == 0 ? 0 : NotHeardOf);
    }

    /// <summary>Takes what a primary has sent, and knows one that is new by its term: what that one never had is thrown away.</summary>
    private void Take(Message message, LogPart part)
    {
        if (part.Term == _term)
        {
            _log.Take(part.Entries);
        }
        else if (part.Entries is [] or [{ Position: 1 }, ..]) // Less than all of its log does not say where this one differs.
        {
            Follow(message.From, part.Term);
            _log.ReplaceBy(part.Entries);
        }
        else
        {
            return;
        }

        Reply(message, new LogReceived(_log.Position, _term));
    }

    /// <summary>The lease counts from the question: the answer may be long under way, and the keeper counts from when it gave it.</summary>
    private void RenewLease()
    {
        var ends = Node.Now + _options.LeaseDuration;
        Collect<FailoverMonitor.Renewed>([_options.FailoverMonitor!], new FailoverMonitor.Renewal(_term), enough: 1, again: null, _options.LeaseDuration, then: _ => _leaseEnds = ends > _leaseEnds ? ends : _leaseEnds);
    }

    /// <summary>The primary logs a write, and answers once enough followers have it; a follower passes it on, and answers once its own copy has it.</summary>
    private void Write(Message request, string key, string? value, Func<long, object> answer)
    {
        // Under another primary the same position may hold another write.
        var term = _term;
        if (IsPrimary)
        {
            var position = Append(key, value);
            AnswerWhen(request, () => IsSafe(position, term), () => answer(position));
            return;
        }

        WriteLogged? logged = null;
        Collect<WriteLogged>([_primary], new PassedWrite(key, value), enough: 1, _options.ResendInterval, _options.Timeout, then: answers => logged = answers[0]);
        AnswerWhen(request, () => logged is not null && _term == term && (_log.Position >= logged.Position || !_options.AnswerWhenApplied), () => answer(logged!.Position));
    }

    /// <summary>Answers as soon as something is so. If that takes too long it refuses; a write is then in doubt: it may be in the log, or on its way there.</summary>
    private void AnswerWhen(Message request, Func<bool> isSo, Func<object> answer) => Until(isSo, () => Reply(request, answer()), _options.Timeout, () =>
    {
        var isRead = request.Body is SessionRead;
        var what = isRead ? "did not catch up with the client's session position" : "could not confirm that the write was replicated";
        Reply(request, new Refusal($"{Me} {what} within {_options.Timeout.TotalMilliseconds} ms", HadNoEffect: isRead));
    });

    /// <summary>Logs what a follower has passed on, once, and tells it when enough followers have it; a follower that has not heard that asks again.</summary>
    private void LogOnce(Message question, PassedWrite write)
    {
        // Remembered across terms, because a duplicate can arrive after this replica has been promoted again.
        if (!_passedOn.TryGetValue(question.Request, out var logged))
            _passedOn.Add(question.Request, logged = (Append(write.Key, write.Value), _term));
        if (logged.Term == _term)
            Until(() => IsSafe(logged.Position, logged.Term), () => Reply(question, new WriteLogged(logged.Position)));
    }

    private long Append(string key, string? value)
    {
        var position = _log.Append(key, value);
        foreach (var follower in _followers.Keys)
            Send(follower, new LogPart(_log.After(position - 1), _term));
        return position;
    }

    /// <summary>Sends each follower all that it has not acknowledged.</summary>
    private void SendLogAgain()
    {
        foreach (var (follower, received) in _followers.Where(follower => follower.Value < _log.Position))
            Send(follower, new LogPart(_log.After(received), _term));
    }

    /// <summary>Tells whether a write may be confirmed: enough followers have it, and this is still the primary.</summary>
    private bool IsSafe(long position, long term) =>
        _term == term && HasLease && _followers.Values.Count(received => received >= position) >= _options.SyncFollowers;

    /// <summary>A write as it stands in the primary's log.</summary>
    /// <param name="Position">Its place in the log, from 1.</param>
    /// <param name="Key">The key.</param>
    /// <param name="Value">The value; null deletes the key.</param>
    public sealed partial record LogEntry(long Position, string Key, string? Value)
    {
        /// <summary>Writes it as a picture shows it.</summary>
        public override string ToString() => $"{Position}: {Key} = {Value ?? "nothing"}";
    }

    /// <summary>The primary sends a follower a part of its log, by position and without a gap. It answers <see cref="LogReceived"/>.</summary>
    internal sealed partial record LogPart(IReadOnlyList<LogEntry> Entries, long Term)
    {
        public override string ToString() => string.Join(", ", Entries);
    }

    /// <summary>A follower has all entries up to this.</summary>
    internal sealed partial record LogReceived(long Position, long Term)
    {
        public override string ToString() => $"ack (position {Position})";
    }

    /// <summary>A follower passes a client's write on to the primary. It answers <see cref="WriteLogged"/>.</summary>
    internal sealed partial record PassedWrite(string Key, string? Value)
    {
        public override string ToString() => $"write {Key} = {Value ?? "nothing"}";
    }

    /// <summary>The write is in the log, and as many followers have it as must.</summary>
    internal sealed partial record WriteLogged(long Position)
    {
        public override string ToString() => $"committed (position {Position})";
    }
}

/// <summary>Settings for <see cref="PrimaryReplica"/>.</summary>
public sealed partial record PrimaryOptions
{
    /// <summary>
    /// Gets how many followers must have a write before the primary acknowledges it. 0 means asynchronous replication,
    /// in which a failover can lose acknowledged writes. The replica's constructor rejects a value below 0 or above the
    /// number of followers. Default: 0.
    /// </summary>
    public int SyncFollowers { get; init; }

    /// <summary>
    /// Gets a value indicating whether a follower that has passed a client's write on answers only once its own copy has it.
    /// Without, the client may read at the same follower and not find what it has written. Default: true.
    /// </summary>
    public bool AnswerWhenApplied { get; init; } = true;

    /// <summary>
    /// Gets a value indicating whether a follower takes writes strictly in the order of the primary's log. Without, one that
    /// overtakes another is applied at once, and the copy then is one that the primary never had. Default: true.
    /// </summary>
    public bool InOrder { get; init; } = true;

    /// <summary>
    /// Gets how long a replica tries before it refuses; positive. Default: 600 ms, so that its refusal comes well before a
    /// client's deadline of 1 s.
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

/// <summary>The writes in the order that the primary has given them, as far as a replica has them, and what they come to.</summary>
/// <param name="inOrder">Whether to wait for an entry that is missing before those after it.</param>
internal sealed class PrimaryLog(bool inOrder)
{
    private readonly List<PrimaryReplica.LogEntry> _entries = [];
    private readonly List<PrimaryReplica.LogEntry> _discarded = [];
    private readonly SortedDictionary<string, string> _contents = new(StringComparer.Ordinal);

    /// <summary>Gets how far it has come; 0 before the first entry.</summary>
    public long Position => _entries.Count == 0 ? 0 : _entries[^1].Position;

    public IReadOnlyDictionary<string, string> Contents => new Dictionary<string, string>(_contents, StringComparer.Ordinal);

    /// <summary>Gets what was thrown away, oldest first.</summary>
    public IReadOnlyList<PrimaryReplica.LogEntry> Discarded => _discarded;

    public string? this[string key] => _contents.GetValueOrDefault(key);

    public long Append(string key, string? value)
    {
        Apply(new PrimaryReplica.LogEntry(Position + 1, key, value));
        return Position;
    }

    /// <summary>Takes what comes next. What it has already came again, and what leaves a gap came too early: the primary will send it again.</summary>
    public void Take(IEnumerable<PrimaryReplica.LogEntry> entries)
    {
        foreach (var entry in entries.Where(entry => inOrder ? entry.Position == Position + 1 : entry.Position > Position))
            Apply(entry);
    }

    /// <summary>Becomes another log, and throws away from where the two differ.</summary>
    public void ReplaceBy(IReadOnlyList<PrimaryReplica.LogEntry> log)
    {
        var same = _entries.Zip(log).TakeWhile(pair => pair.First == pair.Second).Count();
        _discarded.AddRange(_entries.Skip(same));
        _entries.Clear();
        _contents.Clear();
        foreach (var entry in log)
            Apply(entry);
    }

    public IReadOnlyList<PrimaryReplica.LogEntry> After(long position) => [.. _entries.Skip((int)position)];

    private void Apply(PrimaryReplica.LogEntry entry)
    {
        _entries.Add(entry);
        _contents.Put(entry.Key, entry.Value);
    }
}
