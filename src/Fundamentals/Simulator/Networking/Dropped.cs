namespace Fundamentals.Networking;

/// <summary>The reason a message was dropped.</summary>
public enum DropReason
{
    /// <summary>The link lost it at random. See <see cref="LinkOptions.Loss"/>.</summary>
    Lost,

    /// <summary>The link's send queue was full. See <see cref="LinkOptions.QueueBytes"/>.</summary>
    QueueFull,

    /// <summary>A delivery rule dropped it.</summary>
    Rule,

    /// <summary>A network partition blocked it, either when it was sent or when it would have arrived.</summary>
    Cut,

    /// <summary>The receiver was down.</summary>
    Down,

    /// <summary>It was a response to a call that had already completed, timed out or been canceled.</summary>
    Late,

    /// <summary>It was a one-way message to a client, and clients accept only responses.</summary>
    Unexpected,

    /// <summary>It was a request that a fault kept from its handler. The caller got an error.</summary>
    Refused,

    /// <summary>It was a response, and a fault sent the caller an error instead.</summary>
    ReplacedByError,
}

/// <summary>The detail of a <see cref="Fundamentals.Simulator.TraceKind.Drop"/> in the trace.</summary>
/// <param name="Reason">The reason the message was dropped.</param>
/// <param name="Rule">The reason that the delivery rule gave, if a rule dropped it.</param>
public sealed record Dropped(DropReason Reason, string? Rule = null)
{
    /// <summary>Returns the reason in a few words.</summary>
    public override string ToString() => Reason switch
    {
        DropReason.Lost => "lost",
        DropReason.QueueFull => "queue full",
        DropReason.Rule => Rule ?? "dropped by a rule",
        DropReason.Cut => "cut off",
        DropReason.Down => "receiver is down",
        DropReason.Late => "too late",
        DropReason.Refused => "refused",
        DropReason.ReplacedByError => "replaced by an error",
        _ => "not expected",
    };
}
