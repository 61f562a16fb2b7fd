namespace Fundamentals.FailureDetection;

/// <summary>
/// A member of a SWIM group, which detects failures without all-to-all heartbeats. In each protocol period it pings one
/// other member. If no ack arrives, it asks several others to probe that member (ping-req), and if that fails too, it
/// marks the member as suspected. A suspect that doesn't refute the suspicion in time is declared dead. Membership
/// updates spread by piggybacking on these messages.
/// </summary>
/// <remarks>
/// <para>Guarantees: a crashed member is probed within one period with a probability of at least 1 - 1/e, and each
/// member handles a few messages per period on average, whatever the group's size. Once faults end, every live member
/// eventually sees the live members as alive and the crashed ones as dead.</para>
/// <para>Limits: false positives are possible. A member that is paused or unreachable for longer than
/// <see cref="SwimOptions.SuspicionTimeout"/> can be declared dead, and refutes that once it is reachable again.</para>
/// <para>See Das, Gupta and Motivala, "SWIM: Scalable Weakly-consistent Infection-style Process Group Membership
/// Protocol" (DSN 2002). The paper removes dead members from the group. Here they stay and are still probed, so that
/// the group recovers from a partition.</para>
/// </remarks>
public sealed class SwimMember : Protocol
{
    private readonly SwimOptions _options;
    private readonly TimeSpan _suspicionTimeout;
    private readonly Dictionary<string, MemberUpdate> _members;
    private readonly Dictionary<string, int> _piggybackCounts = new(StringComparer.Ordinal);
    private readonly Queue<string> _probeOrder = [];
    private MemberUpdate _self;

    /// <summary>Creates a member that initially considers all others alive.</summary>
    /// <param name="peers">This member's name and the names of the others.</param>
    /// <param name="options">The settings, or null for the defaults.</param>
    public SwimMember(Peers peers, SwimOptions? options = null)
        : base(peers)
    {
        _options = options ?? new SwimOptions();
        _suspicionTimeout = _options.SuspicionTimeout
            ?? SwimOptions.SuspicionTime(Peers.Count + 1, _options.Period, factor: 4);
        _self = new MemberUpdate(Me, MemberHealth.Alive, 0);
        _members = Peers.ToDictionary(
            name => name, name => new MemberUpdate(name, MemberHealth.Alive, 0), StringComparer.Ordinal);
        Every(_options.Period, "protocol period", () => Peers.Count > 0, ProbeNextMember);
    }

    /// <summary>Gets this member's current view of another member's health.</summary>
    /// <param name="member">The name of a member.</param>
    /// <exception cref="KeyNotFoundException">There is no other member of that name.</exception>
    public MemberHealth this[string member] => _members[member].Health;

    /// <inheritdoc/>
    protected override void Start()
    {
        foreach (var update in _members.Values.Where(update => update.Health == MemberHealth.Suspected))
            StartSuspicionTimer(update);
    }

    /// <inheritdoc/>
    protected override void Receive(Message message)
    {
        ArgumentNullException.ThrowIfNull(message);
        MergeUpdates((SwimMessage)message.Body);
        switch (message.Body)
        {
            case Ping:
                SendAck();
                break;
            case PingRequest(var target, _):
                AwaitAck([target], new Ping(Piggyback(target)), onAck: SendAck);
                break;
        }

        void SendAck() => Reply(message, new Ack(Piggyback(message.From)));
    }

    /// <summary>
    /// Pings the next member in round-robin order, which is reshuffled after each pass (section 4.3).
    /// </summary>
    private void ProbeNextMember()
    {
        if (_probeOrder.Count == 0)
        {
            foreach (var name in Peers.OrderBy(_ => Node.Random.NextUInt64()))
                _probeOrder.Enqueue(name);
        }

        var member = _probeOrder.Dequeue();
        AwaitAck([member], new Ping(Piggyback(member)), onTimeout: () => ProbeIndirectly(member));
    }

    /// <summary>Sends ping-req to up to k random live members, which ping the target and relay its ack.</summary>
    private void ProbeIndirectly(string member)
    {
        var helpers = Peers.Where(name => name != member && this[name] == MemberHealth.Alive).ToList();
        while (helpers.Count > _options.Helpers)
            helpers.RemoveAt(Node.Random.Next(helpers.Count));
        AwaitAck(helpers, new PingRequest(member, Piggyback(member)), onTimeout: () => Suspect(member));
    }

