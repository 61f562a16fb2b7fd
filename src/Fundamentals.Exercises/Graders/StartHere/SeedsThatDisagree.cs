using System.Collections.Concurrent;
using Fundamentals.Exercises.Checking;
using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 0.2: the first seeds for which two nodes end up with different values.</summary>
internal static class SeedsThatDisagree
{
    /// <summary>So many seeds more than were asked for are looked at, so that an endless iterator is cut off.</summary>
    private const int Surplus = 100;

    /// <summary>Several times what the rarest disagreement needs, and done in a second or two.</summary>
    private const int MaxRuns = 40_000;

    public static Exercise<Func<Func<ulong, (string Left, string Right)>, int, IEnumerable<ulong>>, RaceWorld, IReadOnlyList<ulong>> Make() => new(
        "0.2",
        "Find the seeds that diverge",
        nudge: "Each call to run tests one seed. How would you find the first three failing seeds by hand?",
        idea: "Start at seed 0, run it, and record the seed if Left and Right differ. Continue until you have count "
            + "seeds. You can't know in advance how many runs that takes.",
        nearly: "for (ulong seed = 0; found.Count < count; seed++) { var end = run(seed); if (end.Left != end.Right) found.Add(seed); }")
    {
        Cases = Worlds(),
        Ask = (answer, world, input) => answer(input.Count<ulong, (string, string)>(world.End), world.Count).Listed(world.Count + Surplus),
        MaxLooks = MaxRuns,
        Right = world => world.Disagreeing,
        Describe = Describe,
        WhenSolved = "A single test run would almost certainly miss a one-in-a-thousand bug. Your search finds it and "
            + "gives you the seed to reproduce it.",
        WhenWrong = "These are not the first seeds, starting at 0, for which Left and Right differ.",
        Mistakes =
        [
            new("Your function returns the seeds for which both nodes agree. Return the ones where Left and Right "
                + "differ.",
                world => [.. RaceWorld.Seeds().Where(seed => !world.Disagrees(seed)).Take(world.Count)]),
            new("Your function returns the first seeds regardless of the result. Call run(seed) for each one, and "
                + "keep it only if Left and Right differ.",
                world => [.. RaceWorld.Seeds().Take(world.Count)]),
            new("Your function begins with seed 1. The first seed is 0.",
                world => [.. RaceWorld.Seeds().Skip(1).Where(world.Disagrees).Take(world.Count)]),
            new("Every seed your function returns is one too high. Record the seed before you increment it.",
                world => [.. world.Disagreeing.Select(seed => seed + 1)]),
            new("Your function stops looking too early. When divergence is rare, it can take thousands of runs to "
                + "find count seeds.")
                { OnlyWhere = attempt => attempt.Value is { } seeds && seeds.Count < attempt.Right.Count && seeds.SequenceEqual(attempt.Right.Take(seeds.Count)) },
            new("Your function returns too many seeds. Stop as soon as you have count of them.")
                { OnlyWhere = attempt => attempt.Value is { } seeds && seeds.Count > attempt.Right.Count && seeds.Take(attempt.Right.Count).SequenceEqual(attempt.Right) },
            new("Your function returns the same seeds in every scenario. Call run(seed) to find out which ones "
                + "diverge.")
                { When = attempts => attempts.All(a => a.Value?.Zip(attempts[0].Value ?? []).All(pair => pair.First == pair.Second) == true) },
            new("Your function returns seeds that diverge, but they are not the first ones or are not in order. Start "
                + "at 0 and don't skip any.")
                { OnlyWhere = attempt => attempt.Value is { Count: > 0 } seeds && seeds.All(attempt.Case.Disagrees) },
        ],
    };

    private static string Describe(RaceWorld world) =>
        $"count = {world.Count}; Bob writes {world.Pause.TotalMilliseconds} ms after Ann, {world.Link.Loss * 100:0.##}% of replication messages are lost, and the rest take {world.Delays}";

