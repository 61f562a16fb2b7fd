using System.Text.Json.Nodes;
using Fundamentals.Charts;
using Fundamentals.Exercises.Repairs;

namespace Fundamentals.Exercises.Tests.Repairs;

public sealed class BudgetChartTests
{
    [Theory]
    [InlineData(50, 100, 0.5, Palette.Success)]
    [InlineData(100, 100, 1, Palette.Success)]
    [InlineData(150, 100, 1.5, Palette.Harm)]
    [InlineData(9_000, 100, 2, Palette.Harm)]
    [InlineData(0, 0, 0, Palette.Success)]
    [InlineData(1, 0, 2, Palette.Harm)]
    public void Bar_IsAShareOfItsBudget_AndRedOnlyAboveIt(double value, double limit, double length, string color)
    {
        var chart = BudgetChart.Of([new Budget("latency", value, limit)]);

        var bars = JsonNode.Parse(chart.Json)!["data"]![0]!;
        Assert.Equal(length, (double)bars["x"]![0]!);
        Assert.Equal(color, (string?)bars["marker"]!["color"]![0]);
    }

    [Fact]
    public void Text_CountsTheBudgetsMet_AndGivesEachFigureInFull()
    {
        var chart = BudgetChart.Of([new Budget("latency", 9_000, 100, "ms"), new Budget("load", 20, 25, "%")]);

        Assert.Contains("1 of 2", chart.Title);
        Assert.Contains("latency: 9,000 ms > 100 ms. load: 20% ≤ 25%.", chart.AltText);
    }
}
