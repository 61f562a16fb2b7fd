using Kind = Fundamentals.Simulator.ExplorationStepKind;

namespace Fundamentals.Simulator;

/// <summary>One replay: the nodes, everything that is pending, and the effect of each step.</summary>
internal sealed class Execution(ExplorationOptions options, ExplorationGuard guard, ScheduleTracer? tracer)
{
    private bool _hasStarted;
    private ExploredNode? _running;
    private StateCheck? _exception;

    public ExplorationOptions Options => options;

    public ScheduleTracer? Tracer => tracer;

    /// <summary>Gets what the nodes have sent, but only in a traced replay, because keeping it is slow.</summary>
    public SentMessages? Sent { get; } = tracer is null ? null : new();

    public PropertySet Properties { get; } = new();

    public List<ExploredNode> Nodes { get; } = [];

    public List<ExploredClient> Clients { get; } = [];

    public List<PendingMessage> InFlight { get; } = [];

    public List<ExploredTimer> Timers { get; } = [];

    public int Losses { get; private set; }

    public int Duplicates { get; private set; }

    public int EarlyTimeouts { get; private set; }

    public int Crashes { get; private set; }

    /// <summary>Gets a cheap checksum of what the nodes have done so far, which every replay must reproduce.</summary>
    public long Checksum { get; private set; }

    /// <summary>Gets whether a timer that fires now is early.</summary>
    public bool IsBusy => InFlight.Count > 0
        || (Crashes > 0 && options.AfterCrash != AfterCrash.StayDown && Nodes.Exists(static node => !node.IsUp));

    public IStateMachine AddNode(string name, Func<IStateMachine> create)
    {
        RequireSetup(nameof(AddNode));
        var node = new ExploredNode(this, name, NewIndex(name), create);
        Nodes.Add(node);
        return node.Machine;
    }

    public void AddRequest(string name, string to, object body)
    {
        RequireSetup(nameof(ExplorationWorld.Send));
        var receiver = FindNode(to);
        if (Find(Clients, name) is not { } client)
            Clients.Add(client = new ExploredClient(name, NewIndex(name)));
        var id = client.NextNumber();
        var request = new Message(id, name, to, body, id);
        client.Requests.Enqueue(new PendingMessage(request, receiver, client.History.Then(id)));
        AddToChecksum(receiver.Index, request.Body);
    }

    public ExploredNode FindNode(string name) => Find(Nodes, name) ?? throw Unknown("node", name, Nodes);

    public ExploredClient FindClient(string name) => Find(Clients, name) ?? throw Unknown("client", name, Clients);

    public void Start()
    {
        _hasStarted = true;
        AddToChecksum(Nodes.Count);
        tracer?.Introduce(Clients, Nodes);
        for (var i = 0; i < Nodes.Count && _exception is null; i++)
            Run(Nodes[i], HistoryHash.Of(Kind.Restart));
        EndStep();
    }

    public void Take(ExplorationStep step)
    {
        tracer?.BeginStep();
        switch (step.Kind)
        {
            case Kind.Request:
                var request = Clients[step.Index].Requests.Dequeue();
                Deliver(tracer is null ? request : request with { SentEvent = tracer.Request(request.Message) });
                break;
            case Kind.Deliver:
                Deliver(RemoveMessage(step.Index));
                break;
            case Kind.DeliverAndDuplicate:
                DeliverAndDuplicate(step.Index);
                break;
            case Kind.Lose:
                Losses++;
                var lost = RemoveMessage(step.Index);
                tracer?.Drop(lost, DropReason.Lost);
                break;
            case Kind.Timeout or Kind.EarlyTimeout:
                EarlyTimeouts += step.Kind == Kind.EarlyTimeout ? 1 : 0;
                Fire(step.Index);
                break;
            case Kind.Crash:
                Crash(Nodes[step.Index]);
                break;
            default:
                Restart(Nodes[step.Index]);
                break;
        }

        EndStep();
    }

    public StateCheck Check()
    {
        var isEnding = !IsBusy && Timers.Count == 0 && Clients.TrueForAll(static client => client.Requests.Count == 0);
        var check = _exception ?? Properties.Check(isEnding);
        guard.ThrowIfRefused();
        return check;
    }

    public void Send(ExploredNode from, string to, object body, long request)
    {
        RequireTurn(from);
        var receiver = (ExploredEndpoint?)Find(Nodes, to) ?? Find(Clients, to)
            ?? throw Unknown("node or client", to, [.. Nodes, .. Clients]);
        var message = new Message(from.NextNumber(), from.Name, to, body, request);
        var sent = tracer?.Send(message) ?? 0;
        Sent?.Add(message);
        AddToChecksum(receiver.Index, message.Body);
        if (receiver is not ExploredNode node)
        {
            ((ExploredClient)receiver).Receive(message);
            tracer?.EndAfterStep(message, sent, reason: null);
        }
        else if (!node.IsUp && options.AfterCrash == AfterCrash.StayDown)
        {
            tracer?.EndAfterStep(message, sent, DropReason.Down);
        }
        else
        {
            InFlight.Add(new PendingMessage(message, node, from.History.Then(message.Id), sent));
        }
    }

