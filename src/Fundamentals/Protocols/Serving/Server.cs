using System.Net;

namespace Fundamentals.Serving;

/// <summary>
/// A server that processes one request at a time and queues the rest. It responds with an HTTP status code: 200 on
/// success, 500 on an error and 503 when the queue is full.
/// </summary>
/// <remarks>
/// By default it processes a request even if the client has already timed out. A crash empties the queue. A
/// <see cref="HealthCheck"/> bypasses the queue, so it only shows that the process is running.
/// </remarks>
/// <param name="work">The initial <see cref="ServiceTime"/>.</param>
public sealed class Server(Latency work) : Protocol(Peers.None), IDurable, IHasState
{
    private readonly LinkedList<Message> _waiting = [];
    private bool _isBusy;

    /// <summary>Gets or sets the time to process one request, excluding queueing. Applies from the next request.</summary>
    public Latency ServiceTime { get; set => field = value ?? throw new ArgumentNullException(nameof(value)); } =
        work ?? throw new ArgumentNullException(nameof(work));

    /// <summary>Gets or sets the fraction of requests that fail immediately with a 500, from 0 to 1. Default: 0.</summary>
    public double ErrorRate { get; set => field = Require.Probability(value, nameof(ErrorRate)); }

    /// <summary>
    /// Gets or sets the maximum <see cref="QueueLength"/>, at least 1. A request that finds the queue full is rejected
    /// immediately with a 503. Default: unbounded.
    /// </summary>
    public int QueueCapacity { get; set => field = Require.AtLeastOne(value, nameof(QueueCapacity)); } = int.MaxValue;

    /// <summary>Gets the number of queued requests, including the one being processed.</summary>
    public int QueueLength => _waiting.Count + (_isBusy ? 1 : 0);

    /// <summary>Gets or sets which waiting request is processed next. Default: <see cref="QueueOrder.Fifo"/>.</summary>
    public QueueOrder QueueOrder
    {
        get;
        set => field = value is QueueOrder.Fifo or QueueOrder.Lifo
            ? value
            : throw new ArgumentOutOfRangeException(nameof(value), value, "QueueOrder must be Fifo or Lifo.");
    }

    /// <summary>
    /// Gets or sets a value indicating whether the server drops a <see cref="RequestWithDeadline"/> that has expired by
    /// the time it is dequeued. Dropping it takes no time and sends no response. Default: false.
    /// </summary>
    public bool SkipExpired { get; set; }

    /// <summary>
    /// Gets or sets how long before its deadline a request counts as expired for <see cref="SkipExpired"/>. Must not be
    /// negative. Default: zero.
    /// </summary>
    public TimeSpan DeadlineMargin
    {
        get;
        set => field = value >= TimeSpan.Zero
            ? value
            : throw new ArgumentOutOfRangeException(nameof(value), value, "DeadlineMargin must not be negative.");
    }

    /// <summary>Describes the server by its <see cref="QueueLength"/>.</summary>
    public NodeState DescribeState() =>
        new(QueueLength switch { 0 => null, 1 => "1 request", var count => $"{count} requests" });

    /// <inheritdoc/>
    protected override void Start()
    {
        _waiting.Clear();
        _isBusy = false;
    }

    /// <inheritdoc/>
    protected override void Receive(Message message)
    {
        ArgumentNullException.ThrowIfNull(message);
        if (message.Body is HealthCheck)
        {
            Reply(message, HttpStatusCode.OK);
        }
        else if (Node.Random.Chance(ErrorRate))
        {
            Reply(message, HttpStatusCode.InternalServerError);
        }
        else if (QueueLength >= QueueCapacity)
        {
            Reply(message, HttpStatusCode.ServiceUnavailable);
        }
        else
        {
            _waiting.AddLast(message);
            if (!_isBusy)
                ProcessNext();
        }
    }

    private void ProcessNext()
    {
        if (Dequeue() is not { } request)
            return;
        _isBusy = true;
        After(ServiceTime.Sample(Node.Random), "done", () =>
        {
            _isBusy = false;
            Reply(request, HttpStatusCode.OK);
            ProcessNext();
        });
    }

    private Message? Dequeue()
    {
        while ((QueueOrder == QueueOrder.Fifo ? _waiting.First : _waiting.Last) is { } next)
        {
            _waiting.Remove(next);
            if (!SkipExpired || !IsExpired(next.Value))
                return next.Value;
        }

        return null;
    }

    private bool IsExpired(Message message) =>
        message.Body is RequestWithDeadline request && request.Deadline - Node.Now <= DeadlineMargin;
}

/// <summary>The order in which a <see cref="Server"/> processes waiting requests.</summary>
public enum QueueOrder
{
    /// <summary>First in, first out: the oldest request is next.</summary>
    Fifo,

    /// <summary>Last in, first out: the newest request is next.</summary>
    Lifo,
}

/// <summary>A request that tells the server when the client will stop waiting.</summary>
/// <param name="Deadline">When the client times out. The server compares it with its own clock, so skew matters.</param>
public sealed record RequestWithDeadline(DateTimeOffset Deadline) : ILabeled
{
    string ILabeled.Label => "request with deadline";
}

/// <summary>A probe that checks whether a server's process is running.</summary>
public sealed record HealthCheck
{
    /// <summary>Returns the label shown in diagrams.</summary>
    public override string ToString() => "health check";
}
