using System.Xml.Linq;
using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Charts.Tests.Diagrams;

public sealed class StoryTests
{
    private const string Outcome = "Ann saves, and Bob reads nothing";

    private static readonly Story Stale = new Story(Outcome, "Bob misses the cart")
        .Then("Paris → Tokyo: * (cut off)", "The copy is dropped.")
        .Harm("Tokyo → Bob: nothing", "Tokyo can't know.", "Bob asks");

    [Theory]
    [InlineData(10)]
    [InlineData(15)]
    public void Story_ThatTheRunBearsOut_IsToldWhateverTheTiming(int latencyMs)
    {
        var sim = Run(sim => sim.Faults.Isolate("Tokyo"), latencyMs);

        Assert.All(Draw(sim, new Story("Something else"), Stale), diagram =>
        {
            Assert.StartsWith("Bob misses the cart", diagram.AltText);
            Assert.Matches("(?s)The copy is dropped.*Tokyo can't know", diagram.AltText);
            Assert.Contains("Invariant broken: Bob misses a write", diagram.AltText);
            Assert.Null(Untold(diagram));
        });
    }

    [Fact]
    public void Story_WithTheSameOutcomeForAnotherReason_GivesWayToTheFacts() =>
        Assert.All(Draw(Run(sim => sim.Faults.Hold("Paris", "Tokyo")), Stale), diagram =>
        {
            Assert.Contains("Bob misses a write", diagram.AltText);
            Assert.DoesNotContain("misses the cart", diagram.AltText);
            Assert.DoesNotContain("can't know", diagram.AltText);
            Assert.Contains("(cut off)", Untold(diagram));
        });

    [Fact]
    public void Story_WithAnotherOutcome_GivesWayToTheFacts() =>
        Assert.All(Draw(Run(sim => sim.Faults.Crash("Tokyo")), new Story(Outcome).Then("Ann saves", "Told.")), diagram =>
        {
            Assert.StartsWith("Ann saves, and Bob times out", diagram.AltText);
            Assert.DoesNotContain("Told.", diagram.AltText);
            Assert.Contains("Invariant holds", diagram.AltText);
        });

    [Theory]
    [InlineData(true, "Start", "Tokyo crashes", "Paris holds cart = <b>", "Ann saves", "End")]
    [InlineData(true, "Bob → Tokyo: read cart (receiver is down)", "Bob gives up on Tokyo", "End of: Tokyo crashes")]
    [InlineData(false, "Ann saves", "Paris holds cart = <b>")]
    [InlineData(false, "Ann saves", "Ann saves")]
    [InlineData(false, "* save?")]
    public void Quotes_MustAllHappenInOrder(bool isTold, params string[] quotes)
    {
        var sim = Run(sim => sim.At(900.Milliseconds, sim.Faults.Crash("Tokyo").Dispose));
        var story = quotes.Aggregate(new Story("Ann saves*"), (story, quote) => story.Then(quote));

        Assert.All(Draw(sim, story), diagram => Assert.Equal(isTold, Untold(diagram) is null));
    }

    [Fact]
    public void Lifelines_KeepEachSideOfAPartitionTogether() => Assert.Contains(
        "Lifelines of Ann, Paris, Bob, Tokyo and Oslo", Lifelines.Of(Run(sim => sim.Faults.Isolate("Oslo"))).AltText);

    [Theory]
    [InlineData("Ann → Paris: Order(7)")]
    [InlineData("Ann → Paris: Order { Id = 7 }")]
    public void Quote_OfARecord_MayUseItsLabelOrItsFullText(string quote)
    {
        var sim = Run(sim => sim.At(TimeSpan.Zero, () => sim.Clients[0].Send("Paris", new Order(7))));

        Assert.All(Draw(sim, new Story("*").Then(quote)), diagram => Assert.Null(Untold(diagram)));
    }

    private static string? Untold(Diagram diagram) => (string?)XElement.Parse(diagram.Svg).Attribute("data-untold");

    private static Diagram[] Draw(Simulation sim, params Story[] stories) =>
        [Lifelines.Of(sim, new() { Stories = stories }), Storyboard.WithStories(sim.Trace, sim.Outcome, stories)];

    private static Simulation Run(Action<Simulation> addFaults, int latencyMs = 10)
    {
        var sim = new Simulation(seed: 1, latencyMs.Milliseconds, timeout: 300.Milliseconds);
        var quorums = new QuorumOptions { ReadQuorum = 1, WriteQuorum = 1 };
        var store = new ReplicatedStore(sim, ["Paris", "Oslo", "Tokyo"], peers => new QuorumReplica(peers, quorums));
        store.AddClient("Ann", "Paris", TimeSpan.Zero, async app =>
        {
            await app.Write("cart", "<b>");
            return "saves";
        });
        var bob = store.AddClient(
            "Bob", "Tokyo", 100.Milliseconds, async app => $"reads {await app.Read("cart") ?? "nothing"}");
        sim.Never("Bob misses a write", () => bob.Result == "reads nothing");
        addFaults(sim);
        sim.RunFor(1.Seconds);
        return sim;
    }

    private sealed record Order(int Id);
}
