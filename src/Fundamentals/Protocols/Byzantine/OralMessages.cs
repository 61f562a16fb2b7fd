namespace Fundamentals.Byzantine;

/// <summary>
/// A general in the oral messages algorithm, OM(m). The commander sends an order to every lieutenant. For m more
/// rounds, each lieutenant relays every order it receives to the generals who haven't yet handled it. Each lieutenant
/// then decides by a recursive majority vote.
/// </summary>
/// <remarks>
/// <para>Guarantees, with at most m traitors and more than 3m generals: all loyal lieutenants decide on the same order
/// (agreement, IC1), which is the commander's if the commander is loyal (validity, IC2). Traitors may send anything, or
/// nothing.</para>
/// <para>Limits: messages between loyal generals must arrive within one round, because a missing message counts as a
/// retreat. The receiver must know who sent each message.</para>
/// <para>With n generals it sends (n - 1) + (n - 1)(n - 2) + … messages, a sum of m + 1 terms.</para>
/// <para>See Lamport, Shostak and Pease, "The Byzantine Generals Problem" (TOPLAS 4(3), 1982), section 3.</para>
/// </remarks>
public sealed class OralMessages : Protocol, IDurable
{
    private readonly string _commander;
    private readonly Command _order;
    private readonly int _maxTraitors;
    private readonly TimeSpan _round;
    private readonly Dictionary<string, Command> _received = new(StringComparer.Ordinal);
    private DateTimeOffset _startTime;

    /// <summary>Creates a general.</summary>
    /// <param name="peers">This general's name and the names of the others.</param>
    /// <param name="commander">The name of the commander.</param>
    /// <param name="order">The commander's order. Lieutenants ignore this argument.</param>
    /// <param name="maxTraitors">m, the number of traitors to tolerate; not negative.</param>
    /// <param name="round">The length of a round, which must exceed every message's delay. Default: 10 ms.</param>
    /// <exception cref="ArgumentException">The commander is not one of the generals.</exception>
    public OralMessages(Peers peers, string commander, Command order, int maxTraitors = 1, TimeSpan? round = null)
        : base(peers)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(maxTraitors);
        if (commander != Me && !Peers.Contains(commander))
            throw new ArgumentException($"The commander, '{commander}', is not one of the generals: {Me}, {string.Join(", ", Peers)}.", nameof(commander));
        _round = round ?? TimeSpan.FromMilliseconds(10);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(_round, TimeSpan.Zero, nameof(round));
        (_commander, _order, _maxTraitors) = (commander, order, maxTraitors);
    }

    /// <summary>Gets this general's decision, or null until the last round has ended.</summary>
    public Command? Decision { get; private set; }

    /// <summary>
    /// Gets the order that this lieutenant received from the commander, followed by the order that each other
    /// lieutenant relayed, in the order of its peers. A missing message appears as a retreat.
    /// </summary>
    public IReadOnlyList<Command> Heard =>
    [
        ReceivedVia([_commander]),
        .. Peers.Where(peer => peer != _commander).Select(peer => ReceivedVia([_commander, peer])),
    ];

    /// <inheritdoc/>
    protected override void Start()
    {
        _startTime = Node.Now;
        if (Me == _commander)
            Relay([], _order);
        After((_maxTraitors + 1) * _round, "decide", () =>
        {
            Decision = Me == _commander ? _order : Majority([_commander]);
            Node.Note($"{Decision}".ToLowerInvariant());
        });
    }

    /// <inheritdoc/>
    protected override void Receive(Message message)
    {
        if (message.Body is not Word word || !IsValidPath(word.By, message.From) || IsLate(word))
            return;

        // A traitor may send two orders along the same path, so only the first counts.
        if (_received.TryAdd(Key(word.By), word.Order) && word.By.Count <= _maxTraitors)
            Relay(word.By, word.Order);
    }

    /// <summary>
    /// Returns whether the message's round has ended. It then counts as missing, because it can't be relayed in time.
    /// </summary>
    private bool IsLate(Word word) => Node.Now >= _startTime + (word.By.Count * _round);

    private bool IsValidPath(IReadOnlyList<string> path, string from) =>
        path.Count > 0 && path.Count <= _maxTraitors + 1 && path[0] == _commander && path[^1] == from
        && !path.Contains(Me) && path.Distinct().Count() == path.Count;

    private void Relay(IReadOnlyList<string> path, Command order)
    {
        foreach (var peer in Peers.Except(path))
            Send(peer, new Word(order, [.. path, Me]));
    }

    /// <summary>
    /// The paper's majority(v1, …, vn-1): the order attributed to the last general on a path, given what that general
    /// sent and what the others relayed. A tie means retreat.
    /// </summary>
    private Command Majority(IReadOnlyList<string> path)
    {
        if (path.Count > _maxTraitors)
            return ReceivedVia(path);
        List<Command> values = [ReceivedVia(path), .. Peers.Except(path).Select(peer => Majority([.. path, peer]))];
        return 2 * values.Count(command => command == Command.Attack) > values.Count ? Command.Attack : Command.Retreat;
    }

    private Command ReceivedVia(IReadOnlyList<string> path) => _received.GetValueOrDefault(Key(path));

    private static string Key(IReadOnlyList<string> path) => string.Join('\n', path);

    /// <summary>An order, sent by the commander or relayed by a lieutenant.</summary>
    /// <param name="Order">The order.</param>
    /// <param name="By">The path that the order has taken, from the commander to this message's sender.</param>
    internal sealed record Word(Command Order, IReadOnlyList<string> By)
    {
        /// <summary>Returns the label shown in diagrams.</summary>
        public override string ToString() => (By.Count > 1 ? "I heard " : "") + $"{Order}".ToLowerInvariant();
    }
}
