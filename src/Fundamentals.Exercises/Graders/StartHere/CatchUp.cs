using Fundamentals.Exercises.Checking;
using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 0.3: a store whose other half catches up once the network works again.</summary>
internal static class CatchUp
{
    public static Exercise<Func<string, CatchUpAnswer>, CatchUpWorld, Finding> Make() => new(
        "0.3",
        "Catch up after a partition",
        nudge: "Take one fix at a time. Which line of Store applies an incoming update, and which lines of "
            + "RetryingStore resend it? Each needs a condition.",
        idea: "On a write, create an Update with the next version and add it to latest and unacknowledged. When an "
            + "Update arrives, apply it only if its version is higher than the stored one, but always reply with an "
            + "Ack, because the previous Ack may have been lost. When an Ack arrives, remove its Update from "
            + "unacknowledged. TimerFired resends only updates that are still in that set.",
        nearly: "Add an int field, version. On Write: var pending = new Update(write.Key, write.Value, ++version); "
            + "latest[pending.Key] = pending; unacknowledged.Add(pending); node.Reply(message, new Done()); "
            + "TimerFired(node, pending). On Update: if (!latest.TryGetValue(update.Key, out var stored) || "
            + "update.Version > stored.Version) latest[update.Key] = update; node.Reply(message, new Ack(update)). On "
            + "Ack: unacknowledged.Remove(ack.Update). In TimerFired: if (unacknowledged.Contains((Update)update)) { "
            + "node.Send(peer, update); node.SetTimer(1.Seconds, update); }")
    {
        Cases = CatchUpWorld.All(),
        Ask = (answer, world, _) => Try(answer, world),
        Right = world => new Finding(world.Expected),
        WhenSolved = "Your store retries each update until it is acknowledged and ignores stale ones, so the replicas "
            + "converge. Concurrent writes to both replicas also need conflict resolution, which chapter 05 covers.",
        Mistakes =
        [
            new("Your store is stuck in an infinite loop. No message can arrive until the handler returns, so set a "
                + "timer and return. If the notebook stays slow, restart the kernel to stop the loop.")
                { OnlyWhere = attempt => attempt.Error is StoppedException { Reason: StopReason.Work } },
            new("Your store blocks the simulation's only thread. Set a timer with node.SetTimer and return instead.")
                { OnlyWhere = attempt => attempt.Error is StoppedException { Reason: StopReason.Waiting } },
            new("Your store catches up when Ann writes to left, but not when she writes to right. Either replica can "
                + "receive the writes, so both need the same logic.")
                { When = attempts => attempts.Any(attempt => attempt.IsRight) && attempts.All(attempt => attempt.IsRight == (attempt.Case.Writer == "left")) },
        ],
    };

    private static Finding? Try(Func<string, CatchUpAnswer> answer, CatchUpWorld world)
    {
        if (answer(world.Reader) is not { } written || answer(world.Writer) is not { } read)
            return null;
        var run = new CatchUpRun(world, written);
        run.Run(read);
        var finding = new CatchUpJudge(run).Find();

        // Later cases can change the feedback only for a store that fails as right but works as left.
        return finding.Mistake is not null && world.Writer == "left" ? finding with { IsEnough = true } : finding;
    }
}

/// <summary>An answer to exercise 0.3: a store, and the requests it understands.</summary>
/// <param name="Store">
/// One of two stores, each on a node of its own. It answers a write with anything, and a read with the value, a string;
/// for a key that has no value, with "nothing".
/// </param>
/// <param name="Write">Makes the request to write, from a key and a value.</param>
/// <param name="Read">Makes the request to read, from a key.</param>
public sealed record CatchUpAnswer(IStateMachine Store, Func<string, string, object> Write, Func<string, object> Read);

/// <summary>What is tried on a store: who writes what and when, and what is broken meanwhile.</summary>
/// <param name="Seed">The seed.</param>
/// <param name="Writes">What is written, in order.</param>
internal sealed record CatchUpWorld(ulong Seed, IReadOnlyList<PlannedWrite> Writes)
{
    private static readonly string[] AllKeys = ["cart", "wishes", "gifts"];

    /// <summary>Gets the node that is written to.</summary>
    public string Writer { get; init; } = "left";

    /// <summary>Gets the node that is to catch up.</summary>
    public string Reader => Writer == "left" ? "right" : "left";

    /// <summary>Gets when the nodes are cut off from each other, if they are.</summary>
    public (TimeSpan From, TimeSpan To)? Cut { get; init; }

    /// <summary>Gets which part of the messages between the nodes gets lost, and which arrives twice.</summary>
    public (double Lost, double Twice) Chances { get; init; }

    /// <summary>Gets the mean delay between the nodes, or zero for <see cref="FixedDelay"/>.</summary>
    public TimeSpan MeanDelay { get; init; }

    public TimeSpan FixedDelay { get; init; } = TimeSpan.FromMilliseconds(1);

    /// <summary>Gets why a store that passed all the earlier worlds misses a write in this one, if that is known.</summary>
    public string? WhyMissing { get; init; }

    /// <summary>Gets how long a client waits between its looks at what the reader has, or null if it looks at the end only.</summary>
    public TimeSpan? Watch { get; init; }

    /// <summary>Gets when the cut is over and everything has been written.</summary>
    public TimeSpan Mended => Writes[^1].At > (Cut?.To ?? TimeSpan.Zero) ? Writes[^1].At : Cut!.Value.To;

    public IReadOnlyList<string> Keys => [.. Writes.Select(write => write.Key).Distinct(StringComparer.Ordinal)];

