// Declares the messages, and holds a replica's state.
record Order(string Item) : ILabeled { public string Label => Item; }
record Replicate(int Epoch, string[] Log) : ILabeled
{
    public string Label => $"log: {string.Join(", ", Log)}";
}
record Stored(int Epoch, int LogLength) : ILabeled { public string Label => "stored"; }
record Heartbeat(DateTimeOffset SentAt) : ILabeled { public string Label => "heartbeat"; }
record HeartbeatOk(DateTimeOffset SentAt) : ILabeled { public string Label => "heartbeat OK"; }
record NewEpoch(int Epoch);
record LogStatus(int Epoch, string Replica, int LogEpoch, int Length);
record Promote(int Epoch) : ILabeled { public string Label => "promote"; }

abstract class ReplicaState : IHasState
{
    public string[] Log = [], Others = [];
    public int Epoch = 1, LogEpoch = 1, LastEpochAsPrimary, SyncFollowers;
    public bool IsPrimary;
    protected INode Node = null!;
    protected readonly Dictionary<string, int> LogLengths = [];

    protected int CountFollowersWith(int position) => LogLengths.Values.Count(n => n >= position);
    protected string DescribeCopies(string item) => $"{item}. It needs {SyncFollowers} of "
        + $"{Others.Length} followers, and has {CountFollowersWith(Log.LastIndexOf(item) + 1)}";
    protected void Confirm(Message request)
    {
        Node.Note($"confirms {DescribeCopies(((Order)request.Body).Item)}");
        Node.Reply(request, "Confirmed");
    }
    protected void Refuse(Message request, string reason)
    {
        Node.Note($"turns {request.From} away. {reason}");
        Node.Reply(request, "Try again later");
    }
    public virtual NodeState DescribeState() => NodeState.Replica(
        Epoch > 1 ? $"{string.Join(", ", Log.DefaultIfEmpty("empty"))} (epoch {Epoch})"
        : Log is [] ? null : string.Join(", ", Log))
        with { Role = IsPrimary ? "primary" : "follower" };
}

// Lets a monitor acknowledge heartbeats and poll the replicas.
class MonitorBase : IStateMachine, IDurable
{
    public string? Primary;
    public string[] Replicas = [];
    protected int Epoch = 1;
    protected INode Node = null!;
    readonly List<LogStatus> responses = [];
    IDisposable? timer;
    TimeSpan wait;

    protected string Responders =>
        $"{responses.DistinctBy(log => log.Replica).Count()} of {Replicas.Length} replicas";
    public void Watch(IEnumerable<string> replicas, string primary) =>
        (Replicas, Primary) = ([.. replicas], primary);
    protected virtual void WaitForHeartbeat() { }
    public void TimerFired(INode node, object then)
    {
        if (Primary is not null)
            node.Note($"hears nothing for {wait.TotalMilliseconds} ms");
        ((Action)then)();
    }
    public void Start(INode node)
    {
        Node = node;
        WaitForHeartbeat();
    }

    public void Receive(INode node, Message message)
    {
        if (message.Body is LogStatus response && response.Epoch == Epoch)
            responses.Add(response); // A late response to an earlier poll doesn't count.
        if (message.Body is not Heartbeat heartbeat || message.From != Primary)
            return;
        node.Send(message.From, new HeartbeatOk(heartbeat.SentAt));
        WaitForHeartbeat();
    }

    protected void RestartTimer(TimeSpan after, Action then)
    {
        timer?.Dispose();
        timer = Node.SetTimer(wait = after, then);
    }

    // Collects responses for 100 ms. If there are none, it asks again in a new epoch.
    protected void AskReplicas(NewEpoch poll, Action<List<LogStatus>> then)
    {
        responses.Clear();
        Array.ForEach(Replicas, replica => Node.Send(replica, poll));
        RestartTimer(100.Milliseconds, () =>
        {
            if (responses is []) Node.Note("reaches no replica. It keeps asking, in new epochs");
            if (responses.Count > 0) then(responses);
            else AskReplicas(new NewEpoch(++Epoch), then);
        });
    }
}

// Sends a replica's heartbeats, passes its messages to their handlers and logs what they decide.
abstract class ReplicaBase : ReplicaState, IStateMachine, IDurable
{
    readonly List<(Func<bool> IsReady, Action Then)> waits = [];

    protected abstract void OnOrder(Message request, Order order);
    protected abstract void OnReplicate(string primary, Replicate message);
    protected abstract void OnNewEpoch(Message request, NewEpoch poll);
    protected virtual void OnHeartbeatOk(DateTimeOffset sentAt) { }
    protected void SendToFollowers(object body) => Array.ForEach(Others, to => Node.Send(to, body));
    protected void WaitUntil(Func<bool> isReady, Action then) => waits.Add((isReady, then));
    public void Start(INode node) => TimerFired(Node = node, "heartbeat");

    // Four times per second, the primary sends a heartbeat and resends its log, in case of loss.
    public void TimerFired(INode node, object timer)
    {
        if (timer is not "heartbeat")
            return;
        node.SetTimer(250.Milliseconds, timer);
        if (!IsPrimary)
            return;
        node.Send("Monitor", new Heartbeat(node.Now));
        SendToFollowers(new Replicate(Epoch, Log));
        if (waits.Count > 0)
            node.Note($"can't confirm {DescribeCopies(Log[^1])}");
    }

    public void Receive(INode node, Message message)
    {
        var (body, from, log) = (message.Body, message.From, Log);
        if (body is Order order && IsPrimary) OnOrder(message, order);
        else if (body is Order) Refuse(message, "It isn't the primary");
        else if (body is Replicate replicate) OnReplicate(from, replicate);
        else if (body is HeartbeatOk ok) OnHeartbeatOk(ok.SentAt);
        else if (body is Stored stored && stored.Epoch == Epoch && IsPrimary)
            LogLengths[from] = stored.LogLength;
        else if (body is Promote promote && promote.Epoch == Epoch)
        {
            (IsPrimary, LastEpochAsPrimary) = (true, Epoch);
            LogLengths.Clear();
            waits.Clear();
            node.Note($"takes over. The epoch is {Epoch}");
            node.Send("Monitor", new Heartbeat(node.Now));
        }
        else if (body is NewEpoch poll) OnNewEpoch(message, poll);
        foreach (var wait in waits.FindAll(wait => wait.IsReady()))
        {
            waits.Remove(wait);
            wait.Then();
        }
        if (body is Replicate && log.Except(Log).LastOrDefault() is { } lost)
            node.Note($"drops {lost}. It follows {from}, the primary of epoch {Epoch}");
    }
}
