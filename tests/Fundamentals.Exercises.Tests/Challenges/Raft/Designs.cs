using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Challenges.Raft;

/// <summary>Correct Rafts, including ones at the edges of the timing limits that the notebook states.</summary>
internal static class Designs
{
    private static readonly Dictionary<string, TextbookOptions> Options = new()
    {
        ["textbook"] = new(),
        ["slowest"] = new()
        {
            MinTimeoutMs = 500, MaxTimeoutMs = 600, HeartbeatMs = 100, MaxBatch = 1, WaitsForHeartbeat = true,
        },
        ["fastest"] = new() { MaxTimeoutMs = 250, HeartbeatMs = 20, AppendsNoOp = true, ForwardsRequests = true },
        ["batches"] = new() { MaxTimeoutMs = 600, HeartbeatMs = 75, MaxBatch = 4, AppendsNoOp = true },
        ["chatty"] = new() { HeartbeatMs = 20, MaxBatch = 1 },
        ["pipelined"] = new() { MaxBatch = 16, Pipelines = true },
        ["check quorum"] = new() { ChecksQuorum = true },
        ["read index"] = new() { AppendsNoOp = true, UsesReadIndex = true },
    };

    public static Func<Peers, NodeDisk, RaftServer> Create(string design, Bug bug = Bug.None) => design == "tuned"
        ? (peers, disk) => new TunedRaft(peers, disk, bug)
        : (peers, disk) => new TextbookRaft(peers, disk, Options[design], bug);

    /// <summary>Returns a design with ReadIndex and a no-op entry that limits the entries per message.</summary>
    public static Func<Peers, NodeDisk, RaftServer> WithBatchSize(
        int size, Bug bug = Bug.None, bool waitsForHeartbeat = false)
    {
        var options = Options["read index"] with { MaxBatch = size, WaitsForHeartbeat = waitsForHeartbeat };
        return (peers, disk) => new TextbookRaft(peers, disk, options, bug);
    }
}
