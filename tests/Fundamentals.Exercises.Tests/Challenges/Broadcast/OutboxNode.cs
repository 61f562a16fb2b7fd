using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Challenges.Broadcast;

/// <summary>Periodically sends each peer the values that it hasn't acknowledged, without relaying any.</summary>
/// <param name="peers">The other nodes.</param>
/// <param name="periodMs">The time between batches.</param>
/// <param name="maxBatch">The most values in a batch.</param>
/// <param name="clearsLatestBatch">Plants a bug: any acknowledgment is taken to be for the latest batch.</param>
internal sealed class OutboxNode(Peers peers, int periodMs, int maxBatch = 1000, bool clearsLatestBatch = false)
    : Protocol(peers)
{
    private readonly HashSet<int> _values = [];
    private readonly Dictionary<string, List<int>> _outboxes = peers.ToDictionary(peer => peer, _ => new List<int>());
    private readonly Dictionary<string, int[]> _latestBatches = [];

    protected override void Start() =>
        Every(periodMs.Milliseconds, "flush", () => _outboxes.Values.Any(outbox => outbox.Count > 0), Flush);

    protected override void Receive(Message message)
    {
        switch (message.Body)
        {
            case Challenge2.Read:
                Reply(message, new Challenge2.ReadOk(_values));
                break;
            case Challenge2.Broadcast broadcast:
                _values.Add(broadcast.Value);
                foreach (var outbox in _outboxes.Values)
                    outbox.Add(broadcast.Value);
                Reply(message, new Challenge2.BroadcastOk());
                break;
            case Gossip gossip:
                _values.UnionWith(gossip.Values);
                Reply(message, new Ack(gossip.Values));
                break;
            case Ack ack:
                var acknowledged = clearsLatestBatch ? _latestBatches[message.From] : ack.Values;
                _outboxes[message.From].RemoveAll(value => acknowledged.Contains(value));
                break;
        }
    }

    private void Flush()
    {
        foreach (var (peer, outbox) in _outboxes.Where(entry => entry.Value.Count > 0))
            Send(peer, new Gossip(_latestBatches[peer] = [.. outbox.Take(maxBatch)]));
    }

    private sealed record Gossip(int[] Values);

    private sealed record Ack(int[] Values);
}
