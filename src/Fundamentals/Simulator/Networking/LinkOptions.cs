namespace Fundamentals.Networking;

/// <summary>
/// Options for a one-way <see cref="Link"/>. Latency and faults are sampled independently for each message.
/// </summary>
/// <remarks>
/// A message first waits in the send queue, if bandwidth is limited. It may then be lost. Otherwise it may be
/// corrupted, reordered and duplicated, each with its own probability, and it arrives after the link's latency.
/// </remarks>
public sealed record LinkOptions
{
    /// <summary>Gets the one-way latency. Default: a constant 1 ms.</summary>
    public Latency Latency { get; init => field = value ?? throw new ArgumentNullException(nameof(value)); } = TimeSpan.FromMilliseconds(1);

    /// <summary>Gets the probability that a message is lost, from 0 to 1. Default: 0.</summary>
    public double Loss { get; init => field = Require.Probability(value, nameof(Loss)); }

    /// <summary>
    /// Gets the probability that a message is duplicated, from 0 to 1. The duplicate's latency is sampled separately.
    /// Default: 0.
    /// </summary>
    public double Duplication { get; init => field = Require.Probability(value, nameof(Duplication)); }

    /// <summary>
    /// Gets the probability that a message is corrupted, from 0 to 1. See <see cref="Damage"/> for what arrives
    /// instead. Default: 0.
    /// </summary>
    public double Corruption { get; init => field = Require.Probability(value, nameof(Corruption)); }

    /// <summary>
    /// Gets the probability that a message is delayed by <see cref="ReorderDelay"/>, so that later ones can overtake
    /// it, from 0 to 1. Default: 0.
    /// </summary>
    /// <remarks>Variable latency also reorders messages, unless <see cref="InOrder"/> is set.</remarks>
    public double Reordering { get; init => field = Require.Probability(value, nameof(Reordering)); }

    /// <summary>
    /// Gets the extra delay of a message selected by <see cref="Reordering"/>. Must not be null. Default: 0 to 10 ms.
    /// </summary>
    public Latency ReorderDelay { get; init => field = value ?? throw new ArgumentNullException(nameof(value)); } = Latency.Uniform(TimeSpan.Zero, TimeSpan.FromMilliseconds(10));

    /// <summary>
    /// Gets whether messages arrive in the order they were sent, as on a TCP connection. Can't be combined with
    /// <see cref="Reordering"/>. Default: false.
    /// </summary>
    public bool InOrder { get; init; }

    /// <summary>
    /// Gets the bandwidth in bytes per second. Must be positive. Messages queue behind each other, and
    /// <see cref="MessageSize"/> determines their size. Default: infinite.
    /// </summary>
    public double BytesPerSecond { get; init => field = Require.Positive(value, nameof(BytesPerSecond)); } = double.PositiveInfinity;

    /// <summary>
    /// Gets the capacity of the send queue in bytes, including the message being sent. A message that doesn't fit is
    /// dropped. Must be positive, and applies only if bandwidth is limited. Default: infinite.
    /// </summary>
    public double QueueBytes { get; init => field = Require.Positive(value, nameof(QueueBytes)); } = double.PositiveInfinity;

    /// <summary>Gets whether latency is the only option in effect.</summary>
    internal bool IsPlain =>
        Loss == 0 && Duplication == 0 && Corruption == 0 && Reordering == 0 && !InOrder && double.IsPositiveInfinity(BytesPerSecond);

    /// <summary>Rejects options that contradict each other.</summary>
    internal static LinkOptions Checked(LinkOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        return options is { InOrder: true, Reordering: > 0 }
            ? throw new ArgumentException("A link cannot both keep the order of messages (InOrder) and hold some back (Reordering). Choose one.", nameof(options))
            : options;
    }
}
