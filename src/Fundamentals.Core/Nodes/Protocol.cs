using System.Collections.ObjectModel;

namespace Fundamentals.Simulator;

/// <summary>
/// The base class for a node in a protocol. Keep the node's state in fields, and handle each message type in
/// <see cref="Receive"/>. Four helpers cover everything that takes time: <see cref="CollectReplies"/> calls other
/// nodes, <see cref="Until"/> waits for a condition, <see cref="After"/> sets a timer and <see cref="Every"/> runs a
/// periodic task.
/// </summary>
/// <remarks>
/// A crash cancels the node's pending calls, waits and timers without running their callbacks. A fault search's
/// crash also wipes its fields, unless it's <see cref="IDurable"/>. The node keeps handling messages while it waits,
/// so its state may have changed by the time a callback runs.
/// </remarks>
/// <param name="peers">This node's name and the names of the other nodes in the protocol.</param>
public abstract class Protocol(Peers peers) : IStateMachine
{
    private readonly Dictionary<long, QuorumCall> _calls = [];
    private readonly List<Wait> _waits = [];
    private readonly List<PeriodicTask> _periodicTasks = [];
    private readonly HashSet<long> _seenMessageIds = [];
    private INode? _node;
    private bool _isStarting;

    /// <summary>Gets the names of the other nodes.</summary>
    protected internal Peers Peers { get; } = peers ?? throw new ArgumentNullException(nameof(peers));

    /// <summary>Gets this node's name.</summary>
    protected internal string Me => Peers.Me;

    /// <summary>Gets the simulated node, which provides the clock, random numbers and trace notes.</summary>
    /// <exception cref="InvalidOperationException">The node hasn't started yet.</exception>
    protected internal INode Node => _node ?? throw new InvalidOperationException($"{Me} has not started: what it sends, and its clock, are there from {nameof(Start)} on.");

    /// <summary>Gets how many messages <see cref="IsNew"/> remembers.</summary>
    internal int SeenMessageCount => _seenMessageIds.Count;

    void IStateMachine.Start(INode node)
    {
        _node = node;
        _calls.Clear();
        _waits.Clear();
        foreach (var task in _periodicTasks)
            (task.IsScheduled, task.IsFromEarlierStart) = (false, task.IsFromStart);
        _isStarting = true;
        Start();
        _isStarting = false;
        FinishEvent();
    }

    void IStateMachine.Receive(INode node, Message message)
    {
        ArgumentNullException.ThrowIfNull(message);
        _node = node;
        Dispatch(message);
        FinishEvent();
    }

    void IStateMachine.TimerFired(INode node, object timer)
    {
        _node = node;
        ((Alarm)timer).Fire();
        FinishEvent();
    }

    /// <summary>Runs when the node starts, and again each time it restarts after a crash.</summary>
    protected virtual void Start()
    {
    }

    /// <summary>
    /// Handles an incoming message, unless it is a reply that <see cref="CollectReplies"/> is waiting for.
    /// </summary>
    /// <param name="message">The message.</param>
    protected abstract void Receive(Message message);

    /// <summary>
    /// Records a message and returns false if it was recorded before. Use it to ignore the network's duplicates,
    /// because a write that is applied twice can restore an old value. A client's retry is a new message, and so is
    /// every message that a node sends to itself.
    /// </summary>
    /// <param name="message">The message.</param>
    protected bool IsNew(Message message)
    {
        ArgumentNullException.ThrowIfNull(message);
        return message.From == Me || _seenMessageIds.Add(message.Id);
    }

    /// <summary>Sets a timer that runs a callback once.</summary>
    /// <param name="time">The delay, measured on this node's clock.</param>
    /// <param name="what">The timer's name in traces and diagrams.</param>
    /// <param name="then">The callback to run when the timer fires.</param>
    /// <returns>A handle that cancels the timer when disposed.</returns>
    protected internal IDisposable After(TimeSpan time, string what, Action then) =>
        Node.SetTimer(time, new Alarm(what, then));

