namespace Fundamentals.Messaging;

/// <summary>
/// A broker queue with at-least-once delivery: it redelivers each message until a consumer acknowledges it.
/// </summary>
/// <remarks>
/// <para>Guarantees: once the publisher receives <see cref="Published"/>, the message is redelivered until it is
/// acknowledged or moves to the <see cref="DeadLetters"/>. With <see cref="QueueOptions.MaxInFlight"/> = 1, a message
/// is first delivered only after all earlier ones have been acknowledged or dead-lettered.</para>
/// <para>Limits: the consumer may see duplicates, because a publisher's retry looks like a new message, an
/// acknowledgment can be lost, and the network can duplicate messages.</para>
/// <para>The queue is durable. After a crash, it redelivers the unacknowledged messages.</para>
/// </remarks>
public sealed class MessageQueue : Protocol, IDurable, IHasState
{
    private readonly string[] _consumers;
    private readonly QueueOptions _options;
    private readonly List<QueuedMessage> _messages = []; // Oldest first.
    private readonly List<object> _deadLetters = [];
    private long _lastSequenceNumber;

    /// <summary>Creates an empty queue.</summary>
    /// <param name="consumer">The node that receives each message, wrapped in a <see cref="Deliver"/>.</param>
    /// <param name="options">The settings, or null for the defaults.</param>
    public MessageQueue(string consumer, QueueOptions? options = null)
        : this([consumer], options)
    {
    }

    /// <summary>Creates an empty queue with competing consumers.</summary>
    /// <param name="consumers">
    /// The nodes that take turns to receive a message. A redelivery goes to the next one, whether or not it's up. They
    /// work on different messages at once only if <see cref="QueueOptions.MaxInFlight"/> is more than 1.
    /// </param>
    /// <param name="options">The settings, or null for the defaults.</param>
    public MessageQueue(IReadOnlyList<string> consumers, QueueOptions? options = null)
        : base(Peers.None)
    {
        ArgumentNullException.ThrowIfNull(consumers);
        if (consumers.Count == 0 || consumers.Any(string.IsNullOrEmpty))
            throw new ArgumentException("Name at least one consumer, and leave no name empty.", nameof(consumers));
        _consumers = [.. consumers];
        _options = options ?? new QueueOptions();
    }

    /// <summary>
    /// Gets the dead-letter queue, oldest first: the messages that were delivered
    /// <see cref="QueueOptions.MaxDeliveries"/> times and never acknowledged.
    /// </summary>
    public IReadOnlyList<object> DeadLetters => _deadLetters;

    /// <summary>Describes the queue by its oldest unacknowledged messages.</summary>
    public NodeState DescribeState()
    {
        var oldest = string.Join(", ", _messages.Take(3).Select(entry => Message.LabelOf(entry.Body)));
        return new(_messages.Count switch { 0 => null, <= 3 => oldest, var count => $"{oldest} and {count - 3} more" });
    }

    /// <inheritdoc/>
    protected override void Start()
    {
        foreach (var queued in _messages.Where(queued => queued.IsInFlight))
        {
            queued.IsInFlight = false; // The crash canceled its visibility timeout.
            Node.Note($"no ack on disk, so redeliver {Message.LabelOf(queued.Body)}");
        }

        DeliverPending();
    }

    /// <inheritdoc/>
    protected override void Receive(Message message)
    {
        switch (message.Body)
        {
            case Publish publish:
                _messages.Add(new QueuedMessage(++_lastSequenceNumber, Unions.Unwrap(publish.Body) ?? publish.Body));
                Reply(message, new Published());
                break;
            case Acknowledge acknowledge:
                _messages.RemoveAll(queued => queued.Number == acknowledge.Number);
                break;
        }

        DeliverPending();
    }

    private void DeliverPending()
    {
        foreach (var queued in _messages.Take(_options.MaxInFlight).Where(queued => !queued.IsInFlight).ToList())
        {
            queued.IsInFlight = true;
            var consumer = _consumers[(queued.Number - 1 + queued.DeliveryCount) % _consumers.Length];
            Send(consumer, new Deliver(queued.Number, queued.Body, ++queued.DeliveryCount));
            After(_options.VisibilityTimeout, "visibility timeout", () => OnVisibilityTimeout(queued));
        }
    }

    private void OnVisibilityTimeout(QueuedMessage queued)
    {
        if (!_messages.Contains(queued))
            return;
        queued.IsInFlight = false;
        var body = Message.LabelOf(queued.Body);
        if (queued.DeliveryCount >= _options.MaxDeliveries)
        {
            Node.Note($"out of tries, so dead-letter {body}");
            _messages.Remove(queued);
            _deadLetters.Add(queued.Body);
        }
        else
        {
            Node.Note($"no ack in time, so redeliver {body}");
        }

        DeliverPending();
    }

    private sealed class QueuedMessage(long number, object body)
    {
        public long Number => number;

        public object Body => body;

        public bool IsInFlight { get; set; }

        public int DeliveryCount { get; set; }
    }
}

/// <summary>Settings for <see cref="MessageQueue"/>.</summary>
public sealed record QueueOptions
{
    /// <summary>
    /// Gets how long the queue waits for an acknowledgment before it redelivers a message. Default: 100 ms.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is zero or negative.</exception>
    public TimeSpan VisibilityTimeout { get; init => field = Require.Positive(value, nameof(VisibilityTimeout)); } = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Gets how many delivered messages may be unacknowledged at the same time. Only 1 preserves message order.
    /// Default: 1.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is zero or negative.</exception>
    public int MaxInFlight { get; init => field = Require.AtLeastOne(value, nameof(MaxInFlight)); } = 1;

    /// <summary>
    /// Gets how many times a message is delivered before it moves to the dead-letter queue. This queue pushes messages,
    /// so unlike SQS and Service Bus it also counts deliveries to a consumer that is down. Default: no limit.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is zero or negative.</exception>
    public int MaxDeliveries { get; init => field = Require.AtLeastOne(value, nameof(MaxDeliveries)); } = int.MaxValue;
}

/// <summary>A request to enqueue a message. The response is <see cref="Published"/>.</summary>
/// <param name="Body">The message's payload.</param>
public sealed record Publish(object Body) : ILabeled
{
    /// <inheritdoc/>
    string ILabeled.Label => $"publish {Unions.TextOf(Body)}";
}

/// <summary>A publisher confirm: the queue has stored the message durably.</summary>
public sealed record Published : ILabeled
{
    /// <inheritdoc/>
    string ILabeled.Label => "publish confirmed";
}

/// <summary>A delivery of a message to the consumer.</summary>
/// <param name="Number">The sequence number that the queue assigned. A message published twice gets two.</param>
/// <param name="Body">The message's payload.</param>
/// <param name="Try">The same as <see cref="DeliveryCount"/>.</param>
public sealed record Deliver(long Number, object Body, int Try) : ILabeled
{
    /// <summary>Gets how many times the queue has delivered this message, including this delivery.</summary>
    public int DeliveryCount => Try;

    /// <inheritdoc/>
    string ILabeled.Label => Try > 1 ? $"redeliver {Body}" : $"deliver {Body}";
}

/// <summary>The consumer's acknowledgment, which deletes the message from the queue.</summary>
/// <param name="Number">The <see cref="Deliver.Number"/>.</param>
public sealed record Acknowledge(long Number) : ILabeled
{
    /// <inheritdoc/>
    string ILabeled.Label => $"ack message {Number}";
}
