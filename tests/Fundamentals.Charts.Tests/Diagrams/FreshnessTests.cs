using System.Globalization;
using System.Text.RegularExpressions;
using Fundamentals.Faults;
using Fundamentals.Histories;
using Fundamentals.Networking;
using Fundamentals.Replication;
using Fundamentals.Simulator;
using static Fundamentals.Charts.Tests.Diagrams.Runs;

namespace Fundamentals.Charts.Tests.Diagrams;

/// <summary>What a diagram calls out of date, against oracles that know the stores' own versions and histories.</summary>
public sealed partial class FreshnessTests
{
    private const string StaleRead = "which is out of date.";

    private static readonly string[] Five = ["a", "b", "c", "d", "e"];
    private static readonly string[] Keys = ["x", "y"];

    [Fact]
    public void Stripes_OfShardedQuorumsWithRivalWritersAndDeletes_AreOnlyOnOwnersWithAnOlderVersion()
    {
        var stripes = 0;
        for (var seed = 1UL; seed <= (ulong)Sweep.Of(600); seed++)
        {
            var (sim, store) = CreateStore(seed, Five,
                peers => new QuorumReplica(peers, new() { ReadQuorum = 1, WriteQuorum = 1 }));
            foreach (var name in (string[])["ann", "bob"])
                store.AddClient(name, Five[name == "ann" ? 0 : 4],
                    client => UseAsync(client, sim.Random(name), requests: 3, mayDelete: true));

            var truth = RunAndWatch(sim, store, (node, key) =>
            {
                var versions = Five.Where(owner => store[owner].Owns(key))
                    .Select(owner => ((QuorumReplica)store[owner]).Versions.GetValueOrDefault(key))
                    .OfType<Versioned>().ToList();
                return versions.Count > 0
                    && versions.Aggregate((one, other) => one.Merge(other)).Text != store[node].Contents.GetValueOrDefault(key);
            });

            var striped = StripesOf(Lifelines.Of(sim.Trace, "A run"), out _);
            Assert.True(striped.IsSubsetOf(truth), $"Seed {seed}: {string.Join(", ", striped.Except(truth).Take(3))}");
            stripes += striped.Count;
        }

        Assert.NotEqual(0, stripes);
    }