    private static IEnumerable<RaceWorld> Worlds()
    {
        yield return Exponential(1, count: 3, mean: 5);
        yield return new(2, Count: 5, new LinkOptions { Latency = Latency.Uniform(Milliseconds(1), Milliseconds(9)) }, "1 to 9 ms", Milliseconds(3));
        yield return Exponential(3, count: 1, mean: 20, pause: 1);
        for (var number = 4; number < 10; number++)
            yield return Exponential(number, count: 4, mean: 5, pause: number);
        yield return Lossy(10, count: 5, loss: 0.05);
        yield return Lossy(11, count: 4, loss: 0.001);
    }

    private static RaceWorld Exponential(int number, int count, int mean, int pause = 0) =>
        new(number, count, new LinkOptions { Latency = Latency.Exponential(Milliseconds(mean)) }, $"{mean} ms on average", Milliseconds(pause));

    private static RaceWorld Lossy(int number, int count, double loss) =>
        new(number, count, new LinkOptions { Loss = loss }, "1 ms", Milliseconds(2));

    private static TimeSpan Milliseconds(int milliseconds) => TimeSpan.FromMilliseconds(milliseconds);
}

/// <summary>Two clients write the same key to two nodes that copy to each other. How it ends depends on the seed.</summary>
/// <param name="Number">Sets the worlds apart: the same seed is another run in each.</param>
/// <param name="Count">How many seeds are asked for.</param>
/// <param name="Link">What the way between the nodes is like; clients lose nothing.</param>
/// <param name="Delays">Its latency in words.</param>
/// <param name="Pause">How long after Ann Bob writes.</param>
internal sealed record RaceWorld(int Number, int Count, LinkOptions Link, string Delays, TimeSpan Pause)
{
    /// <summary>So many runs are kept: an answer that looks at a seed twice gets the same result without a run.</summary>
    private const int MaxKept = 20_000;

    private readonly ConcurrentDictionary<ulong, (string Left, string Right)> _ends = [];
    private readonly Lock _computing = new();
    private IReadOnlyList<ulong>? _disagreeing;

    /// <summary>Gets the first seeds that disagree.</summary>
    public IReadOnlyList<ulong> Disagreeing
    {
        get
        {
            lock (_computing)
                return _disagreeing ??= [.. Seeds().Where(Disagrees).Take(Count)];
        }
    }

    public static IEnumerable<ulong> Seeds()
    {
        for (ulong seed = 0; ; seed++)
            yield return seed;
    }

    public bool Disagrees(ulong seed)
    {
        var (left, right) = End(seed);
        return left != right;
    }

    /// <summary>What the two nodes keep in the end.</summary>
    public (string Left, string Right) End(ulong seed)
    {
        if (_ends.TryGetValue(seed, out var end))
            return end;
        end = Run(seed);
        if (_ends.Count < MaxKept)
            _ends.TryAdd(seed, end);
        return end;
    }

    private (string Left, string Right) Run(ulong seed)
    {
        var options = new SimulationOptions { Link = Link with { Loss = 0 }, Trace = false };
        var simulation = new Simulation(unchecked(seed + ((ulong)Number << 40)), options);
        var (left, right) = (new Store("right"), new Store("left"));
        simulation.AddNode("left", left);
        simulation.AddNode("right", right);
        simulation.Network.Connect("left", "right", Link);
        simulation.AddClient("ann", ann =>
        {
            ann.Send("left", "apples");
            return Task.CompletedTask;
        });
        simulation.AddClient("bob", async bob =>
        {
            await bob.Delay(Pause);
            bob.Send("right", "pears");
        });
        simulation.RunUntilIdle();
        return (left.Value, right.Value);
    }

    private sealed record Copy(string Value);

    private sealed class Store(string other) : IStateMachine
    {
        public string Value { get; private set; } = "nothing";

        public void Receive(INode node, Message message)
        {
            Value = message.Body is Copy copy ? copy.Value : (string)message.Body;
            if (message.Body is string written)
                node.Send(other, new Copy(written));
        }
    }
}
