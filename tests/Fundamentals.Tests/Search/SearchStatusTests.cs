using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults.Search;

public sealed class SearchStatusTests
{
    private static readonly NemesisOptions Faults = new();

    [Fact]
    public void Run_ThatPasses_CountsEachRunAndThenClearsTheLine()
    {
        var texts = StatusLine.Record(() => FaultSearch.Run(Idle, Faults, seeds: 3));

        Assert.Equal(["Survived 1 run so far", "Survived 2 runs so far", "Survived 3 runs so far", null], texts);
    }

    [Fact]
    public void Run_ThatFails_TakesTheCountAwayBeforeItShrinks()
    {
        var texts = StatusLine.Record(() => FaultSearch.Run(FailAtTheThirdSeed, Faults));

        Assert.Equal([.. StatusLine.CountTo(2), null], texts[..3]);
        Assert.Equal(["Shrinking a failure"], texts[3..^1].Distinct());
        Assert.Null(texts[^1]);

        static string? FailAtTheThirdSeed(Simulation sim)
        {
            Idle(sim);
            return sim.Seed == 3 ? "unlucky" : null;
        }
    }

    [Fact]
    public void Run_ThatIsCanceled_ClearsTheLine()
    {
        using var cancellation = new CancellationTokenSource();

        var texts = StatusLine.Record(() => Assert.Throws<OperationCanceledException>(
            () => FaultSearch.Run(CancelAtTheSecondSeed, Faults, cancellationToken: cancellation.Token)));

        Assert.Equal([.. StatusLine.CountTo(2), null], texts);

        void CancelAtTheSecondSeed(Simulation sim)
        {
            Idle(sim);
            if (sim.Seed == 2)
                cancellation.Cancel();
        }
    }

    private static void Idle(Simulation sim)
    {
        sim.AddService("left", app => app.Every(1.Seconds, () => { }));
        sim.AddService("right", _ => { });
        sim.RunFor(3.Seconds);
    }
}
