namespace Fundamentals.Networking;

/// <summary>A node or client that receives messages from the network.</summary>
internal interface IReceiver
{
    /// <summary>Handles a message that has arrived.</summary>
    /// <param name="message">The message.</param>
    /// <param name="sent">The ID of the trace event that sent it.</param>
    void Arrive(Message message, long sent);
}

/// <summary>A node's or client's connection to the network.</summary>
internal sealed class Endpoint(Network network, string name, IReceiver receiver)
{
    private readonly Dictionary<string, Link> _links = new(StringComparer.Ordinal);
    private Link? _last;

    public string Name { get; } = name;

    public IReceiver Receiver { get; } = receiver;

    public Node? Node => Receiver as Node;

    /// <summary>Gets its name for error messages.</summary>
    public string Who => Node?.Who ?? $"Client {Name}";

    public IEnumerable<Link> Links => _links.Values;

    /// <summary>Gets or sets the latency multiplier for messages to and from this endpoint.</summary>
    public double Slowness { get; set; } = 1;

    /// <summary>Returns the link to another endpoint, creating it on first use.</summary>
    public Link LinkTo(string to)
    {
        // Most messages go to the same receiver as the previous one, and use the same string instance for its name.
        if (_last is { } last && ReferenceEquals(last.To, to))
            return last;
        if (!_links.TryGetValue(to, out var link))
            _links.Add(to, link = new Link(network, this, network.Find(to)));
        return _last = link;
    }
}