    [Theory]
    [InlineData("available")]
    [InlineData("causal")]
    [InlineData("majority")]
    [InlineData("primary")]
    [InlineData("quorum")]
    public void StripesAndStaleReads_OfOneClientsNumberedWrites_AreExactlyWhereANumberIsBehind(string kind)
    {
        var stripes = 0;
        for (var seed = 1UL; seed <= (ulong)Sweep.Of(150); seed++)
        {
            var (sim, store) = CreateStore(seed, kind == "quorum" ? Five : Five[..3], peers => kind switch
            {
                "available" => new AvailableReplica(peers),
                "causal" => new CausalReplica(peers),
                "majority" => new MajorityReplica(peers),
                "primary" => new PrimaryReplica(peers, "a"),
                _ => new QuorumReplica(peers, new() { ReadQuorum = 1, WriteQuorum = 1 }),
            });
            var hasStaleRead = false;
            store.AddClient("ann", "a",
                ann => UseAsync(ann, sim.Random("ann"), requests: 4, mayDelete: false, () => hasStaleRead = true));

            var truth = RunAndWatch(sim, store,
                (node, key) => NumberAt(node, key) < store.Replicas.Max(other => NumberAt(other, key)));

            var diagram = Lifelines.Of(sim.Trace, "A run");
            var striped = StripesOf(diagram, out var shown);
            truth.RemoveWhere(stale => !shown(stale.Ms));
            Assert.True(truth.IsSubsetOf(striped), $"Seed {seed} misses {string.Join(", ", truth.Except(striped).Take(3))}");
            Assert.True(striped.IsSubsetOf(truth), $"Seed {seed} adds {string.Join(", ", striped.Except(truth).Take(3))}");
            Assert.True(hasStaleRead == diagram.AltText.Contains(StaleRead), $"Seed {seed}: {diagram}");
            stripes += striped.Count;

            int NumberAt(string node, string key) =>
                int.Parse(store[node].Contents.GetValueOrDefault(key, "0"), CultureInfo.InvariantCulture);
        }

        Assert.NotEqual(0, stripes);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Stripes_AfterALateCopyOverwritesANewerValue_MarkTheOldValue(bool isDuplicate)
    {
        var sim = TwoReplicas();
        sim.Faults.Begin(isDuplicate
            ? Fault.DuplicateMessage("left", "right", 50.Milliseconds)
            : Fault.DelayMessage("left", "right", 50.Milliseconds));
        sim.AddClient("ann", async ann =>
        {
            await ann.Call("left", new Write("tea"));
            await ann.Call("left", new Write("coffee"));
            await ann.Delay(50.Milliseconds);
            await ann.Call("right", new Read());
        });
        sim.RunUntilIdle();

        Assert.Matches(@"right holds: .*coffee from \d+ ms; tea from \d+ ms \(out of date", Lifelines.Of(sim).AltText);
    }

    [Fact]
    public void Claims_AboutTwoKeysOnTheirOwnersWithoutFaults_AreNone()
    {
        var sim = new Simulation(seed: 1);
        sim.RecordState();
        new ReplicatedStore(sim, Five, peers => new QuorumReplica(peers, new() { ReadQuorum = 1, WriteQuorum = 3 }))
            .AddClient("ann", "b", async ann =>
            {
                await ann.Write("cart", "tea");
                await ann.Write("name", "Ann");
                await ann.Read("cart");
            });
        sim.RunUntilIdle();

        var text = Lifelines.Of(sim.Trace, "Two keys").AltText;

        Assert.DoesNotContain(StaleRead, text);
        Assert.DoesNotContain(", but ", text);
    }

    [Theory]
    [InlineData("new", "left holds “new”, but right holds “old”")]
    [InlineData(null, "left holds nothing, but right holds “old”")]
    public void Claims_AboutABackupThatMissesAWriteOrADelete_IgnoreItsRoleAndFindTheValueInARecord(
        string? next, string difference)
    {
        var sim = TwoReplicas(hasRoles: true);
        sim.AddClient("ann", async ann =>
        {
            await ann.Call("left", new Write("old"));
            await ann.Delay(50.Milliseconds);
            sim.Faults.Isolate("right");
            await ann.Call("left", new Write(next));
            await ann.Call("right", new Read(InRecord: true));
        });

        sim.RunFor(60.Milliseconds);
        Assert.DoesNotContain(", but ", Lifelines.Of(sim.Trace, "In step").AltText);
        sim.Run();

        var text = Lifelines.Of(sim.Trace, "Behind").AltText;
        Assert.Contains($"“Found(old)”, {StaleRead}", text);
        Assert.Contains(difference, text);
    }

    [GeneratedRegex(@"from (?<from>[\d,]+) ms(?: \(out of date from (?<stale>[\d,]+) ms(?: to (?<fresh>[\d,]+) ms|(?<fresh>))\))*(?:; |\.$)",
        RegexOptions.None, 1000)]
    private static partial Regex Bar { get; }

    // Everything happens at whole milliseconds, so that the diagram's times are exact.
    private static (Simulation, ReplicatedStore) CreateStore(ulong seed, string[] names, Func<Peers, IReplica> create)
    {
        var sim = new Simulation(seed);
        sim.RecordState();
        var (store, random) = (new ReplicatedStore(sim, names, create), sim.Random("test"));
        foreach (var from in names)
        {
            foreach (var to in names.Except([from]))
                sim.Network.Link(from, to).Options = new LinkOptions { Latency = (1 + random.Next(30)).Milliseconds };
        }

        var fault = random.Chance(0.5) ? Fault.Isolate(random.Pick(names[1..])) : Fault.Crash(random.Pick(names[1..]));
        new FaultSchedule(new ScheduledFault(fault, random.Next(100).Milliseconds, random.Next(300).Milliseconds))
            .Install(sim);
        return (sim, store);
    }

    /// <summary>Writes 1, 2, 3 and so on, reads each key back from any replica, and reports a read that is behind.</summary>
    private static async Task UseAsync(
        StoreClient client, RandomStream random, int requests, bool mayDelete, Action? onBehind = null)
    {
        var home = client.Replica;
        try
        {
            for (var number = 1; number <= requests; number++)
            {
                var (key, value) = (random.Pick(Keys), mayDelete ? $"{client.Name}{number}" : $"{number}");
                client.Replica = home;
                await client.Delay(random.Next(40).Milliseconds);
                await (mayDelete && random.Chance(0.3) ? client.Delete(key) : client.Write(key, value));
                client.Replica = random.Pick(Five[..3]);
                if (await client.Read(key) != value)
                    onBehind?.Invoke();
            }
        }
        catch (Exception error) when (error is TimeoutException or UnavailableException)
        {
            // After a write with an unknown outcome, the oracle wouldn't know what to expect.
        }
    }

    private static HashSet<(string Node, int Ms)> RunAndWatch(
        Simulation sim, ReplicatedStore store, Func<string, string, bool> isBehind)
    {
        HashSet<(string, int)> truth = [];
        List<string> behind = [];
        for (var ms = 0; ms < 700; ms++)
        {
            var before = sim.EventCount;
            sim.RunUntil(ms.Milliseconds);
            if (sim.EventCount > before)
                behind = [.. store.Replicas.Where(node => Keys.Any(key => store[node].Owns(key) && isBehind(node, key)))];
            truth.UnionWith(behind.Select(node => (node, ms)));
        }

        return truth;
    }

    /// <summary>Reads the striped milliseconds from the text alternative, up to the last bar's start on any line.</summary>
    private static HashSet<(string Node, int Ms)> StripesOf(Diagram diagram, out Func<int, bool> shown)
    {
        var lines = diagram.AltText.Split('\n').Where(line => line.IndexOf(" holds: ", StringComparison.Ordinal) == 1)
            .ToDictionary(line => line[..1], line => Bar.Matches(line).ToList());
        var end = lines.Values.Max(bars => Ms(bars[^1].Groups["from"]));
        var start = lines.Values.Max(bars => Ms(bars[0].Groups["from"]));
        shown = ms => ms >= start && ms <= end;
        return
        [
            .. from line in lines
               from bar in line.Value.Index()
               from stale in bar.Item.Groups["stale"].Captures.Zip(bar.Item.Groups["fresh"].Captures)
               let to = stale.Second.Length > 0 ? Ms(stale.Second)
                   : bar.Index + 1 < line.Value.Count ? Ms(line.Value[bar.Index + 1].Groups["from"]) : end + 1
               from ms in Enumerable.Range(Ms(stale.First), Math.Max(0, to - Ms(stale.First)))
               where ms >= start && ms <= end
               select (line.Key, ms),
        ];

        static int Ms(Capture time) => int.Parse(time.Value, NumberStyles.AllowThousands, CultureInfo.InvariantCulture);
    }
}
