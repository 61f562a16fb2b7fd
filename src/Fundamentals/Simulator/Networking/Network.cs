namespace Fundamentals.Networking;

/// <summary>The simulated network, which delivers messages between nodes and clients.</summary>
/// <remarks>
/// When a message is sent, the network checks for partitions, then applies aimed faults, the installed rules and the
/// link's fault rates. When it is due to arrive, the network checks for partitions and holds, and whether the receiver is up.
/// </remarks>
public sealed class Network
{
    private static readonly Dropped Lost = new(DropReason.Lost);
    private static readonly Dropped QueueFull = new(DropReason.QueueFull);
    private static readonly Dropped Cut = new(DropReason.Cut);
    private static readonly DeliveryDecision Unsent = DeliveryDecision.Drop(SimulatedFaults.SenderCrashed);

    private readonly Simulation _simulation;
    private readonly Dictionary<string, Endpoint> _endpoints = new(StringComparer.Ordinal);
    private readonly List<string> _names = [];
    private readonly List<InstalledRule> _rules = [];
    private readonly Stack<Delivery> _deliveryPool = [];
    private long _lastRequestId;
    private int _installedRuleCount;
    private int _inFlight;

    internal Network(Simulation simulation)
    {
        _simulation = simulation;
        Options = simulation.Options.Link;
    }

    /// <summary>Gets the names of all nodes and clients, in the order they were added.</summary>
    public IReadOnlyList<string> Names => _names;

    /// <summary>Gets the number of messages sent so far, including lost ones but not the network's duplicates.</summary>
    public long MessageCount { get; private set; }

    /// <summary>
    /// Gets or sets the options for links that have none of their own. A change applies to messages sent from now on.
    /// Default: <see cref="SimulationOptions.Link"/>.
    /// </summary>
    public LinkOptions Options { get; set => field = LinkOptions.Checked(value); }

    /// <summary>Gets whether no message is on its way.</summary>
    internal bool IsIdle => _inFlight == 0;

    /// <summary>
    /// Returns the one-way link from one node or client to another. Set <see cref="Networking.Link.Options"/> to
    /// configure it.
    /// </summary>
    /// <param name="from">The sender's name.</param>
    /// <param name="to">The receiver's name.</param>
    /// <exception cref="ArgumentException">There is no such node or client.</exception>
    public Link Link(string from, string to) => Find(from).LinkTo(to);

    /// <summary>
    /// Sets the options of the links in both directions between two nodes or clients, for messages sent from now on.
    /// </summary>
    /// <param name="one">One end.</param>
    /// <param name="other">The other end.</param>
    /// <param name="options">The options.</param>
    /// <exception cref="ArgumentException">There is no such node or client, or the options are not valid.</exception>
    public void Connect(string one, string other, LinkOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        Link(one, other).Options = options;
        Link(other, one).Options = options;
    }

    /// <summary>Installs a delivery rule, which runs after the rules that are already installed.</summary>
    /// <param name="rule">The rule.</param>
    /// <returns>A handle that removes the rule when disposed. Messages already in flight aren't affected.</returns>
    public IDisposable Install(IDeliveryRule rule)
    {
        ArgumentNullException.ThrowIfNull(rule);
        _simulation.Guard.Loop.RequireNotElsewhere("Install");
        var installed = new InstalledRule(_rules, rule, _simulation.Random($"rule {++_installedRuleCount}"));
        _rules.Add(installed);
        return installed;
    }

    /// <summary>Installs a function as a delivery rule, which runs after the rules that are already installed.</summary>
    /// <param name="decide">Returns what to do with a message, or null to leave it to the next rule.</param>
    /// <inheritdoc cref="Install(IDeliveryRule)"/>
    public IDisposable Install(Func<Message, DeliveryDecision?> decide)
    {
        ArgumentNullException.ThrowIfNull(decide);
        return Install(new FunctionRule(decide));
    }

