using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Simulator;

public sealed class DeterminismTests
{
    [Fact]
    public void Run_ManySeedsTwice_TracesAreIdentical()
    {
        var kinds = new HashSet<FaultKind>();
        var events = 0L;
        for (var seed = 1UL; seed <= (ulong)Sweep.Of(1000); seed++)
        {
            var (first, second) = (ChattyWorld.Run(seed).Trace, ChattyWorld.Run(seed).Trace);
            Assert.True(TraceComparison.FirstDifference(first, second) is null, $"Seed {seed}, {TraceComparison.FirstDifference(first, second)}");
            kinds.UnionWith(first.Events.Select(happened => happened.Detail).OfType<FaultChange>().Select(change => change.Fault.Kind));
            events += first.Events.Count;
        }

        Assert.Equal(new NemesisOptions().Kinds, kinds.Order());
        Assert.InRange(events, Sweep.Of(500_000), long.MaxValue);
    }

    [Theory]
    [InlineData(7, 7UL)]
    [InlineData(-1, ulong.MaxValue)]
    public void Seed_InAnIntVariable_IsTheSameAsItsUnsignedForm(int seed, ulong unsignedSeed)
    {
        string[] nodes = ["a", "b"];

        Assert.Equal(unsignedSeed, new Simulation(seed).Seed);
        Assert.Equal(unsignedSeed, new Simulation(seed, latency: 1.Milliseconds, timeout: 1.Seconds).Seed);
        Assert.Equal(new RandomStream(unsignedSeed, "x").NextUInt64(), new RandomStream(seed, "x").NextUInt64());
        Assert.Equal(Nemesis.Generate(unsignedSeed, nodes).Faults, Nemesis.Generate(seed, nodes).Faults);
    }

    [Fact]
    public void Fingerprint_FirstSeeds_AreTheCommittedOnes() =>
        Assert.Equal(["db48383648150670", "124a295f0e515f1a", "ef436068174575dc"], ChattyWorld.Fingerprints(3));

    [Fact]
    public async Task Fingerprint_OfAnotherProcess_IsTheSame()
    {
        var file = Path.GetTempFileName();
        try
        {
            var theirs = await ChattyWorld.FingerprintsOfAnotherProcess(file);

            Assert.Equal(ChattyWorld.Compared, theirs.Length);
            Assert.Equal(ChattyWorld.Fingerprints(ChattyWorld.Compared), theirs);
        }
        finally
        {
            File.Delete(file);
        }
    }

    [Fact]
    public void Fingerprint_DifferentSeeds_Differ() => Assert.Equal(100, ChattyWorld.Fingerprints(100).Distinct().Count());

    [Fact]
    public void FirstDifference_OneNoteDiffers_IsFound()
    {
        var difference = TraceComparison.FirstDifference(Noting("one", "two", "three"), Noting("one", "TWO", "three"));

        Assert.NotNull(difference);
        Assert.Equal((1, "two", "TWO"), (difference.Index, difference.First!.Value.Detail, difference.Second!.Value.Detail));
        Assert.Null(TraceComparison.FirstDifference(Noting("one", "two"), Noting("one", "two")));
    }

    [Fact]
    public void FirstDifference_OneIsLonger_IsItsFirstEventMore()
    {
        var difference = TraceComparison.FirstDifference(Noting("one"), Noting("one", "two"));

        Assert.Equal(1, difference!.Index);
        Assert.Null(difference.First);
        Assert.Contains("(the trace has ended)", difference.ToString());
    }

    private static Trace Noting(params string[] notes)
    {
        var simulation = new Simulation(1);
        simulation.AddNode("a", new Listener(node => Array.ForEach(notes, node.Note)));
        simulation.RunUntilIdle();
        return simulation.Trace;
    }
}
