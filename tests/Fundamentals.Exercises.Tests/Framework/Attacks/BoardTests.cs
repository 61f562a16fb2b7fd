using System.Text.Json.Nodes;
using Fundamentals.Charts;
using Fundamentals.Charts.Diagrams;
using Fundamentals.Controls;
using Fundamentals.Exercises.Attacks;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Attacks;

/// <summary>What an attack's picture shows, and where it can be clicked.</summary>
public sealed class BoardTests
{
    private static readonly Dictionary<string, Action<Simulation>> Designs = new()
    {
        ["outbox"] = PeriodicDesigns.Outbox,
        ["failover"] = PeriodicDesigns.Failover,
        ["lease"] = PeriodicDesigns.Lease,
        ["gossip"] = PeriodicDesigns.Gossip,
        ["retry loop"] = PeriodicDesigns.RetryLoop,
    };

    public static TheoryData<string> DesignNames => [.. Designs.Keys];

    [Theory]
    [MemberData(nameof(DesignNames))]
    public void PeriodicDesign_BeforeAndAfterACut_HasEveryServiceToCrashAndItsBeginning(string design)
    {
        var calm = new View(Designs[design]);

        var cut = calm.Click("", "Cut this link");

        var services = calm.Picture.Map!.Lines.Except(["Ann", "Bob"]);
        foreach (var service in services)
            Assert.Contains(calm.Spots, spot => TextOf(spot).StartsWith($"{service}, after", StringComparison.Ordinal));
        Assert.StartsWith(calm.Messages[0], cut.Messages[0]);
        Assert.DoesNotContain("Not shown", cut.Picture.AltText);
        Assert.InRange(cut.Messages.Length, 3, 40);
    }

    [Theory]
    [MemberData(nameof(DesignNames))]
    public void Handles_AtTheirLargest_CoverNeitherTextNorEachOther(string design)
    {
        var view = new View(Designs[design]).Click("", "Cut this link");

        var handles = view.Spots.Select(spot => spot["handle"]).OfType<JsonNode>()
            .Select(handle => (Center: new Spot((int)handle["x"]!, (int)handle["y"]!), Room: (int)handle["room"]! - 1))
            .ToList();

        Assert.True(handles.Count > view.Messages.Length / 2);
        foreach (var (center, room) in handles)
        {
            Assert.DoesNotContain(view.Picture.Map!.Marks, Geometry.Around(center, 2 * room, 2 * room).Meets);
            Assert.Single(handles, other => new Leg(center, other.Center).Length < room + other.Room);
        }
    }

    [Fact]
    public void RetryLoop_BehindACut_LabelsTheFirstFailureAndTheAttemptThatGetsThrough()
    {
        var view = new View(PeriodicDesigns.RetryLoop).Click("“stock?”", "Cut this link");

        var attempts = view.Messages.Where(message => message.Contains("stock?"));

        Assert.Equal([true, false], attempts.Select(attempt => attempt.Contains("(lost)")));
        Assert.Contains(view.Spots, spot => $"{spot["kind"]}" == "faint");
    }

    [Fact]
    public void Cut_AtAResponse_DropsThatResponseAndNotItsRequest()
    {
        var view = new View(PeriodicDesigns.Failover).Click("“OK” from primary", "Cut this link");

        Assert.EndsWith("health", view.Messages[0]);
        Assert.EndsWith("OK (lost)", view.Messages[1]);
        Assert.StartsWith("primary and standby are cut off", Assert.Single(view.Chips));
    }

    [Fact]
    public void Heartbeats_LostOneAfterAnother_EachHaveACrossAndTheirOwnChip()
    {
        var view = new View(PeriodicDesigns.Failover);

        for (var second = 1; second <= 5; second++)
            view = view.Click($"“health” from standby to primary, at {second},", "Lose");

        Assert.Equal(5, view.Messages.Count(message => message.Contains("health (lost)")));
        Assert.Equal(5, view.Chips.Distinct().Count());
        Assert.Contains("“health” no. 2 from standby to primary", view.Chips[1]);
    }