    internal Endpoint Add(string name, IReceiver receiver)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        var endpoint = new Endpoint(this, name, receiver);
        if (!_endpoints.TryAdd(name, endpoint))
            throw new ArgumentException($"A node or client named '{name}' already exists. Names must be unique; if you are rerunning a cell, first rerun the cell that creates the simulation.", nameof(name));
        _names.Add(name);
        _simulation.Trace.Introduce(name, receiver is Client);
        return endpoint;
    }

    internal Endpoint Find(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        if (_endpoints.TryGetValue(name, out var endpoint))
            return endpoint;
        var problem = _names.Count > 0
            ? $"There is no node or client named '{name}'. Known: {string.Join(", ", _names)}."
            : $"There is no node or client named '{name}', because none has been added yet. If one function adds the "
                + "nodes and runs them, stage a fault before it with sim.At(TimeSpan.Zero, () => sim.Faults.Begin(…)).";
        throw new ArgumentException(problem, nameof(name))
        {
            Data = { [nameof(Diagnosis.AdviceIn)] = $"Check the name, or add the node. {problem}" },
        };
    }

    /// <summary>
    /// Creates a link's random stream. It isn't cached in the simulation, because there can be millions of links.
    /// </summary>
    internal RandomStream RandomOf(Link link) => new(_simulation.Seed, $"link {link}");

    internal long NewRequest() => ++_lastRequestId;

    /// <summary>Sends a message, and returns it with the ID of its send event in the trace.</summary>
    internal (Message Message, long Sent) Send(
        Endpoint from, string to, object body, long request = 0, MessageFate? fate = null)
    {
        var link = from.LinkTo(to);
        var message = new Message(++MessageCount, link.From, link.To, body, request);
        _simulation.Guard.Sent?.Sample(message);
        var sent = _simulation.Trace.Add(_simulation.Now, TraceKind.Send, link.From, message);
        var options = link.Options;
        if (_simulation.Effects.IsAiming)
            fate ??= _simulation.Effects.Strike(link, message, sent);
        var drop = DropByAimedFault(link, fate);
        var errors = _simulation.Effects.Errors;
        errors?.StrikeIfInPeriod(link, message);
        if (_simulation.Effects.Blocks(link.From, link.To))
            Drop(message, Cut, sent);
        else if (errors?.FaultOf(message) is { IsAfterEffect: true } fault)
            errors.Replace(fault, link, message, sent, fate);
        else if (_rules.Count == 0 && options.IsPlain && fate is null && drop is null)
            Deliver(link, message, sent, link.DrawLatency(options));
        else if (link.Transmit(options, body, _simulation.Now.Ticks) is { } transmission)
            ApplyRulesAndFaults(link, message, sent, transmission, drop ?? AskRules(message), fate);
        else
            Drop(message, QueueFull, sent);
        return (message, sent);
    }

    /// <summary>
    /// Delivers a message that has crossed its link, or queues it if the link is held or has held messages.
    /// </summary>
    internal void Arrive(Delivery delivery)
    {
        var (link, faults) = (delivery.Link, _simulation.Effects);
        if ((link.Held is { Count: > 0 } || faults.Holds(link.From, link.To)) && !faults.Blocks(link.From, link.To))
            (link.Held ??= []).Enqueue(delivery);
        else
            CompleteDelivery(delivery);
    }

    /// <summary>Schedules an event for each link with held messages, after a hold has ended.</summary>
    internal void Release()
    {
        foreach (var link in _endpoints.Values.SelectMany(endpoint => endpoint.Links).Where(link => link.Held is { Count: > 0 }))
            _simulation.Schedule(TimeSpan.Zero, DeliveryOfHeld(link));
    }

    private ScheduledAction DeliveryOfHeld(Link link) =>
        new(() => DeliverHeld(link), link.Target.Who, link.Target.Receiver as Client);

    /// <summary>Delivers a link's held messages in order, stopping if a hold applies to the link.</summary>
    private void DeliverHeld(Link link)
    {
        while (link.Held is { Count: > 0 } held && !_simulation.Effects.Holds(link.From, link.To))
        {
            CompleteDelivery(held.Dequeue());
            if (held.Count > 0)
                _simulation.EndStepOfBacklog();
        }
    }

    private void CompleteDelivery(Delivery delivery)
    {
        if (_simulation.Effects.Blocks(delivery.Link.From, delivery.Link.To))
            Drop(delivery.Message, Cut, delivery.Sent);
        else if (_simulation.Effects.Errors is { } errors && errors.FaultOf(delivery.Message) is { } fault)
            errors.Refuse(fault, delivery.Link, delivery.Message, delivery.Sent);
        else
            delivery.Receiver.Arrive(delivery.Message, delivery.Sent);

        // Return it to the pool last. Otherwise the receiver could reuse it by sending, and an error would name the
        // wrong node.
        _deliveryPool.Push(delivery);
        _inFlight--;
    }

    /// <summary>Records a dropped message in the trace.</summary>
    internal void Drop(Message message, Dropped reason, long sent) =>
        _simulation.Trace.Add(_simulation.Now, TraceKind.Drop, message.To, message, reason, sent);

    private static DeliveryDecision? DropByAimedFault(Link link, MessageFate? fate)
    {
        if (link.Source.Node is { IsCrashing: true })
            return Unsent;
        return fate is { IsLost: true } ? DeliveryDecision.Drop() : null;
    }

    private DeliveryDecision? AskRules(Message message)
    {
        DeliveryDecision? decision = null;
        for (var i = 0; i < _rules.Count && decision is null; i++)
            decision = _rules[i].Decide(message);
        return decision;
    }

    private void ApplyRulesAndFaults(
        Link link, Message message, long sent, long transmission, DeliveryDecision? decision, MessageFate? fate)
    {
        var options = link.Options;
        switch (decision?.Kind)
        {
            case DeliveryDecisionKind.Drop:
                Drop(message, new Dropped(DropReason.Rule, decision.Reason), sent);
                return;
            case null when Happens(link, options.Loss):
                Drop(message, Lost, sent);
                return;
            case DeliveryDecisionKind.Replace:
                message = message with { Body = decision.Body! };
                sent = _simulation.Trace.Add(_simulation.Now, TraceKind.Corrupt, link.From, message, cause: sent);
                break;
            case DeliveryDecisionKind.Corrupt:
            case null when Happens(link, options.Corruption):
                message = message with { Body = Damage.To(message.Body, link.Random) };
                sent = _simulation.Trace.Add(_simulation.Now, TraceKind.Corrupt, link.From, message, cause: sent);
                break;
        }

        var aimedDelay = fate?.Delay.Ticks ?? 0;
        var latency = DrawLatency(aimedDelay);
        if (decision?.Kind is DeliveryDecisionKind.Delay)
            latency = Forever.Add(latency, decision.ExtraDelay.Ticks);
        if (decision is null && Happens(link, options.Reordering))
            latency = Forever.Add(latency, options.ReorderDelay.Ticks(link.Random));
        Deliver(link, message, sent, latency);
        if (decision?.Kind is DeliveryDecisionKind.Duplicate)
            DeliverCopy(link, message, sent, DrawLatency(Forever.Add(aimedDelay, decision.ExtraDelay.Ticks)));
        else if (decision is null && Happens(link, options.Duplication))
            DeliverCopy(link, message, sent, DrawLatency(aimedDelay));

        // The copy of a late message follows its late arrival. Any other copy takes a path of its own.
        var isLate = decision?.Kind is DeliveryDecisionKind.Delay || fate?.Has(FaultKind.Delay) is true;
        foreach (var delay in fate?.CopyDelays ?? [])
            DeliverCopy(link, message, sent, isLate ? Forever.Add(latency, delay.Ticks) : DrawLatency(delay.Ticks));

        long DrawLatency(long extra) => Forever.Add(transmission + link.DrawLatency(options), extra);
    }

    private void DeliverCopy(Link link, Message message, long sent, long latency)
    {
        var duplicated = _simulation.Trace.Add(_simulation.Now, TraceKind.Duplicate, link.From, message, cause: sent);
        Deliver(link, message, duplicated, latency);
    }

    private void Deliver(Link link, Message message, long sent, long latency)
    {
        var arrival = link.KeepInOrder(link.Options, Forever.Add(_simulation.Now.Ticks, latency));
        ScheduleArrival(link, message, sent, arrival);
        if (!_simulation.Effects.IsDuplicating)
            return;
        foreach (var delay in _simulation.Effects.DuplicateDelays(link.From, link.To))
        {
            var duplicated = _simulation.Trace.Add(_simulation.Now, TraceKind.Duplicate, link.From, message, cause: sent);
            ScheduleArrival(link, message, duplicated, Forever.Add(arrival, delay.Ticks));
        }
    }

    private void ScheduleArrival(Link link, Message message, long sent, long arrival)
    {
        if (!_deliveryPool.TryPop(out var delivery))
            delivery = new Delivery(this);
        _inFlight++;
        delivery.Load(link, message, sent);
        _simulation.ScheduleAt(arrival, delivery);
    }

    private static bool Happens(Link link, double probability) => probability > 0 && link.Random.Chance(probability);
}
