using Fundamentals.Charts.Diagrams;
using Fundamentals.Faults;
using Fundamentals.Networking;
using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Charts.Tests.Diagrams.Maps;

public sealed class MapTests
{
    private const int Seeds = 150;

    private static readonly LifelineOptions OnMap = new() { OpensOnMap = true };

    [Fact]
    public void EveryBox_AgreesWithTheTraceAtEveryBeat()
    {
        foreach (var (seed, sim, diagram) in SeededMaps())
        {
            foreach (var map in EveryBeatOf(diagram))
            {
                foreach (var node in sim.Trace.Nodes)
                {
                    var held = sim.Trace.States.Last(change => change.Node == node && change.At <= map.Time);
                    var isDown = sim.Faults.Schedule.Faults.Any(each =>
                        each.Fault == Fault.Crash(node) && each.At <= map.Time && !(each.At + each.For <= map.Time));
                    var shown = map[node].Texts;
                    Assert.True(shown[1] == held.State.Value, $"Seed {seed}: {node} shows {shown[1]} at {map.Time}.");
                    Assert.True(shown.Contains("down") == isDown, $"Seed {seed}: {node} at {map.Time}.");
                }
            }
        }
    }

    [Fact]
    public void EveryArrow_IsAMessageAsItWasAtThatMoment()
    {
        foreach (var (seed, sim, diagram) in SeededMaps())
        {
            var map = new ShownMap(diagram);
            var flights = Flights.Of(sim.Trace).Where(flight => flight.Sent.At <= map.Time).ToList();
            var labels = map.Tiles.Skip(sim.Trace.Names.Count).ToList();

            Assert.True(flights.Count == map.Arrows.Count, $"Seed {seed}: {flights.Count} messages were sent.");
            foreach (var (flight, arrow, label) in flights.Zip(map.Arrows, labels))
            {
                var context = $"Seed {seed}: {flight.Message} has the label {string.Join(", ", label.Texts)}.";
                var hasEnded = flight.End?.At <= map.Time;
                var isLost = hasEnded && flight.Dropped is { Reason: not DropReason.Late };
                Assert.True(label.Texts[0] == $"{flight.Message.Body}" && arrow.Crosses(label.Box.Grow(2)), context);
                Assert.True(label.Texts.Contains("on its way") != hasEnded, context);
                Assert.True(label.Texts.Exists(text => text is "lost" or "cut off") == isLost, context);
                Assert.True(arrow.Crosses(map[flight.Message.From].Box.Grow(4)), context);
                Assert.True(arrow.Crosses(map[flight.Message.To].Box.Grow(15)) || !hasEnded || isLost, context);
            }
        }
    }

