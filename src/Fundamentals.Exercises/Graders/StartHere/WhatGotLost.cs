using Fundamentals.Exercises.Checking;
using Fundamentals.Networking;
using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Exercises;

/// <summary>Exercise 0.1: reading from a trace which messages got lost.</summary>
internal static class WhatGotLost
{
    /// <summary>So many lines of a trace are shown.</summary>
    private const int MaxLines = 16;

    private static readonly DropReason[][] SomeReasons =
    [
        [DropReason.Cut], [DropReason.Lost], [DropReason.Down], [DropReason.Cut, DropReason.Lost], [DropReason.Cut, DropReason.Down], [DropReason.Lost, DropReason.Down],
    ];

    public static Exercise<Func<Trace, IEnumerable<string>>, LossyWorld, IReadOnlyList<string>> Make() => new(
        "0.1",
        "Find the dropped messages",
        nudge: "Display sim.Trace.Events for the simulation above. Which event records the message that the partition "
            + "dropped?",
        idea: "Every dropped message has a TraceKind.Drop event, whatever the cause. The event's Message has From and "
            + "To properties.",
        nearly: "trace.Events.Where(e => e.Kind == TraceKind.Drop).Select(e => e.Message!.To)")
    {
        Cases = Worlds(),
        Ask = (answer, world, _) => answer(world.Trace).Listed(),
        Right = world => To(Lost(world)),
        Describe = Describe,
        Write = names => names.Count == 0 ? "no recipients: []" : Results.Write(names),
        WhenSolved = "You needed the global trace for this. A node can't tell a dropped message from one that is "
            + "merely delayed.",
        WhenWrong = "These are not the recipients of the dropped messages, in trace order.",
        Mistakes =
        [
            new("Your function returns the senders. Use the message's To property to get the recipient.",
                world => From(Lost(world))),
            new("Your function misses some dropped messages. Partitions, packet loss and crashed recipients all cause "
                + "drops, so include every TraceKind.Drop event.",
                [.. SomeReasons.Select(reasons => (Func<LossyWorld, IReadOnlyList<string>>)(world => To(Lost(world).Where(e => e.Detail is Dropped dropped && reasons.Contains(dropped.Reason)))))]),
            new("Your function returns only the first recipient. Return one name per dropped message.",
                world => [.. To(Lost(world)).Take(1)]),
            new("Your function removes duplicate names. Return one name per dropped message, even if a name repeats.",
                world => [.. To(Lost(world)).Distinct()]),
            new("Your function returns the recipients of delivered messages. Filter on TraceKind.Drop instead.",
                world => To(Of(world, TraceKind.Deliver))),
            new("Your function returns the recipients of all messages sent, including those that arrived. Filter on "
                + "TraceKind.Drop instead.",
                world => To(Of(world, TraceKind.Send))),
            new("Your function treats every undelivered message as dropped, but some are still in flight when the "
                + "trace ends. Filter on TraceKind.Drop instead.",
                world => To(Of(world, TraceKind.Send).Where(sent => !Ids(world, TraceKind.Deliver).Contains(sent.Message!.Id)))),
            new("Your function finds the right messages in the wrong order. Keep the order of the drop events in the "
                + "trace.")
                { OnlyWhere = Attempts.IsReordered },
            new("Your function finds nothing in any trace. The kind of event to look for is TraceKind.Drop.",
                _ => []),
            new("Your function returns the same result for every trace. Compute it from the trace parameter.")
                { When = Attempts.AreAlike },
        ],
    };

    private static IEnumerable<TraceEvent> Lost(LossyWorld world) => Of(world, TraceKind.Drop);

    private static IEnumerable<TraceEvent> Of(LossyWorld world, TraceKind kind) => world.Trace.Events.Where(happened => happened.Kind == kind);

    private static HashSet<long> Ids(LossyWorld world, TraceKind kind) => [.. Of(world, kind).Select(happened => happened.Message!.Id)];

    private static IReadOnlyList<string> To(IEnumerable<TraceEvent> events) => [.. events.Select(happened => happened.Message!.To)];

    private static IReadOnlyList<string> From(IEnumerable<TraceEvent> events) => [.. events.Select(happened => happened.Message!.From)];

