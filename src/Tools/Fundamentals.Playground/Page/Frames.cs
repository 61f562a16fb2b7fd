namespace Fundamentals.Playground.Page;

/// <summary>Describes a session for the page.</summary>
internal static class Frames
{
    /// <param name="session">The session.</param>
    /// <param name="logStart">How many lines of the event log the page already has.</param>
    /// <param name="pauseReason">What the player should stop to look at, if anything.</param>
    public static Frame Of(Session session, int logStart, string? pauseReason)
    {
        var (world, (setup, _, actions, _)) = (session.World, session.Recording);
        var latest = world.Requests.GroupBy(request => request.IsWrite).Select(requests => requests.Last());
        return new Frame(
            new SetupView(setup.Preset.Id, setup.Seed, setup.Quorum, world.Cluster.HasMonitor),
            new ClockView(world.StartMs, world.NowMs, session.EndMs, Recording.MaxMs, actions.Count, pauseReason),
            DescribeNodes(world),
            [.. world.Links.Slow.Select(link => new[] { link.One, link.Other })],
            [.. world.Traffic.Packets.Select(packet => Describe(world, packet))],
            [.. latest.Select(request => Describe(world, request))],
            (world.Cluster as RingCluster)?.Describe(world.Store),
            VerdictOf(world),
            session.Progress is { } progress
                ? new ProgressView(
                    session.Mission!.Id, progress.Goals, progress.Steps, progress.NextAction?.ToString(), session.IsOwn)
                : null,
            logStart,
            [.. world.Log.Lines.Skip(logStart)]);
    }

    private static List<NodeView> DescribeNodes(World world)
    {
        var nodes = world.Cluster.Nodes.Select(name => (Name: name, State: world.StateOf(name))).ToList();
        var newest = nodes.Max(node => world.Cluster.VersionIn(node.State.Value));
        return nodes.ConvertAll(node =>
        {
            var (isDown, version) = (world.IsDown(node.Name), world.Cluster.VersionIn(node.State.Value));
            var state = isDown ? node.State with { Timer = null } : node.State;
            var isPartitioned = world.Links.IsPartitioned(node.Name);
            return new NodeView(node.Name, isDown, isPartitioned, state, version, version < newest);
        });
    }

    private static MessageView Describe(World world, Packet packet)
    {
        var (id, from, to, body, _) = packet.Message;
        var label = Message.LabelOf(body);

        // Heartbeats and their responses never stop, so the page draws them small and without a label.
        var isRoutine = from == Cluster.Monitor || to == Cluster.Monitor
            ? label.Contains("lease", StringComparison.Ordinal)
            : world.Cluster is RaftCluster
                && (label.StartsWith("heartbeat", StringComparison.Ordinal)
                    || label.StartsWith("OK (", StringComparison.Ordinal));
        var version = world.Cluster.VersionIn(label);
        var shortLabel = (body, version) switch
        {
            (Refusal, _) => "rejected",
            (_, null) => label.Split(" (")[0],
            _ when label.Contains("write", StringComparison.Ordinal) => $"write {world.Cluster.ValueOf(version.Value)}",
            _ => world.Cluster.ValueOf(version.Value),
        };
        return new MessageView(
            id, Request.PlaceOf(from), Request.PlaceOf(to), body is Refusal ? shortLabel : label, isRoutine,
            packet.SentMs, packet.ArrivesMs, packet.LostMs)
        {
            ShortLabel = shortLabel,
            Version = version,
        };
    }

    private static RequestView Describe(World world, Request request)
    {
        var status = request switch
        {
            { EndMs: null } => "waiting",
            { Error: not null } => "failed",
            _ => world.Judge.StaleReads.Contains(request) || world.Judge.Violation is [.., var last] && last == request
                ? "stale"
                : "ok",
        };
        var value = request.Value ?? (request.Succeeded ? request.Outcome : null);
        return new(request.Person, request.Summary, request.Outcome, status, request.StartMs, request.EndMs)
        {
            Node = request.Route.Node,
            Value = value,
            Version = world.Cluster.VersionIn(value),
            Failure = request.Error is null ? null : request.Report,
            Timer = request.EndMs is null ? new(request.StartMs, request.StartMs + World.CallTimeoutMs, 1, 0) : null,
        };
    }

    private static VerdictView VerdictOf(World world)
    {
        List<int> latencies =
            [.. world.Requests.Where(request => request.Succeeded).Select(done => done.EndMs!.Value - done.StartMs)];
        latencies.Sort();
        var evidence = world.Judge.Violation;

        // The checker's evidence leaves out writes of unknown outcome, even if one of its reads returned their value.
        var sources = evidence.Where(read => read.Result is not null)
            .Select(read => world.Clients.Requests.First(write =>
                write.Value == read.Result && write.Route.Key == read.Route.Key))
            .Where(write => !evidence.Contains(write))
            .DistinctBy(write => write.Client, StringComparer.Ordinal).ToList();
        return new VerdictView(
            world.Requests.Count(request => request.EndMs is not null),
            latencies.Count,
            latencies.Count > 0 ? latencies[(latencies.Count - 1) / 2] : null,
            latencies.Count > 0 ? latencies[^1] : null,
            evidence.Count > 0 ? Explain(evidence) + string.Concat(sources.Select(ExplainSource)) : null,
            [.. evidence.Concat(sources).OrderBy(request => request.StartMs).Select(one => Describe(world, one))]);
    }

    private static string ExplainSource(Request write) => write.Error is null
        ? string.Empty
        : $" Ann's write of “{write.Value}” {write.Ending}, but it still reached a replica.";

    private static string Explain(IReadOnlyList<Request> evidence)
    {
        if (evidence is not [.., var earlier, { IsWrite: false } read] || earlier.EndMs > read.StartMs)
            return "No order of these operations explains what the clients saw.";
        var before = earlier.IsWrite
            ? $"Ann's write of “{earlier.Value}” had been acknowledged"
            : $"an earlier read had returned {Quoted(earlier)}";
        return $"Bob's read returned {Quoted(read)}, although it started after {before}.";
    }

    private static string Quoted(Request read) => read.Result is null ? "nothing" : $"“{read.Result}”";
}