    public ExploredTimer SetTimer(ExploredNode node, TimeSpan after, object payload)
    {
        RequireTurn(node);
        var timer = new ExploredTimer(this, node, after, payload);
        Timers.Add(timer);
        AddToChecksum(after.Ticks, payload);
        return timer;
    }

    public void Cancel(ExploredTimer timer)
    {
        RequireTurn(timer.Node);
        var index = Timers.IndexOf(timer);
        RemoveTimer(index);
        AddToChecksum(~index);
    }

    public ExplorationException Refuse(string message) => guard.Refuse(message);

    public void RequireSetup(string member)
    {
        if (_hasStarted)
            throw Refuse($"{member} was called after the nodes had started. Call it directly in the setup function.");
    }

    public void RequireTurn(ExploredNode node)
    {
        if (_running != node || !guard.IsOnSearchThread)
        {
            throw Refuse(
                $"Node {node.Name} sent a message or changed a timer outside its own step. A node may act only while "
                + "it starts or handles a message or timer, and not from a property, another node or another thread.");
        }
    }

    private static T? Find<T>(List<T> endpoints, string name)
        where T : ExploredEndpoint
    {
        foreach (var endpoint in endpoints)
        {
            if (endpoint.Name == name)
                return endpoint;
        }

        return null;
    }

    private ExplorationException Unknown(string what, string name, IEnumerable<ExploredEndpoint> known) => Refuse(
        $"There is no {what} named '{name}'. Known: {string.Join(", ", known.Select(endpoint => endpoint.Name))}. "
        + "AddNode adds a node, and Send adds a client.");

    private int NewIndex(string name)
    {
        if (Find(Nodes, name) is not null || Find(Clients, name) is not null)
            throw Refuse($"A node or client named '{name}' already exists. Names must be unique.");
        var index = Nodes.Count + Clients.Count;
        return index < ExploredEndpoint.MaxCount
            ? index
            : throw Refuse($"An exploration can have at most {ExploredEndpoint.MaxCount} nodes and clients.");
    }

    private void Deliver(in PendingMessage pending)
    {
        if (!pending.To.IsUp)
        {
            tracer?.Drop(pending, DropReason.Down);
            return;
        }

        tracer?.Deliver(pending);
        Run(pending.To, pending.Key, pending.Message);
    }

    private void DeliverAndDuplicate(int index)
    {
        Duplicates++;
        var original = InFlight[index];
        InFlight[index] = original with { IsCopy = true, SentEvent = tracer?.Duplicate(original) ?? 0 };
        Deliver(original);
    }

    private void Fire(int index)
    {
        var timer = RemoveTimer(index);
        timer.Elapse();
        tracer?.Fire(timer);
        Run(timer.Node, timer.Key, timer: timer.Payload);
    }

    private void Crash(ExploredNode node)
    {
        Crashes++;
        node.IsUp = false;
        node.History = node.History.Then(HistoryHash.Of(Kind.Crash));
        tracer?.Crash(node.Name, options.AfterCrash == AfterCrash.RestartWithoutMemory);
        for (var i = Timers.Count - 1; i >= 0; i--)
        {
            if (Timers[i].Node == node)
                RemoveTimer(i);
        }

        // Nothing can reach a node that stays down, so the order in which its messages are dropped isn't explored.
        for (var i = InFlight.Count - 1; i >= 0 && options.AfterCrash == AfterCrash.StayDown; i--)
        {
            if (InFlight[i].To != node)
                continue;
            var dropped = RemoveMessage(i);
            tracer?.EndAfterStep(dropped.Message, dropped.SentEvent, DropReason.Down);
        }
    }

    private void Restart(ExploredNode node)
    {
        node.IsUp = true;
        if (options.AfterCrash == AfterCrash.RestartWithoutMemory)
            node.LoseMemory();
        tracer?.Restart(node.Name);
        Run(node, HistoryHash.Of(Kind.Restart));
    }

    /// <summary>Lets a node handle a message or a timer, or start if there is neither.</summary>
    private void Run(ExploredNode node, HistoryHash key, Message? message = null, object? timer = null)
    {
        node.History = node.History.Then(key);
        AddToChecksum(node.Index);
        _running = node;
        try
        {
            if (message is not null)
                node.Machine.Receive(node, message);
            else if (timer is not null)
                node.Machine.TimerFired(node, timer);
            else
                node.Machine.Start(node);
        }
        catch (Exception exception) when (StateCheck.IsFailure(exception))
        {
            _exception = StateCheck.Threw($"Node {node.Name}", exception);
            AddToChecksum(0, exception);
        }
        finally
        {
            _running = null;
        }

        // After an exception, the node may be too broken to describe itself.
        if (_exception is null)
            tracer?.RecordState(node);
    }

    private void EndStep()
    {
        tracer?.EndStep();
        guard.ThrowIfRefused();
    }

    private PendingMessage RemoveMessage(int index)
    {
        var pending = InFlight[index];
        InFlight.RemoveAt(index);
        return pending;
    }

    private ExploredTimer RemoveTimer(int index)
    {
        var timer = Timers[index];
        Timers.RemoveAt(index);
        timer.IsPending = false;
        return timer;
    }

    private void AddToChecksum(long value, object? payload = null) =>
        Checksum = (long)SplitMix64.Mix((ulong)(Checksum + value + 1))
            + (payload?.GetType().GetHashCode() ?? 0); // order-free: only compared between replays in one process
}
