namespace Fundamentals.Byzantine;

/// <summary>One complete run of <see cref="OralMessages"/> with a given set of traitors.</summary>
public class GeneralsScenario
{
    private readonly List<OralMessages> _loyal = [];

    /// <summary>Runs the algorithm until every general has decided.</summary>
    /// <param name="generals">At least two distinct names, starting with the commander.</param>
    /// <param name="order">
    /// The commander's order. If the commander is a traitor, <paramref name="lie"/> replaces it.
    /// </param>
    /// <param name="traitors">The names of the traitors. Their number is the m in OM(m).</param>
    /// <param name="lie">Returns the order to put in the traitors' nth message, counting from 0.</param>
    /// <exception cref="ArgumentException">
    /// There are fewer than two generals, a name is repeated, or a traitor isn't one of the generals.
    /// </exception>
    public GeneralsScenario(
        IReadOnlyList<string> generals, Command order, IReadOnlyCollection<string> traitors, Func<int, Command> lie)
    {
        ArgumentNullException.ThrowIfNull(generals);
        ArgumentNullException.ThrowIfNull(traitors);
        ArgumentNullException.ThrowIfNull(lie);
        if (generals.Count < 2)
            throw new ArgumentException("A scenario needs a commander and at least one lieutenant.", nameof(generals));
        if (traitors.FirstOrDefault(traitor => !generals.Contains(traitor)) is { } unknown)
            throw new ArgumentException($"The traitor '{unknown}' is not one of the generals: {string.Join(", ", generals)}.", nameof(traitors));

        (Generals, Order, Traitors) = (generals, order, traitors);
        var simulation = new Simulation(seed: 1);
        simulation.AddNodes([.. generals], peers =>
        {
            var general = new OralMessages(peers, generals[0], order, traitors.Count);
            if (peers.Me != generals[0] && !traitors.Contains(peers.Me))
                _loyal.Add(general);
            return general;
        });
        var lies = 0;
        simulation.Network.Install(message => traitors.Contains(message.From) && message.Body is OralMessages.Word word
            ? DeliveryDecision.Replace(word with { Order = lie(lies++) })
            : null);
        simulation.RunUntilIdle();
        Trace = simulation.Trace;
        MessageCount = simulation.Network.MessageCount;
    }

    /// <summary>Gets the names of the generals, starting with the commander.</summary>
    public IReadOnlyList<string> Generals { get; }

    /// <summary>Gets the order that the commander sends if loyal.</summary>
    public Command Order { get; }

    /// <summary>Gets the names of the traitors.</summary>
    public IReadOnlyCollection<string> Traitors { get; }

    /// <summary>
    /// Gets the trace. A traitor's message shows the honest order when sent, and the lie when delivered.
    /// </summary>
    public Trace Trace { get; }

    /// <summary>Gets how many messages were sent.</summary>
    public long MessageCount { get; }

    /// <summary>Gets each loyal lieutenant's decision, by name.</summary>
    public IReadOnlyDictionary<string, Command> Decisions => _loyal.ToDictionary(general => general.Me, general => general.Decision!.Value);

    /// <summary>
    /// Gets a value indicating whether the loyal lieutenants' decisions satisfy agreement and validity.
    /// </summary>
    public bool Succeeds => SatisfiesAgreementAndValidity([.. Decisions.Values]);

    /// <summary>Checks whether agreement and validity would hold under a different decision rule.</summary>
    /// <param name="rule">Maps the orders that a lieutenant <see cref="OralMessages.Heard"/> to a decision.</param>
    internal bool SucceedsWith(Func<IReadOnlyList<Command>, Command> rule)
    {
        ArgumentNullException.ThrowIfNull(rule);
        return SatisfiesAgreementAndValidity([.. _loyal.Select(general => rule(general.Heard))]);
    }

    private bool SatisfiesAgreementAndValidity(IReadOnlyList<Command> decisions) =>
        decisions.All(decision => decision == (Traitors.Contains(Generals[0]) ? decisions[0] : Order));
}
