namespace Fundamentals.Networking;

/// <summary>The things that a delivery rule can do to a message.</summary>
public enum DeliveryDecisionKind
{
    /// <summary>Deliver it normally.</summary>
    Pass,

    /// <summary>Deliver it with extra latency.</summary>
    Delay,

    /// <summary>Deliver it twice.</summary>
    Duplicate,

    /// <summary>Deliver it with a corrupted body.</summary>
    Corrupt,

    /// <summary>Deliver it with a different body.</summary>
    Replace,

    /// <summary>Drop it.</summary>
    Drop,
}

/// <summary>
/// A delivery rule's decision about a message, such as dropping or delaying it. It overrides later rules and the link's
/// random faults. The link's latency and bandwidth still apply, and so do partitions and crashes.
/// </summary>
public record DeliveryDecision
{
    private DeliveryDecision(DeliveryDecisionKind kind) => Kind = kind;

    /// <summary>Gets the decision to deliver a message normally.</summary>
    public static DeliveryDecision Pass { get; } = new(DeliveryDecisionKind.Pass);

    /// <summary>Gets the decision to corrupt a message. See <c>Damage</c> for what arrives instead.</summary>
    public static DeliveryDecision Corrupt { get; } = new(DeliveryDecisionKind.Corrupt);

    /// <summary>Gets the kind of decision.</summary>
    public DeliveryDecisionKind Kind { get; }

    /// <summary>Gets the extra latency of a delayed message or a duplicate; zero for other decisions.</summary>
    public TimeSpan ExtraDelay { get; private init; }

    /// <summary>Gets the reason for a drop; null for other decisions.</summary>
    public string? Reason { get; private init; }

    /// <summary>Gets the replacement body; null for other decisions.</summary>
    public object? Body { get; private init; }

    /// <summary>Delays a message.</summary>
    /// <param name="extra">The delay to add to the link's latency. Must not be negative.</param>
    public static DeliveryDecision Delay(TimeSpan extra)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(extra, TimeSpan.Zero);
        return new DeliveryDecision(DeliveryDecisionKind.Delay) { ExtraDelay = extra };
    }

    /// <summary>Delivers a message twice. The duplicate's latency is sampled separately.</summary>
    /// <param name="extra">The delay to add to the duplicate's latency. Must not be negative. Default: 0.</param>
    public static DeliveryDecision Duplicate(TimeSpan extra = default)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(extra, TimeSpan.Zero);
        return new DeliveryDecision(DeliveryDecisionKind.Duplicate) { ExtraDelay = extra };
    }

    /// <summary>Replaces a message's body, to simulate tampering or a Byzantine sender.</summary>
    /// <param name="body">The body to deliver instead. Must not be null.</param>
    public static DeliveryDecision Replace(object body)
    {
        ArgumentNullException.ThrowIfNull(body);
        return new DeliveryDecision(DeliveryDecisionKind.Replace) { Body = body };
    }

    /// <summary>Drops a message.</summary>
    /// <param name="reason">The reason to show in the trace. Must not be blank. Default: "lost".</param>
    public static DeliveryDecision Drop(string reason = "lost")
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(reason);
        return new DeliveryDecision(DeliveryDecisionKind.Drop) { Reason = reason };
    }
}