    [Fact]
    public void NoLabel_CoversAnotherOrABoxAtAnyBeat()
    {
        var beats = SeededMaps().SelectMany(run => EveryBeatOf(run.Diagram), (run, map) => (run.Seed, map.Tiles));
        foreach (var (seed, tiles) in beats)
        {
            foreach (var (index, tile) in tiles.Index())
            {
                Assert.True(tile.Box is { Left: >= 0, Right: <= Canvas.UsualWidth }, $"Seed {seed}: {tile.Texts[0]}");
                var covered = tiles.Skip(index + 1).Where(other => other.Box.Meets(tile.Box)).Select(other => other.Texts[0]);
                Assert.True(!covered.Any(), $"Seed {seed}: {tile.Texts[0]} covers {covered.FirstOrDefault()}.");
            }
        }
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public void OnAPhone_EveryBeatHasTheSameBoxesAndLabels_InsideItsWidthAndApart()
    {
        var maps = SeededMaps().FindAll(run => run.Diagram.MapLayout!.Narrow is not null);

        Assert.InRange(maps.Count, Seeds * 85 / 100, Seeds);
        foreach (var (seed, _, diagram) in maps)
        {
            for (var beat = 0; beat < ShownMap.BeatsOf(diagram).Count; beat++)
            {
                var phone = new ShownMap(diagram, beat, onPhone: true);
                var tiles = phone.Tiles;
                Assert.Equal(WordsOf(new(diagram, beat)), WordsOf(phone));
                Assert.True(tiles.TrueForAll(tile => tile.Box is { Left: >= 0, Right: <= 390 }), $"Seed {seed}");
                Assert.All(tiles, tile => Assert.Single(tiles, other => other.Box.Meets(tile.Box)));
            }
        }

        // A sentence starts with its number.
        static IEnumerable<string> WordsOf(ShownMap map) =>
            map.Tiles.Where(tile => !char.IsDigit(tile.Texts[0][0])).Select(tile => string.Join(' ', tile.Texts));
    }

    [Fact]
    public void OnAPhone_TheCirclesOfAQuorumWrite_AreAFingerApart()
    {
        var map = Lifelines.Of(Run(Shop(["Paris", "Oslo", "Tokyo"], quorum: 3)), OnMap).MapLayout!.Narrow!;

        var circles = map.Arrows.ConvertAll(arrow => arrow.Handle);

        Assert.Equal(8, circles.Count);
        Assert.All(circles, circle => Assert.Single(circles, other => new Leg(circle, other).Length < 28));
    }

    [Fact]
    public void NodeWithoutAPlace_MovesNobodyElse()
    {
        MapPlace[] corners = [new("Ann", 0, 0), new("Paris", 0, 1), new("Tokyo", 1, 1), new("Bob", 1, 0)];
        var options = OnMap with { Places = corners };

        var before = new ShownMap(Lifelines.Of(Run(Shop(["Paris", "Tokyo"], quorum: 1)), options));
        var after = new ShownMap(Lifelines.Of(Run(Shop(["Paris", "London", "Tokyo"], quorum: 1)), options));

        Assert.Equal("new", after["London"].Texts[1]);
        Assert.All(options.Places, at => Assert.Equal(before[at.Name].Box.Middle(), after[at.Name].Box.Middle()));
    }

    [Fact]
    public void LinkThroughABox_MovesOnlyOneBox_InsteadOfLosingTheMap()
    {
        MapPlace[] inARow = [new("Ann", 0, 0), new("Paris", 1, 0), new("Oslo", 2, 0), new("Bob", 2, 1)];
        var options = OnMap with { Places = inARow };
        var sim = Run(Shop(["Paris", "Oslo"], quorum: 2));

        var map = Lifelines.Of(sim, options).MapLayout;

        Assert.NotNull(map);
        Assert.Single(options.Places, given => map.Places.First(place => place.Name == given.Name) != given);
    }

    [Fact]
    public void SameSeed_GivesTheSameImage() =>
        Assert.Equal(Lifelines.Of(RandomShop(7), OnMap).Svg, Lifelines.Of(RandomShop(7), OnMap).Svg);

    [Fact]
    public void Caller_ShowsHowManyResponsesItHas_AndTheOthersComeAfterItsDecision()
    {
        var diagram = Lifelines.Of(Run(Shop(["Paris", "Oslo", "Tokyo"], quorum: 2)), OnMap);

        var footers = Enumerable.Range(0, ShownMap.BeatsOf(diagram).Count)
            .Select(beat => new ShownMap(diagram, beat)["Ann"].Texts[^1]);

        Assert.Equal(["has 0 of 3 OKs", "has 1 of 3 OKs", "after 2 of 3 OKs"], footers.Distinct());
        Assert.Single(new ShownMap(diagram).Texts, "after the decision");
    }

    [Fact]
    public void BrokenRule_StopsTheMapWhileTheLateMessageIsOnItsWay()
    {
        var sim = Shop(["Paris", "Oslo", "Tokyo"], quorum: 1);
        sim.Faults.Begin(Fault.DelayMessage("Ann", "Tokyo", 500.Milliseconds));

        var map = new ShownMap(Lifelines.Of(Run(sim), OnMap));

        Assert.Equal(["Tokyo", "old", "out of date"], map["Tokyo"].Texts);
        Assert.Equal(["Bob", "sees old"], map["Bob"].Texts);
        Assert.Single(map.Texts, "on its way");
        Assert.Equal(120.Milliseconds, map.Time);
    }

    [Fact]
    public void SearchsFailure_IsDrawnAsAMapFromItsTrace()
    {
        var search = FaultSearch.Run(sim => Run(AddShop(sim, ["Paris", "Oslo"], quorum: 1)));

        var map = new ShownMap(Lifelines.Of(search.Trace, "Bob misses the write", OnMap));

        Assert.Equal(["Bob", "sees old"], map["Bob"].Texts);
        Assert.Equal("old", map["Oslo"].Texts[1]);
    }

    [Fact]
    public void StaleResponse_FromANodeThatCatchesUpBeforeItArrives_OpensOnTheTimeline()
    {
        var sim = Shop(["Paris", "Oslo", "Tokyo"], quorum: 1);
        sim.Faults.Begin(Fault.DelayMessage("Ann", "Tokyo", 85.Milliseconds));

        var diagram = Lifelines.Of(Run(sim), OnMap);

        Assert.NotNull(sim.Violation);
        Assert.False(ShownMap.OpensOnMap(diagram));
    }

    [Fact]
    public void MapTime_StopsAtTheLastEventBeforeIt()
    {
        var sim = Run(Shop(["Paris", "Oslo", "Tokyo"], quorum: 2));

        var map = new ShownMap(Lifelines.Of(sim, OnMap with { MapTime = 15.Milliseconds }));

        Assert.Equal(10.Milliseconds, map.Time);
        Assert.Equal(["new", "old"], [map["Paris"].Texts[1], map["Oslo"].Texts[1]]);
    }

    [Theory]
    [InlineData(1, false, false)]
    [InlineData(1, true, true)]
    [InlineData(2, false, true)]
    [InlineData(8, true, false)]
    public void Tabs_NeedASmallRun_AndFourActorsOrTheAuthorsChoice(int replicas, bool opensOnMap, bool hasTabs)
    {
        var sim = Run(Shop([.. Enumerable.Range(1, replicas).Select(number => $"db {number}")], quorum: 1));

        var diagram = Lifelines.Of(sim, new() { OpensOnMap = opensOnMap });

        var other = ShownMap.OtherViewOf(diagram);
        Assert.Equal(hasTabs, other is not null);
        Assert.Equal(hasTabs && opensOnMap, ShownMap.OpensOnMap(diagram));
        Assert.Equal(hasTabs && !opensOnMap, other is not null && ShownMap.OpensOnMap(other));
    }

    [Fact]
    public void Places_HoldStillWhenTheRunChanges()
    {
        var options = OnMap with
        {
            Places = [new("Bob", 0, 2), new("Oslo", 1, 0), new("Paris", 1, 2), new("Ann", 2, 1), new("absent", 0, 0)],
        };
        var crashed = Shop(["Paris", "Oslo"], quorum: 2);
        crashed.Faults.Crash("Paris");

        var calm = new ShownMap(Lifelines.Of(Run(Shop(["Paris", "Oslo"], quorum: 2)), options));
        var faulty = new ShownMap(Lifelines.Of(Run(crashed), options));

        Assert.True(calm["Bob"].Box.Right < calm["Paris"].Box.Left && calm["Paris"].Box.Right < calm["Ann"].Box.Left);
        Assert.All(["Paris", "Oslo"], name => Assert.Equal(calm[name].Box.Middle(), faulty[name].Box.Middle()));
    }

    [Fact]
    public void PlaceThatIsNotANumber_IsRefused()
    {
        var options = OnMap with { Places = [new("Ann", double.NaN, 0)] };

        var error = Assert.Throws<ArgumentException>(() => Lifelines.Of(Run(Shop(["Paris"], quorum: 1)), options));

        Assert.Contains("'Ann'", error.Message);
    }

    [Fact]
    public void OddText_StaysTextInBothViews()
    {
        const string Name = "]]></svg><b>&";

        var diagram = Lifelines.Of(Run(Shop([Name, "Oslo"], quorum: 2)), OnMap);

        Assert.Contains(Name, new ShownMap(diagram).Texts);
        Assert.Contains(Name, new SvgLayout(ShownMap.OtherViewOf(diagram)!).Prose);
    }

    [Fact]
    public void LoopingSvg_OfATimeline_SaysWhatToSet()
    {
        var timeline = Lifelines.Of(Run(Shop(["Paris", "Oslo"], quorum: 2)));

        Assert.Contains("OpensOnMap", Assert.Throws<InvalidOperationException>(timeline.ToLoopingSvg).Message);
    }

    // The last one is the still picture.
    private static IEnumerable<ShownMap> EveryBeatOf(Diagram diagram) =>
        Enumerable.Range(0, ShownMap.BeatsOf(diagram).Count).Cast<int?>().Append(null)
            .Select(beat => new ShownMap(diagram, beat));

    private static List<(ulong Seed, Simulation Sim, Diagram Diagram)> SeededMaps()
    {
        var maps = Enumerable.Range(1, Seeds)
            .Select(seed => (Seed: (ulong)seed, Sim: RandomShop((ulong)seed)))
            .Select(run => (run.Seed, run.Sim, Diagram: Lifelines.Of(run.Sim, OnMap)))
            .Where(run => ShownMap.OpensOnMap(run.Diagram))
            .ToList();
        Assert.InRange(maps.Count, Seeds * 9 / 10, Seeds);
        return maps;
    }

    private static Simulation RandomShop(ulong seed)
    {
        var random = new Random((int)seed);
        string[] cities = ["Paris", "Washington DC", "Tokyo"];
        var replicas = cities[..random.Next(1, 4)];
        var sim = Shop(replicas, random.Next(1, replicas.Length + 1), bobStartsMs: random.Next(150));
        foreach (var replica in replicas.Where(_ => random.Next(2) == 0))
        {
            var (at, length) = (random.Next(60).Milliseconds, random.Next(1, 300).Milliseconds);
            ScheduledFault[] faults =
            [
                new(Fault.Crash(replica), at, length),
                new(Fault.Partition(["Ann"], [replica]), at, length),
                new(Fault.LoseMessage("Ann", replica), TimeSpan.Zero),
                new(Fault.DelayMessage("Ann", replica, length), TimeSpan.Zero),
                new(Fault.DelayMessage(replica, "Ann", length), TimeSpan.Zero),
            ];
            new FaultSchedule(faults[random.Next(faults.Length)]).Install(sim);
        }

        return Run(sim);
    }

    private static Simulation Shop(string[] replicas, int quorum, int bobStartsMs = 100) =>
        AddShop(new(seed: 1, latency: 10.Milliseconds, timeout: 200.Milliseconds), replicas, quorum, bobStartsMs);

    // Ann writes to every replica, each 10 ms farther away than the one before. Bob reads the last one.
    private static Simulation AddShop(Simulation sim, string[] replicas, int quorum, int bobStartsMs = 100)
    {
        var ann = sim.AddUser("Ann", async app =>
        {
            var pending = replicas.Select(replica => app.Call<string>(replica, "new")).ToList();
            for (var i = 0; i < quorum; i++)
            {
                var first = await Task.WhenAny(pending);
                pending.Remove(first);
                await first;
            }

            return "saves";
        });
        foreach (var (index, replica) in replicas.Index())
        {
            sim.AddDurableService(replica, Replica);
            sim.Network.Connect("Ann", replica, new() { Latency = (10 * (index + 1)).Milliseconds });
        }

        var bob = sim.AddUser("Bob", after: bobStartsMs.Milliseconds,
            async app => $"sees {await app.Call<string>(replicas[^1], "read")}");
        sim.Never("Bob misses the write", () => ann.Result == "saves" && bob.Result == "sees old");
        return sim;
    }

    private static void Replica(Simulator.Service db)
    {
        var held = "old";
        db.Map("new", () => { held = "new"; });
        db.Map("read", () => held);
        db.Show(() => NodeState.Replica(held));
    }

    private static Simulation Run(Simulation sim)
    {
        sim.RunFor(1.Seconds);
        return sim;
    }
}
