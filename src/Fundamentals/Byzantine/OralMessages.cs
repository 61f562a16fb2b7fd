namespace Fundamentals.Byzantine;

/// <summary>
/// A general who gets an order, and asks the others what they were told before believing it. The commander tells it to
/// everybody; who hears something passes it on to all through whose hands it has not gone, for as many rounds as there may be
/// traitors; and what counts of an order is what most say it was.
/// </summary>
/// <remarks>
/// <para>Promises, if there are more than three times as many generals as traitors: all loyal lieutenants take the same
/// command, and if the commander is loyal, it is his. Traitors may say anything to anybody, or nothing.</para>
/// <para>Does not promise anything if a message between loyal generals is lost, or takes longer than a round: who hears
/// nothing takes it for a retreat. Each must know who a message is from.</para>
/// <para>Costs (n - 1) + (n - 1)(n - 2) + … messages among n generals, with a term for each traitor and one more.</para>
/// <para>From: Lamport, Shostak and Pease, "The Byzantine Generals Problem" (TOPLAS 4(3), 1982), section 3, algorithm OM(m).</para>
/// </remarks>
public sealed class OralMessages : Protocol
{
    private readonly string _commander;
    private readonly Command _order;
    private readonly int _maxTraitors;
    private readonly TimeSpan _round;
    private readonly Dictionary<string, Command> _told = new(StringComparer.Ordinal);
    private DateTimeOffset _began;

    /// <summary>Makes a general.</summary>
    /// <param name="peers">His name, and those of the others.</param>
    /// <param name="commander">The name of the one who gives the order.</param>
    /// <param name="order">What he orders; of no meaning for the others.</param>
    /// <param name="maxTraitors">How many traitors there may be; not negative.</param>
    /// <param name="round">More than any message takes; by default 10 ms.</param>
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

    /// <summary>Gets what he does in the end; null as long as he has not decided.</summary>
    public Command? Decision { get; private set; }

    /// <summary>Gets what a lieutenant was told that the order is: by the commander, and then by each of the other lieutenants, in the order of their names among his peers.</summary>
    public IReadOnlyList<Command> Heard => [Told([_commander]), .. Peers.Where(peer => peer != _commander).Select(peer => Told([_commander, peer]))];

    /// <inheritdoc/>
    protected override void Start()
    {
        _began = Node.Now;
        if (Me == _commander)
            Tell([], _order);
        After((_maxTraitors + 1) * _round, "decide", () =>
        {
            Decision = Me == _commander ? _order : Believe([_commander]);
            Node.Note($"{Decision}".ToLowerInvariant());
        });
    }

    /// <inheritdoc/>
    protected override void Receive(Message message)
    {
        if (message.Body is not Word word || !IsPossible(word.By, message.From) || IsLate(word))
            return;

        // The first word counts: a traitor may speak twice.
        if (_told.TryAdd(Key(word.By), word.Order) && word.By.Count <= _maxTraitors)
            Tell(word.By, word.Order);
    }

    /// <summary>Tells whether the word's round is over. It counts as silence then, since the others would not hear of it in time.</summary>
    private bool IsLate(Word word) => Node.Now >= _began + (word.By.Count * _round);

    private bool IsPossible(IReadOnlyList<string> by, string from) =>
        by.Count > 0 && by.Count <= _maxTraitors + 1 && by[0] == _commander && by[^1] == from && !by.Contains(Me) && by.Distinct().Count() == by.Count;

    private void Tell(IReadOnlyList<string> by, Command order)
    {
        foreach (var peer in Peers.Except(by))
            Send(peer, new Word(order, [.. by, Me]));
    }

    /// <summary>What the last of these generals had to say, as most tell it.</summary>
    private Command Believe(IReadOnlyList<string> by)
    {
        if (by.Count > _maxTraitors)
            return Told(by);
        List<Command> all = [Told(by), .. Peers.Except(by).Select(peer => Believe([.. by, peer]))];
        return 2 * all.Count(command => command == Command.Attack) > all.Count ? Command.Attack : Command.Retreat;
    }

    private Command Told(IReadOnlyList<string> by) => _told.GetValueOrDefault(Key(by));

    private static string Key(IReadOnlyList<string> by) => string.Join('\n', by);

    /// <summary>One general tells another what the order is.</summary>
    /// <param name="Order">The order.</param>
    /// <param name="By">Through whose hands it went: first the commander, last the one who tells it now.</param>
    public sealed record Word(Command Order, IReadOnlyList<string> By)
    {
        /// <summary>Writes it as a picture shows it.</summary>
        public override string ToString() => (By.Count > 1 ? "I heard " : "") + $"{Order}".ToLowerInvariant();
    }
}
