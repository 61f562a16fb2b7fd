using Fundamentals.Histories;
using Fundamentals.Simulator;

namespace Fundamentals.Charts.Tests.Compatibility;

public sealed class FormerChartNamesTests
{
    [Fact]
    public void SpaceTimeOptions_FormerNames_Forward()
    {
        var options = new SpaceTimeOptions { MostMessages = 7, MostLines = 3 };

        Assert.Equal((7, 3), (options.MaxMessages, options.MaxLines));
    }

    [Fact]
    public void OperationTimeline_WithMostOperations_DrawsThatMany()
    {
        var writes = Enumerable.Range(0, 5).Select(i => Operation.Write("ann", "x", i, 2 * i, (2 * i) + 1));
        var history = History.Of([.. writes]);

        var former = OperationTimeline.Of(history, title: "Writes", mostOperations: 2).Json;

        Assert.Equal(OperationTimeline.Of(history, title: "Writes", maxOperations: 2).Json, former);
        Assert.NotEqual(OperationTimeline.Of(history, title: "Writes").Json, former);
    }

    [Fact]
    public void DivergenceChart_AsADelegateOfTheFormerSignature_DrawsTheSameChart()
    {
        DivergenceSample[] samples = [new(0.Seconds, "a", 1), new(1.Seconds, "a", 0)];
        Func<IEnumerable<DivergenceSample>, string, Trace?, string?, Picture> draw = DivergenceChart.Of;

        Assert.Equal(DivergenceChart.Of(samples, "rows", title: "Lag").Json, draw(samples, "rows", null, "Lag").Json);
    }
}