    /// <summary>
    /// Registers a periodic task. Whenever <paramref name="isNeeded"/> is true and no run is scheduled, the next run is
    /// scheduled one interval later. Call this from the constructor or from <see cref="Start"/>. The task survives
    /// crashes, and the same call in a later <see cref="Start"/> replaces it.
    /// </summary>
    /// <param name="time">The interval, measured on this node's clock.</param>
    /// <param name="what">The timer's name in traces and diagrams.</param>
    /// <param name="isNeeded">
    /// Whether to schedule a run, evaluated after every event. A run that is already scheduled happens even if this
    /// becomes false.
    /// </param>
    /// <param name="then">The callback to run when the timer fires.</param>
    protected internal void Every(TimeSpan time, string what, Func<bool> isNeeded, Action then)
    {
        var task = new PeriodicTask(time, what, isNeeded, then) { IsFromStart = _isStarting };
        var earlier = _periodicTasks.FindIndex(old => old.IsFromEarlierStart && old.Callback.Method == then.Method);
        if (_isStarting && earlier >= 0)
            _periodicTasks[earlier] = task;
        else
            _periodicTasks.Add(task);
    }

    /// <summary>Runs a callback once a condition is true, or immediately if it already is.</summary>
    /// <param name="condition">The condition, which is evaluated after every event on this node.</param>
    /// <param name="then">The callback to run when the condition is true.</param>
    /// <param name="within">The timeout, measured on this node's clock, or null to wait forever.</param>
    /// <param name="otherwise">The callback to run if the timeout expires first.</param>
    protected internal void Until(Func<bool> condition, Action then, TimeSpan? within = null, Action? otherwise = null)
    {
        ArgumentNullException.ThrowIfNull(condition);
        ArgumentNullException.ThrowIfNull(then);
        if (condition())
        {
            then();
            return;
        }

        var wait = new Wait(condition, then);
        _waits.Add(wait);
        if (within is { } time)
        {
            wait.TimeoutTimer = After(time, "timeout", () =>
            {
                _waits.Remove(wait);
                otherwise?.Invoke();
            });
        }
    }

    /// <summary>
    /// Sends a request to several nodes and waits for a quorum of them to <see cref="Reply"/>. It can resend the
    /// request to nodes that haven't replied, in which case the request must be idempotent.
    /// </summary>
    /// <typeparam name="TReply">
    /// The type of reply that counts toward the quorum. Replies of other types, and late ones, go to
    /// <see cref="Receive"/>.
    /// </typeparam>
    /// <param name="nodes">
    /// The nodes to call. A node can call itself, which takes no time, but must list itself last.
    /// </param>
    /// <param name="request">The request's body.</param>
    /// <param name="quorum">How many different nodes must reply.</param>
    /// <param name="retryInterval">The time between resends on this node's clock, or null to send only once.</param>
    /// <param name="timeout">How long to wait for the quorum on this node's clock, or null to wait forever.</param>
    /// <param name="then">Runs once the quorum has replied, with the replies in order of arrival.</param>
    /// <param name="otherwise">Runs if the timeout expires first, with the number of nodes that replied.</param>
    /// <returns>A handle that cancels the call when disposed, so that neither callback runs.</returns>
    protected internal IDisposable CollectReplies<TReply>(
        IReadOnlyList<string> nodes, object request, int quorum, TimeSpan? retryInterval, TimeSpan? timeout,
        Action<IReadOnlyList<TReply>> then, Action<int>? otherwise = null)
    {
        var call = new QuorumCall(
            this, nodes, request, quorum, retryInterval,
            isReply: body => Unions.Is<TReply>(body, out _),
            then: replies => then([.. replies.Select(Unions.Cast<TReply>)]));
        call.Begin(timeout, otherwise);
        return call;
    }

    /// <summary>
    /// Sends a message, which the network may delay, duplicate or drop. A message to this node itself is handled
    /// immediately, before the method returns.
    /// </summary>
    /// <param name="to">The name of a node or client.</param>
    /// <param name="body">The message's body.</param>
    /// <param name="request">
    /// The <see cref="Message.Request"/> ID of the request that this message forwards or responds to, or 0 for none.
    /// </param>
    protected internal void Send(string to, object body, long request = 0)
    {
        if (to == Me)
            Dispatch(new Message(0, Me, Me, body, request));
        else
            Node.Send(to, body, request);
    }

    /// <summary>Sends a response to the client or node that sent a request.</summary>
    /// <param name="request">The request to respond to.</param>
    /// <param name="body">The response's body.</param>
    protected internal void Reply(Message request, object body)
    {
        ArgumentNullException.ThrowIfNull(request);
        Send(request.From, body, request.Request);
    }

