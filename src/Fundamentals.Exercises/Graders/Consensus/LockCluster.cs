using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.Repairs.Evidence;

namespace Fundamentals.Exercises;

/// <summary>The servers of <see cref="ExpiringLock"/>, their log, and the rule that they agree.</summary>
internal sealed class LockCluster
{
    public const string Raft = "Raft", Tokyo = "Tokyo", Oslo = "Oslo";

    // Real monotonic clocks count from a machine's boot, so two servers' readings can't be compared.
    private static readonly TimeSpan OsloUptime = 5.Hours;

    private readonly Trace _trace;
    private readonly List<object> _log = [];
    private readonly List<Result> _firstResults = [];
    private Result? _dissent;

    public LockCluster(Shoppers shoppers, Action<Service, ReplicatedLog> server)
    {
        var sim = shoppers.Simulation;
        _trace = sim.Trace;
        sim.AddService(Tokyo, app => server(app, new ReplicatedLog(app, this)));

        // One durable service stands for the protocol, whose own messages would bury the design's.
        sim.AddDurableService(Raft, raft => raft.Map<Append, Entries>(Store));
        sim.AddService(Oslo, app => server(app, new ReplicatedLog(app, this)));
        sim.Nodes.Find(node => node.Name == Oslo)!.InitialUptime = OsloUptime;
        shoppers.Never("the same entry gives different results", () => _dissent is not null, FindDisagreement);
    }

    /// <summary>Compares what a server made of an entry, counted from 1, with that entry's first result.</summary>
    public void Compare(string server, int entry, int value)
    {
        var result = new Result(server, entry, value, _trace.Events.Count);
        if (entry > _firstResults.Count)
            _firstResults.Add(result);
        else if (value != _firstResults[entry - 1].Value)
            _dissent ??= result;
    }

    private Entries Store(Append append)
    {
        _log.Add(append.Command);
        return new(append.NextEntry, [.. _log.Skip(append.NextEntry - 1)]);
    }

    private Harm FindDisagreement()
    {
        var later = _dissent!.Value;
        var first = _firstResults[later.Entry - 1];
        var command = Charts.BodyText.Short(_log[first.Entry - 1]);
        var where = later.Server == first.Server ? "there after a restart" : $"on {later.Server}";
        return HarmOf(
            $"For entry {first.Entry}, “{command}”, Apply returned {first.Value} on "
                + $"{first.Server}, but {later.Value} {where}.",
            Mark(first),
            Mark(later));
    }

    private HarmMark? Mark(Result result) => _trace.DeliveriesTo(result.Server)
        .Within(after: 0, upTo: result.EventCount)
        .LastOrDefault()
        .Mark($"{result.Server} applies entry {result.Entry}, and gets {result.Value}.");

    /// <summary>Adds a command to the log, and asks for the entries that the server hasn't applied.</summary>
    internal sealed record Append(object Command, int NextEntry) : ILabeled
    {
        public string Label => $"commit {Message.LabelOf(Command)}";
    }

    /// <summary>The end of the log, from a given entry on.</summary>
    internal sealed record Entries(int First, object[] Commands) : ILabeled
    {
        public string Label => Commands.Length == 1 ? $"entry {First}" : $"entries {First} to {Last}";

        private int Last => First + Commands.Length - 1;
    }

    private readonly record struct Result(string Server, int Entry, int Value, int EventCount);
}