    [Fact]
    public void Crash_AfterARoutineStep_ShowsThatStep()
    {
        var crash = new Pick(Faults.FaultKind.Crash, "standby's “health” no. 20 to primary", "primary");

        var view = new View(PeriodicDesigns.Failover, picks: [crash.Token]);

        Assert.Contains("20 s standby → primary: health", view.Messages);
    }

    [Fact]
    public void HiddenMessages_AreNeitherDrawnNorOffered_UntilAFaultStrikesOne()
    {
        var options = new AttackOptions
        {
            Picture = new() { Hide = message => message.Body is "poll" or "none" },
        };
        var lostPoll = new View(PeriodicDesigns.Outbox).Click("“poll”", "Lose").Picks;

        var calm = new View(PeriodicDesigns.Outbox, options);
        var struck = new View(PeriodicDesigns.Outbox, options, lostPoll);

        Assert.DoesNotContain(calm.Spots, spot => TextOf(spot).Contains("“poll”") || TextOf(spot).Contains("“none”"));
        Assert.Contains(calm.Messages, message => message.Contains("Publish"));
        Assert.EndsWith("poll (lost)", Assert.Single(struck.Messages, message => message.Contains("poll")));
    }

    [Fact]
    public void Chip_OfADesignThatFailsWithoutAFault_DoesNotDenyItsMessage()
    {
        var picks = new View(PeriodicDesigns.Failover).Click("“health”", "Lose").Picks;
        static void Faulty(Simulation sim)
        {
            sim.Eventually("pigs fly", () => false);
            PeriodicDesigns.Failover(sim);
        }

        Assert.StartsWith("Not applied: the loss of “health”", Assert.Single(new View(Faulty, picks: picks).Chips));
    }

    [Fact]
    public void Chip_OfAResponseThatOnlyARetryGets_SaysThatItMeansTheFirstAttempt()
    {
        var view = new View(PeriodicDesigns.RetryLoop).Click("from Frankfurt", "Lose").Click("“stock?”", "Lose");

        Assert.Matches("^Not in this run.*first attempt", view.Chips[0]);
    }

    [Fact]
    public void Spots_OfAMap_NameTheirLinkOrService_AndHaveAPlaceOnAPhone()
    {
        static void Pay(Simulation sim)
        {
            sim.AddDurableService("Bank", bank => bank.Map("charge", () => "receipt"));
            sim.AddUser("Shop", shop => shop.Call<string>("Bank", "charge"));
            sim.Never("pigs fly", () => false);
            sim.RunFor(10.Seconds);
        }

        var view = new View(Pay, new() { Picture = new() { OpensOnMap = true, Order = ["Shop", "Bank"] } });

        Assert.Equal(["Shop ↔ Bank", "Crash Bank"], view.Spots.Select(spot => $"{spot["group"]}").Distinct());
        Assert.All(view.Spots, spot => Assert.InRange((int)spot["onNarrowMap"]!["box"]![0]!, 0, 390));
    }

    private static string TextOf(JsonNode node) => $"{node["text"]}";

    private sealed class View
    {
        private readonly Game _game;
        private readonly JsonObject _board;

        public View(Action<Simulation> scenario, AttackOptions? options = null, string[]? picks = null)
            : this(new Game(scenario, "Scenario", options ?? new()), picks ?? [])
        {
        }

        private View(Game game, string[] picks)
        {
            var panel = new ControlPanel(new Dictionary<string, string>());
            _game = game;
            Picks = picks;
            Picture = game.Show(panel, new AttackInput(picks));
            _board = panel.Attack!.Board!;
        }

        public string[] Picks { get; }

        public Diagram Picture { get; }

        public IEnumerable<JsonNode> Spots => _board["spots"]!.AsArray()!;

        public string[] Chips => [.. _board["chips"]!.AsArray().Select(chip => TextOf(chip!))];

        /// <summary>Gets the labeled messages, as the text alternative lists them.</summary>
        public string[] Messages => Picture.AltText.Split("\nMessages: ")[1].Split('\n')[0].TrimEnd('.').Split("; ");

        public View Click(string spot, string action)
        {
            var offers = Spots.Where(one => TextOf(one).Contains(spot)).SelectMany(one => one["offers"]!.AsArray());
            return new(_game, [.. Picks, $"{offers.First(offer => TextOf(offer!).Contains(action))!["pick"]}"]);
        }
    }
}
