namespace Fundamentals.Networking;

/// <summary>A one-way network link from one node or client to another.</summary>
public sealed class Link
{
    private readonly Network _network;
    private RandomStream? _random;
    private LinkOptions? _options;
    private double _freeAt;
    private long _lastArrival;

    internal Link(Network network, Endpoint source, Endpoint target)
    {
        _network = network;
        Source = source;
        Target = target;
        To = target.Name;
    }

    /// <summary>Gets the sender's name.</summary>
    public string From => Source.Name;

    /// <summary>Gets the receiver's name.</summary>
    public string To { get; }

    /// <summary>
    /// Gets or sets the link's latency, bandwidth and fault rates, for messages sent from now on. Set it to null to use
    /// the network's options again.
    /// </summary>
    /// <exception cref="ArgumentException">The options combine in-order delivery with reordering.</exception>
    [AllowNull]
    public LinkOptions Options
    {
        get => _options ?? _network.Options;
        set => _options = value is null ? null : LinkOptions.Checked(value);
    }

    internal Endpoint Source { get; }

    internal Endpoint Target { get; }

    /// <summary>
    /// Gets or sets the messages that a hold is keeping at the receiving end. Null if there never were any.
    /// </summary>
    internal Queue<Delivery>? Held { get; set; }

    internal RandomStream Random => _random ??= _network.RandomOf(this);

    /// <summary>Returns the names of both ends as text.</summary>
    public override string ToString() => $"{From} → {To}";

    /// <summary>Samples a message's latency in ticks, including the slowdown of either endpoint.</summary>
    internal long DrawLatency(LinkOptions options)
    {
        // A constant latency needs no random numbers, so avoid creating the link's stream.
        var ticks = options.Latency is ConstantLatency constant ? constant.Value.Ticks : options.Latency.Ticks(Random);
        var slowness = Source.Slowness * Target.Slowness;
        return slowness == 1 ? ticks : Latency.Round(ticks * slowness);
    }

    /// <summary>Adds a message to the send queue of a link with limited bandwidth.</summary>
    /// <returns>The ticks until its last byte is sent, or null if the queue is full.</returns>
    internal long? Transmit(LinkOptions options, object body, long now)
    {
        if (double.IsPositiveInfinity(options.BytesPerSecond))
            return 0;
        var size = MessageSize.Of(body);
        var ticksPerByte = TimeSpan.TicksPerSecond / options.BytesPerSecond;
        var start = Math.Max(_freeAt, now);
        if ((start - now) / ticksPerByte + size > options.QueueBytes)
            return null;
        _freeAt = start + size * ticksPerByte;
        return (long)Math.Ceiling(_freeAt - now);
    }

    /// <summary>Delays an arrival time, if needed, so that an in-order link delivers earlier messages first.</summary>
    internal long KeepInOrder(LinkOptions options, long arrival)
    {
        if (!options.InOrder)
            return arrival;
        return _lastArrival = Math.Max(_lastArrival, arrival);
    }
}
