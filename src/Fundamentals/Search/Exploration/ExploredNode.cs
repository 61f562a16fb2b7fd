namespace Fundamentals.Simulator;

/// <summary>A node or a client in an <see cref="Execution"/>.</summary>
internal abstract class ExploredEndpoint(string name, int index)
{
    private const int IndexBits = 16;

    /// <summary>The most nodes and clients for which <see cref="NextNumber"/> is unique.</summary>
    public const int MaxCount = 1 << IndexBits;

    private long _numbersUsed;

    public string Name => name;

    public int Index => index;

    /// <summary>Gets or sets the hash of the events that it has handled, in order.</summary>
    public HistoryHash History { get; set; } = default(HistoryHash).Then(index);

    /// <summary>Returns a unique number. A global counter would let a node observe the order of other nodes.</summary>
    public long NextNumber() => (++_numbersUsed << IndexBits) + index;
}

/// <summary>A client, which sends a fixed list of requests and collects the replies.</summary>
internal sealed class ExploredClient(string name, int index) : ExploredEndpoint(name, index)
{
    private List<Message>? _replies;

    public Queue<PendingMessage> Requests { get; } = new();

    public void Receive(Message reply) => (_replies ??= []).Add(reply);

    // Sorted, because the order of arrival from different nodes differs between prefixes that get merged.
    public IReadOnlyList<object> Replies() => _replies is null
        ? []
        : [.. _replies.OrderBy(reply => (reply.Request, reply.Id)).Select(reply => reply.Body)];
}

/// <summary>The node that a state machine runs on during an exploration.</summary>
internal sealed class ExploredNode(Execution execution, string name, int index, Func<IStateMachine> create)
    : ExploredEndpoint(name, index), INode
{
    public IStateMachine Machine { get; private set; } = Create(name, create);

    public bool IsUp { get; set; } = true;

    public DateTimeOffset Now => throw execution.Refuse(
        $"Node {Name} reads its clock (Node.Now), but an exploration has only an order of steps and no time. "
        + "Use a logical clock, put the timestamp in the request, or test this protocol in a Simulation.");

    public RandomStream Random => throw execution.Refuse(
        $"Node {Name} uses random numbers (Node.Random), and an exploration can't try every draw. "
        + "Pass the choice to its constructor and explore each value, or test this protocol in a Simulation.");

    public void LoseMemory() => Machine = Create(Name, create);

    public void Send(string to, object body, long request = 0)
    {
        ArgumentNullException.ThrowIfNull(to);
        Message.RequireBody(body);
        execution.Send(this, to, body, request);
    }

    public long NewRequest()
    {
        execution.RequireTurn(this);
        return NextNumber();
    }

    public void Reply(Message request, object body)
    {
        ArgumentNullException.ThrowIfNull(request);
        Send(request.From, body, request.Request);
    }

    public IDisposable SetTimer(TimeSpan after, object timer)
    {
        timer = Unions.Unwrap(timer) ?? throw new ArgumentNullException(nameof(timer));
        ArgumentOutOfRangeException.ThrowIfLessThan(after, TimeSpan.Zero);
        return execution.SetTimer(this, after, timer);
    }

    public void Note(string state) => execution.Tracer?.Note(Name, state);

    private static IStateMachine Create(string name, Func<IStateMachine> create) =>
        create() ?? throw new ExplorationException($"The function that creates node {name} returned null.");
}
