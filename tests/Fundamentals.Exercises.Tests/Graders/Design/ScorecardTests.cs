namespace Fundamentals.Exercises.Tests.Design;

public sealed class ScorecardTests
{
    [Fact]
    [Trait("Runs", "InCi")]
    public void References_OnEverySeed_NoneWinsOnAllFourMeasures()
    {
        for (var seed = 1UL; seed <= (ulong)Sweep.Of(30); seed++)
        {
            var oneRegion = Scorecard.Of(ShopDesign.OneRegion, seed);
            var raft = Scorecard.Of(ShopDesign.AllRaft, seed);
            var local = Scorecard.Of(ShopDesign.AllLocal, seed);

            Assert.Equal(0, raft.Violations);
            Assert.True(oneRegion.Violations > 0 && local.Violations > 0);
            Assert.True(oneRegion.Availability < raft.Availability && raft.Availability < local.Availability);
            Assert.True(local.P99 < oneRegion.P99 && oneRegion.P99 < raft.P99);
            Assert.True(oneRegion.Cost.Total < local.Cost.Total / 2);
            Assert.InRange(raft.Cost.Total / local.Cost.Total, 0.98, 1.02);

            // A notebook cell that runs one scorecard must stay quick in a browser.
            Assert.InRange(raft.AllRuns.Sum(run => run.EventCount), 0, 80_000);
        }
    }

    [Fact]
    public void Of_RequiredInvariantLeftOut_CountsTheSameViolationsAndSaysSo()
    {
        var design = ShopDesign.AllRaft with { Stock = ShopDesign.AllLocal.Stock };
        var honest = Scorecard.Of(design);

        var weakened = Scorecard.Of(design with { Stock = design.Stock with { Invariants = Never.LoseWrite | Never.LoseWriteInDisaster } });

        Assert.NotEqual(0, honest.Violations);
        Assert.Equal(honest.Violations, weakened.Violations);
        Assert.Contains("(Stock omits the required Oversell, checked anyway)", $"{weakened}");
        Assert.DoesNotContain("omits", $"{honest}");
    }

    [Fact]
    public void Of_OptionalInvariantStated_TurnsToleratedAnomaliesIntoViolations()
    {
        var design = ShopDesign.AllRaft with { Carts = ShopDesign.AllLocal.Carts };
        var tolerated = Scorecard.Of(design)[ShopService.Carts, ShopIncident.RegionLoss].Count(Never.LoseWriteInDisaster);

        var strict = Scorecard.Of(design with { Carts = design.Carts with { Invariants = Never.LoseWriteInDisaster } });

        Assert.NotEqual(0, tolerated);
        Assert.Equal(tolerated, strict.Violations);
    }

    [Fact]
    public void Compare_NameWithMarkup_StaysText() => Assert.Contains(
        ">&lt;b&gt;mine</td>",
        Scorecard.Compare(Scorecard.Of(ShopDesign.OneRegion with { Name = "<b>mine" })).ToHtml());
}
