namespace Fundamentals.Replication;

/// <summary>
/// The failover monitor for a store of <see cref="PrimaryReplica"/>s. If the primary stops renewing its lease, the
/// monitor promotes the most up-to-date replica. Leases: Gray and Cheriton, "Leases: An Efficient Fault-Tolerant
/// Mechanism for Distributed File Cache Consistency" (SOSP 1989), section 2.
/// </summary>
/// <remarks>
/// If replicas enforce their leases and clock rates differ by less than 1%, only one primary serves at a time, unless
/// one pauses or its response is delayed. A write that waited for w followers survives if at most w replicas, including
/// the old primary, fail to report their log position. Other acknowledged writes may be lost. The monitor is a single
/// point of failure, and replicating it would take consensus.
/// </remarks>
public class FailoverMonitor : Protocol, IDurable
{
    // Allows for a 1% difference in clock rates.
    private const double DriftMargin = 1.01;

    private readonly TimeSpan _lease;
    private readonly int _quorum;
    private readonly SortedDictionary<string, SoFar> _positions = new(StringComparer.Ordinal);
    private string _primary;
    private long _term;
    private long _leaseNumber;
    private DateTimeOffset? _renewedAt;

    /// <summary>Creates a monitor.</summary>
    /// <param name="replicas">The monitor's own name and the names of the replicas.</param>
    /// <param name="primary">The initial primary.</param>
    /// <param name="lease">The lease duration; positive and equal to <see cref="PrimaryOptions.LeaseDuration"/>.</param>
    /// <param name="quorum">How many replicas must report their log position before a promotion; from 1 to all.</param>
    /// <exception cref="ArgumentException">There is no such replica, or the numbers are out of range.</exception>
    public FailoverMonitor(Peers replicas, string primary, TimeSpan lease, int quorum = 1)
        : base(replicas)
    {
        if (!Peers.Contains(primary))
            throw new ArgumentException($"There is no replica '{primary}' to be the primary: {string.Join(", ", Peers)}.", nameof(primary));
        ArgumentOutOfRangeException.ThrowIfLessThan(quorum, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(quorum, Peers.Count);
        (_primary, _lease, _quorum) = (primary, Require.Positive(lease, nameof(lease)), quorum);
        Every(lease / 10, "check the lease", () => true, CheckLease);
    }

    /// <inheritdoc/>
    protected override void Start() => _renewedAt ??= Node.Now;

    /// <inheritdoc/>
    protected override void Receive(Message message)
    {
        switch (message.Body)
        {
            case Renewal renewal when renewal.Term == _term && message.From == _primary:
                GrantLease();
                Reply(message, new Renewed());
                break;
            case SoFar position when position.LeaseNumber == _leaseNumber:
                _positions[message.From] = position;
                break;
        }
    }

    /// <summary>The primary can acknowledge more writes now, so responses to all earlier polls are stale.</summary>
    private void GrantLease()
    {
        _renewedAt = Node.Now;
        _leaseNumber++;
        _positions.Clear();
    }

    private bool IsLeaseExpired => Node.Now - _renewedAt > _lease * DriftMargin;

    /// <summary>
    /// Polls every replica once the lease expires, because the fastest may not be the most up-to-date.
    /// </summary>
    private void CheckLease()
    {
        if (!IsLeaseExpired)
            return;
        foreach (var replica in Peers)
            Send(replica, new HowFar(_leaseNumber));
        After(_lease / 20, "choose a primary", PromoteMostUpToDate);
    }

    private void PromoteMostUpToDate()
    {
        if (!IsLeaseExpired || _positions.Count < _quorum)
        {
            _positions.Clear(); // These replicas may be down by the next round.
            return;
        }

        // The most up-to-date replica has the highest term, and then the longest log.
        _primary = _positions.MaxBy(entry => (entry.Value.Term, entry.Value.Position)).Key;
        GrantLease();
        Node.Note($"{_primary} is the primary");
        Send(_primary, new Appointment(++_term));
    }

    /// <summary>The primary's request to renew its lease.</summary>
    internal sealed record Renewal(long Term)
    {
        public override string ToString() => "renew lease";
    }

    /// <summary>Grants the renewal.</summary>
    internal sealed record Renewed
    {
        public override string ToString() => "lease renewed";
    }

    /// <summary>Polls a replica for its log position. The response is <see cref="SoFar"/>.</summary>
    /// <param name="LeaseNumber">Identifies the lease that expired. The response echoes it.</param>
    internal sealed record HowFar(long LeaseNumber)
    {
        public override string ToString() => "get log position";
    }

    /// <summary>A replica's term and log position.</summary>
    internal sealed record SoFar(long Term, long Position, long LeaseNumber)
    {
        public override string ToString() => $"log position {Position}";
    }

    /// <summary>Promotes a replica to primary in a new term.</summary>
    internal sealed record Appointment(long Term)
    {
        public override string ToString() => $"promote (epoch {Term})";
    }
}
