namespace Fundamentals.Faults;

/// <summary>A message that was sent or a step that a node took, at which a search can aim a fault.</summary>
/// <param name="Event">The send, or the delivery or timer that starts the step.</param>
/// <param name="Series">The similar messages or steps to which it belongs.</param>
/// <param name="Number">Its position in that series, from 1.</param>
/// <param name="IsResponse">Whether it's a response to a call, which a client or service accepts only once.</param>
internal sealed record Target(TraceEvent Event, Series Series, int Number, bool IsResponse)
{
    public bool IsMessage => Event.Kind is TraceKind.Send;

    /// <summary>Gets whether an equal message came before it, with nothing new in between.</summary>
    public bool IsRepeat { get; init; }

    public TimeSpan At => Event.At;

    /// <summary>Gets the message's sender, or the node that takes the step.</summary>
    public string Node => Event.Node;

    public string Receiver => Series.Receiver;

    /// <summary>Creates a fault that strikes this message.</summary>
    public ScheduledFault Aim(FaultKind kind, TimeSpan delay = default) =>
        new(Fault.Aimed(kind, Node, Receiver, delay, Series.Name, Number), At: TimeSpan.Zero);
}

/// <summary>The messages with one name on one link, or the steps of one kind at one node.</summary>
/// <param name="Kind">The kind of their events.</param>
/// <param name="Node">The sender, or the node that takes the steps.</param>
/// <param name="Receiver">The receiver, which is empty for steps.</param>
/// <param name="Name">The name of the messages or timers.</param>
internal sealed record Series(TraceKind Kind, string Node, string Receiver, string Name)
{
    public static Series Of(Message sent) => new(TraceKind.Send, sent.From, sent.To, Fault.NameOf(sent.Body));

    // Hashing three whole strings, several times for every message, is slow in the browser.
    public override int GetHashCode() => QuickHash.Mix(QuickHash.Mix(QuickHash.Mix((int)Kind, Node), Receiver), Name);
}