    private static string Describe(LossyWorld world) =>
        $"the trace of seed {world.Seed} with the nodes {string.Join(", ", world.Nodes)}, {world.Trace.Events.Count} events:\n{world.Trace.ToText(MaxLines)}";

    private static IEnumerable<LossyWorld> Worlds()
    {
        yield return new LossyWorld(1, "left", "right") { CutMilliseconds = (3, 500) };
        yield return new LossyWorld(2, "left", "right") { Link = new LinkOptions { Loss = 0.4 }, Rumors = 3 };
        yield return new LossyWorld(3, "ash", "birch", "cedar") { DownMilliseconds = (4, 30), Rumors = 5 };
        yield return new LossyWorld(4, "left", "right");
        for (ulong seed = 5; seed < 15; seed++)
        {
            yield return new LossyWorld(seed, "ash", "birch", "cedar", "elm")
            {
                Rumors = 12,
                CutMilliseconds = (10, 25),
                DownMilliseconds = (20, 50),
                Link = new LinkOptions { Latency = Latency.Exponential(TimeSpan.FromMilliseconds(5)), Loss = 0.1 },
                EndMilliseconds = 65,
            };
        }
    }
}

/// <summary>A world whose trace is to be read: rumours go from node to node, and some get lost.</summary>
internal sealed class LossyWorld
{
    private readonly Lazy<Trace> _trace;

    /// <summary>Describes a world; it is run when its trace is asked for.</summary>
    /// <param name="seed">The seed.</param>
    /// <param name="nodes">The nodes; the first is cut off from the others, and the last crashes, if at all.</param>
    public LossyWorld(ulong seed, params string[] nodes) => (Seed, Nodes, _trace) = (seed, nodes, new Lazy<Trace>(Run));

    public ulong Seed { get; }

    public IReadOnlyList<string> Nodes { get; }

    /// <summary>Gets how many rumours the client starts.</summary>
    public int Rumors { get; init; } = 2;

    /// <summary>Gets when the first node is cut off, and when the cut ends.</summary>
    public (int From, int To)? CutMilliseconds { get; init; }

    /// <summary>Gets when the last node is down.</summary>
    public (int From, int To)? DownMilliseconds { get; init; }

    public LinkOptions Link { get; init; } = new();

    /// <summary>Gets when the trace ends, possibly with messages under way.</summary>
    public int EndMilliseconds { get; init; } = 1000;

    public Trace Trace => _trace.Value;

    private Trace Run()
    {
        var simulation = new Simulation(Seed, new SimulationOptions { Link = Link });
        foreach (var node in Nodes)
            simulation.AddNode(node, new Gossip([.. Nodes.Where(other => other != node)]));
        simulation.AddClient("ann", async ann =>
        {
            for (var i = 0; i < Rumors; i++)
            {
                ann.Send(ann.Random.Pick(Nodes), new Rumor($"rumor {i + 1}", TimesToTell: 3));
                await ann.Delay(TimeSpan.FromMilliseconds(5));
            }
        });
        During(simulation, CutMilliseconds, () => simulation.Faults.Partition([Nodes[0]], Nodes.Skip(1)));
        During(simulation, DownMilliseconds, () => simulation.Faults.Crash(Nodes[^1]));
        simulation.RunUntil(TimeSpan.FromMilliseconds(EndMilliseconds));
        return simulation.Trace;
    }

    private static void During(Simulation simulation, (int From, int To)? span, Func<IDisposable> begin)
    {
        if (span is not var (from, to))
            return;
        simulation.At(TimeSpan.FromMilliseconds(from), () =>
        {
            var fault = begin();
            simulation.At(TimeSpan.FromMilliseconds(to), fault.Dispose);
        });
    }

    private sealed record Rumor(string Text, int TimesToTell);

    private sealed class Gossip(string[] others) : IStateMachine
    {
        public void Receive(INode node, Message message)
        {
            if (message.Body is Rumor { TimesToTell: > 0 } rumor)
                node.Send(node.Random.Pick(others), rumor with { TimesToTell = rumor.TimesToTell - 1 });
        }
    }
}
