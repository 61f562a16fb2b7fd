using Fundamentals.Faults;

namespace Fundamentals.Exercises.Attacks;

/// <summary>One entry of the menu.</summary>
internal sealed record Offer(string Text, Pick Pick);

/// <summary>Says what can be done to each message and node of a run. The reader and "Show me" share it.</summary>
internal sealed class PickMenu(PickedRun run, AttackOptions options)
{
    private readonly IReadOnlyList<string> _nodes = run.Trial.Simulation.Trace.Nodes;
    private readonly string _outage = FaultWords.Duration(run.Scenario.Outage);

    public IEnumerable<string> Crashable => options.Faults.Contains(FaultKind.Crash) ? _nodes.Except(options.Spared) : [];

    private bool HasTemporaryOutages => options.Outages is not Outages.Permanent;

    /// <summary>Lists a node's steps, each by the first message that it handles or sends at that moment.</summary>
    public static List<NamedMessage> StepsOf(string node, IEnumerable<NamedMessage> messages) =>
    [
        .. messages.Where(message => message.TimeAt(node) is not null)
            .OrderBy(message => message.TimeAt(node))
            .ThenBy(message => message.From == node)
            .DistinctBy(message => message.TimeAt(node)),
    ];

    /// <summary>Lists everything that can be added to the run, in the order of the author's kinds.</summary>
    public IEnumerable<Pick> All()
    {
        var news = run.FindNews();
        var crashes = Crashable.SelectMany(node => StepsOf(node, news).SelectMany(step => After(node, step)));
        var picks = news.SelectMany(On).Concat(crashes).Select(offer => offer.Pick).ToLookup(pick => pick.Kind);
        return options.Faults.Distinct().SelectMany(kind => picks[kind]);
    }

    public IEnumerable<Offer> On(NamedMessage message)
    {
        var isSpared = options.Spared.Contains(message.From) || options.Spared.Contains(message.To);
        var offers = isSpared ? [] : OffersOn(message).Where(offer => options.Faults.Contains(offer.Pick.Kind));
        return offers.Where(CanAdd);
    }

    public IEnumerable<Offer> After(string node, NamedMessage step) => CrashesAfter(node, step).Where(CanAdd);

    private IEnumerable<Offer> CrashesAfter(string node, NamedMessage step)
    {
        var crash = new Pick(FaultKind.Crash, step.Name, node);
        if (HasTemporaryOutages)
        {
            yield return new("Crash and restart it", crash);
            yield return new($"Crash it for {_outage}", crash with { Length = PickLength.Long });
        }

        if (MayLast(Fault.Crash(node)))
            yield return new("Crash it for good", crash with { Length = PickLength.Permanent });
    }

    private IEnumerable<Offer> OffersOn(NamedMessage message)
    {
        yield return new("Lose it", new(FaultKind.Loss, message.Name));

        var delay = new Pick(FaultKind.Delay, message.Name);
        if (!options.OnlyShortDelays)
        {
            yield return run.Picks.Contains(delay)
                ? new("Delay it much longer", delay with { Length = PickLength.Long })
                : new("Delay it until everything else is over", delay);
        }

        yield return new("Delay it, but within the timeout", delay with { Length = PickLength.Short });

        // A caller accepts a response only once, so a copy would change nothing.
        var copy = new Pick(FaultKind.Duplicate, message.Name);
        if (!message.IsResponse)
        {
            yield return run.Picks.Contains(copy)
                ? new("Repeat it much later", copy with { Length = PickLength.Long })
                : new("Repeat it when everything else is over", copy);
        }

        foreach (var outage in OutagesOn(message))
            yield return outage;
    }

    private IEnumerable<Offer> OutagesOn(NamedMessage message)
    {
        var crash = new Pick(FaultKind.Crash, message.Name);
        if (HasTemporaryOutages && _nodes.Contains(message.From))
            yield return new($"Crash {message.From} just before it sends this", crash);
        if (_nodes.Contains(message.To) && MayLast(Fault.Crash(message.To)))
        {
            var text = $"Crash {message.To} for good, just before it gets this";
            yield return new(text, crash with { Length = PickLength.Permanent });
        }

        var cut = new Pick(FaultKind.Partition, message.Name);
        var joinsNodes = _nodes.Contains(message.From) && _nodes.Contains(message.To);
        if (HasTemporaryOutages && joinsNodes)
            yield return new($"Cut this link for {_outage}", cut);
        if (joinsNodes && MayCutLast(message.From, message.To))
            yield return new("Cut this link for good", cut with { Length = PickLength.Permanent });
    }

    private bool MayLast(Fault fault) =>
        options.Outages is not Outages.Temporary
        || run.Scenario.Calm.Simulation.Assumptions.FaultsToSurvive.Contains(fault);

    private bool MayCutLast(string one, string other) =>
        one != other && (MayLast(Fault.Partition([one], [other])) || MayLast(Fault.Partition([other], [one])));

    private bool CanAdd(Offer offer)
    {
        // A fault that replaces another can't strike a message that only the other one causes, such as a retry.
        var canStrike = !options.OneFaultAtATime || run.Scenario.CalmRun.Find(offer.Pick.Message) is not null;
        return canStrike && !run.Picks.Contains(offer.Pick);
    }
}
