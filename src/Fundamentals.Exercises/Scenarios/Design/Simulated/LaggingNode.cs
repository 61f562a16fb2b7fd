using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>
/// The node of an asynchronous leader, which ships its log in the background. What it has for its followers waits in
/// its memory for a while, so a crash loses the latest writes although the network is healthy.
/// </summary>
internal sealed class LaggingNode(INode node, Peers followers) : INode
{
    private static readonly TimeSpan Lag = 200.Milliseconds;

    public string Name => node.Name;

    public DateTimeOffset Now => node.Now;

    public RandomStream Random => node.Random;

    public void Send(string to, object body, long request = 0)
    {
        if (followers.Contains(to))
            node.SetTimer(Lag, new Shipment(to, body, request));
        else
            node.Send(to, body, request);
    }

    public long NewRequest() => node.NewRequest();

    public void Reply(Message request, object body) => node.Reply(request, body);

    public IDisposable SetTimer(TimeSpan after, object timer) => node.SetTimer(after, timer);

    public void Note(string state) => node.Note(state);

    /// <summary>The timer of a message that is due to be sent.</summary>
    public sealed record Shipment(string To, object Body, long Request);
}
