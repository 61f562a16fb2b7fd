namespace Fundamentals.Networking;

/// <summary>A message in flight. Instances are pooled, which is safe because only the network sees them.</summary>
internal sealed class Delivery(Network network) : ScheduledEvent
{
    public Link Link { get; private set; } = null!;

    public Message Message { get; private set; } = null!;

    /// <summary>Gets the link's receiver, cached here to save pointer lookups on arrival.</summary>
    public IReceiver Receiver { get; private set; } = null!;

    /// <summary>Gets the ID of the trace event that sent, duplicated or corrupted the message.</summary>
    public long Sent { get; private set; }

    public override string Who => Link.Target.Who;

    public override Client? Client => Receiver as Client;

    public void Load(Link link, Message message, long sent)
    {
        Link = link;
        Receiver = link.Target.Receiver;
        Message = message;
        Sent = sent;
    }

    public override void Run() => network.Arrive(this);
}