    private void Suspect(string member)
    {
        if (this[member] == MemberHealth.Alive)
            ApplyUpdate(_members[member] with { Health = MemberHealth.Suspected });
    }

    private void AwaitAck(
        IReadOnlyList<string> members, SwimMessage request, Action? onAck = null, Action? onTimeout = null) =>
        CollectReplies<Ack>(
            members, request, quorum: 1, retryInterval: null, timeout: _options.Timeout,
            then: acks =>
            {
                MergeUpdates(acks[0]);
                onAck?.Invoke();
            },
            otherwise: _ => onTimeout?.Invoke());

    private void MergeUpdates(SwimMessage message)
    {
        foreach (var update in message.News)
        {
            if (update.Member != Me)
            {
                if (update.Overrides(_members[update.Member]))
                    ApplyUpdate(update);
            }
            else if (_options.Refutes && update.Overrides(_self))
            {
                // Refute the claim with a higher incarnation, which every later message carries.
                _self = new MemberUpdate(Me, MemberHealth.Alive, update.Incarnation + 1);
            }
        }
    }

    private void ApplyUpdate(MemberUpdate update)
    {
        _members[update.Member] = update;
        _piggybackCounts[update.Member] = 0;
        if (update.Health == MemberHealth.Suspected)
            StartSuspicionTimer(update);
    }

    private void StartSuspicionTimer(MemberUpdate suspicion) =>
        After(_suspicionTimeout, $"suspicion timeout for {suspicion.Member}", () =>
        {
            if (_members[suspicion.Member] == suspicion)
                ApplyUpdate(suspicion with { Health = MemberHealth.Dead });
        });

    /// <summary>
    /// Selects the updates to piggyback on a message (section 4.1): this member's own state, its view of the subject,
    /// and the updates sent least often so far. Each of those is sent O(log n) times.
    /// </summary>
    private MemberUpdate[] Piggyback(string subject)
    {
        const int maxUpdates = 6;
        var retransmitLimit = 3 * Math.Ceiling(Math.Log2(Peers.Count + 2));
        string[] selected = [.. _piggybackCounts.Where(count => count.Value < retransmitLimit)
            .OrderBy(count => count.Value).Take(maxUpdates).Select(count => count.Key)];
        foreach (var member in selected)
            _piggybackCounts[member]++;
        return [_self, _members[subject], .. selected.Select(member => _members[member])];
    }

    /// <summary>
    /// A claim about a member's health (section 4.2). The higher incarnation number wins, and only the member itself
    /// can increment it. Within one incarnation, dead overrides suspected, which overrides alive.
    /// </summary>
    internal sealed record MemberUpdate(string Member, MemberHealth Health, int Incarnation)
    {
        public bool Overrides(MemberUpdate other) =>
            (Incarnation, Health).CompareTo((other.Incarnation, other.Health)) > 0;
    }

    /// <summary>A ping, ping-req or ack. <c>News</c> holds the piggybacked membership updates.</summary>
    internal closed record SwimMessage(IReadOnlyList<MemberUpdate> News)
    {
        public sealed override string ToString() => this switch
        {
            PingRequest request => $"ping-req({request.Member})",
            Ping => "ping",
            Ack => "ack",
        };
    }

    internal sealed record Ping(IReadOnlyList<MemberUpdate> News) : SwimMessage(News);

    internal sealed record PingRequest(string Member, IReadOnlyList<MemberUpdate> News) : SwimMessage(News);

    internal sealed record Ack(IReadOnlyList<MemberUpdate> News) : SwimMessage(News);
}

/// <summary>A member's health as another member sees it, from best to worst.</summary>
public enum MemberHealth
{
    /// <summary>The member isn't under suspicion. This is the initial state.</summary>
    Alive,

    /// <summary>The member has failed a probe, but can still refute the suspicion.</summary>
    Suspected,

    /// <summary>The member didn't refute the suspicion in time.</summary>
    Dead,
}
