using Fundamentals.Replication;
using Fundamentals.Simulator;
using static Fundamentals.Charts.Tests.Diagrams.Runs;

namespace Fundamentals.Charts.Tests.Diagrams;

/// <summary>What diagrams choose to show when they get no options.</summary>
public sealed class DefaultPictureTests
{
    [Fact]
    public void Lifelines_OfGossipIntoAPartition_ShowTheLostNewsHoweverLongItRepeats()
    {
        var (brief, lengthy) = (Draw(2.Seconds), Draw(20.Seconds));

        Assert.Contains("never reaches b", lengthy.Prose);
        Assert.Contains("left out", lengthy.Prose);
        Assert.Equal(brief.Lines(LayoutTests.Thin, "1").Count, lengthy.Lines(LayoutTests.Thin, "1").Count);

        static SvgLayout Draw(TimeSpan duration)
        {
            var sim = new Simulation(seed: 1);
            sim.RecordState();
            var store = new ReplicatedStore(sim, ["a", "b"], peers => new AvailableReplica(peers));
            store.AddClient("ann", "a", ann => ann.Write("cart", "tea"));
            sim.Faults.Isolate("b");
            sim.RunFor(duration);
            return new(Lifelines.Of(sim.Trace, "Gossip"));
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Lifelines_OfALostRequest_TellOfItOnlyIfTheClientWaited(bool waitsForBoth)
    {
        var sim = TwoReplicas();
        sim.AddClient("ann", async ann =>
        {
            Task[] calls = [ann.Call("left", new Read()), ann.Call("right", new Read())];
            await Task.WhenAny(waitsForBoth ? [Task.WhenAll(calls)] : calls);
            ann.Note("goes on");
        });
        sim.Faults.Partition("ann", "right");
        sim.RunUntilIdle();

        var prose = new SvgLayout(Lifelines.Of(sim.Trace, "Two reads")).Prose;

        Assert.Equal(waitsForBoth, prose.Contains("never reaches", StringComparison.Ordinal));
        Assert.Equal(waitsForBoth, prose.Contains("times out", StringComparison.Ordinal));
    }

    [Fact]
    public void Lifelines_OfManyWritesWithTheSameResponse_ShowEachResponse()
    {
        var sim = TwoReplicas();
        sim.AddClient("ann", async ann =>
        {
            for (var i = 0; i < 8; i++)
                await ann.Call("left", new Write($"{i}"));
        });
        sim.RunUntilIdle();

        Assert.Equal(8, Lifelines.Of(sim.Trace, "Writes").AltText.Split("left → ann").Length - 1);
    }

    [Fact]
    public void Lifelines_OfACopyThatIsLostAtOnce_TellOfItsWriteFirst()
    {
        var sim = TwoReplicas();
        sim.Faults.Isolate("right");
        sim.AddClient("ann", ann => ann.Call("left", new Write("tea")));
        sim.RunUntilIdle();

        Assert.Matches("(?s)stores “tea”.*never reaches right", Lifelines.Of(sim.Trace, "A write").AltText);
    }

    [Fact]
    public void Storyboard_WithoutMoments_ShowsEachClientsResultAndANodeThatNeverStarted()
    {
        var sim = TwoReplicas();
        sim.Faults.Crash("right");
        sim.AddClient("ann", async ann =>
        {
            ann.Note("begins");
            await ann.Call("left", new Write("tea"));
            ann.Note("has saved");
        });
        sim.RunUntilIdle();

        var text = Storyboard.Of(sim.Trace, "A write").AltText;

        Assert.Matches("(?s)At the start.*right: .*ann has saved", text);
        Assert.DoesNotContain("begins", text);
    }
}
