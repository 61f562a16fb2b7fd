/// <summary>A customer's request to the primary.</summary>
record Order(string Item) : ILabeled
{
    public string Label => Item;
}

/// <summary>The primary's whole log, which it sends to its followers.</summary>
record Replicate(int Epoch, string[] Log) : ILabeled
{
    public string Label => $"log: {string.Join(", ", Log)}";
}

/// <summary>A follower's acknowledgment, which says how much of the log it has.</summary>
record Stored(int Epoch, int LogLength) : ILabeled
{
    public string Label => "stored";
}

/// <summary>The primary's message to the monitor that it's alive.</summary>
record Heartbeat(DateTimeOffset SentAt) : ILabeled
{
    public string Label => "heartbeat";
}

/// <summary>The monitor's response to a heartbeat, with the time at which that was sent.</summary>
record HeartbeatOk(DateTimeOffset SentAt) : ILabeled
{
    public string Label => "heartbeat OK";
}

/// <summary>The monitor's poll at the start of a failover.</summary>
record NewEpoch(int Epoch);

/// <summary>A replica's response to a poll, which says how new its log is.</summary>
record LogStatus(int Epoch, string Replica, int LogEpoch, int Length);

/// <summary>The monitor's message that makes a replica the primary of an epoch.</summary>
record Promote(int Epoch) : ILabeled
{
    public string Label => "promote";
}

/// <summary>What a replica stores, and how it responds to a customer.</summary>
abstract class ReplicaState : IHasState
{
    /// <summary>The orders, oldest first.</summary>
    public string[] Log = [];

    /// <summary>The names of the other replicas.</summary>
    public string[] Others = [];

    /// <summary>The newest epoch that this replica has heard of.</summary>
    public int Epoch = 1;

    /// <summary>The epoch in which the log was written.</summary>
    public int LogEpoch = 1;

    /// <summary>The epoch of this replica's last promotion, or 0 if it has had none.</summary>
    public int LastEpochAsPrimary;

    /// <summary>How many followers must have an order before it's confirmed.</summary>
    public int SyncFollowers;

    /// <summary>Whether this replica believes that it's the primary.</summary>
    public bool IsPrimary;

    /// <summary>The replica's clock, timers and network.</summary>
    protected INode Node = null!;

    /// <summary>The length of the log that each follower has acknowledged.</summary>
    protected readonly Dictionary<string, int> LogLengths = [];

    /// <summary>Counts the followers that have acknowledged the log up to a position.</summary>
    protected int CountFollowersWith(int position) =>
        LogLengths.Values.Count(length => length >= position);

    /// <summary>Tells a customer that her order is saved.</summary>
    protected void Confirm(Message request)
    {
        var order = (Order)request.Body;
        Node.Note($"confirms {DescribeCopies(order.Item)}");
        Node.Reply(request, "Confirmed");
    }

    /// <summary>Turns a customer away, and notes the reason for the pictures.</summary>
    protected void Refuse(Message request, string reason)
    {
        Node.Note($"turns {request.From} away. {reason}");
        Node.Reply(request, "Try again later");
    }

    /// <summary>Says how many followers an order needs, and how many have it.</summary>
    protected string DescribeCopies(string item)
    {
        var copies = CountFollowersWith(Log.LastIndexOf(item) + 1);
        return $"{item}. It needs {SyncFollowers} of {Others.Length} followers, and has {copies}";
    }

    /// <summary>Tells the pictures this replica's log and role.</summary>
    public virtual NodeState DescribeState()
    {
        var orders = Log is [] ? null : string.Join(", ", Log);
        var held = Epoch > 1 ? $"{orders ?? "empty"} (epoch {Epoch})" : orders;
        return NodeState.Replica(held) with { Role = IsPrimary ? "primary" : "follower" };
    }
}

/// <summary>A replica that sends its heartbeats, and passes each message to a handler.</summary>
abstract class ReplicaBase : ReplicaState, IStateMachine, IDurable
{
    const string HeartbeatTimer = "heartbeat";

    readonly List<(Func<bool> IsReady, Action Then)> waits = [];

    /// <summary>Handles a customer's order, on the primary.</summary>
    protected abstract void OnOrder(Message request, Order order);

    /// <summary>Handles a primary's log.</summary>
    protected abstract void OnReplicate(string primary, Replicate message);

    /// <summary>Handles the monitor's poll.</summary>
    protected abstract void OnNewEpoch(Message request, NewEpoch poll);

    /// <summary>Handles the monitor's response to the heartbeat that was sent at a time.</summary>
    protected virtual void OnHeartbeatOk(DateTimeOffset sentAt) { }

    /// <summary>Sends a message to every other replica.</summary>
    protected void SendToFollowers(object body)
    {
        foreach (var follower in Others)
            Node.Send(follower, body);
    }

    /// <summary>Runs an action once a condition holds, which is checked on each message.</summary>
    protected void WaitUntil(Func<bool> isReady, Action then) => waits.Add((isReady, then));