    public LinkOptions Troubled => Calm with { Loss = Chances.Lost, Duplication = Chances.Twice };

    public LinkOptions Calm => new() { Latency = MeanDelay == TimeSpan.Zero ? FixedDelay : Latency.Exponential(MeanDelay) };

    public string Newest(string key) => Writes.Last(write => write.Key == key).Value;

    /// <summary>The place of a value among those written to its key; -1 for any other text.</summary>
    public int Age(string key, string value) => Writes.Where(write => write.Key == key).ToList().FindIndex(write => write.Value == value);

    /// <summary>Gets what should be seen.</summary>
    public string Expected =>
        $"{Writer} acknowledges every write immediately, even during a partition; ten minutes after the writes and the partition end, {Reader} has "
        + $"{string.Join(", ", Keys.Select(key => $"{key} = \"{Newest(key)}\""))} and has never gone back to an older value; both replicas have stopped sending";

    /// <summary>Says it all in words.</summary>
    public override string ToString()
    {
        var writes = string.Join(", ", Writes.Select(write => $"{write} at {InSeconds(write.At)}"));
        var cut = Cut is var (from, to) ? $"the network is partitioned from {InSeconds(from)} to {InSeconds(to)}" : "there is no partition";
        var delay = MeanDelay == TimeSpan.Zero ? $"{FixedDelay.TotalMilliseconds} ms" : $"{MeanDelay.TotalMilliseconds} ms on average";
        return $"seed {Seed}: Ann writes to {Writer} {writes}; {cut}; a message takes {delay}, {Chances.Lost * 100}% are lost and {Chances.Twice * 100}% are duplicated; "
            + (Watch is null ? $"{Reader} is read only at the end" : $"Bob reads from {Reader} continuously");
    }

    public static string InSeconds(TimeSpan time) => $"{time.TotalSeconds:0.###} s";

    /// <summary>
    /// Two without loss to think about, then many with everything, then some in which the confirmation of a write may come
    /// while the next one to the same key is lost, and finally those in which values fall or repeat.
    /// </summary>
    public static IEnumerable<CatchUpWorld> All()
    {
        yield return new CatchUpWorld(1, Plan(1, 3, keys: 1, apart: 1000)) { Cut = Seconds(0.5, 30), Watch = TimeSpan.FromMilliseconds(100) };
        yield return new CatchUpWorld(2, Plan(2, 3, keys: 1, apart: 1000)) { Cut = Seconds(0.5, 150) };
        int[] delays = [50, 5, 300, 1000];
        for (ulong seed = 3; seed < 15; seed++)
        {
            var random = new RandomStream(seed, "world");
            yield return new CatchUpWorld(seed, Plan(seed, 9, keys: 1 + (int)(seed % 3), apart: 20 + random.Next(400)))
            {
                Writer = seed % 5 == 4 ? "right" : "left",
                Cut = seed % 4 == 3 ? null : Seconds(random.Next(1000) / 1000.0, 2 + random.Next(30)),
                Chances = (0.2, 0.1),
                MeanDelay = TimeSpan.FromMilliseconds(delays[(seed - 3) % 4]),
                Watch = seed % 4 == 1 ? null : TimeSpan.FromMilliseconds(10),
            };
        }

        for (ulong seed = 15; seed < 27; seed++)
            yield return new CatchUpWorld(seed, Plan(seed, 2, keys: 1, apart: 5)) { Chances = (0.5, 0), MeanDelay = TimeSpan.FromMilliseconds(50) };

        yield return new CatchUpWorld(27, Script(("cart", "3 books"), ("cart", "2 books"), ("cart", "1 book")))
        {
            WhyMissing = "Your store loses a write when Ann removes a book. A value doesn't tell you which write is "
                + "newer, so number the writes and compare their versions.",
        };

        // The partition drops only the last write, and the first one's acknowledgment arrives after it.
        var repeated = new CatchUpWorld(28, Script(("cart", "1 book"), ("cart", "2 books"), ("cart", "1 book")))
        {
            Cut = Seconds(0.025, 0.035),
            FixedDelay = TimeSpan.FromMilliseconds(100),
            WhyMissing = "Your store loses a write whose value was written before. Two updates can have the same "
                + "value, so identify an update, and its acknowledgment, by its key and version.",
        };
        yield return repeated;
        yield return repeated with { Seed = 29, Writes = Script(("cart", "1 book"), ("gifts", "2 books"), ("wishes", "1 book")) };
    }

    private static PlannedWrite[] Script(params (string Key, string Value)[] writes) =>
        [.. writes.Select((write, i) => new PlannedWrite(TimeSpan.FromMilliseconds(10 * (i + 1)), write.Key, write.Value))];

    private static PlannedWrite[] Plan(ulong seed, int count, int keys, int apart)
    {
        var random = new RandomStream(seed, "writes");
        return [.. Enumerable.Range(1, count).Select(number => new PlannedWrite(
            TimeSpan.FromMilliseconds(10 + (apart * (number - 1))),
            random.Pick(AllKeys[..keys]),
            number == 1 ? "1 book" : $"{number} books"))];
    }

    private static (TimeSpan From, TimeSpan To) Seconds(double from, double to) => (TimeSpan.FromSeconds(from), TimeSpan.FromSeconds(to));
}

/// <summary>Something to be written.</summary>
/// <param name="At">When.</param>
/// <param name="Key">The key.</param>
/// <param name="Value">The value. It repeats only in a world that has no <see cref="CatchUpWorld.Watch"/>.</param>
internal readonly record struct PlannedWrite(TimeSpan At, string Key, string Value)
{
    public override string ToString() => $"{Key} = \"{Value}\"";
}