    private void Dispatch(Message message)
    {
        if (!_calls.TryGetValue(message.Request, out var call) || !call.TryAccept(message))
            Receive(message);
    }

    /// <summary>
    /// Runs the callback of every <see cref="Until"/> whose condition is now true, without waiting for the end of the
    /// current event.
    /// </summary>
    protected void CheckWaits()
    {
        while (_waits.FindIndex(static wait => wait.Condition()) is >= 0 and var i)
        {
            var wait = _waits[i];
            _waits.RemoveAt(i);
            wait.TimeoutTimer?.Dispose();
            wait.Callback();
        }
    }

    private void FinishEvent()
    {
        CheckWaits();
        foreach (var task in _periodicTasks)
        {
            if (!task.IsScheduled && task.IsNeeded())
                Schedule(task);
        }
    }

    // This is a separate method so that the loop above doesn't allocate a closure per task after every event.
    private void Schedule(PeriodicTask task)
    {
        task.IsScheduled = true;
        After(task.Interval, task.Name, () =>
        {
            task.IsScheduled = false;
            task.Callback();
        });
    }

    /// <summary>A timer's payload. The trace keeps it, so it releases its callback once it has fired.</summary>
    private sealed class Alarm(string what, Action then)
    {
        private Action? _then = then;

        public void Fire()
        {
            var callback = _then;
            _then = null;
            callback?.Invoke();
        }

        public override string ToString() => what;
    }

    private sealed record PeriodicTask(TimeSpan Interval, string Name, Func<bool> IsNeeded, Action Callback)
    {
        public bool IsScheduled { get; set; }

        public bool IsFromStart { get; init; }

        public bool IsFromEarlierStart { get; set; }
    }

    private sealed record Wait(Func<bool> Condition, Action Callback)
    {
        public IDisposable? TimeoutTimer { get; set; }
    }

    /// <summary>A request to several nodes, and their replies so far.</summary>
    private sealed class QuorumCall(
        Protocol protocol, IReadOnlyList<string> nodes, object request, int quorum, TimeSpan? retryInterval,
        Func<object, bool> isReply, Action<IEnumerable<object>> then) : IDisposable
    {
        private readonly Dictionary<string, object> _replies = new(StringComparer.Ordinal);
        private readonly long _requestId = protocol.Node.NewRequest();
        private IDisposable? _timeoutTimer;
        private IDisposable? _retryTimer;

        public void Begin(TimeSpan? timeout, Action<int>? otherwise)
        {
            protocol._calls.Add(_requestId, this);
            if (timeout is { } time)
            {
                _timeoutTimer = protocol.After(time, "timeout", () =>
                {
                    Dispose();
                    otherwise?.Invoke(_replies.Count);
                });
            }

            SendToUnanswered();
            CompleteIfQuorum();
        }

        public bool TryAccept(Message message)
        {
            if (!isReply(message.Body))
                return false;
            _replies[message.From] = message.Body;
            CompleteIfQuorum();
            return true;
        }

        public void Dispose()
        {
            protocol._calls.Remove(_requestId);
            _timeoutTimer?.Dispose();
            _retryTimer?.Dispose();
        }

        private void SendToUnanswered()
        {
            foreach (var node in nodes.Where(node => !_replies.ContainsKey(node)))
                protocol.Send(node, request, _requestId);
            if (retryInterval is { } time && IsPending)
                _retryTimer = protocol.After(time, "retry", SendToUnanswered);
        }

        private bool IsPending => protocol._calls.ContainsKey(_requestId);

        private void CompleteIfQuorum()
        {
            if (_replies.Count < quorum || !IsPending)
                return;
            Dispose();
            then(_replies.Values);
        }
    }
}

/// <summary>One node's view of its cluster: a list of the other nodes' names, plus its own.</summary>
/// <param name="me">This node's name.</param>
/// <param name="others">The names of the other nodes.</param>
public sealed class Peers(string me, IList<string> others) : ReadOnlyCollection<string>(others)
{
    /// <summary>Gets an empty list, for a node that isn't part of a cluster, such as a standalone server.</summary>
    public static Peers None { get; } = new("", []);

    /// <summary>Gets this node's name, which isn't in the list.</summary>
    public string Me { get; } = me ?? throw new ArgumentNullException(nameof(me));
}