    public void Start(INode node)
    {
        Node = node;
        TimerFired(node, HeartbeatTimer);
    }

    public void TimerFired(INode node, object timer)
    {
        if (timer is not HeartbeatTimer)
            return;
        node.SetTimer(250.Milliseconds, HeartbeatTimer);
        if (!IsPrimary)
            return;
        node.Send("Monitor", new Heartbeat(node.Now));
        SendToFollowers(new Replicate(Epoch, Log)); // The last one may have been lost.
        if (waits.Count > 0)
            node.Note($"can't confirm {DescribeCopies(Log[^1])}");
    }

    public void Receive(INode node, Message message)
    {
        var oldLog = Log;
        Dispatch(message);
        FinishWaits();
        if (message.Body is Replicate && oldLog.Except(Log).LastOrDefault() is { } lost)
            node.Note($"drops {lost}. It follows {message.From}, the primary of epoch {Epoch}");
    }

    void Dispatch(Message message)
    {
        switch (message.Body)
        {
            case Order order when IsPrimary:
                OnOrder(message, order);
                break;
            case Order:
                Refuse(message, "It isn't the primary");
                break;
            case Replicate replicate:
                OnReplicate(message.From, replicate);
                break;
            case Stored stored when IsPrimary && stored.Epoch == Epoch:
                LogLengths[message.From] = stored.LogLength;
                break;
            case HeartbeatOk response:
                OnHeartbeatOk(response.SentAt);
                break;
            case NewEpoch poll:
                OnNewEpoch(message, poll);
                break;
            case Promote promote when promote.Epoch == Epoch:
                TakeOver();
                break;
        }
    }

    void TakeOver()
    {
        IsPrimary = true;
        LastEpochAsPrimary = Epoch;
        LogLengths.Clear();
        waits.Clear();
        Node.Note($"takes over. The epoch is {Epoch}");
        Node.Send("Monitor", new Heartbeat(Node.Now));
    }

    void FinishWaits()
    {
        foreach (var wait in waits.FindAll(wait => wait.IsReady()))
        {
            waits.Remove(wait);
            wait.Then();
        }
    }
}

/// <summary>A monitor that acknowledges the primary's heartbeats, and can poll replicas.</summary>
class MonitorBase : IStateMachine, IDurable
{
    /// <summary>The primary's name, or null during a failover.</summary>
    public string? Primary;

    /// <summary>The names of all replicas.</summary>
    public string[] Replicas = [];

    /// <summary>The epoch of the latest failover.</summary>
    protected int Epoch = 1;

    /// <summary>The monitor's clock, timers and network.</summary>
    protected INode Node = null!;

    readonly List<LogStatus> responses = [];
    IDisposable? timer;
    TimeSpan timerLength;

    /// <summary>Says how many replicas have responded to the latest poll.</summary>
    protected string Responders =>
        $"{responses.DistinctBy(log => log.Replica).Count()} of {Replicas.Length} replicas";

    /// <summary>Tells the monitor its replicas, and which of them starts as the primary.</summary>
    public void Watch(IEnumerable<string> replicas, string primary)
    {
        Replicas = [.. replicas];
        Primary = primary;
    }

    public void Start(INode node)
    {
        Node = node;
        WaitForHeartbeat();
    }

    public void TimerFired(INode node, object then)
    {
        if (Primary is not null)
            node.Note($"hears nothing for {timerLength.TotalMilliseconds} ms");
        ((Action)then)();
    }

    public void Receive(INode node, Message message)
    {
        // A late response to an earlier poll doesn't count.
        if (message.Body is LogStatus response && response.Epoch == Epoch)
            responses.Add(response);
        if (message.Body is Heartbeat heartbeat && message.From == Primary)
        {
            node.Send(message.From, new HeartbeatOk(heartbeat.SentAt));
            WaitForHeartbeat();
        }
    }

    /// <summary>Runs at the start, and after each heartbeat of the primary.</summary>
    protected virtual void WaitForHeartbeat() { }

    /// <summary>Replaces the monitor's only timer.</summary>
    protected void RestartTimer(TimeSpan after, Action then)
    {
        timer?.Dispose();
        timerLength = after;
        timer = Node.SetTimer(after, then);
    }

    /// <summary>Collects responses for 100 ms. Without any, it asks again in a new epoch.</summary>
    protected void AskReplicas(NewEpoch poll, Action<List<LogStatus>> then)
    {
        responses.Clear();
        foreach (var replica in Replicas)
            Node.Send(replica, poll);
        RestartTimer(100.Milliseconds, () => FinishPoll(then));
    }

    void FinishPoll(Action<List<LogStatus>> then)
    {
        if (responses.Count > 0)
        {
            then(responses);
            return;
        }
        Node.Note("reaches no replica. It keeps asking, in new epochs");
        Epoch++;
        AskReplicas(new NewEpoch(Epoch), then);
    }
}
