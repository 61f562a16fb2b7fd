namespace Fundamentals.Messaging;

/// <summary>
/// A message queue, as a broker keeps one for a consumer. It hands out each message, and hands it out again until the consumer
/// acknowledges it: at least once.
/// </summary>
/// <remarks>
/// <para>Promise: a message whose publisher was told <see cref="Published"/> reaches the consumer until one acknowledgement gets
/// back, or it is among the <see cref="DeadLetters"/>. With <see cref="QueueOptions.AtOnce"/> = 1 no message is handed out for
/// the first time before all earlier ones are acknowledged or dead.</para>
/// <para>No promise: that the consumer sees a message once. A publisher that hears nothing publishes again, and the queue
/// cannot tell that from a new message; an acknowledgement may get lost; and the network may duplicate.</para>
/// <para>It keeps what it holds when it crashes, as if on disk, and hands out all that is not acknowledged when it is back.</para>
/// </remarks>
public sealed class MessageQueue : Protocol
{
    private readonly string _consumer;
    private readonly QueueOptions _options;
    private readonly List<Held> _held = []; // in the order in which they came
    private readonly List<object> _deadLetters = [];
    private long _numbers;

    /// <summary>Makes an empty queue.</summary>
    /// <param name="consumer">The name of the node that gets the messages, each as a <see cref="Deliver"/>.</param>
    /// <param name="options">The knobs; by default as <see cref="QueueOptions"/> says.</param>
    public MessageQueue(string consumer, QueueOptions? options = null)
        : base(Peers.None)
    {
        ArgumentException.ThrowIfNullOrEmpty(consumer);
        _consumer = consumer;
        _options = options ?? new QueueOptions();
    }

    /// <summary>Gets what was handed out <see cref="QueueOptions.MaxDeliveries"/> times and never acknowledged, oldest first.</summary>
    public IReadOnlyList<object> DeadLetters => _deadLetters;

    /// <inheritdoc/>
    protected override void Start()
    {
        foreach (var held in _held)
            held.IsOut = false; // the crash has ended the wait for its acknowledgement
        HandOut();
    }

    /// <inheritdoc/>
    protected override void Receive(Message message)
    {
        switch (message.Body)
        {
            case Publish publish:
                _held.Add(new Held(++_numbers, publish.Body));
                Reply(message, new Published());
                break;
            case Acknowledge acknowledge:
                _held.RemoveAll(held => held.Number == acknowledge.Number);
                break;
        }

        HandOut();
    }

    private void HandOut()
    {
        foreach (var held in _held.Take(_options.AtOnce).Where(held => !held.IsOut).ToList())
        {
            held.IsOut = true;
            Send(_consumer, new Deliver(held.Number, held.Body, ++held.Deliveries));
            After(_options.AcknowledgeWithin, "not acknowledged", () => TakeBack(held));
        }
    }

    private void TakeBack(Held held)
    {
        held.IsOut = false;
        if (held.Deliveries >= _options.MaxDeliveries && _held.Remove(held))
            _deadLetters.Add(held.Body);
        HandOut();
    }

    private sealed class Held(long number, object body)
    {
        public long Number => number;

        public object Body => body;

        public bool IsOut { get; set; }

        public int Deliveries { get; set; }
    }
}

/// <summary>The knobs of <see cref="MessageQueue"/>.</summary>
public sealed record QueueOptions
{
    /// <summary>Gets how long the queue waits for an acknowledgement before it hands a message out again; positive. Default: 100 ms.</summary>
    public TimeSpan AcknowledgeWithin { get; init => field = Require.Positive(value, nameof(AcknowledgeWithin)); } = TimeSpan.FromMilliseconds(100);

    /// <summary>Gets how many messages may be out at the same time, at least 1, which keeps them in order. Default: 1.</summary>
    public int AtOnce { get; init => field = Require.AtLeastOne(value, nameof(AtOnce)); } = 1;

    /// <summary>Gets how often a message is handed out before it is put among the dead letters; at least 1. Default: without end.</summary>
    public int MaxDeliveries { get; init => field = Require.AtLeastOne(value, nameof(MaxDeliveries)); } = int.MaxValue;
}

/// <summary>Asks a queue to take a message. It answers <see cref="Published"/>.</summary>
/// <param name="Body">What the message says.</param>
public sealed record Publish(object Body);

/// <summary>The queue has taken the message, and will not lose it.</summary>
public sealed record Published;

/// <summary>The queue hands a message to its consumer.</summary>
/// <param name="Number">The queue's own number for it. What is published twice has two.</param>
/// <param name="Body">What the message says.</param>
/// <param name="Try">How often it has been handed out by now, from 1.</param>
public sealed record Deliver(long Number, object Body, int Try);

/// <summary>The consumer is done with a message, and the queue may forget it.</summary>
/// <param name="Number">The <see cref="Deliver.Number"/>.</param>
public sealed record Acknowledge(long Number);
