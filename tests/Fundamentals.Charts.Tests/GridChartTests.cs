namespace Fundamentals.Charts.Tests;

public sealed class GridChartTests
{
    [Fact]
    public void Of_Words_GivesEachItsColorAndOthersNone()
    {
        var figure = Figure.Parse(Votes());
        var cells = figure["data"]![0]!["z"]!.AsArray();

        Assert.Equal([[1, 1, 0], [1, 2, 2]], cells.Select(row => row!.AsArray().Select(cell => cell!.GetValue<int>())));
        Assert.Equal(["yes", "yes", "yes", "no", "nothing", "no"], WordsOf(figure));
    }

    [Fact]
    public void Of_NeighboursOfOneName_ShareALabelAndHaveALineBeforeTheNext()
    {
        var layout = Figure.Parse(GridChart.Of("t", "r", "c", ["yes"], new[] { "a", "a", "a", "b" }.Select(column => (column, Cells("yes", "no")))))["layout"]!;

        Assert.Equal([(1, "a"), (3, "b")], layout["xaxis"]!["tickvals"]!.AsArray().Zip(layout["xaxis"]!["ticktext"]!.AsArray(), (at, text) => (at!.GetValue<double>(), text.Text())));
        Assert.Equal(2.5, Assert.Single(layout["shapes"]!.AsArray())!["x0"]!.GetValue<double>());
    }

    [Fact]
    public void Of_WithAResult_HasALineBeforeIt()
    {
        var layout = Figure.Parse(GridChart.Of("t", "r", "c", ["yes"], new[] { "a", "b", "done" }.Select(column => (column, Cells("yes", "no"))), lastIsResult: true))["layout"]!;

        Assert.Equal(1.5, Assert.Single(layout["shapes"]!.AsArray())!["x0"]!.GetValue<double>());
    }

    [Fact]
    public void Of_ManyColumns_HasALegendInPlaceOfWords()
    {
        var figure = Figure.Parse(GridChart.Of("t", "r", "c", ["yes", "no"], Enumerable.Range(0, 11).Select(i => ($"{i}", Cells("yes", "no")))));

        Assert.Equal(["yes", "no"], figure["data"]!.AsArray().Skip(1).Select(key => key!["name"].Text()));
        Assert.Empty(WordsOf(figure));
    }

    [Fact]
    public void AltText_HasEveryCell() => Assert.Equal(
        "Eve lies. Table with 2 rows (who listens) and 3 columns (who speaks). ann: ann yes, bob yes; eve: ann yes, bob no; mei: ann nothing, bob no.",
        Votes().AltText);

    [Fact]
    public void Of_WhatCannotBeDrawn_SaysWhy()
    {
        Assert.StartsWith("There is nothing to draw", Assert.Throws<ArgumentException>(() => GridChart.Of("t", "r", "c", ["yes"], [])).Message);
        Assert.StartsWith("There are 5 categories, but only enough colors for 4", Assert.Throws<ArgumentException>(() => GridChart.Of("t", "r", "c", ["1", "2", "3", "4", "5"], [])).Message);
    }

    internal static Picture Votes() =>
        GridChart.Of("Eve lies", "who listens", "who speaks", ["yes", "no"], [("ann", Cells("yes", "yes")), ("eve", Cells("yes", "no")), ("mei", Cells("nothing", "no"))]);

    private static IEnumerable<string> WordsOf(System.Text.Json.Nodes.JsonObject figure) =>
        figure["layout"]!["annotations"]!.AsArray().Where(text => text!["name"] is null).Select(text => text!["text"].Text());

    private static IEnumerable<(string Row, string Word)> Cells(string ann, string bob) => [("ann", ann), ("bob", bob)];
}
