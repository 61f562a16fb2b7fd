using System.Text;

namespace Fundamentals.Playground.Sessions;

/// <summary>Collects the C# of a run's actions, and turns it into a cell that produces the same history.</summary>
internal sealed class CellCode(Setup setup, Cluster cluster)
{
    private readonly StringBuilder _steps = new();
    private readonly StringBuilder _drops = new();
    private int _lastMs;

    public static string ListOf(IEnumerable<string> names) =>
        $"[{string.Join(", ", names.Select(name => $"\"{name}\""))}]";

    public void Add(int atMs, string code)
    {
        if (atMs > _lastMs)
            _steps.Append('\n').Append(RunUntil(atMs)).Append('\n');
        _steps.Append(code).Append('\n');
        _lastMs = atMs;
    }

    public void AddDrop(Message message) =>
        _drops.Append("    ").Append(message.Id).Append(", // ").Append(message).Append('\n');

    public string ToCell(int endMs) => $$"""
        // From the playground: {{setup.Preset.Title}}
        var sim = new Simulation(seed: {{setup.Seed}}, new SimulationOptions
        {
            Link = new LinkOptions { Latency = {{Links.LatencyMs}}.Milliseconds },
            CallTimeout = {{World.CallTimeoutMs}}.Milliseconds,
        });
        string[] nodes = {{ListOf(cluster.Nodes)}};
        {{cluster.Code}}
        {{Drops()}}{{(cluster.StartupMs == 0 ? "\n" : string.Empty)}}{{_steps}}
        {{LastRun(endMs)}}var verdict = Linearizability.Check(store.History, new RegisterModel());

        {{Clients.Code}}

        OperationTimeline.Of(store.History, verdict)
        """.ReplaceLineEndings("\n");

    private static string RunUntil(int timeMs) => $"sim.RunUntil({timeMs}.Milliseconds);";

    // Running for no time at all would already start the last action's request.
    private string LastRun(int endMs) => endMs > _lastMs ? $"{RunUntil(endMs)}\n" : string.Empty;

    private string Drops() => _drops.Length == 0 ? string.Empty : $"""

        long[] droppedIds =
        [
        {_drops}];
        sim.Network.Install(message => droppedIds.Contains(message.Id) ? DeliveryDecision.Drop("dropped") : null);

        """;
}
